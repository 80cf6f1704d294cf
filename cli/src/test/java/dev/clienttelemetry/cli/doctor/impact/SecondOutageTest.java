/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Offsets;
import dev.clienttelemetry.cli.doctor.Story;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that one outage does not raise the limits of a console that has little history. */
@Tag("extended")
class SecondOutageTest {
    private static final Duration PROMPTLY = ofSeconds(200);

    private static void assertBothOutagesAlert(Duration start, Duration outage, Duration healthy, boolean leaves) {
        Duration first = start.plusMinutes(12);
        Duration repaired = first.plus(outage);
        Duration second = repaired.plus(healthy);
        Offsets offsets = steady().stalledBetween(first, repaired).stoppingAt(second);
        Story story = new Story().startAt(start);
        story.group("billing", offsets)
                .members(now -> leaves && offsets.applyAsLong(now) < steady().applyAsLong(now)
                        ? List.of()
                        : List.of(member("worker")));
        String description = "start at %s, outage of %s, healthy for %s".formatted(start, outage, healthy);

        assertThat(story.runUntil(first.plus(PROMPTLY)).verdicts())
                .as(description)
                .startsWith("critical");
        assertThat(story.runUntil(second).verdicts()).as(description).isEmpty();
        assertThat(story.runUntil(second.plus(PROMPTLY)).verdicts())
                .as(description)
                .startsWith("critical");
    }

    /** The first outage begins before the group is expected to return, so it cannot alert. */
    @ParameterizedTest
    @CsvSource({"0, 180, 8, 30", "40, 180, 8, 30", "55, 180, 8, 130", "0, 20, 8, 30", "0, 480, 3, 60", "20, 180, 25, 30"
    })
    void anOutageThatCouldNotAlertDoesNotBecomeNormal(
            int startMinute, int steadySeconds, int outageMinutes, int healthyMinutes) {
        Duration first = ofMinutes(startMinute).plusSeconds(steadySeconds);
        Duration second = first.plusMinutes(outageMinutes + healthyMinutes);
        Offsets offsets =
                steady().stalledBetween(first, first.plusMinutes(outageMinutes)).stoppingAt(second);
        Story story = new Story().startAt(ofMinutes(startMinute));
        story.group("billing", offsets)
                .members(now ->
                        offsets.applyAsLong(now) < steady().applyAsLong(now) ? List.of() : List.of(member("worker")));

        assertThat(story.runUntil(second).changes()).isEmpty();
        assertThat(story.runUntil(second.plus(PROMPTLY)).verdicts()).isEqualTo("critical group-empty");
    }

    @ParameterizedTest
    @CsvSource({"14, 20", "14, 60", "4, 20", "4, 130"})
    void theSecondOutageAlertsAsPromptlyAsTheFirst(int outageMinutes, int healthyMinutes) {
        assertBothOutagesAlert(Duration.ZERO, ofMinutes(outageMinutes), ofMinutes(healthyMinutes), false);
    }

    @ParameterizedTest
    @CsvSource({"4, false", "9, true", "14, false", "14, true", "40, false"})
    void itDoesNotMatterWhenTheHoursBeginOrWhetherTheMemberLeaves(int outageMinutes, boolean leaves) {
        for (int startMinute : new int[] {0, 35, 41, 47, 55}) {
            for (int healthyMinutes : new int[] {5, 60, 130}) {
                assertBothOutagesAlert(
                        ofMinutes(startMinute), ofMinutes(outageMinutes), ofMinutes(healthyMinutes), leaves);
            }
        }
    }

    /** Each of three bad records is skipped after five minutes. */
    @ParameterizedTest
    @CsvSource({"1, false", "20, false", "20, true", "60, false"})
    void stallsThatHoldUpTheSameRecordsAreOneOutage(int secondsApart, boolean restarts) throws IOException {
        Offsets pills =
                second -> 10 * (second > 900 && second < 1800 ? 900 + (second - 900) / 300 * secondsApart : second);
        Story story = new Story();
        story.group("billing", pills.stoppingAt(ofSeconds(2400)));
        if (restarts) {
            story.runUntil(ofSeconds(1290)).restartAt(ofSeconds(1305));
        }

        assertThat(story.runUntil(ofSeconds(2400)).verdicts()).isEmpty();
        assertThat(story.runUntil(PROMPTLY.plusSeconds(2400)).verdicts()).isEqualTo("critical partition-stuck");
    }
}
