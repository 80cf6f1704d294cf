/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.telemetry.ClientTelemetry;
import org.apache.kafka.server.telemetry.ClientTelemetryPayload;
import org.apache.kafka.server.telemetry.ClientTelemetryReceiver;

/**
 * A second plugin with the older interface, which consumes the buffer of each push without duplicating it. It runs in
 * the broker's process, so it only depends on Kafka.
 */
@SuppressWarnings({"deprecation", "removal"})
public final class BufferReadingReceiver implements MetricsReporter, ClientTelemetry, ClientTelemetryReceiver {
    /** Created by the broker. */
    public BufferReadingReceiver() {}

    @Override
    public ClientTelemetryReceiver clientReceiver() {
        return this;
    }

    @Override
    public void exportMetrics(AuthorizableRequestContext context, ClientTelemetryPayload payload) {
        ByteBuffer data = payload.data();
        data.get(new byte[data.remaining()]);
    }

    @Override
    public void configure(Map<String, ?> configuration) {
        // Has no settings.
    }

    @Override
    public void init(List<KafkaMetric> metrics) {
        // Takes pushes only.
    }

    @Override
    public void metricChange(KafkaMetric metric) {
        // Takes pushes only.
    }

    @Override
    public void metricRemoval(KafkaMetric metric) {
        // Takes pushes only.
    }

    @Override
    public void close() {
        // Nothing is open between two pushes.
    }
}
