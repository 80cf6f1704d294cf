/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.testing.otlp.DecodedPoints;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the increase of a counter as Prometheus does, from the values alone. For each series it adds the difference
 * from the previous value, or the value itself after a reset. The first value of a series is not counted.
 */
final class Increase {
    private final String name;
    private final Map<List<List<KeyValue>>, NumberDataPoint> latest = new HashMap<>();
    private double total;

    Increase(String name) {
        this.name = name;
    }

    void add(MetricsData push) {
        for (ResourceMetrics resource : push.getResourceMetricsList()) {
            for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                for (Metric metric : scope.getMetricsList()) {
                    if (metric.getName().equals(name)) {
                        List<KeyValue> of =
                                DecodedPoints.sorted(resource.getResource().getAttributesList());
                        metric.getSum().getDataPointsList().forEach(point -> add(of, point));
                    }
                }
            }
        }
    }

    private void add(List<KeyValue> resource, NumberDataPoint point) {
        NumberDataPoint before = latest.put(List.of(resource, DecodedPoints.sorted(point.getAttributesList())), point);
        if (before != null) {
            if (Long.compareUnsigned(before.getTimeUnixNano(), point.getTimeUnixNano()) >= 0) {
                throw new AssertionError("Out of order: " + before + " then " + point);
            }
            total += value(point) < value(before) ? value(point) : value(point) - value(before);
        }
    }

    private static double value(NumberDataPoint point) {
        return point.hasAsInt() ? point.getAsInt() : point.getAsDouble();
    }

    double total() {
        return total;
    }
}
