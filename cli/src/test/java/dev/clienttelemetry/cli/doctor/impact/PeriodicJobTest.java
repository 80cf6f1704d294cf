/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Offsets;
import dev.clienttelemetry.cli.doctor.Story;
import java.time.Duration;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a job that drains its topic and exits. It starts so quickly that no sample shows its member before its first commit. */
class PeriodicJobTest {
    private static final int RUN_SECONDS = 30;

    @ParameterizedTest
    @CsvSource({"3, 45", "6, 45", "6, 150", "6, 240", "9, 45"})
    void aJobPagesOnlyWhenItNoLongerStarts(int periodMinutes, int consoleStartSecond) {
        Duration period = ofMinutes(periodMinutes);
        Duration lastRun = period.multipliedBy(8).plusSeconds(RUN_SECONDS);
        LongUnaryOperator sinceStart = second -> second % period.toSeconds();
        Offsets offsets = second -> 10 * (second - Math.max(0, sinceStart.applyAsLong(second) - RUN_SECONDS));
        Story story = new Story().startAt(period.plusSeconds(consoleStartSecond));
        story.group("job", offsets.stoppingAt(lastRun))
                .members(second -> sinceStart.applyAsLong(second) <= RUN_SECONDS && second <= lastRun.toSeconds()
                        ? List.of(member("run-" + second / period.toSeconds()))
                        : List.of());

        assertThat(story.runUntil(lastRun).changes()).isEmpty();
        assertThat(story.runUntil(lastRun.plus(period.multipliedBy(2)).plus(ofSeconds(60)))
                        .verdicts())
                .isEqualTo("critical group-empty");
    }
}
