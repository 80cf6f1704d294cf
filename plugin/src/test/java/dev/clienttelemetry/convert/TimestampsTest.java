/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static dev.clienttelemetry.convert.ConverterFixture.MS;
import static dev.clienttelemetry.convert.ConverterFixture.attribute;
import static dev.clienttelemetry.convert.ConverterFixture.counter;
import static dev.clienttelemetry.convert.ConverterFixture.delta;
import static dev.clienttelemetry.convert.ConverterFixture.gauge;
import static dev.clienttelemetry.convert.ConverterFixture.metrics;
import static dev.clienttelemetry.convert.ConverterFixture.push;
import static io.opentelemetry.proto.metrics.v1.AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;
import static io.opentelemetry.proto.metrics.v1.AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.testing.otlp.DecodedPoints;
import dev.clienttelemetry.testing.receiver.StrictBackend;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the timestamps of exported points, and which deltas are counted after an outage. A strict backend with a correct
 * clock receives all output. Times are milliseconds since the start of the test, and the push interval is one minute.
 */
class TimestampsTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final long START = 1_800_000_000_000L;

    private final ConverterFixture fixture = new ConverterFixture();
    private final Increase increase = new Increase("c");
    private StrictBackend backend = new StrictBackend(false);

    @BeforeEach
    void startThePlugin() {
        fixture.nanos = (START - HOUR) * MS;
        fixture.restart();
        fixture.nanos = START * MS;
        sameIdPushes(false);
    }

    @ParameterizedTest
    @ValueSource(longs = {12 * MINUTE, HOUR, DAY})
    void theDeltaOfAnOutageIsCountedAlthoughTheInstanceHasExpired(long outage) {
        count(-MINUTE, 0, 5);
        pass(outage);
        expire();

        List<String> points = count(0, outage, 1000);

        long start = outage - MINUTE / 2;
        assertThat(points).containsExactly(start + ".." + (start + 1) + ":0", start + ".." + outage + ":1000");
        assertThat(increase.total()).isEqualTo(1005);
    }

    @Test
    void aClientThatPushesEveryElevenMinutesIsCountedInFull() {
        for (long time = 0; time < 55 * MINUTE; time += 11 * MINUTE) {
            count(time - 11 * MINUTE, time, 1000);
            pass(11 * MINUTE);
            expire();
        }

        assertThat(increase.total()).isEqualTo(5000);
    }

    @Test
    void aFirstDeltaOfMoreThanADayIsABaselineWithoutAZero() {
        assertThat(count(-DAY - 1, 0, 5000)).containsExactly("-30000..0:5000");
        pass(MINUTE);
        assertThat(count(0, MINUTE, 7)).containsExactly("-30000..60000:5007");
        assertThat(increase.total()).isEqualTo(7);
    }

    @Test
    void aMetricThatIsSubscribedLaterStartsWithABaseline() {
        export(push(gauge("g", at(0, 1))));
        pass(MINUTE);

        assertThat(count(-2 * DAY, MINUTE, 5000)).containsExactly("30000..60000:5000");
    }

    @Test
    void deltaModeDropsABaselineButNoLaterDelta() {
        deltaMode();

        assertThat(count(-2 * DAY, 0, 5000)).isEmpty();
        pass(11 * MINUTE);
        assertThat(count(0, 11 * MINUTE, 7)).containsExactly("0..660000:7");
        assertThat(dropped(PointDropReason.BASELINE)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 599_000, 15 * MINUTE, -2 * HOUR, -START + HOUR, 300 * 365 * DAY})
    void pointsHaveTheReceiveTimeRegardlessOfTheClientsClock(long error) {
        assertThat(count(error - MINUTE, error, 5)).containsExactly("-30000..-29999:0", "-30000..0:5");
        // The second push takes longer to arrive.
        pass(MINUTE + 300);
        assertThat(count(error, error + MINUTE, 7)).containsExactly("-30000..60300:12");
        assertThat(fixture.metrics.pointsDropped().total()).isZero();
    }

    @Test
    void aClientThatIsAheadOfABrokerThatIsAheadIsNotTooFarInTheFuture() {
        fixture.clockErrorNanos = 5000 * MS;

        assertThat(count(544_000, 604_000, 5)).endsWith("-25000..5000:5");
    }

    @Test
    void pointsOfAllTypesAndTimesGetTheSameTimestamp() {
        deltaMode();
        Metric.Builder summary = Metric.newBuilder().setName("summary");
        summary.getSummaryBuilder().addDataPointsBuilder().setTimeUnixNano(1);
        Metric.Builder histogram = Metric.newBuilder().setName("histogram");
        histogram
                .getExponentialHistogramBuilder()
                .setAggregationTemporality(AGGREGATION_TEMPORALITY_DELTA)
                .addDataPointsBuilder()
                .setTimeUnixNano(-1);

        MetricsData exported = export(push(
                gauge("ahead", over(4 * HOUR, 5 * HOUR, 1)),
                gauge("behind", at(-MINUTE, 1)),
                summary.build(),
                histogram.build()));

        assertThat(metrics(exported))
                .flatMap(DecodedPoints::points)
                .map(DecodedPoints::time)
                .containsExactly(START * MS, START * MS, START * MS, START * MS);
    }

    @ParameterizedTest
    @ValueSource(longs = {-1000, -5 * MINUTE, -3 * DAY, 3 * HOUR, 3 * DAY})
    void aStepOfTheClientsClockChangesNothing(long step) {
        count(-MINUTE, 0, 5);

        pass(MINUTE);
        assertThat(count(0, MINUTE + step, 7)).containsExactly("-30000..60000:12");
        pass(MINUTE);
        MetricsData next = export(
                push(counter("c", over(MINUTE + step, 2 * MINUTE + step, 1)), gauge("g", at(2 * MINUTE + step, 1))));

        assertThat(sums(next)).containsExactly("-30000..120000:13");
        assertThat(metrics(next)).hasSize(2);
    }

    @Test
    void aClientThatIsAnHourBehindIsCountedOnceAcrossABrokerRestart() {
        count(-HOUR - MINUTE, -HOUR, 5900);
        pass(MINUTE - 10_000);
        fixture.restart();
        sameIdPushes(false);
        pass(10_000);

        assertThat(count(-HOUR, -HOUR + MINUTE, 300)).containsExactly("50001..50002:0", "50001..60000:300");
        assertThat(increase.total()).isEqualTo(6200);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 10_000})
    void aPushAfterATerminatingPushIsLaterThanIt(long delay) {
        count(-MINUTE, 0, 1);
        pass(MINUTE);
        for (int value = 2; value <= 4; value++) {
            sameIdPushes(value < 4);
            export(push(counter("c", over(0, MINUTE, value)), gauge("g", at(MINUTE, value))));
            pass(delay);
            if (value < 4) {
                fixture.instances.release(fixture.instance);
            }
        }

        assertThat(increase.total()).isEqualTo(1 + 2 + 3 + 4);
    }

    @Test
    void anInstanceWithoutStateGetsEachZeroAfterItsPreviousPoint() {
        fixture.instances.release(fixture.instance);
        sameIdPushes(true);

        for (int i = 0; i < 5; i++) {
            sameIdPushes(true);
            count(-HOUR + i, i, 10);
            pass(1000);
        }

        assertThat(increase.total()).isEqualTo(50);
    }

    @Test
    void aFloodOfOneInstanceCannotMoveItsTimestampsIntoTheFuture() {
        int pushes = 4000;
        long latest = 0;
        for (int i = 0; i < pushes; i++) {
            for (Metric metric : metrics(export(push(gauge("g", at(i, i)))))) {
                latest = metric.getGauge().getDataPoints(0).getTimeUnixNano() / MS - START;
            }
        }

        assertThat(latest).isBetween(10_000L, 10_003L);
        assertThat(dropped(PointDropReason.TOO_FREQUENT)).isEqualTo(pushes - 1 - latest / 3);
        pass(MINUTE);
        assertThat(count(0, MINUTE, 7)).endsWith("30000..60000:7");
    }

    @Test
    void theDeltasOfOneSeriesInOnePushAreAddedUp() {
        NumberDataPoint other = over(-MINUTE, 0, 100).toBuilder()
                .addAttributes(attribute("topic", "b"))
                .build();

        MetricsData exported = export(
                push(counter("c", over(-MINUTE, -1000, 1), other, over(-1000, 0, 2)), counter("c", over(-1000, 0, 4))));

        assertThat(sums(exported))
                .containsExactly("-30000..-29999:0", "-30000..0:7", "-30000..-29999:0", "-30000..0:100");
        assertThat(fixture.metrics.pointsDropped().total()).isZero();
    }

    @Test
    void onlyTheLatestValueOfAGaugeInAPushIsExported() {
        MetricsData exported = export(push(gauge("g", at(-2, 1), at(5, 4), at(5, 2)), gauge("g", at(0, 3))));

        assertThat(metrics(exported)).containsExactly(gauge("g", at(0, 4)));
        assertThat(dropped(PointDropReason.REPEAT)).isEqualTo(3);
    }

    @Test
    void aCumulativeSumDoesNotShareASeriesWithADeltaSum() {
        Metric cumulative = ConverterFixture.sum("c", true, AGGREGATION_TEMPORALITY_CUMULATIVE, at(1, 7));

        assertThat(sums(export(push(counter("c", over(-MINUTE, 0, 5)), cumulative))))
                .containsExactly("-30000..-29999:0", "-30000..0:5");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 90_000})
    void aRepeatedPushIsDroppedHoweverLateItIs(long delay) {
        MetricsData push = push(counter("c", over(-MINUTE, 0, 5)), gauge("g", at(0, 1)));
        export(push);
        pass(delay);

        assertThat(metrics(export(push))).isEmpty();
        pass(2 * MINUTE - delay);
        assertThat(count(0, 2 * MINUTE, 7)).containsExactly("-30000..120000:12");
        assertThat(dropped(PointDropReason.REPEAT)).isEqualTo(2);
    }

    @Test
    void aZeroIsAtMostHalfTheDeltasIntervalBeforeReception() {
        assertThat(count(-4000, 0, 5)).containsExactly("-2000..-1999:0", "-2000..0:5");
    }

    @Test
    void aZeroIsAtMostFiveMinutesBeforeReception() {
        fixture.instance = fixture.instances.pushed(1, 2, fixture.client, (int) HOUR, false);

        assertThat(count(-HOUR, 0, 5)).containsExactly("-300000..-299999:0", "-300000..0:5");
    }

    @Test
    void inDeltaModeConsecutiveIntervalsJoinExactly() {
        deltaMode();
        assertThat(count(HOUR - MINUTE, HOUR, 5)).containsExactly("-60000..0:5");
        pass(MINUTE + 300);
        assertThat(count(HOUR, HOUR + MINUTE, 6)).containsExactly("0..60300:6");
        pass(1000);
        assertThat(count(HOUR, HOUR + MINUTE, 6)).as("a repeat").isEmpty();
        pass(MINUTE - 1500);
        assertThat(count(HOUR + MINUTE, 0, 7))
                .as("the client's clock steps back")
                .containsExactly("60300..119800:7");
        pass(2 * MINUTE);
        assertThat(count(MINUTE, 2 * MINUTE, 8)).as("after a lost push").containsExactly("179800..239800:8");
    }

    @Test
    void aCumulativeSumKeepsItsStartTime() {
        assertThat(total(-DAY, -HOUR, 5)).containsExactly(-DAY + "..0:5");
        pass(MINUTE);
        assertThat(total(-DAY, -HOUR + MINUTE, 7)).containsExactly(-DAY + "..60000:7");
    }

    @Test
    void aCumulativeSumThatStartedInTheFutureNeverGetsAStartTime() {
        assertThat(total(30_000, 40_000, 5)).containsExactly(-START + "..0:5");
        pass(MINUTE);
        assertThat(total(30_000, 100_000, 7)).containsExactly(-START + "..60000:7");
    }

    @Test
    void aCounterContinuesAfterTheBrokersClockWasAheadForAMinute() {
        count(-MINUTE, 0, 5);
        pass(MINUTE);
        whileTheBrokerIsTwoHoursAhead(0, MINUTE, 7);
        pass(MINUTE);

        assertThat(count(MINUTE, 2 * MINUTE, 1)).containsExactly("-30000..120000:13");
        assertThat(increase.total()).isEqualTo(13);
    }

    @Test
    void aSequenceThatStartedWhileTheBrokersClockWasAheadGetsANewZero() {
        whileTheBrokerIsTwoHoursAhead(-MINUTE, 0, 7);
        pass(MINUTE);

        assertThat(count(0, MINUTE, 1)).containsExactly("30000..30001:0", "30000..60000:8");
    }

    @Test
    void aBaselineThatArrivedWhileTheBrokersClockWasAheadStillGetsNoZero() {
        whileTheBrokerIsTwoHoursAhead(-2 * DAY, 0, 5000);
        pass(MINUTE);

        assertThat(count(0, MINUTE, 1)).containsExactly("30000..60000:5001");
    }

    @Test
    void aStepBackToJustBeforeThePluginsStartIsNotMistakenForAFlood() {
        fixture.clockErrorNanos = 7 * MINUTE * MS;
        fixture.restart();
        pass(7 * MINUTE - 15_000);
        fixture.convert(push(gauge("g", at(0, 1))));
        fixture.clockErrorNanos = 0;
        fixture.newInstance();

        assertThat(count(0, MINUTE, 5)).endsWith("375000..405000:5");
    }

    @Test
    void timestampsKeepTheirOrderIfTheBrokersClockStepsBackALittle() {
        count(-MINUTE, 0, 5);
        fixture.clockErrorNanos = -2 * MINUTE * MS;

        for (int minute = 1; minute <= 3; minute++) {
            pass(MINUTE);
            assertThat(count((minute - 1) * MINUTE, minute * MINUTE, 1))
                    .containsExactly("-30000.." + minute * MINUTE / 2 + ":" + (5 + minute));
        }
    }

    /** Pushes a delta whose points the backend rejects. */
    private void whileTheBrokerIsTwoHoursAhead(long start, long time, long value) {
        fixture.clockErrorNanos = 2 * HOUR * MS;
        fixture.convert(push(counter("c", over(start, time, value))));
        fixture.clockErrorNanos = 0;
    }

    private void pass(long millis) {
        fixture.pass(millis, TimeUnit.MILLISECONDS);
    }

    private void expire() {
        fixture.instances.expire(ended -> {});
        assertThat(fixture.instance.ended()).isTrue();
        sameIdPushes(false);
    }

    private void sameIdPushes(boolean terminating) {
        fixture.instance = fixture.instances.pushed(1, 2, fixture.client, (int) MINUTE, terminating);
    }

    private void deltaMode() {
        fixture.temporality = Temporality.DELTA;
        backend = new StrictBackend(true);
    }

    private MetricsData export(MetricsData push) {
        MetricsData exported = fixture.convert(push);
        assertThat(backend.rejection(exported, fixture.nanos)).isEmpty();
        increase.add(exported);
        return exported;
    }

    private List<String> count(long start, long time, long value) {
        return sums(export(push(counter("c", over(start, time, value)))));
    }

    private List<String> total(long start, long time, long value) {
        return sums(export(
                push(ConverterFixture.sum("c", true, AGGREGATION_TEMPORALITY_CUMULATIVE, over(start, time, value)))));
    }

    private long dropped(PointDropReason reason) {
        return fixture.metrics.pointsDropped().total(reason);
    }

    private static List<String> sums(MetricsData data) {
        return metrics(data).stream()
                .flatMap(metric -> metric.getSum().getDataPointsList().stream())
                .map(point -> (point.getStartTimeUnixNano() / MS - START) + ".."
                        + (point.getTimeUnixNano() / MS - START) + ":" + point.getAsInt())
                .toList();
    }

    private static NumberDataPoint at(long time, long value) {
        return delta(0, START + time, value);
    }

    private static NumberDataPoint over(long start, long time, long value) {
        return delta(START + start, START + time, value);
    }
}
