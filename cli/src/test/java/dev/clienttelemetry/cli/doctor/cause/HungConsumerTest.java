/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.FindingChange.criticalAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.GroupMember.idleMember;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.noCommits;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.finding.Rule.CONSUMER_HUNG;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.clienttelemetry.cli.doctor.GroupMember;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class HungConsumerTest {
    private final Story story = new Story();

    @Test
    void namesAStallAndStaysCriticalAfterItsPushesHaveLeftTheWindow() {
        story.group("billing", steady().stoppingAt(ofSeconds(900))).leavesAt(ofSeconds(1200));
        story.pushingMember("billing").hangsAt(ofSeconds(900)).lastPushAt(ofSeconds(1200));

        assertThat(story.runUntil(ofSeconds(1100)).finding().evidence())
                .endsWith("billing had not called poll() for 2 min.");
        assertThat(story.finding().instanceIds()).hasSize(1);
        assertThat(story.examinedEvery(ofSeconds(90)).runUntil(ofSeconds(4000)).changes())
                .containsExactly(criticalAt(ofSeconds(1050), CONSUMER_HUNG));
    }

    @Test
    void warnsEarlyAndAlertsEarlyAfterTheEviction() {
        story.group("billing", steady().stoppingAt(ofSeconds(15))).leavesAt(ofSeconds(300));
        story.pushingMember("billing").hangsAt(ofSeconds(15));

        assertThat(story.runUntil(ofSeconds(90)).verdicts()).isEqualTo("advice consumer-hung");
        assertThat(story.diagnosis().suspectGroups()).containsExactly("billing");
        assertThat(story.runUntil(ofSeconds(400)).changes())
                .containsExactly(warningAt(ofSeconds(285), CONSUMER_HUNG), criticalAt(ofSeconds(315), CONSUMER_HUNG));
        assertThat(story.finding().evidence()).contains("no longer a member");
    }

    @ParameterizedTest
    @CsvSource({"150000, warning consumer-hung", "250000, advice lag-grows"})
    void aLongPollIntervalIsNotAHangIfItIsNormal(int normalMs, String expected) {
        story.group("billing", steady().stoppingAt(ofSeconds(0)));
        story.pushingMember("billing").hangsAt(ofSeconds(0)).with(Signal.POLL_INTERVAL_MAX, second -> normalMs);

        assertThat(story.startAt(ofSeconds(270)).runUntil(ofSeconds(270)).verdicts())
                .isEqualTo(expected);
    }

    @Test
    void aLongPollOnAnIdleTopicIsNotAHang() {
        story.orders().end(second -> second < 300 ? 0 : 500);
        story.group("billing", steady().stoppingAt(ofSeconds(0)));
        story.pushingMember("billing").hangsAt(ofSeconds(0));

        assertThat(story.runUntil(ofSeconds(315)).verdicts()).isEmpty();
    }

    @Test
    void librdkafkaShowsAHangByPushesWithoutAnyPoll() {
        story.group("billing", steady().stoppingAt(ofSeconds(900)));
        story.pushingMember("billing")
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.POLL_IDLE, second -> second < 960 ? 0.5 : 0)
                .with(Signal.COMMIT_LATENCY, second -> second < 900 ? 3 : 0);

        assertThat(story.runUntil(ofSeconds(1110)).finding().evidence()).endsWith("poll() for 3 min.");
    }

    @Test
    void aShareConsumerHasItsOwnMetric() {
        story.group("queue", steady().stoppingAt(ofSeconds(900))).type(GroupType.SHARE);
        story.pushingMember("queue")
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.SHARE_LAST_POLL, second -> Math.max(0, second - 900));

        assertThat(story.runUntil(ofSeconds(1100)).verdicts()).isEqualTo("critical consumer-hung");
    }

    @Test
    void aHangBeforeTheFirstCommitIsOneFinding() {
        story.group("billing", noCommits()).leavesAt(ofSeconds(200));
        story.pushingMember("billing").hangsAt(ofSeconds(5)).lastPushAt(ofSeconds(200));

        assertThat(story.runUntil(ofSeconds(300)).verdicts()).isEqualTo("critical consumer-hung");
    }

    @Test
    void aConsumerThatHasClosedDoesNotHang() {
        story.group("billing", steady().stoppingAt(ofSeconds(60)));
        story.pushingMember("billing").hangsAt(ofSeconds(60)).closesAt(ofSeconds(200));

        assertThat(story.runUntil(ofSeconds(210)).verdicts()).isEqualTo("critical partition-stuck");
    }

    @ParameterizedTest
    @MethodSource
    void anotherMemberIsBlamedOnlyInARebalanceOrAShareGroup(
            GroupType type, List<GroupMember> members, String expected) {
        story.group("billing", steady().stoppingAt(ofSeconds(0)))
                .type(type)
                .state(GroupState.RECONCILING)
                .members(second -> members);
        story.pushingMember("billing");
        story.client("peer").group("billing", second -> "peer").with(Signal.LAST_POLL, second -> second);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(300)).verdicts())
                .isEqualTo(expected);
    }

    static Stream<Arguments> anotherMemberIsBlamedOnlyInARebalanceOrAShareGroup() {
        return Stream.of(
                arguments(GroupType.CLASSIC, List.of(member("worker"), idleMember("peer")), "advice lag-grows"),
                arguments(
                        GroupType.CLASSIC, List.of(idleMember("worker"), idleMember("peer")), "warning consumer-hung"),
                arguments(GroupType.SHARE, List.of(member("worker"), idleMember("peer")), "warning consumer-hung"));
    }

    @Test
    void aConsumerWithoutAGroupMayBePolledOnlyOnDemand() {
        story.client("spark").hangsAt(ofSeconds(10));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(300)).verdicts())
                .isEqualTo("advice consumer-hung");
    }

    @ParameterizedTest
    @CsvSource({"270, warning", "271, advice"})
    void theRulesFileSetsTheTimeWithoutAPoll(int seconds, String severity) {
        story.rules("overrides: [{topic: orders, rules: {consumer-hung: {no-poll-seconds: " + seconds + "}}}]")
                .group("billing", steady().stoppingAt(ofSeconds(0)));
        story.pushingMember("billing").hangsAt(ofSeconds(0));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(300)).verdicts())
                .isEqualTo(severity + " consumer-hung");
        assertThat(story.needsSamples()).isEqualTo(severity.equals("advice"));
    }

    @ParameterizedTest
    @CsvSource({"245, warning consumer-hung", "255, ''"})
    void theLagMustPredateThePushBy20Seconds(int firstWrite, String expected) {
        story.orders().end(second -> 10 * Math.max(0, second - firstWrite));
        story.group("billing", steady().stoppingAt(ofSeconds(0)));
        story.pushingMember("billing").hangsAt(ofSeconds(0)).firstPushAt(ofSeconds(270));

        assertThat(story.examinedEvery(ofSeconds(5))
                        .startAt(ofSeconds(240))
                        .runUntil(ofSeconds(300))
                        .verdicts())
                .isEqualTo(expected);
    }
}
