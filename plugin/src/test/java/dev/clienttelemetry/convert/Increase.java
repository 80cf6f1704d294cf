/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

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
 * The increase of a counter in a backend that looks at values only, as Prometheus does: the sum over its series of each
 * value minus the one before, or of the value alone if it is less. A series' first value counts for nothing.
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
