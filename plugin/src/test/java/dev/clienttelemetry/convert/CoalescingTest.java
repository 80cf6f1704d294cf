/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static dev.clienttelemetry.convert.ConverterFixture.NOW;
import static dev.clienttelemetry.convert.ConverterFixture.attribute;
import static dev.clienttelemetry.convert.ConverterFixture.counter;
import static dev.clienttelemetry.convert.ConverterFixture.delta;
import static dev.clienttelemetry.convert.ConverterFixture.gauge;
import static dev.clienttelemetry.convert.ConverterFixture.metrics;
import static dev.clienttelemetry.convert.ConverterFixture.point;
import static dev.clienttelemetry.convert.ConverterFixture.push;
import static dev.clienttelemetry.convert.ConverterFixture.totals;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PointDropReason;
import io.opentelemetry.proto.common.v1.EntityRef;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Summary;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CoalescingTest {
    private static final NumberDataPoint POINT = delta(0, NOW, 1L);
    private static final NumberDataPoint SECOND = withAttributes(POINT, "second");
    private static final NumberDataPoint THIRD = withAttributes(POINT, "third");
    private static final UnknownFieldSet UNKNOWN = UnknownFieldSet.newBuilder()
            .mergeField(100, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build();

    private final ConverterFixture fixture = new ConverterFixture();

    @Test
    void equalResourcesScopesAndMetricsAreMergedInOrder() {
        MetricsData push = concat(
                push(gauge("a", POINT)), push(gauge("b", POINT)), push(gauge("a", SECOND)), push(gauge("a", THIRD)));
        MetricsData converted = fixture.convert(push);
        assertThat(converted.getResourceMetricsCount()).isEqualTo(1);
        assertThat(converted.getResourceMetrics(0).getScopeMetricsCount()).isEqualTo(1);
        assertThat(metrics(converted)).containsExactly(gauge("a", POINT, SECOND, THIRD), gauge("b", POINT));
    }

    @Test
    void anEmptyScopeIsOmittedAfterALargePush() {
        MetricsData.Builder push = MetricsData.newBuilder();
        for (String resource : List.of("a", "b")) {
            for (String scope : List.of("s", "t")) {
                push.addResourceMetricsBuilder()
                        .setResource(ConverterFixture.resource(attribute("r", resource)))
                        .addScopeMetricsBuilder()
                        .setScope(InstrumentationScope.newBuilder().setName(scope))
                        .addMetrics(gauge("g", POINT));
            }
        }
        assertThat(metrics(fixture.convert(push.build()))).hasSize(4);
        Gauge withoutTime = Gauge.newBuilder()
                .addDataPoints(NumberDataPoint.newBuilder().setAsInt(1))
                .build();
        for (int gone : List.of(0, 1, 2)) {
            push.getResourceMetricsBuilder(gone)
                    .getScopeMetricsBuilder(0)
                    .getMetricsBuilder(0)
                    .setGauge(withoutTime);
            fixture.newInstance();
            assertThat(metrics(fixture.convert(push.build()))).hasSize(3 - gone);
        }
        fixture.newInstance();
        assertThat(fixture.convert(push.build()).getResourceMetricsCount()).isEqualTo(1);
    }

    @Test
    void anIntGaugeIsNeverTreatedAsNaN() {
        NumberDataPoint point =
                point(0, NOW).setAsInt(Double.doubleToRawLongBits(Double.NaN)).build();
        assertThat(metrics(fixture.convert(push(gauge("a", point), gauge("b", point, SECOND)))))
                .containsExactly(gauge("a", point), gauge("b", point, SECOND));
        assertThat(fixture.metrics.pointsDropped().total()).isZero();
    }

    @Test
    void pointsOfHistogramsAndSummariesWithoutTimeAreDroppedAndCounted() {
        Metric histogram = Metric.newBuilder()
                .setName("h")
                .setHistogram(Histogram.newBuilder()
                        .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE)
                        .addDataPoints(HistogramDataPoint.newBuilder().setTimeUnixNano(NOW * ConverterFixture.MS))
                        .addDataPoints(HistogramDataPoint.newBuilder().setCount(1))
                        .addDataPoints(HistogramDataPoint.newBuilder()
                                .setTimeUnixNano(NOW * ConverterFixture.MS)
                                .addAttributes(attribute("a", "1"))))
                .build();
        Metric summary = Metric.newBuilder()
                .setName("s")
                .setSummary(Summary.newBuilder()
                        .addDataPoints(SummaryDataPoint.newBuilder().setCount(1)))
                .build();
        Metric left = histogram.toBuilder()
                .setHistogram(histogram.getHistogram().toBuilder().removeDataPoints(1))
                .build();
        assertThat(metrics(fixture.convert(push(histogram, summary)))).containsExactly(left);
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.NO_TIME))
                .isEqualTo(2);
        assertThat(fixture.metrics.counter(Instrument.POINTS_PASSED_THROUGH).total())
                .isEqualTo(2);
    }

    @Test
    void mergedSumsKeepTheirSeriesApart() {
        NumberDataPoint other = delta(1000, 2000, 50L).toBuilder()
                .addAttributes(attribute("topic", "b"))
                .build();
        MetricsData push = concat(
                push(counter("a", delta(1000, 2000, 1L))),
                push(counter("a", other)),
                push(counter("a", delta(2000, 3000, 2L))));
        MetricsData converted = fixture.convert(push);
        assertThat(metrics(converted)).hasSize(1);
        assertThat(totals(converted)).containsExactly("0", "3", "0", "50");
    }

    @Test
    void attributesAreComparedAsSets() {
        MetricsData first = push(
                Resource.newBuilder()
                        .addAttributes(attribute("a", "1"))
                        .addAttributes(attribute("b", "2"))
                        .build(),
                counter("c", withAttributes(delta(1000, 2000, 1L), "x", "y")));
        MetricsData second = push(
                Resource.newBuilder()
                        .addAttributes(attribute("b", "2"))
                        .addAttributes(attribute("a", "1"))
                        .build(),
                counter("c", withAttributes(delta(2000, 3000, 2L), "y", "x")));
        MetricsData converted = fixture.convert(concat(first, second));
        assertThat(totals(converted)).containsExactly("0", "3");
        assertThat(fixture.series()).isEqualTo(1);
    }

    private static NumberDataPoint withAttributes(NumberDataPoint point, String... keys) {
        NumberDataPoint.Builder builder = point.toBuilder();
        for (String key : keys) {
            builder.addAttributes(attribute(key, "1"));
        }
        return builder.build();
    }

    /** Returns differences that identify a different series. */
    static Stream<Named<Consumer<ResourceMetrics.Builder>>> differencesOfSeries() {
        return Stream.of(
                difference("resource attribute", rm -> rm.getResourceBuilder().addAttributes(attribute("a", "1"))),
                difference("scope name", rm -> scope(rm).setName("s")),
                difference("scope version", rm -> scope(rm).setVersion("v")),
                difference("scope attribute", rm -> scope(rm).addAttributes(attribute("a", "1"))),
                difference("name", rm -> metric(rm).setName("other")),
                difference("unit", rm -> metric(rm).setUnit("s")),
                difference(
                        "unit behind a description",
                        rm -> metric(rm).setDescription("d").setUnit("s")),
                difference("monotonicity", rm -> metric(rm).getSumBuilder().setIsMonotonic(false)));
    }

    /** Differences within one series. */
    static Stream<Named<Consumer<ResourceMetrics.Builder>>> differencesWithinSeries() {
        return Stream.concat(differencesWithinDeltas(), Stream.of(difference("temporality", rm -> metric(rm)
                .getSumBuilder()
                .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE))));
    }

    static Stream<Named<Consumer<ResourceMetrics.Builder>>> differencesWithinDeltas() {
        return Stream.of(
                difference("schema of the resource", rm -> rm.setSchemaUrl("u")),
                difference("schema of the scope", rm -> rm.getScopeMetricsBuilder(0)
                        .setSchemaUrl("u")),
                difference("description", rm -> metric(rm).setDescription("d")));
    }

    private static Named<Consumer<ResourceMetrics.Builder>> difference(
            String name, Consumer<ResourceMetrics.Builder> change) {
        return Named.of(name, change);
    }

    private static InstrumentationScope.Builder scope(ResourceMetrics.Builder resource) {
        return resource.getScopeMetricsBuilder(0).getScopeBuilder();
    }

    private static Metric.Builder metric(ResourceMetrics.Builder resource) {
        return resource.getScopeMetricsBuilder(0).getMetricsBuilder(0);
    }

    /** Returns a push that repeats one metric, each time a second later. Some of the repetitions are modified. */
    private static MetricsData alternating(Consumer<ResourceMetrics.Builder> change, boolean... changed) {
        MetricsData.Builder push = MetricsData.newBuilder();
        for (int i = 0; i < changed.length; i++) {
            NumberDataPoint point = delta((i + 1) * 1000L, (i + 2) * 1000L, 1L);
            ResourceMetrics.Builder resource = push.addResourceMetricsBuilder()
                    .setResource(Resource.getDefaultInstance())
                    .addScopeMetrics(ScopeMetrics.newBuilder().addMetrics(counter("a", point)));
            if (changed[i]) {
                change.accept(resource);
            }
        }
        return push.build();
    }

    @ParameterizedTest
    @MethodSource("differencesOfSeries")
    void distinctSeriesAreSummedSeparately(Consumer<ResourceMetrics.Builder> change) {
        fixture.convert(alternating(change, false, true, false, true));
        assertThat(fixture.series()).isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("differencesWithinSeries")
    void variantsOfAMetricStaySeparateAndInOrder(Consumer<ResourceMetrics.Builder> change) {
        fixture.temporality = Temporality.DELTA;
        MetricsData.Builder push = alternating(change, false, false, true, false, false, true, true).toBuilder();
        for (int i = 0; i < push.getResourceMetricsCount(); i++) {
            metric(push.getResourceMetricsBuilder(i))
                    .getSumBuilder()
                    .getDataPointsBuilder(0)
                    .setAsInt(i)
                    .addAttributes(attribute("i", "" + i));
        }

        assertThat(metrics(fixture.convert(push.build())))
                .map(metric -> metric.getSum().getDataPointsList().stream()
                        .map(NumberDataPoint::getAsInt)
                        .toList())
                .containsExactly(List.of(0L, 1L), List.of(2L), List.of(3L, 4L), List.of(5L, 6L));
    }

    @ParameterizedTest
    @MethodSource("differencesWithinDeltas")
    void theDeltasOfAllVariantsAreAddedUp(Consumer<ResourceMetrics.Builder> change) {
        assertThat(totals(fixture.convert(alternating(change, false, true, false, true, true))))
                .containsExactly("0", "5");
    }

    /** Other series are merged independently of alternating ones. */
    @Test
    void alternatingVariantsOfOneSeriesDoNotSplitOtherSeries() {
        Metric described = gauge("a", SECOND).toBuilder().setDescription("d").build();
        assertThat(metrics(fixture.convert(concat(
                        push(gauge("b", POINT)),
                        push(gauge("a", POINT)),
                        push(described),
                        push(gauge("b", THIRD)),
                        push(gauge("a", THIRD))))))
                .containsExactly(gauge("b", POINT, THIRD), gauge("a", POINT), described, gauge("a", THIRD));
    }

    @Test
    void alternatingDescriptionsKeepTheirOrder() {
        MetricsData.Builder push = MetricsData.newBuilder();
        for (int i = 0; i < 1_000; i++) {
            push.mergeFrom(push(gauge("a", withAttributes(POINT, "k" + i)).toBuilder()
                    .setDescription("d" + i % 500)
                    .build()));
        }
        assertThat(metrics(fixture.convert(push.build()))).isEqualTo(metrics(push.build()));
    }

    @Test
    void emptyContainersAreOmitted() {
        NumberDataPoint nan = point(1, 2).setAsDouble(Double.NaN).build();
        assertThat(fixture.convert(push(gauge("a", nan))).getResourceMetricsCount())
                .isZero();
        fixture.newInstance();
        MetricsData converted = fixture.convert(concat(
                push(gauge("a", nan), gauge("b", withAttributes(nan, "other"), POINT)),
                push(Resource.newBuilder().addAttributes(attribute("x", "1")).build(), gauge("a", nan))));
        assertThat(converted.getResourceMetricsCount()).isEqualTo(1);
        assertThat(metrics(converted)).containsExactly(gauge("b", POINT));
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.NAN_GAUGE))
                .isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(doubles = {Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY})
    void gaugesThatAreNotFiniteAreDroppedAndCounted(double value) {
        assertThat(metrics(fixture.convert(
                        push(gauge("a", point(0, NOW).setAsDouble(value).build())))))
                .isEmpty();
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.NAN_GAUGE))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(doubles = {Double.NaN, Double.POSITIVE_INFINITY})
    void gaugesThatAreNotFiniteAreKeptIfConfigured(double value) {
        fixture.dropNanGauges = false;
        Metric nan = gauge("a", point(0, NOW).setAsDouble(value).build());
        assertThat(metrics(fixture.convert(push(nan)))).containsExactly(nan);
    }

    @Test
    void pointsWithoutTimeAndMetricsWithoutNameOrDataAreDroppedAndCounted() {
        NumberDataPoint timeless = NumberDataPoint.newBuilder().setAsInt(1).build();
        MetricsData converted = fixture.convert(push(
                gauge("a", timeless, POINT, timeless),
                counter("b", timeless),
                gauge("", POINT, POINT),
                Metric.newBuilder().setName("c").build(),
                Metric.newBuilder().setName("d").setUnknownFields(UNKNOWN).build(),
                Metric.newBuilder().build(),
                Metric.newBuilder()
                        .setName("e")
                        .setGauge(Gauge.getDefaultInstance())
                        .build()));
        assertThat(metrics(converted)).containsExactly(gauge("a", POINT));
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.NO_TIME))
                .isEqualTo(3);
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.NO_NAME))
                .isEqualTo(3);
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.NO_DATA))
                .isEqualTo(2);
    }

    /** Differences in fields that are not exported. */
    static Stream<Named<Consumer<ResourceMetrics.Builder>>> differencesThatAreRemoved() {
        return Stream.of(
                difference("dropped attributes of the resource", rm -> rm.getResourceBuilder()
                        .setDroppedAttributesCount(1)),
                difference("entity", rm -> rm.getResourceBuilder()
                        .addEntityRefs(EntityRef.newBuilder().setType("t"))),
                difference("dropped attributes of the scope", rm -> scope(rm).setDroppedAttributesCount(1)),
                difference("metadata", rm -> metric(rm).addMetadata(attribute("a", "1"))),
                difference("unknown field of the resource", rm -> rm.getResourceBuilder()
                        .setUnknownFields(UNKNOWN)),
                difference("unknown field of the scope", rm -> scope(rm).setUnknownFields(UNKNOWN)),
                difference("unknown field of the metric", rm -> metric(rm).setUnknownFields(UNKNOWN)));
    }

    @ParameterizedTest
    @MethodSource("differencesThatAreRemoved")
    void removedFieldsDoNotDistinguishSeries(Consumer<ResourceMetrics.Builder> change) {
        assertThat(totals(fixture.convert(alternating(change, false, true)))).containsExactly("0", "2");
    }

    private static MetricsData concat(MetricsData... pushes) {
        MetricsData.Builder all = MetricsData.newBuilder();
        for (MetricsData push : pushes) {
            all.mergeFrom(push);
        }
        return all.build();
    }
}
