/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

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
import java.util.ArrayList;
import java.util.List;

/** Builds a push with the official classes. */
final class TestPush {
    private final long time;
    private final Resource.Builder resource = Resource.newBuilder();
    private final List<Metric> metrics = new ArrayList<>();

    TestPush(long time) {
        this.time = time;
    }

    /** Returns a push that was recorded from a real client. */
    static byte[] recorded(String name) {
        try (InputStream in = TestPush.class.getResourceAsStream("/payloads/" + name + ".otlp")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    TestPush resource(String key, String value) {
        resource.addAttributes(attribute(key, value));
        return this;
    }

    /** Adds a delta. The attributes are alternating keys and values. */
    TestPush delta(String name, double value, String... attributes) {
        metrics.add(metric(name)
                .setSum(Sum.newBuilder()
                        .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
                        .setIsMonotonic(true)
                        .addDataPoints(point(value, attributes)))
                .build());
        return this;
    }

    TestPush gauge(String name, double value, String... attributes) {
        metrics.add(metric(name)
                .setGauge(Gauge.newBuilder().addDataPoints(point(value, attributes)))
                .build());
        return this;
    }

    TestPush metric(Metric metric) {
        metrics.add(metric);
        return this;
    }

    static Metric.Builder metric(String name) {
        return Metric.newBuilder().setName(name);
    }

    NumberDataPoint point(double value, String... attributes) {
        NumberDataPoint.Builder point =
                NumberDataPoint.newBuilder().setTimeUnixNano(time).setAsDouble(value);
        for (int i = 0; i < attributes.length; i += 2) {
            point.addAttributes(attribute(attributes[i], attributes[i + 1]));
        }
        return point.build();
    }

    private static KeyValue attribute(String key, String value) {
        return KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setStringValue(value))
                .build();
    }

    /** Encodes the push with one resource for each metric, as Java clients do. */
    byte[] bytes() {
        MetricsData.Builder data = MetricsData.newBuilder();
        for (Metric metric : metrics) {
            data.addResourceMetrics(ResourceMetrics.newBuilder()
                    .setResource(resource)
                    .addScopeMetrics(ScopeMetrics.newBuilder().addMetrics(metric)));
        }
        return data.build().toByteArray();
    }
}
