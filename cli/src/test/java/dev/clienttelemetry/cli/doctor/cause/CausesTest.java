/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.GroupMember.idleMember;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.noCommits;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.FindingChange;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CausesTest {
    private final Story story = new Story();

    @Test
    void aFindingNamesTheOwnerOfTheHighestLagBeforeTheOtherAffectedClients() {
        story.group("billing", steady().stoppingAt(ofSeconds(75)))
                .commits("orders", 1, steady().stoppingAt(ofSeconds(60)))
                .commits("orders", 2, steady())
                .members(
                        member("a").assigned("orders", 0),
                        member("b").assigned("orders", 1),
                        member("c").assigned("orders", 2))
                .clientIds(member -> member);

        assertThat(story.runUntil(ofSeconds(240)).finding().clientIds()).containsExactly("b", "a");
        assertThat(story.finding().consequences()).singleElement().asString().contains("3,450 records");
    }

    @Test
    void onlyTheWorstImpactIsReported() {
        story.group("billing", second -> second)
                .commits("orders", 1, steady().stoppingAt(ofSeconds(60)))
                .members(member("a").assigned("orders", 0), member("b").assigned("orders", 1));

        assertThat(story.runUntil(ofSeconds(210)).verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.finding().consequences()).singleElement().asString().doesNotContain("orders-0");
    }

    @ParameterizedTest
    @CsvSource({"orders, partition-stuck", "returns, consumer-hung"})
    void aCauseCanBeDisabledForOneTopic(String topic, String rule) {
        story.rules("overrides: [{topic: " + topic + ", rules: {consumer-hung: off}}]")
                .group("billing", steady().stoppingAt(ofSeconds(60)));
        story.pushingMember("billing").hangsAt(ofSeconds(60));

        assertThat(story.runUntil(ofSeconds(210)).verdicts()).isEqualTo("critical " + rule);
    }

    @Test
    void aCauseWithoutAPartitionCanBeDisabledForTheAffectedTopic() {
        story.rules("overrides: [{topic: orders, rules: {no-assignment: off}}]")
                .group("billing", steady().stoppingAt(ofSeconds(60)))
                .members(second -> second <= 60 ? List.of(member("worker")) : List.of(idleMember("worker")));

        assertThat(story.runUntil(ofSeconds(210)).verdicts()).isEqualTo("critical partition-stuck");
    }

    @Test
    void aStallKeepsItsCauseAndRemedyUntilAMemberReturns() throws IOException {
        story.group("billing", steady().stoppingAt(ofSeconds(60)))
                .members(second ->
                        second <= 240 ? List.of(member("worker")) : second < 1230 ? List.of() : List.of(member("new")));
        story.pushingMember("billing").hangsAt(ofSeconds(60)).lastPushAt(ofSeconds(240));
        String remedy = story.runUntil(ofSeconds(240)).finding().remedy();

        assertThat(story.restartAt(ofSeconds(1200)).runUntil(ofSeconds(1215)).verdicts())
                .isEqualTo("critical consumer-hung");
        assertThat(story.finding().remedy()).isEqualTo(remedy);
        assertThat(story.finding().evidence()).contains("earlier");
        assertThat(story.runUntil(ofSeconds(1230)).verdicts()).isEqualTo("critical partition-stuck");
    }

    @Test
    void anUnreadableGroupGetsNoAdviceFromOldSamples() {
        story.group("billing", noCommits()).members(idleMember("worker")).unreadable(second -> second > 0);

        assertThat(story.runUntil(ofSeconds(15)).findings()).isEmpty();
    }

    @Test
    void aGroupWithoutOffsetsAlertsOnceIfItsVerifiedPositionStalls() {
        story.group("billing", noCommits());
        story.pushingMember("billing")
                .position(steady().stoppingAt(ofSeconds(240)))
                .firstPushAt(ofSeconds(0))
                .pushesEvery(ofSeconds(15));

        assertThat(story.runUntil(ofSeconds(420)).findings())
                .filteredOn(each -> each.severity() == Severity.CRITICAL)
                .extracting(Finding::subject)
                .containsExactly("group billing");
        assertThat(story.runUntil(ofSeconds(1200)).changes())
                .filteredOn(FindingChange::isCritical)
                .hasSize(1);
    }

    @Test
    void anUnverifiedPositionDoesNotAlertAGroupWithoutOffsets() {
        story.group("billing", noCommits()).members(idleMember("worker"));
        story.client("x")
                .group("billing", second -> "forged")
                .position(steady().stoppingAt(ofSeconds(240)))
                .firstPushAt(ofSeconds(0))
                .pushesEvery(ofSeconds(15));

        assertThat(story.runUntil(ofSeconds(420)).verdicts()).isEqualTo("warning no-assignment");
    }
}
