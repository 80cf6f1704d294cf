/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.memory.HeapSize;
import dev.clienttelemetry.memory.Owner;
import io.opentelemetry.exporter.internal.otlp.metrics.LowAllocationMetricsRequestMarshaler;
import io.opentelemetry.sdk.metrics.data.MetricData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;

/**
 * Metrics that the plugin computed: one interval of an application, or one collection of its own metrics.
 *
 * @param epochMillis when they were collected
 */
public record MetricsSnapshot(
        Kind kind, Object source, Owner owner, byte[] bytes, int points, long createdNanos, long epochMillis)
        implements ExportItem {
    private static final Owner PLUGIN = new Owner("", "");

    /**
     * Encodes the metrics of an application.
     *
     * @param application its identity, equal in all intervals. Its text describes it in logs
     */
    public static MetricsSnapshot ofApplication(
            Object application, Owner owner, Collection<MetricData> metrics, long nanos, long epochMillis) {
        int points = metrics.stream()
                .mapToInt(metric -> metric.getData().getPoints().size())
                .sum();
        return new MetricsSnapshot(
                Kind.APPLICATION_METRICS, application, owner, encode(metrics), points, nanos, epochMillis);
    }

    /** Encodes the plugin's own metrics. */
    public static MetricsSnapshot ofOwnMetrics(Collection<MetricData> metrics, long nanos, long epochMillis) {
        return new MetricsSnapshot(Kind.OWN_METRICS, Kind.OWN_METRICS, PLUGIN, encode(metrics), 0, nanos, epochMillis);
    }

    private static byte[] encode(Collection<MetricData> metrics) {
        // The request has the same fields as MetricsData. The SDK's other marshaler would cache every metric name.
        LowAllocationMetricsRequestMarshaler request = new LowAllocationMetricsRequestMarshaler();
        request.initialize(metrics);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(request.getBinarySerializedSize());
        try {
            request.writeBinaryTo(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    @Override
    public long cost() {
        return ExportBuffer.OVERHEAD_BYTES + HeapSize.ofArray(size());
    }

    @Override
    public String describe() {
        return kind == Kind.OWN_METRICS
                ? "the plugin's own metrics"
                : size() + " bytes of metrics of " + Quoted.line(source.toString());
    }
}
