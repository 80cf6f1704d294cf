/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.otlp;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.clienttelemetry.testing.junit.Generator;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Generates arbitrary {@code MetricsData}. A push is assembled from a few resources, scopes, metrics and attribute sets
 * that occur repeatedly, because repetition is what exercises coalescing and series state.
 */
public final class RandomPushes {
    /** A time in the past as clients send it, in nanoseconds since 1970. */
    public static final long EPOCH = 1_780_000_000_000_000_000L;

    public static final long SECOND = 1_000_000_000L;

    private final Generator random;
    private final RandomPoints points;

    public RandomPushes(Generator random) {
        this.random = random;
        this.points = new RandomPoints(random);
    }

    /** Returns a push that may contain anything that the schema allows. */
    public MetricsData any() {
        Parts parts = new Parts(
                random.list(1, 3, this::resource),
                random.list(1, 2, this::scope),
                random.list(
                        1, 4, () -> metric("record.send.total", "record.send.total", "io.wait.ratio", "é", "x y", "")));
        List<Variant> variants = random.nextBoolean() ? List.of(Variant.NONE) : List.of(Variant.values());
        return points.withUnknownFields(parts.assemble(picks(variants)).toBuilder())
                .build();
    }

    /**
     * Returns a push with few series whose points repeat at increasing times. They alternate between variants that
     * differ only in fields outside the identity of a series.
     */
    public MetricsData alternatingSeries() {
        Parts parts = new Parts(
                random.list(1, 2, this::plainResource),
                random.list(1, 2, this::plainScope),
                random.list(1, 3, () -> metric("a", "b")));
        // A push has few variants, so that each of them repeats.
        List<Variant> variants = new ArrayList<>(random.subset(Variant.class, 1, 3));
        variants.add(Variant.NONE);
        return parts.assemble(picks(variants));
    }

    private List<Pick> picks(List<Variant> variants) {
        return random.list(
                0,
                8,
                () -> new Pick(
                        random.between(0, 5),
                        random.between(0, 3),
                        random.between(0, 7),
                        random.chance(0.6),
                        random.oneOf(variants),
                        random.chance(0.6)));
    }

    /** A choice of resource, scope and metric from a push's parts, with their variant and whether time has advanced. */
    private record Pick(
            int resource, int scope, int metric, boolean ownResourceMetrics, Variant variant, boolean later) {}

    /** The ways in which two parts of one series may differ. */
    private enum Variant {
        NONE,
        RESOURCE_SCHEMA,
        RESOURCE_METRICS_UNKNOWN,
        RESOURCE_ATTRIBUTES_ORDER,
        RESOURCE_FORGED_ATTRIBUTE,
        RESOURCE_ABSENT_OR_EMPTY,
        SCOPE_SCHEMA,
        SCOPE_METRICS_UNKNOWN,
        SCOPE_ATTRIBUTES_ORDER,
        SCOPE_FORGED_ATTRIBUTE,
        SCOPE_ABSENT_OR_EMPTY,
        DESCRIPTION,
        METADATA,
        METRIC_UNKNOWN,
        DATA_UNKNOWN,
        TEMPORALITY,
        UNIT;

