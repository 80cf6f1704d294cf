/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.pausing;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ObservedConsumersTest {
    private final Story story = new Story();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnreadableGroupKeepsItsFindingAndDoesNotAffectOtherGroups(boolean restart) throws IOException {
        story.group("unreadable", until(60)).unreadable(second -> second > 240);
        story.group("other", until(330));
        story.to(240);

        assertThat((restart ? story.restartAt(255) : story).to(495).findings())
                .extracting(Finding::id, Finding::severity)
                .containsExactly(tuple("group other", Severity.CRITICAL), tuple("group unreadable", Severity.CRITICAL));
    }

    @ParameterizedTest
    @CsvSource({"true, critical partition-stuck", "false, ''"})
    void anIncompleteSampleProvesADeletionOnlyIfThisProcessHasSeenTheGroup(boolean restart, String expected)
            throws IOException {
        story.group("billing", until(60)).exists(second -> second <= 240);
        story.group("unreadable", until(NEVER)).unreadable(second -> true);
        story.to(240);

        assertThat((restart ? story.restartAt(255) : story).to(255).verdicts()).isEqualTo(expected);
    }

    @Test
    void aStallResolvesIfOnlyAConsoleConsumerUsesTheGroup() {
        story.group("billing", until(60))
                .members(second -> second <= 240 ? "app" : "console-consumer")
                .clientIds(member -> member);

        assertThat(story.to(400).changes()).containsExactly("210 critical partition-stuck", "345 resolved");
    }

    @Test
    void aConsoleConsumerBesideTheApplicationHidesNothing() {
        story.group("billing", until(60))
                .members(second -> "app console-consumer=")
                .clientIds(member -> member);

        assertThat(story.to(240).verdicts()).isEqualTo("critical partition-stuck");
    }

    @ParameterizedTest
    @CsvSource({"cache, critical partition-stuck", "console-consumer, ''"})
    void thePushesOfAConsoleConsumerAreIgnored(String clientId, String expected) {
        story.client(clientId).group("own", second -> "m").position(until(60)).pushes(0, NEVER, 15);

        assertThat(story.to(240).verdicts()).isEqualTo(expected);
    }

    @Test
    void theMemberOfAnUnreadableGroupIsNotAStandaloneConsumer() {
        story.group("billing", until(60)).unreadable(second -> true);
        story.member("billing").position(until(60)).pushes(0, NEVER, 15);

        assertThat(story.to(240).findings()).isEmpty();
    }

    @Test
    void aStandaloneConsumerIsNotJudgedWithoutTheTelemetryTopic() {
        story.telemetryAway(second -> second > 120)
                .client("cache")
                .position(until(NEVER))
                .pushes(0, NEVER, 15);

        assertThat(story.to(400).changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletedTopicResolvesAStall(boolean hasGroup) {
        story.orders().deletedAt(255);
        if (hasGroup) {
            story.group("billing", until(60)).leavesAt(240);
        } else {
            story.member("cache").position(until(60)).pushes(0, NEVER, 15);
        }

        assertThat(story.to(240).verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.to(345).changes()).last().asString().endsWith("resolved");
    }

    @Test
    void deletingOffsetsDiscardsTheirBaseline() {
        story.group("billing", second -> second > 60 && second < 120 ? -1 : 10 * Math.min(second, 60))
                .members(second -> second > 60 && second < 120 ? "" : "m");

        assertThat(story.to(400).verdicts()).isEqualTo("advice partition-stuck");
    }

    @Test
    void aTopicThatTheGroupLeftLongAgoIsNotReported() {
        story.group("billing", until(10)).commits("returns", 0, until(NEVER)).members(second -> "m=returns-0");

        assertThat(story.startAt(7200).to(7260).findings()).isEmpty();
    }

    @Test
    void aStalledTopicIsNotRetiredByARestart() throws IOException {
        story.group("shop", until(660))
                .commits("returns", 0, until(NEVER))
                .members(second -> second <= 660 ? "a=orders-0 b=returns-0" : "b=returns-0");

        assertThat(story.step(30).to(900).restartAt(7200).to(7400).verdicts()).isEqualTo("critical group-empty");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void aStallOutlastsARestartWhileItsPartitionHasNoLeader(boolean hasGroup, boolean restart) throws IOException {
        story.orders().offline(second -> second > 240 && second < 600);
        if (hasGroup) {
            story.group("billing", pausing(60, 600));
        } else {
            story.member("cache").position(pausing(60, 600)).pushes(0, NEVER, 15);
        }
        story.to(255);

        assertThat((restart ? story.restartAt(270) : story).to(585).verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.to(720).verdicts()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStallDoesNotResolveWhileAnotherStalledPartitionHasNoLeader(boolean restart) throws IOException {
        story.log("orders", 1).offline(second -> second > 240);
        story.group("billing", pausing(60, 300)).commits("orders", 1, until(75));
        story.to(255);

        assertThat((restart ? story.restartAt(270) : story).to(600).verdicts()).isEqualTo("critical partition-stuck");
    }

    @Test
    void aStalledTopicWithoutABaselineIsNotRetiredByARestart() throws IOException {
        story.group("shop", until(60))
                .commits("returns", 0, until(NEVER))
                .members(second -> second <= 300 ? "a=orders-0 b=returns-0" : "b=returns-0");

        assertThat(story.to(330).restartAt(7200).to(7400).verdicts()).isEqualTo("critical group-empty");
    }
}
