/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.FindingChange.criticalAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.resolvedAt;
import static dev.clienttelemetry.cli.doctor.GroupMember.idleMember;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.finding.Rule.PARTITION_STUCK;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ObservedConsumersTest {
    private final Story story = new Story();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnreadableGroupKeepsItsFindingAndDoesNotAffectOtherGroups(boolean restart) throws IOException {
        story.group("unreadable", steady().stoppingAt(ofSeconds(60))).unreadable(second -> second > 240);
        story.group("other", steady().stoppingAt(ofSeconds(330)));
        story.runUntil(ofSeconds(240));

        assertThat((restart ? story.restartAt(ofSeconds(255)) : story)
                        .runUntil(ofSeconds(495))
                        .findings())
                .extracting(Finding::id, Finding::severity)
                .containsExactly(tuple("group other", Severity.CRITICAL), tuple("group unreadable", Severity.CRITICAL));
    }

    @ParameterizedTest
    @CsvSource({"true, critical partition-stuck", "false, ''"})
    void anIncompleteSampleProvesADeletionOnlyIfThisProcessHasSeenTheGroup(boolean restart, String expected)
            throws IOException {
        story.group("billing", steady().stoppingAt(ofSeconds(60))).exists(second -> second <= 240);
        story.group("unreadable", steady()).unreadable(second -> true);
        story.runUntil(ofSeconds(240));

        assertThat((restart ? story.restartAt(ofSeconds(255)) : story)
                        .runUntil(ofSeconds(255))
                        .verdicts())
                .isEqualTo(expected);
    }

    @Test
    void aStallResolvesIfOnlyAConsoleConsumerUsesTheGroup() {
        story.group("billing", steady().stoppingAt(ofSeconds(60)))
                .members(second -> second <= 240 ? List.of(member("app")) : List.of(member("console-consumer")))
                .clientIds(member -> member);

        assertThat(story.runUntil(ofSeconds(400)).changes())
                .containsExactly(criticalAt(ofSeconds(210), PARTITION_STUCK), resolvedAt(ofSeconds(345)));
    }

    @Test
    void aConsoleConsumerBesideTheApplicationHidesNothing() {
        story.group("billing", steady().stoppingAt(ofSeconds(60)))
                .members(member("app"), idleMember("console-consumer"))
                .clientIds(member -> member);

        assertThat(story.runUntil(ofSeconds(240)).verdicts()).isEqualTo("critical partition-stuck");
    }

    @ParameterizedTest
    @CsvSource({"cache, critical partition-stuck", "console-consumer, ''"})
    void thePushesOfAConsoleConsumerAreIgnored(String clientId, String expected) {
        story.client(clientId)
                .group("own", second -> "worker")
                .position(steady().stoppingAt(ofSeconds(60)))
                .firstPushAt(ofSeconds(0))
                .pushesEvery(ofSeconds(15));

        assertThat(story.runUntil(ofSeconds(240)).verdicts()).isEqualTo(expected);
    }

    @Test
    void theMemberOfAnUnreadableGroupIsNotAStandaloneConsumer() {
        story.group("billing", steady().stoppingAt(ofSeconds(60))).unreadable(second -> true);
        story.pushingMember("billing")
                .position(steady().stoppingAt(ofSeconds(60)))
                .firstPushAt(ofSeconds(0))
                .pushesEvery(ofSeconds(15));

        assertThat(story.runUntil(ofSeconds(240)).findings()).isEmpty();
    }

    @Test
    void aStandaloneConsumerIsNotJudgedWithoutTheTelemetryTopic() {
        story.telemetryUnavailable(second -> second > 120)
                .client("cache")
                .position(steady())
                .firstPushAt(ofSeconds(0))
                .pushesEvery(ofSeconds(15));

        assertThat(story.runUntil(ofSeconds(400)).changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletedTopicResolvesAStall(boolean hasGroup) {
        story.orders().deletedAt(ofSeconds(255));
        if (hasGroup) {
            story.group("billing", steady().stoppingAt(ofSeconds(60))).leavesAt(ofSeconds(240));
        } else {
            story.pushingMember("cache")
                    .position(steady().stoppingAt(ofSeconds(60)))
                    .firstPushAt(ofSeconds(0))
                    .pushesEvery(ofSeconds(15));
        }

        assertThat(story.runUntil(ofSeconds(240)).verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.runUntil(ofSeconds(345)).changes()).last().asString().startsWith("resolved");
    }

    @Test
    void deletingOffsetsDiscardsTheirBaseline() {
        story.group("billing", second -> second > 60 && second < 120 ? -1 : 10 * Math.min(second, 60))
                .members(second -> second > 60 && second < 120 ? List.of() : List.of(member("worker")));

        assertThat(story.runUntil(ofSeconds(400)).verdicts()).isEqualTo("advice partition-stuck");
    }

    @Test
    void aTopicThatTheGroupLeftLongAgoIsNotReported() {
        story.group("billing", steady().stoppingAt(ofSeconds(10)))
                .commits("returns", 0, steady())
                .members(member("worker").assigned("returns", 0));

        assertThat(story.startAt(ofSeconds(7200)).runUntil(ofSeconds(7260)).findings())
                .isEmpty();
    }

    @Test
    void aStalledTopicIsNotRetiredByARestart() throws IOException {
        story.group("shop", steady().stoppingAt(ofSeconds(660)))
                .commits("returns", 0, steady())
                .members(second -> second <= 660
                        ? List.of(member("a").assigned("orders", 0), member("b").assigned("returns", 0))
                        : List.of(member("b").assigned("returns", 0)));

        assertThat(story.examinedEvery(ofSeconds(30))
                        .runUntil(ofSeconds(900))
                        .restartAt(ofSeconds(7200))
                        .runUntil(ofSeconds(7400))
                        .verdicts())
                .isEqualTo("critical group-empty");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void aStallOutlastsARestartWhileItsPartitionHasNoLeader(boolean hasGroup, boolean restart) throws IOException {
        story.orders().offline(second -> second > 240 && second < 600);
        if (hasGroup) {
            story.group("billing", steady().stalledBetween(ofSeconds(60), ofSeconds(600)));
        } else {
            story.pushingMember("cache")
                    .position(steady().stalledBetween(ofSeconds(60), ofSeconds(600)))
                    .firstPushAt(ofSeconds(0))
                    .pushesEvery(ofSeconds(15));
        }
        story.runUntil(ofSeconds(255));

        assertThat((restart ? story.restartAt(ofSeconds(270)) : story)
                        .runUntil(ofSeconds(585))
                        .verdicts())
                .isEqualTo("critical partition-stuck");
        assertThat(story.runUntil(ofSeconds(720)).verdicts()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStallDoesNotResolveWhileAnotherStalledPartitionHasNoLeader(boolean restart) throws IOException {
        story.log("orders", 1).offline(second -> second > 240);
        story.group("billing", steady().stalledBetween(ofSeconds(60), ofSeconds(300)))
                .commits("orders", 1, steady().stoppingAt(ofSeconds(75)));
        story.runUntil(ofSeconds(255));

        assertThat((restart ? story.restartAt(ofSeconds(270)) : story)
                        .runUntil(ofSeconds(600))
                        .verdicts())
                .isEqualTo("critical partition-stuck");
    }

    @Test
    void aStalledTopicWithoutABaselineIsNotRetiredByARestart() throws IOException {
        story.group("shop", steady().stoppingAt(ofSeconds(60)))
                .commits("returns", 0, steady())
                .members(second -> second <= 300
                        ? List.of(member("a").assigned("orders", 0), member("b").assigned("returns", 0))
                        : List.of(member("b").assigned("returns", 0)));

        assertThat(story.runUntil(ofSeconds(330))
                        .restartAt(ofSeconds(7200))
                        .runUntil(ofSeconds(7400))
                        .verdicts())
                .isEqualTo("critical group-empty");
    }
}
