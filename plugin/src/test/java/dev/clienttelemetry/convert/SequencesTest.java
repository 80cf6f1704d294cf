/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static dev.clienttelemetry.convert.ConverterFixture.MS;
import static dev.clienttelemetry.convert.ConverterFixture.attribute;
import static dev.clienttelemetry.convert.ConverterFixture.counter;
import static dev.clienttelemetry.convert.ConverterFixture.delta;
import static dev.clienttelemetry.convert.ConverterFixture.point;
import static dev.clienttelemetry.convert.ConverterFixture.push;
import static dev.clienttelemetry.convert.ConverterFixture.sum;
import static dev.clienttelemetry.convert.ConverterFixture.totals;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.metrics.SequenceRestart;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests when a delta continues its sequence. Times are milliseconds of the client's clock, and a new sequence shows as
 * a zero before the total. {@link TimestampsTest} covers the exported times.
 */
class SequencesTest {
    private final ConverterFixture fixture = new ConverterFixture();

    private java.util.List<String> pushed(NumberDataPoint... points) {
        return totals(convert(push(counter("sent.total", points))));
    }

    private MetricsData convert(MetricsData push) {
        fixture.pass(1, TimeUnit.SECONDS);
        return fixture.convert(push);
    }

    private long restarts(SequenceRestart reason) {
        return fixture.metrics.sequenceRestarts().total(reason);
    }

    private long dropped(PointDropReason reason) {
        return fixture.metrics.pointsDropped().total(reason);
    }

    private void assertNothingCounted() {
        assertThat(fixture.metrics.sequenceRestarts().total()).isZero();
        assertThat(fixture.metrics.pointsDropped().total()).isZero();
    }

    @Test
    void contiguousDeltasAccumulateAfterAZeroPoint() {
        assertThat(pushed(delta(1000, 2000, 5L))).containsExactly("0", "5");
        assertThat(pushed(delta(2000, 3000, 7L))).containsExactly("12");
        assertThat(pushed(delta(3000, 4000, 0L))).containsExactly("12");
        assertNothingCounted();
    }

