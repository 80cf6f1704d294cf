/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.it;

import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Shares one broker of each Kafka version between the tests of a JVM. The brokers have no plugin, and are killed when the
 * JVM exits. A test must not stop or reconfigure them, and must use its own topics and groups. Thread-safe.
 */
final class SharedUpstreams {
    private static final Map<String, KafkaCluster> STARTED = new HashMap<>();

    private SharedUpstreams() {}

    /** Returns the broker of a version, and starts it first if necessary. */
    static synchronized KafkaCluster of(String version) throws IOException {
        if (!STARTED.containsKey(version)) {
            STARTED.put(
                    version, KafkaCluster.builder(KafkaDistribution.of(version)).start());
        }
        return STARTED.get(version);
    }
}