        private static final KeyValue FORGED = KeyValue.newBuilder()
                .setKey("job")
                .setValue(AnyValue.newBuilder().setStringValue("x"))
                .build();
        private static final UnknownFieldSet UNKNOWN = UnknownFieldSet.newBuilder()
                .addField(100, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build();

        ResourceMetrics of(ResourceMetrics resource) {
            ResourceMetrics.Builder changed = resource.toBuilder();
            switch (this) {
                case RESOURCE_SCHEMA -> changed.setSchemaUrl("u");
                case RESOURCE_METRICS_UNKNOWN -> changed.setUnknownFields(UNKNOWN);
                case RESOURCE_ATTRIBUTES_ORDER -> {
                    List<KeyValue> attributes =
                            new ArrayList<>(resource.getResource().getAttributesList());
                    Collections.reverse(attributes);
                    changed.getResourceBuilder().clearAttributes().addAllAttributes(attributes);
                }
                case RESOURCE_FORGED_ATTRIBUTE -> changed.getResourceBuilder().addAttributes(FORGED);
                case RESOURCE_ABSENT_OR_EMPTY -> {
                    if (!resource.hasResource()) {
                        changed.setResource(Resource.getDefaultInstance());
                    } else if (resource.getResource().equals(Resource.getDefaultInstance())) {
                        changed.clearResource();
                    }
                }
                default -> {}
            }
            return changed.build();
        }

        ScopeMetrics of(ScopeMetrics scope) {
            ScopeMetrics.Builder changed = scope.toBuilder();
            switch (this) {
                case SCOPE_SCHEMA -> changed.setSchemaUrl("u");
                case SCOPE_METRICS_UNKNOWN -> changed.setUnknownFields(UNKNOWN);
                case SCOPE_ATTRIBUTES_ORDER -> {
                    List<KeyValue> attributes = new ArrayList<>(scope.getScope().getAttributesList());
                    Collections.reverse(attributes);
                    changed.getScopeBuilder().clearAttributes().addAllAttributes(attributes);
                }
                case SCOPE_FORGED_ATTRIBUTE -> changed.getScopeBuilder().addAttributes(FORGED);
                case SCOPE_ABSENT_OR_EMPTY -> {
                    if (!scope.hasScope()) {
                        changed.setScope(InstrumentationScope.getDefaultInstance());
                    } else if (scope.getScope().equals(InstrumentationScope.getDefaultInstance())) {
                        changed.clearScope();
                    }
                }
                default -> {}
            }
            return changed.build();
        }

        Metric of(Metric metric) {
            Metric.Builder changed = metric.toBuilder();
            switch (this) {
                case DESCRIPTION -> changed.setDescription("d");
                case METADATA -> changed.addMetadata(FORGED);
                case METRIC_UNKNOWN -> changed.setUnknownFields(UNKNOWN);
                case DATA_UNKNOWN -> {
                    if (metric.hasSum()) {
                        changed.getSumBuilder().setUnknownFields(UNKNOWN);
                    } else if (metric.hasGauge()) {
                        changed.getGaugeBuilder().setUnknownFields(UNKNOWN);
                    }
                }
                case TEMPORALITY -> {
                    if (metric.hasSum()) {
                        changed.getSumBuilder().setAggregationTemporalityValue(2);
                    } else if (metric.hasHistogram()) {
                        changed.getHistogramBuilder().setAggregationTemporalityValue(2);
                    }
                }
                case UNIT -> changed.setUnit("s");
                default -> {}
            }
            return changed.build();
        }
    }

    private record Parts(List<ResourceMetrics> resources, List<ScopeMetrics> scopes, List<Metric> metrics) {
        MetricsData assemble(List<Pick> picks) {
            MetricsData.Builder data = MetricsData.newBuilder();
            Pick last = null;
            long later = 0;
            for (Pick pick : picks) {
                boolean sameResource = last != null
                        && !pick.ownResourceMetrics
                        && pick.resource == last.resource
                        && pick.variant == last.variant;
                ResourceMetrics.Builder under = sameResource
                        ? data.getResourceMetricsBuilder(data.getResourceMetricsCount() - 1)
                        : data.addResourceMetricsBuilder().mergeFrom(pick.variant.of(choose(resources, pick.resource)));
                boolean sameScope = sameResource && pick.scope == last.scope;
                ScopeMetrics.Builder scope = sameScope
                        ? under.getScopeMetricsBuilder(under.getScopeMetricsCount() - 1)
                        : under.addScopeMetricsBuilder().mergeFrom(pick.variant.of(choose(scopes, pick.scope)));
                later += pick.later ? 10 * SECOND : 0;
                scope.addMetrics(later(pick.variant.of(choose(metrics, pick.metric)), later));
                last = pick;
            }
            return data.build();
        }

