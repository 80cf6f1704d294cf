/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import dev.clienttelemetry.core.client.Client;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;

/** A push as a host passes it. */
record TestPush(Uuid clientInstanceId, Client client, boolean terminating, int pushIntervalMs, ByteBuffer payload)
        implements ClientPush {
    static TestPush of(Uuid id, String clientId, boolean terminating, byte[] payload) {
        return new TestPush(
                id, Client.of(clientId, "apache-kafka-java", "4.4.0"), terminating, 300_000, ByteBuffer.wrap(payload));
    }
}