    @Test
    void aConvertedSumHasCumulativeTemporality() {
        Metric metric = ConverterFixture.metrics(convert(push(counter("sent.total", delta(1000, 2000, 5L)))))
                .get(0);
        assertThat(metric.getSum().getAggregationTemporality())
                .isEqualTo(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
        assertThat(metric.getSum().getIsMonotonic()).isTrue();
    }

    @Test
    void aGapStartsANewSequence() {
        pushed(delta(1000, 2000, 5.0));
        assertThat(pushed(delta(2500, 3000, 7.0))).containsExactly("0.0", "7.0");
        assertThat(pushed(delta(3000, 4000, 1.0))).containsExactly("8.0");
        assertThat(restarts(SequenceRestart.GAP)).isEqualTo(1);
        assertThat(fixture.metrics.sequenceRestarts().total()).isEqualTo(1);
    }

    @Test
    void switchingToAnotherBrokerAndBackIsAGap() {
        pushed(delta(1000, 2000, 5L));
        pushed(delta(2000, 3000, 5L));
        // The intervals up to 5000 went to another broker.
        assertThat(pushed(delta(5000, 6000, 9L))).containsExactly("0", "9");
        assertThat(restarts(SequenceRestart.GAP)).isEqualTo(1);
    }

    @Test
    void aDuplicatePushIsDropped() {
        pushed(delta(1000, 2000, 5L));
        assertThat(pushed(delta(1000, 2000, 5L))).isEmpty();
        assertThat(pushed(delta(1500, 2000, 5L))).isEmpty();
        assertThat(pushed(delta(2000, 3000, 1L))).containsExactly("6");
        assertThat(dropped(PointDropReason.REPEAT)).isEqualTo(2);
        assertThat(fixture.metrics.sequenceRestarts().total()).isZero();
    }

    @Test
    void anOverlapStartsANewSequence() {
        pushed(delta(1000, 2000, 5L));
        assertThat(pushed(delta(1500, 3000, 7L))).containsExactly("0", "7");
        assertThat(restarts(SequenceRestart.OVERLAP)).isEqualTo(1);
    }

    @Test
    void aZeroPointHasTheAttributesOfItsPointAndNoExemplars() {
        NumberDataPoint point = delta(1000, 2000, 5L).toBuilder()
                .addAttributes(attribute("topic", "a"))
                .addAttributes(attribute("partition", "1"))
                .addExemplars(io.opentelemetry.proto.metrics.v1.Exemplar.newBuilder()
                        .setAsInt(1)
                        .setTimeUnixNano(1))
                .setFlags(2)
                .build();
        Sum sum = ConverterFixture.metrics(convert(push(counter("sent.total", point))))
                .get(0)
                .getSum();
        assertThat(sum.getDataPoints(0))
                .isEqualTo(NumberDataPoint.newBuilder()
                        .setStartTimeUnixNano(fixture.nanos - 500 * MS)
                        .setTimeUnixNano(fixture.nanos - 499 * MS)
                        .setAsInt(0)
                        .addAllAttributes(point.getAttributesList())
                        .build());
        assertThat(sum.getDataPoints(1))
                .isEqualTo(point.toBuilder()
                        .setStartTimeUnixNano(fixture.nanos - 500 * MS)
                        .setTimeUnixNano(fixture.nanos)
                        .clearExemplars()
                        .build());
    }

    @Test
    void aClockSetBackWithinTheVeryFirstIntervalLosesNothing() {
        assertThat(pushed(delta(100_000, 42_000, 3L))).containsExactly("0", "3");
        assertThat(pushed(delta(42_000, 43_000, 4L))).containsExactly("7");
    }

    @Test
    void aNegativeDeltaOfAMonotonicSumStartsANewSequenceAtZero() {
        pushed(delta(1000, 2000, 5L));
        assertThat(pushed(delta(2000, 3000, -1L))).containsExactly("0", "0");
        assertThat(pushed(delta(3000, 4000, 2L))).containsExactly("2");
        assertThat(restarts(SequenceRestart.NEGATIVE_DELTA)).isEqualTo(1);
    }

    @Test
    void aNonMonotonicSumRisesAndFallsAfterAZeroPoint() {
        assertThat(upDown(delta(1000, 2000, 5L))).containsExactly("0", "5");
        assertThat(upDown(delta(2000, 3000, -8L))).containsExactly("-3");
        assertThat(upDown(delta(3500, 4000, 1L))).containsExactly("0", "1");
        assertThat(restarts(SequenceRestart.GAP)).isEqualTo(1);
    }

    private java.util.List<String> upDown(NumberDataPoint point) {
        return totals(
                convert(push(sum("in.flight", false, AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA, point))));
    }

    @Test
    void anIntThatTurnsDoubleContinuesAsDouble() {
        assertThat(pushed(delta(1000, 2000, 5L))).endsWith("5");
        assertThat(pushed(delta(2000, 3000, 0.5))).containsExactly("5.5");
        assertThat(pushed(delta(3000, 4000, 2L))).containsExactly("7.5");
        assertNothingCounted();
    }

    @Test
    void anOverflowOfInt64StartsANewSequence() {
        pushed(delta(1000, 2000, Long.MAX_VALUE));
        assertThat(pushed(delta(2000, 3000, 3L))).containsExactly("0", "3");
        assertThat(restarts(SequenceRestart.OVERFLOW)).isEqualTo(1);
    }

    @Test
    void anUnderflowOfInt64StartsANewSequence() {
        upDown(delta(1000, 2000, Long.MIN_VALUE));
        assertThat(upDown(delta(2000, 3000, -3L))).containsExactly("0", "-3");
        assertThat(restarts(SequenceRestart.OVERFLOW)).isEqualTo(1);
    }

    @Test
    void aDroppedPointDoesNotAffectTheOtherPointsOfItsSum() {
        NumberDataPoint.Builder a = point(1000, 2000).setAsDouble(5).addAttributes(attribute("topic", "a"));
        NumberDataPoint.Builder b = point(1000, 2000).setAsDouble(7).addAttributes(attribute("topic", "b"));
        NumberDataPoint.Builder c = point(2000, 3000).setAsDouble(Double.NaN).addAttributes(attribute("topic", "c"));
        pushed(a.build(), b.build());
        a.setStartTimeUnixNano(2000 * MS).setTimeUnixNano(3000 * MS);
        assertThat(pushed(a.build(), b.build())).as("a repeat").containsExactly("10.0");
        a.setStartTimeUnixNano(3000 * MS).setTimeUnixNano(4000 * MS);
        assertThat(pushed(c.build(), a.build())).as("not finite").containsExactly("15.0");
        c.setAsDouble(1).setStartTimeUnixNano(4000 * MS).setTimeUnixNano(5000 * MS);
        a.setAsDouble(Double.NaN).setStartTimeUnixNano(4000 * MS).setTimeUnixNano(5000 * MS);
        // The zero point is as long as the dropped point, so that the size does not change.
        MetricsData converted = convert(push(
                ConverterFixture.gauge("g", delta(4000, 5000, 1L)),
                counter("sent.total", a.build(), c.build()),
                ConverterFixture.gauge("h", delta(4000, 5000, 1L))));
        assertThat(totals(converted)).containsExactly("0.0", "1.0");
        assertThat(ConverterFixture.metrics(converted)).hasSize(3);
    }

    @Test
    void aDeltaThatWouldMakeTheTotalInfiniteIsDroppedAndCounted() {
        pushed(delta(1000, 2000, 1e308));
        assertThat(pushed(delta(2000, 3000, 1e308))).isEmpty();
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.NON_FINITE))
                .isEqualTo(1);
        assertThat(pushed(delta(3000, 4000, 1.0))).containsExactly("0.0", "1.0");
    }

    @ParameterizedTest
    @ValueSource(doubles = {Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY})
    void aNonFiniteValueNeverEntersASum(double value) {
        pushed(delta(1000, 2000, 5.0));
        assertThat(pushed(delta(2000, 3000, value))).isEmpty();
        assertThat(pushed(delta(3000, 4000, 1.0))).containsExactly("0.0", "1.0");
        assertThat(dropped(PointDropReason.NON_FINITE)).isEqualTo(1);
        assertThat(restarts(SequenceRestart.GAP)).isEqualTo(1);
    }

    @Test
    void aMissingValueNeverEntersASum() {
        assertThat(pushed(point(1000, 2000).build())).isEmpty();
        assertThat(pushed(point(1000, 2000).setAsInt(1).setFlags(1).build())).isEmpty();
        assertThat(dropped(PointDropReason.NON_FINITE)).isEqualTo(2);
        assertThat(PushConverter.series(fixture.instance)).isZero();
    }

    @Test
    void anOmittedStartContinuesTheSequence() {
        NumberDataPoint first = NumberDataPoint.newBuilder()
                .setTimeUnixNano(2000 * MS)
                .setAsInt(5)
                .build();
        assertThat(pushed(first)).containsExactly("0", "5");
        NumberDataPoint second = NumberDataPoint.newBuilder()
                .setTimeUnixNano(3000 * MS)
                .setAsInt(7)
                .build();
        assertThat(pushed(second)).containsExactly("12");
        assertThat(fixture.metrics.sequenceRestarts().total()).isZero();
    }

    @Test
    void aSeriesThatWasOmittedFromPushesContinues() {
        pushed(delta(1000, 2000, 5L));
        convert(push(ConverterFixture.gauge("g", delta(2000, 3000, 1L))));
        convert(push(ConverterFixture.gauge("g", delta(3000, 4000, Double.NaN))));
        assertThat(pushed(delta(4000, 5000, 7L))).containsExactly("12");
        assertThat(restarts(SequenceRestart.GAP)).isZero();
    }

    @Test
    void aSeriesThatWasOmittedWhileAPushWasLostIsAGap() {
        pushed(delta(1000, 2000, 5L));
        // The push at 3000 is lost.
        convert(push(ConverterFixture.gauge("g", delta(3000, 4000, 1L))));
        assertThat(pushed(delta(4000, 5000, 7L))).containsExactly("0", "7");
        assertThat(restarts(SequenceRestart.GAP)).isEqualTo(1);
    }

    @Test
    void aMetricThatIsRecreatedBetweenTwoPushesIsAGap() {
        NumberDataPoint other = delta(1000, 2000, 1L);
        convert(push(counter("a", other), counter("sent.total", delta(1000, 2000, 5L))));
        MetricsData converted =
                convert(push(counter("a", delta(2000, 3000, 1L)), counter("sent.total", delta(2300, 3000, 5L))));
        assertThat(totals(converted)).containsExactly("2", "0", "5");
        assertThat(restarts(SequenceRestart.GAP)).isEqualTo(1);
    }

    @Test
    void anyStartIsAcceptedAfterAPushWithoutPoints() {
        pushed(delta(1000, 2000, 5L));
        convert(push());
        assertThat(pushed(delta(3000, 4000, 7L))).containsExactly("12");
        assertThat(restarts(SequenceRestart.GAP)).isZero();
        assertThat(pushed(delta(5000, 6000, 1L))).containsExactly("0", "1");
    }

    @Test
    void aPushUsesItsOwnEndTimeEvenIfAnEarlierPushEndedLater() {
        pushed(delta(100_000, 101_000, 5L));
        // The clock goes back by a minute.
        pushed(delta(101_000, 41_000, 1L));
        pushed(delta(41_000, 42_000, 1L));
        assertThat(pushed(delta(43_000, 102_000, 1L))).containsExactly("0", "1");
        assertThat(restarts(SequenceRestart.GAP)).isEqualTo(1);
    }

    @Test
    void anOmittedStartTimeIsFilledInForAPointAmongOthers() {
        NumberDataPoint without = NumberDataPoint.newBuilder()
                .setTimeUnixNano(3000 * MS)
                .setAsInt(7)
                .addAttributes(attribute("topic", "b"))
                .build();
        assertThat(ConverterFixture.sums(convert(push(counter("sent.total", delta(1000, 2000, 5L), without)))))
                .containsExactly("77500-77501:0", "77500-78000:5", "77000-77001:0", "77000-78000:7");
    }

    @Test
    void unspecifiedAndUnknownTemporalityIsDroppedPointByPoint() {
        convert(push(
                sum("a", true, AggregationTemporality.AGGREGATION_TEMPORALITY_UNSPECIFIED, delta(1, 2, 1L)),
                Metric.newBuilder()
                        .setName("b")
                        .setSum(Sum.newBuilder()
                                .addDataPoints(delta(1, 2, 1L))
                                .addDataPoints(delta(1, 2, 1L))
                                .setAggregationTemporalityValue(-3))
                        .build()));
        assertThat(dropped(PointDropReason.UNSPECIFIED_TEMPORALITY)).isEqualTo(3);
    }

    @Test
    void aCumulativeSumKeepsItsValue() {
        MetricsData push = push(
                sum("a", true, AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE, delta(1, 3, Double.NaN)));

        assertThat(totals(convert(push))).containsExactly("NaN");
        assertThat(PushConverter.series(fixture.instance)).isZero();
        assertNothingCounted();
    }

    @ParameterizedTest
    @EnumSource(
            value = Temporality.class,
            names = {"DELTA", "LOWMEMORY"})
    void otherTemporalityPreferencesAccumulateOnlyNonMonotonicSums(Temporality preference) {
        fixture.temporality = preference;
        MetricsData push = push(counter("a", delta(77_000, 78_000, 5L)), counter("b", delta(77_500, 78_000, -5L)));
        assertThat(ConverterFixture.metrics(convert(push))).isEqualTo(ConverterFixture.metrics(push));
        assertThat(upDown(delta(1000, 2000, 5L))).containsExactly("0", "5");
        assertThat(upDown(delta(2000, 3000, 5L))).containsExactly("10");
        assertThat(fixture.series()).isEqualTo(1);
    }
}
