/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressBaselineTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 1440 * MINUTE;

    private final ProgressBaseline baseline = new ProgressBaseline();
    private long nowMs = 20_000 * DAY;

    private void run(long periodMs) {
        for (long endMs = nowMs + periodMs; nowMs < endMs; ) {
            nowMs += MINUTE;
            baseline.moved(nowMs);
        }
    }

    private void gap(long lengthMs, boolean pages) {
        long startMs = nowMs + 1;
        nowMs += lengthMs;
        if (pages) {
            baseline.overdue(nowMs);
        }
        baseline.ended(lengthMs, startMs, nowMs);
        baseline.moved(nowMs);
    }

    @ParameterizedTest
    @CsvSource({"34, 200000", "43, 0"})
    void remembersAGapForAtLeast35Days(int days, long expected) {
        run(6 * DAY);
        gap(200_000, false);
        run(days * DAY);

        assertThat(baseline.longestMs()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"30, 9", "45, 7"})
    void remembersTheLongestGapOfAWeeklyJobForManyRuns(int runs, int days) {
        gap(9 * DAY, false);
        IntStream.range(0, runs).forEach(run -> gap(7 * DAY, false));

        assertThat(baseline.longestMs()).isEqualTo(days * DAY);
    }

    @ParameterizedTest
    @CsvSource({
        "4, 8, 1, 8",
        "4, 9, 1, 0",
        "8, 4, 1, 4",
        "9, 4, 1, 0",
        "4, 4, 36, 0",
        "1, 1, 1, 0",
        "10, 10, 2, 10",
        "11, 11, 2, 0"
    })
    void aGapThatPagedCountsOnlyIfASimilarOneCameBefore(
            int firstMinutes, int secondMinutes, int daysBetween, int expected) {
        gap(firstMinutes * MINUTE, true);
        run(daysBetween * DAY);
        gap(secondMinutes * MINUTE, true);

        assertThat(baseline.longestMs()).isEqualTo(expected * MINUTE);
    }

    @Test
    void thePartitionsOfOneOutageDoNotConfirmEachOther() {
        long startMs = nowMs;
        gap(5 * MINUTE, true);
        baseline.ended(5 * MINUTE, startMs, nowMs);
        baseline.ended(100_000, nowMs - 100_000, nowMs);

        assertThat(baseline.longestMs()).isZero();
        assertThat(baseline.isEstablished()).isFalse();

        gap(5 * MINUTE, true);

        assertThat(baseline.longestMs()).isEqualTo(5 * MINUTE);
    }

    @Test
    void aNightlyJobLearnsItsGapAndKeepsIt() {
        for (int night = 0; night < 3; night++) {
            run(720 * MINUTE);
            gap(720 * MINUTE, night < 2);
        }
        run(720 * MINUTE);

        assertThat(baseline.longestMs()).isEqualTo(720 * MINUTE);
    }

    @Test
    void aConsumerThatRunsAllDayForgetsOnlyItsLongGaps() {
        gap(3 * DAY, false);
        gap(3 * MINUTE, false);
        run(DAY + MINUTE);

        assertThat(baseline.longestMs()).isEqualTo(3 * MINUTE);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "11, false"})
    void twoSimilarGapsAreAKnownCycle(int secondMinutes, boolean expected) {
        gap(5 * MINUTE, false);
        gap(secondMinutes * MINUTE, false);

        assertThat(baseline.isEstablished()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"90000, true", "91000, false"})
    void aLongerGapInterruptsTheSteadyTime(long gapMs, boolean expected) {
        run(6 * MINUTE);
        gap(gapMs, false);
        run(6 * MINUTE);

        assertThat(baseline.isEstablished()).isEqualTo(expected);
    }

    @Test
    void anEstimateCountsIfASimilarGapFollows() {
        baseline.estimated(DAY, nowMs - MINUTE, nowMs);
        assertThat(baseline.longestMs()).isZero();

        gap(DAY, true);

        assertThat(baseline.longestMs()).isEqualTo(DAY);
        assertThat(baseline.isEstablished()).isTrue();
    }
}
