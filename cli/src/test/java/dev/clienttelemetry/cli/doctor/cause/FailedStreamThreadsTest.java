/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import java.time.Duration;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailedStreamThreadsTest {
    private final Story story = new Story();

    private static final String CONSUMER = "app-StreamThread-1-consumer";

    private void play(String user, LongUnaryOperator failed, int alive) {
        story.group("app", steady().stoppingAt(ofSeconds(15))).clientId(CONSUMER);
        story.client(CONSUMER).as("a").group("app", second -> "worker");
        story.streamsAdmin("app-admin", failed::applyAsLong, second -> alive).as(user);
    }

    @ParameterizedTest
    @CsvSource({
        "a, 1, 0, critical streams-thread-failed",
        "a, 1, 1, ''",
        "a, 0, 0, ''",
        "a, 5, 1, ''",
        "stranger, 1, 0, ''"
    })
    void theFailureOfTheLastThreadAlertsEarly(String user, int failed, int alive, String expected) {
        play(user, second -> failed, alive);

        assertThat(story.runUntil(ofSeconds(150)).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"90, ''", "150, critical streams-thread-failed"})
    void threeFailedThreadsCountAsAPersistentFailure(int second, String expected) {
        play("a", each -> each / 60 + 1, 1);

        assertThat(story.runUntil(ofSeconds(second)).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "worker, app, critical streams-thread-failed",
        "forged, app, warning streams-thread-failed",
        "worker, other, ''"
    })
    void onlyTheProcessOfAVerifiedMemberAlerts(String memberId, String process, String expected) {
        story.group("app", steady().stoppingAt(ofSeconds(15))).clientId(CONSUMER);
        story.client(CONSUMER).group("app", second -> memberId);
        story.streamsAdmin(process + "-admin", second -> 1, second -> 0);

        story.runUntil(ofSeconds(90));

        assertThat(story.verdicts()).isEqualTo(expected);
    }

    /** The second case is a documented limit: the cause is lost if the Admin client leaves the window before the consumer. */
    @ParameterizedTest
    @CsvSource({"30, critical streams-thread-failed", "45, critical group-empty"})
    void anApplicationThatHasExitedStaysCriticalAfterTheWindow(int firstConsumerPush, String expected) {
        Duration failure = ofMinutes(15);
        Duration exit = failure.plusSeconds(110);
        story.group("app", steady().stoppingAt(failure)).clientId(CONSUMER).leavesAt(exit);
        story.client(CONSUMER)
                .group("app", second -> "worker")
                .firstPushAt(ofSeconds(firstConsumerPush))
                .lastPushAt(exit);
        story.streamsAdmin(
                        "app-admin",
                        second -> second < failure.toSeconds() ? 0 : 1,
                        second -> second < failure.toSeconds() ? 1 : 0)
                .lastPushAt(exit);

        Finding first = story.runUntil(failure.plusMinutes(5)).finding();
        story.runUntil(failure.plusMinutes(20));

        assertThat(first.rule()).isEqualTo("streams-thread-failed");
        assertThat(story.verdicts()).isEqualTo(expected);
        assertThat(story.finding().criticalSince()).isEqualTo(first.criticalSince());
    }

    @Test
    void theFindingCountsTheThreadsAndNamesTheirProcess() {
        play("a", second -> 2, 0);

        assertThat(story.runUntil(ofSeconds(90)).finding().evidence()).contains("2 stream threads");
        assertThat(story.finding().clientIds()).startsWith("app-admin");
    }
}
