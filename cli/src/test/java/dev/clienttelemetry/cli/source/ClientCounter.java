/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.metrics.JmxReporter;

/** Counts the Kafka clients that name this class in {@code metric.reporters}, each of which creates its own reporter. */
public final class ClientCounter extends JmxReporter {
    private static final AtomicInteger CLIENTS = new AtomicInteger();

    /** Returns how many such clients this JVM has created. */
    public static int created() {
        return CLIENTS.get();
    }

    @Override
    public void configure(Map<String, ?> configs) {
        CLIENTS.incrementAndGet();
        super.configure(configs);
    }
}
