/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.otlp;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.clienttelemetry.testing.receiver.StrictBackend;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The points of a push, independent of their encoding and grouping. */
public final class DecodedPoints {
    private DecodedPoints() {}

    /** Returns whether a metric has a name and, if its kind has one, a temporality. */
    public static boolean isRead(Metric metric) {
        AggregationTemporality temporality = StrictBackend.temporality(metric);
        return !metric.getName().isEmpty()
                && temporality != AggregationTemporality.AGGREGATION_TEMPORALITY_UNSPECIFIED
                && temporality != AggregationTemporality.UNRECOGNIZED;
    }

    /** The identity of a metric, which is everything except its points. The attributes are sorted. */
    public record MetricIdentity(ByteString resource, ByteString scope, ByteString metric, List<Message> shown) {
        @Override
        public boolean equals(Object other) {
            return other instanceof MetricIdentity that
                    && resource.equals(that.resource)
                    && scope.equals(that.scope)
                    && metric.equals(that.metric);
        }

        @Override
        public int hashCode() {
            return 31 * (31 * resource.hashCode() + scope.hashCode()) + metric.hashCode();
        }

        @Override
        public String toString() {
            return "\n" + shown;
        }
    }

    /** The sorted attributes of a point. */
    public record Attributes(List<KeyValue> sorted) {
        public static Attributes of(Message point) {
            return new Attributes(DecodedPoints.sorted(DecodedPoints.attributes(point)));
        }
    }

    public static Map<MetricIdentity, Map<Attributes, List<Message>>> of(MetricsData data) {
        Map<MetricIdentity, Map<Attributes, List<Message>>> all = new LinkedHashMap<>();
        for (ResourceMetrics resource : data.getResourceMetricsList()) {
            for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                for (Metric metric : scope.getMetricsList()) {
                    for (Message point : points(metric)) {
                        all.computeIfAbsent(identity(resource, scope, metric), i -> new LinkedHashMap<>())
                                .computeIfAbsent(Attributes.of(point), a -> new ArrayList<>())
                                .add(withAttributes(point, Attributes.of(point).sorted));
                    }
                }
            }
        }
        return all;
    }

    /** The identity of a series. It ignores descriptions and schema URLs; an empty scope equals an absent one. */
    public record Series(
            ByteString resource,
            ByteString scope,
            String name,
            String unit,
            String type,
            boolean monotonic,
            Attributes attributes) {}

    /**
     * Returns the points of each series in order, wherever they are in the push, together with their enclosing
     * messages.
     */
    public static Map<Series, List<Map.Entry<MetricIdentity, Message>>> bySeries(MetricsData data) {
        Map<Series, List<Map.Entry<MetricIdentity, Message>>> all = new LinkedHashMap<>();
        for (ResourceMetrics resource : data.getResourceMetricsList()) {
            ByteString ofResource = canonical(resource.getResource()).toByteString();
            for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                ByteString ofScope = canonical(scope.getScope()).toByteString();
                for (Metric metric : scope.getMetricsList()) {
                    MetricIdentity under = identity(resource, scope, metric);
                    for (Message point : points(metric)) {
                        Attributes attributes = Attributes.of(point);
                        Series series = new Series(
                                ofResource,
                                ofScope,
                                metric.getName(),
                                metric.getUnit(),
                                dataField(metric).getName(),
                                metric.getSum().getIsMonotonic(),
                                attributes);
                        all.computeIfAbsent(series, s -> new ArrayList<>())
                                .add(Map.entry(under, withAttributes(point, attributes.sorted)));
                    }
                }
            }
        }
        return all;
    }

    public static MetricIdentity identity(ResourceMetrics resource, ScopeMetrics scope, Metric metric) {
        ResourceMetrics r = identity(resource);
        ScopeMetrics s = identity(scope);
        Metric m = withPoints(metric, List.of());
        return new MetricIdentity(r.toByteString(), s.toByteString(), m.toByteString(), List.of(r, s, m));
    }

    public static ResourceMetrics identity(ResourceMetrics resource) {
        return resource.toBuilder()
                .clearScopeMetrics()
                .setResource(canonical(resource.getResource()))
                .build();
    }

    public static ScopeMetrics identity(ScopeMetrics scope) {
        return scope.toBuilder()
                .clearMetrics()
                .setScope(canonical(scope.getScope()))
                .build();
    }

    public static Resource canonical(Resource resource) {
        return resource.toBuilder()
                .clearAttributes()
                .addAllAttributes(sorted(resource.getAttributesList()))
                .build();
    }

    public static InstrumentationScope canonical(InstrumentationScope scope) {
        return scope.toBuilder()
                .clearAttributes()
                .addAllAttributes(sorted(scope.getAttributesList()))
                .build();
    }

    public static List<KeyValue> sorted(List<KeyValue> attributes) {
        return attributes.stream()
                .sorted(Comparator.comparing(KeyValue::toByteString, ByteString.unsignedLexicographicalComparator()))
                .toList();
    }

    public static FieldDescriptor dataField(Metric metric) {
        return metric.getOneofFieldDescriptor(Metric.getDescriptor().getOneofs().get(0));
    }

    /** Returns the points of a metric of any type. */
    public static List<Message> points(Metric metric) {
        FieldDescriptor field = dataField(metric);
        if (field == null) {
            return List.of();
        }
        Message data = (Message) metric.getField(field);
        List<Message> points = new ArrayList<>();
        for (Object point : (List<?>) data.getField(named(data, "data_points"))) {
            points.add((Message) point);
        }
        return points;
    }

    /** Returns a metric of any type with other points. */
    public static Metric withPoints(Metric metric, List<Message> points) {
        FieldDescriptor field = dataField(metric);
        if (field == null) {
            return metric;
        }
        Message data = (Message) metric.getField(field);
        Message.Builder builder = data.toBuilder().clearField(named(data, "data_points"));
        points.forEach(point -> builder.addRepeatedField(named(data, "data_points"), point));
        return metric.toBuilder().setField(field, builder.build()).build();
    }

    public static List<KeyValue> attributes(Message point) {
        List<KeyValue> attributes = new ArrayList<>();
        for (Object attribute : (List<?>) point.getField(named(point, "attributes"))) {
            attributes.add((KeyValue) attribute);
        }
        return attributes;
    }

    public static Message withAttributes(Message point, List<KeyValue> attributes) {
        return point.toBuilder()
                .setField(named(point, "attributes"), attributes)
                .build();
    }

    public static long time(Message point) {
        return (long) point.getField(named(point, "time_unix_nano"));
    }

    public static long startTime(Message point) {
        return (long) point.getField(named(point, "start_time_unix_nano"));
    }

    public static Message withTimes(Message point, long start, long time) {
        return point.toBuilder()
                .setField(named(point, "start_time_unix_nano"), start)
                .setField(named(point, "time_unix_nano"), time)
                .build();
    }

    /** Returns the value of a number, and the sum of any other point. */
    public static double value(Message point) {
        if (point instanceof NumberDataPoint number) {
            return number.hasAsInt() ? number.getAsInt() : number.getAsDouble();
        }
        return (double) point.getField(named(point, "sum"));
    }

    private static FieldDescriptor named(Message message, String name) {
        return message.getDescriptorForType().findFieldByName(name);
    }

    public static int count(MetricsData data) {
        int count = 0;
        for (ResourceMetrics resource : data.getResourceMetricsList()) {
            for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                for (Metric metric : scope.getMetricsList()) {
                    count += points(metric).size();
                }
            }
        }
        return count;
    }
}
