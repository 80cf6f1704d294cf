/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.testing.client.RecordedPush;
import io.opentelemetry.sdk.metrics.data.DoublePointData;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramPointData;
import io.opentelemetry.sdk.metrics.data.PointData;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests application metrics after outages and steps of the broker's clock. Points are written as "start..time:value". */
class ApplicationTimesTest {
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);
    private static final long START = TimeUnit.DAYS.toNanos(20_000);

    private final ApplicationFixture fixture = new ApplicationFixture();

    @BeforeEach
    void setClock() {
        fixture.nanos = START;
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 12, 60, 24 * 60})
    void aFirstDeltaOfUpToADayIsCounted(int minutes) {
        assertThat(recordsSent(minutes)).isPositive().isEqualTo(recordsSent(1));
    }

    @Test
    void aFirstDeltaOfMoreThanADayIsNotCounted() {
        assertThat(recordsSent(24 * 60 + 1)).isZero();
    }

    private static double recordsSent(int minutes) {
        ApplicationFixture fixture = new ApplicationFixture();
        fixture.push(
                fixture.instance("app"),
                new RecordedPush("java-4.4.0-producer-1").push(START - minutes * MINUTE, START));
        fixture.endInterval();
        return ApplicationFixture.values(fixture.endInterval()).entrySet().stream()
                .filter(entry -> entry.getKey().name().endsWith("producer.record.send.total"))
                .mapToDouble(entry -> entry.getValue())
                .sum();
    }

    @Test
    void intervalsFollowTheBrokersClockWhenItStepsBack() {
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new TestPush(1).delta("c", 5));
        assertThat(endInterval("c.total")).containsExactly("0..60000:0");

        fixture.clockErrorNanos = 120 * MINUTE;
        assertThat(endInterval("c.total")).containsExactly("0..7320000:5");
        fixture.clockErrorNanos = 0;
        fixture.push(instance, new TestPush(2).delta("c", 7));

        assertThat(endInterval("c.total")).containsExactly("0..180000:12");
    }

    @Test
    void aSeriesWhoseZeroWasInTheFutureGetsANewZeroAndKeepsItsTotal() {
        fixture.histograms = List.of("g");
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new TestPush(1).delta("c", 5).gauge("g", 1));
        fixture.clockErrorNanos = 120 * MINUTE;
        fixture.endInterval();
        fixture.endInterval();
        fixture.clockErrorNanos = 0;

        assertThat(endInterval("c.total", "g.histogram"))
                .containsExactlyInAnyOrder("0..120001:0", "0..180000:5", "0..120001:0", "0..180000:1");
        assertThat(fixture.scrape().values()).contains(5.0);
        assertThat(endInterval("c.total")).containsExactly("0..240000:5");
    }

    @Test
    void inDeltaModeTheIntervalAfterAStepBackHasItsTrueLength() {
        fixture.delta = true;
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new TestPush(1).delta("c", 5));
        fixture.clockErrorNanos = 120 * MINUTE;
        fixture.endInterval();
        fixture.clockErrorNanos = 0;

        assertThat(endInterval("c.total")).containsExactly("60000..120000:5");
        assertThat(endInterval("c.total")).containsExactly("120000..180000:0");
    }

    private List<String> endInterval(String... names) {
        return fixture.collectInterval().stream()
                .filter(metric -> List.of(names).contains(metric.getName().replace(ApplicationFixture.PREFIX, "")))
                .flatMap(metric -> metric.getData().getPoints().stream())
                .map(ApplicationTimesTest::text)
                .toList();
    }

    private static String text(PointData point) {
        long value = point instanceof DoublePointData number
                ? (long) number.getValue()
                : ((ExponentialHistogramPointData) point).getCount();
        return TimeUnit.NANOSECONDS.toMillis(point.getStartEpochNanos() - START) + ".."
                + TimeUnit.NANOSECONDS.toMillis(point.getEpochNanos() - START) + ":" + value;
    }
}
