/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import com.google.protobuf.Message;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.testing.otlp.DecodedPoints;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Specifies which points are dropped for a duplicate key, for {@link ReferenceConversion}. Random pushes stay within
 * the limits on size, which {@link NamesAndAttributesTest} covers.
 */
final class ReferenceAttributeLimits {
    private ReferenceAttributeLimits() {}

    static MetricsData apply(MetricsData push, Consumer<PointDropReason> dropped) {
        MetricsData.Builder result = push.toBuilder();
        for (ResourceMetrics.Builder resource : result.getResourceMetricsBuilderList()) {
            for (ScopeMetrics.Builder scope : resource.getScopeMetricsBuilderList()) {
                boolean inContainer = hasDuplicate(resource.getResource().getAttributesList())
                        || hasDuplicate(scope.getScope().getAttributesList());
                for (int i = 0; i < scope.getMetricsCount(); i++) {
                    Metric metric = scope.getMetrics(i);
                    List<Message> kept = new ArrayList<>();
                    for (Message point : DecodedPoints.points(metric)) {
                        boolean read = DecodedPoints.isRead(metric) && DecodedPoints.time(point) != 0;
                        if (read && (inContainer || hasDuplicate(DecodedPoints.attributes(point)))) {
                            dropped.accept(PointDropReason.DUPLICATE_KEY);
                        } else {
                            kept.add(point);
                        }
                    }
                    scope.setMetrics(i, DecodedPoints.withPoints(metric, kept));
                }
            }
        }
        return result.build();
    }

    private static boolean hasDuplicate(List<KeyValue> attributes) {
        List<String> keys = attributes.stream()
                .map(KeyValue::getKey)
                .filter(key -> !ReferenceLabels.reserved(key))
                .toList();
        return Set.copyOf(keys).size() < keys.size();
    }
}
