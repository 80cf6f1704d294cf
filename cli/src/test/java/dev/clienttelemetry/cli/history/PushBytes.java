/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Signal;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.resource.v1.Resource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Builds a push. */
public final class PushBytes {
    private final ScopeMetrics.Builder metrics = ScopeMetrics.newBuilder();
    private final Resource.Builder resource = Resource.newBuilder();
    private final long startMs;
    private final long timeMs;
    private final boolean delta;

    private PushBytes(long startMs, long timeMs, boolean delta) {
        this.startMs = startMs;
        this.timeMs = timeMs;
        this.delta = delta;
    }

    /** Starts a push with delta counters that cover the period from {@code sinceMs}. */
    public static PushBytes delta(long sinceMs, long timeMs) {
        return new PushBytes(sinceMs, timeMs, true);
    }

    /** Starts a push with cumulative counters that started at {@code startMs}. */
    public static PushBytes cumulative(long startMs, long timeMs) {
        return new PushBytes(startMs, timeMs, false);
    }

    /** Returns a recorded push. */
    public static byte[] recorded(String name) {
        try (InputStream in = PushBytes.class.getResourceAsStream("/payloads/" + name + ".otlp")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds a signal in the form in which clients push it, with attributes as key, value, key, value. */
    public PushBytes with(Signal signal, double value, String... attributes) {
        return signal.isCounter() ? sum(signal.metric(), value, attributes) : gauge(signal.metric(), value, attributes);
    }

    /** Adds a gauge. */
    public PushBytes gauge(String name, double value, String... attributes) {
        metrics.addMetrics(Metric.newBuilder()
                .setName(name)
                .setGauge(Gauge.newBuilder()
                        .addDataPoints(point(value, attributes).clearStartTimeUnixNano())));
        return this;
    }

    /** Adds a broker's number of connections of one client software. */
    public PushBytes connections(String software, String version, int count) {
        return gauge(
                "client_telemetry.broker.connections",
                count,
                "client_software_name",
                software,
                "client_software_version",
                version);
    }

    /** Adds a monotonic sum. */
    public PushBytes sum(String name, double value, String... attributes) {
        metrics.addMetrics(Metric.newBuilder()
                .setName(name)
                .setSum(Sum.newBuilder()
                        .addDataPoints(point(value, attributes))
                        .setIsMonotonic(true)
                        .setAggregationTemporality(
                                delta
                                        ? AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA
                                        : AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE)));
        return this;
    }

    private NumberDataPoint.Builder point(double value, String... attributes) {
        NumberDataPoint.Builder point = NumberDataPoint.newBuilder()
                .setStartTimeUnixNano(startMs * 1_000_000)
                .setTimeUnixNano(timeMs * 1_000_000)
                .setAsDouble(value);
        for (int i = 0; i < attributes.length; i += 2) {
            point.addAttributes(attribute(attributes[i], attributes[i + 1]));
        }
        return point;
    }

    /** Adds an attribute of the resource. */
    public PushBytes resource(String key, String value) {
        resource.addAttributes(attribute(key, value));
        return this;
    }

    private static KeyValue attribute(String key, String value) {
        return KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setStringValue(value))
                .build();
    }

    /** Returns the serialized push. */
    public byte[] bytes() {
        return MetricsData.newBuilder()
                .addResourceMetrics(
                        ResourceMetrics.newBuilder().setResource(resource).addScopeMetrics(metrics))
                .build()
                .toByteArray();
    }
}
