/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HungConsumerTest {
    private final Story story = new Story();

    @Test
    void namesAStallAndStaysCriticalAfterItsPushesHaveLeftTheWindow() {
        story.group("billing", until(900)).leavesAt(1200);
        story.member("billing").hangsAt(900).pushes(30, 1200, 60);

        assertThat(story.to(1100).finding().evidence()).endsWith("billing had not called poll() for 2 min.");
        assertThat(story.finding().instanceIds()).hasSize(1);
        assertThat(story.step(90).to(4000).changes()).containsExactly("1050 critical consumer-hung");
    }

    @Test
    void warnsEarlyAndAlertsEarlyAfterTheEviction() {
        story.group("billing", until(15)).leavesAt(300);
        story.member("billing").hangsAt(15);

        assertThat(story.to(90).verdicts()).isEqualTo("advice consumer-hung");
        assertThat(story.diagnosis().suspectGroups()).containsExactly("billing");
        assertThat(story.to(400).changes()).containsExactly("285 warning consumer-hung", "315 critical consumer-hung");
        assertThat(story.finding().evidence()).contains("no longer a member");
    }

    @ParameterizedTest
    @CsvSource({"150000, true", "250000, false"})
    void aLongPollIntervalIsNotAHangIfItIsNormal(int normalMs, boolean hung) {
        story.group("billing", until(0));
        story.member("billing").hangsAt(0).with(Signal.POLL_INTERVAL_MAX, second -> normalMs);

        assertThat(story.startAt(270).to(270).verdicts().equals("warning consumer-hung"))
                .isEqualTo(hung);
    }

    @Test
    void aLongPollOnAnIdleTopicIsNotAHang() {
        story.orders().end(second -> second < 300 ? 0 : 500);
        story.group("billing", until(0));
        story.member("billing").hangsAt(0);

        assertThat(story.to(315).verdicts()).isEmpty();
    }

    @Test
    void librdkafkaShowsAHangByPushesWithoutAnyPoll() {
        story.group("billing", until(900));
        story.member("billing")
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.POLL_IDLE, second -> second < 960 ? 0.5 : 0)
                .with(Signal.COMMIT_LATENCY, second -> second < 900 ? 3 : 0);

        assertThat(story.to(1110).finding().evidence()).endsWith("poll() for 3 min.");
    }

    @Test
    void aShareConsumerHasItsOwnMetric() {
        story.group("queue", until(900)).type(GroupType.SHARE);
        story.member("queue")
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.SHARE_LAST_POLL, second -> Math.max(0, second - 900));

        assertThat(story.to(1100).verdicts()).isEqualTo("critical consumer-hung");
    }

    @Test
    void aHangBeforeTheFirstCommitIsOneFinding() {
        story.group("billing", second -> -1).leavesAt(200);
        story.member("billing").hangsAt(5).pushes(30, 200, 60);

        assertThat(story.to(300).verdicts()).isEqualTo("critical consumer-hung");
    }

    @Test
    void aConsumerThatHasClosedDoesNotHang() {
        story.group("billing", until(60));
        story.member("billing").hangsAt(60).closesAt(200);

        assertThat(story.to(210).verdicts()).isEqualTo("critical partition-stuck");
    }

    @ParameterizedTest
    @CsvSource({"CLASSIC, m peer=, false", "CLASSIC, m= peer=, true", "SHARE, m peer=, true"})
    void anotherMemberIsBlamedOnlyInARebalanceOrAShareGroup(GroupType type, String members, boolean blamed) {
        story.group("billing", until(0))
                .type(type)
                .state(GroupState.RECONCILING)
                .members(second -> members);
        story.member("billing");
        story.client("peer").group("billing", second -> "peer").with(Signal.LAST_POLL, second -> second);

        assertThat(story.startAt(300).to(300).verdicts().equals("warning consumer-hung"))
                .isEqualTo(blamed);
    }

    @Test
    void aConsumerWithoutAGroupMayBePolledOnlyOnDemand() {
        story.client("spark").hangsAt(10);

        assertThat(story.startAt(300).to(300).verdicts()).isEqualTo("advice consumer-hung");
    }

    @ParameterizedTest
    @CsvSource({"270, warning", "271, advice"})
    void theRulesFileSetsTheTimeWithoutAPoll(int seconds, String severity) {
        story.rules("overrides: [{topic: orders, rules: {consumer-hung: {no-poll-seconds: " + seconds + "}}}]")
                .group("billing", until(0));
        story.member("billing").hangsAt(0);

        assertThat(story.startAt(300).to(300).verdicts()).isEqualTo(severity + " consumer-hung");
        assertThat(story.needsSamples()).isEqualTo(severity.equals("advice"));
    }

    @ParameterizedTest
    @CsvSource({"245, true", "255, false"})
    void theLagMustPredateThePushBy20Seconds(int firstWrite, boolean hung) {
        story.orders().end(second -> 10 * Math.max(0, second - firstWrite));
        story.group("billing", until(0));
        story.member("billing").hangsAt(0).pushes(270, NEVER, 60);

        assertThat(story.step(5).startAt(240).to(300).verdicts().contains("consumer-hung"))
                .isEqualTo(hung);
    }
}
