/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.testing.otlp.DecodedPoints;
import dev.clienttelemetry.testing.receiver.StrictBackend;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Specifies the allow list, for {@link ReferenceConversion}. */
final class ReferenceAllowList {

    private static final Set<String> IGNORED = Set.of(
            "metadata",
            "exemplars",
            "entity_refs",
            "dropped_attributes_count",
            "key_strindex",
            "string_value_strindex");

    private final Temporality temporality;

    ReferenceAllowList(Temporality temporality) {
        this.temporality = temporality;
    }

    /** Returns a message without unknown and ignored fields. */
    @SuppressWarnings("unchecked")
    static <M extends Message> M withAllowedFields(M message) {
        Message.Builder builder = message.toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance());
        message.getAllFields().forEach((field, value) -> {
            if (IGNORED.contains(field.getName())) {
                builder.clearField(field);
            } else if (value instanceof Message child) {
                builder.setField(field, withAllowedFields(child));
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                builder.clearField(field);
                ((List<Message>) value).forEach(child -> builder.addRepeatedField(field, withAllowedFields(child)));
            }
        });
        return (M) builder.build();
    }

    /** Returns the push without the points that are not allowed. */
    MetricsData apply(MetricsData push, Consumer<PointDropReason> dropped) {
        MetricsData.Builder result = withAllowedFields(push).toBuilder();
        for (ResourceMetrics.Builder resource : result.getResourceMetricsBuilderList()) {
            for (ScopeMetrics.Builder scope : resource.getScopeMetricsBuilderList()) {
                boolean validKeys = areValid(resource.getResource().getAttributesList())
                        && areValid(scope.getScope().getAttributesList());
                for (int i = 0; i < scope.getMetricsCount(); i++) {
                    Metric metric = scope.getMetrics(i);
                    List<Message> allowed = new ArrayList<>();
                    for (Message point : DecodedPoints.points(metric)) {
                        boolean read = DecodedPoints.isRead(metric) && DecodedPoints.time(point) != 0;
                        PointDropReason reason = read ? reasonToDrop(validKeys, metric, point) : null;
                        if (reason == null) {
                            allowed.add(point);
                        } else {
                            dropped.accept(reason);
                        }
                    }
                    scope.setMetrics(i, DecodedPoints.withPoints(metric, allowed));
                }
            }
        }
        return result.build();
    }

    static boolean isDelta(Metric metric) {
        return StrictBackend.temporality(metric) == AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA;
    }

    private PointDropReason reasonToDrop(boolean validKeys, Metric metric, Message point) {
        boolean cumulative = temporality == Temporality.CUMULATIVE;
        if (!validKeys || !isValid(metric.getName())) {
            return PointDropReason.INVALID_NAME;
        }
        if (cumulative && (metric.hasExponentialHistogram() || (metric.hasHistogram() && isDelta(metric)))) {
            return PointDropReason.UNSUPPORTED_TYPE;
        }
        if (!areValid(DecodedPoints.attributes(point))) {
            return PointDropReason.INVALID_NAME;
        }
        return StrictBackend.buckets(point) > 500 ? PointDropReason.TOO_MANY_BUCKETS : null;
    }

    private static boolean areValid(List<KeyValue> attributes) {
        return attributes.stream().map(KeyValue::getKey).allMatch(key -> isValid(key) || ReferenceLabels.reserved(key));
    }

    private static boolean isValid(String name) {
        return name.matches("(?s).*[A-Za-z0-9].*");
    }
}
