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

    private final ProgressBaseline usual = new ProgressBaseline();
    private long nowMs = 20_000 * DAY;

    private void run(long periodMs) {
        for (long endMs = nowMs + periodMs; nowMs < endMs; ) {
            nowMs += MINUTE;
            usual.moved(nowMs);
        }
    }

    private void pause(long lengthMs, boolean pages) {
        long startMs = nowMs + 1;
        nowMs += lengthMs;
        if (pages) {
            usual.overdue(nowMs);
        }
        usual.ended(lengthMs, startMs, nowMs);
        usual.moved(nowMs);
    }

    @ParameterizedTest
    @CsvSource({"34, 200000", "43, 0"})
    void remembersAPauseForAtLeast35Days(int days, long expected) {
        run(6 * DAY);
        pause(200_000, false);
        run(days * DAY);

        assertThat(usual.longestMs()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"30, 9", "45, 7"})
    void remembersTheLongestPauseOfAWeeklyJobForManyRuns(int runs, int days) {
        pause(9 * DAY, false);
        IntStream.range(0, runs).forEach(run -> pause(7 * DAY, false));

        assertThat(usual.longestMs()).isEqualTo(days * DAY);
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
    void aPauseThatPagedCountsOnlyIfASimilarOneCameBefore(
            int firstMinutes, int secondMinutes, int daysBetween, int expected) {
        pause(firstMinutes * MINUTE, true);
        run(daysBetween * DAY);
        pause(secondMinutes * MINUTE, true);

        assertThat(usual.longestMs()).isEqualTo(expected * MINUTE);
    }

    @Test
    void thePartitionsOfOneOutageDoNotConfirmEachOther() {
        long startMs = nowMs;
        pause(5 * MINUTE, true);
        usual.ended(5 * MINUTE, startMs, nowMs);
        usual.ended(100_000, nowMs - 100_000, nowMs);

        assertThat(usual.longestMs()).isZero();
        assertThat(usual.isEstablished()).isFalse();

        pause(5 * MINUTE, true);

        assertThat(usual.longestMs()).isEqualTo(5 * MINUTE);
    }

    @Test
    void aNightlyJobLearnsItsPauseAndKeepsIt() {
        for (int night = 0; night < 3; night++) {
            run(720 * MINUTE);
            pause(720 * MINUTE, night < 2);
        }
        run(720 * MINUTE);

        assertThat(usual.longestMs()).isEqualTo(720 * MINUTE);
    }

    @Test
    void aReaderThatRunsAllDayForgetsOnlyItsLongPauses() {
        pause(3 * DAY, false);
        pause(3 * MINUTE, false);
        run(DAY + MINUTE);

        assertThat(usual.longestMs()).isEqualTo(3 * MINUTE);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "11, false"})
    void twoSimilarPausesAreAKnownCycle(int secondMinutes, boolean expected) {
        pause(5 * MINUTE, false);
        pause(secondMinutes * MINUTE, false);

        assertThat(usual.isEstablished()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"90000, true", "91000, false"})
    void aLongerPauseInterruptsTheSteadyTime(long pauseMs, boolean expected) {
        run(6 * MINUTE);
        pause(pauseMs, false);
        run(6 * MINUTE);

        assertThat(usual.isEstablished()).isEqualTo(expected);
    }

    @Test
    void anEstimateCountsIfASimilarPauseFollows() {
        usual.estimated(DAY, nowMs - MINUTE, nowMs);
        assertThat(usual.longestMs()).isZero();

        pause(DAY, true);

        assertThat(usual.longestMs()).isEqualTo(DAY);
        assertThat(usual.isEstablished()).isTrue();
    }
}
