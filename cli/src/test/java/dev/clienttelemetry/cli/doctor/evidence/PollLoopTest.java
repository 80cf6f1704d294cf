/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.evidence;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PollLoopTest {
    private final Story story = new Story();

    private Instance instanceAt(long second) {
        return story.startAt(ofSeconds(second))
                .runUntil(ofSeconds(second))
                .snapshot()
                .instances()
                .values()
                .iterator()
                .next();
    }

    @ParameterizedTest
    @CsvSource({"19, NaN, false", "20, NaN, true", "29, 20000, false", "30, 20000, true"})
    void aPollIsOverdueAfter20SecondsAndOneAndAHalfTimesTheNormalInterval(
            int seconds, double normalMs, boolean expected) {
        story.client("app")
                .with(Signal.LAST_POLL, second -> seconds)
                .with(Signal.POLL_INTERVAL_MAX, second -> normalMs);

        assertThat(PollLoop.isOverdue(instanceAt(30))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"29, false", "30, true"})
    void aShareConsumerHasItsOwnMetrics(int seconds, boolean expected) {
        story.client("app")
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.SHARE_LAST_POLL, second -> seconds)
                .with(Signal.SHARE_POLL_INTERVAL_MAX, second -> 20_000);

        assertThat(PollLoop.isOverdue(instanceAt(30))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"90, 150, 120", "150, 30, 120", "270, 30, NaN", "30, 270, NaN"})
    void librdkafkaHasNotPolledSinceItsLastPushWithAPollOrACommit(int lastPoll, int lastCommit, double expected) {
        story.client("app")
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.POLL_IDLE, second -> second <= lastPoll ? 0.5 : 0)
                .with(Signal.COMMIT_LATENCY, second -> second <= lastCommit ? 3 : 0);

        assertThat(List.of(PollLoop.secondsSincePoll(instanceAt(270)))).containsExactly(expected);
    }
}