        /** Advances the times of points, except for those that no ordinary clock would produce. */
        private static Metric later(Metric metric, long nanos) {
            return DecodedPoints.withPoints(
                    metric,
                    DecodedPoints.points(metric).stream()
                            .map(point -> later(later(point, "start_time_unix_nano", nanos), "time_unix_nano", nanos))
                            .toList());
        }

        private static Message later(Message point, String field, long nanos) {
            FieldDescriptor time = point.getDescriptorForType().findFieldByName(field);
            long before = (long) point.getField(time);
            return before < EPOCH || before > EPOCH + 3600 * SECOND
                    ? point
                    : point.toBuilder().setField(time, before + nanos).build();
        }

        private static <T> T choose(List<T> list, int index) {
            return list.get(index % list.size());
        }
    }

    /** Returns everything of a ResourceMetrics but its scopes. */
    private ResourceMetrics resource() {
        Resource.Builder resource = Resource.newBuilder().addAllAttributes(points.attributes(3));
        random.maybe(0.1, () -> resource.setDroppedAttributesCount(points.count()));
        random.maybe(0.1, () -> resource.addEntityRefs(points.entityRef()));
        ResourceMetrics.Builder container = ResourceMetrics.newBuilder();
        random.maybe(0.9, () -> container.setResource(points.withUnknownFields(resource)));
        random.maybe(0.1, () -> container.setSchemaUrl(points.string()));
        return points.withUnknownFields(container).build();
    }

    /** Returns everything of a ScopeMetrics but its metrics. */
    private ScopeMetrics scope() {
        InstrumentationScope.Builder scope = InstrumentationScope.newBuilder().addAllAttributes(points.attributes(1));
        random.maybe(0.5, () -> scope.setName(points.string()));
        random.maybe(0.2, () -> scope.setVersion(points.string()));
        random.maybe(0.1, () -> scope.setDroppedAttributesCount(points.count()));
        ScopeMetrics.Builder container = ScopeMetrics.newBuilder();
        random.maybe(0.5, () -> container.setScope(points.withUnknownFields(scope)));
        random.maybe(0.1, () -> container.setSchemaUrl(points.string()));
        return points.withUnknownFields(container).build();
    }

    private ResourceMetrics plainResource() {
        ResourceMetrics.Builder container = ResourceMetrics.newBuilder();
        switch (random.weighted(2, 1, 1)) {
            case 0 ->
                container
                        .getResourceBuilder()
                        .addAttributes(plainAttribute("group_member_id"))
                        .addAttributes(plainAttribute("client_rack"));
            case 1 -> container.setResource(Resource.getDefaultInstance());
            default -> {}
        }
        return container.build();
    }

    private ScopeMetrics plainScope() {
        ScopeMetrics.Builder container = ScopeMetrics.newBuilder();
        switch (random.weighted(2, 1, 1)) {
            case 0 ->
                container
                        .getScopeBuilder()
                        .setName("s")
                        .addAttributes(plainAttribute("x"))
                        .addAttributes(plainAttribute("y"));
            case 1 -> container.setScope(InstrumentationScope.getDefaultInstance());
            default -> {}
        }
        return container.build();
    }

    private KeyValue plainAttribute(String key) {
        return KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setStringValue(random.oneOf("1", "2")))
                .build();
    }

    private Metric metric(String... names) {
        Metric.Builder metric = Metric.newBuilder().setName(random.oneOf(names)).addAllMetadata(points.attributes(1));
        random.maybe(0.2, () -> metric.setDescription(points.string()));
        random.maybe(0.2, () -> metric.setUnit(random.oneOf("1", "ms")));
        switch (random.weighted(6, 3, 1, 1, 1, 1)) {
            case 0 -> metric.setSum(points.sum());
            case 1 -> metric.setGauge(points.gauge());
            case 2 -> metric.setHistogram(points.histogram());
            case 3 -> metric.setExponentialHistogram(points.exponentialHistogram());
            case 4 -> metric.setSummary(points.summary());
            default -> {}
        }
        return points.withUnknownFields(metric).build();
    }
}
