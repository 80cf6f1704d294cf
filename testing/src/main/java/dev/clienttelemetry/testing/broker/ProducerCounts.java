/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import org.apache.kafka.clients.producer.Producer;

/** Reads a producer's own metrics. Its counters may exceed the records given to it: a record that is sent again counts again. */
public final class ProducerCounts {
    /** KIP-714's name of the counter of {@link #recordsSent}. */
    public static final String RECORDS_SENT = "org.apache.kafka.producer.record.send.total";

    private ProducerCounts() {}

    /** Returns the value of the metric {@code record-send-total} of the whole producer. */
    public static double recordsSent(Producer<?, ?> producer) {
        return producer.metrics().entrySet().stream()
                .filter(entry -> entry.getKey().group().equals("producer-metrics")
                        && entry.getKey().name().equals("record-send-total"))
                .mapToDouble(entry -> (double) entry.getValue().metricValue())
                .findFirst()
                .orElseThrow();
    }
}
