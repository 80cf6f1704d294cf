/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.GroupMember.idleMember;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.noCommits;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.finding.Rule.NO_ASSIGNMENT;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoAssignmentTest {
    private final Story story = new Story();

    @Test
    void warnsAfter45Seconds() {
        story.group("billing", noCommits()).members(idleMember("worker"));

        assertThat(story.runUntil(ofSeconds(30)).verdicts()).isEqualTo("advice no-assignment");
        assertThat(story.diagnosis().suspectGroups()).containsExactly("billing");
        assertThat(story.runUntil(ofSeconds(300)).changes()).containsExactly(warningAt(ofSeconds(45), NO_ASSIGNMENT));
    }

    @ParameterizedTest
    @CsvSource({"worker, 0, warning", "worker, 1, advice", "forged, 0, advice"})
    void verifiedPushesShowTheTimeBeforeTheFirstSample(String memberId, int assigned, String severity) {
        story.group("billing", noCommits()).members(idleMember("worker"));
        story.client("billing")
                .group("billing", second -> memberId)
                .with(Signal.ASSIGNED_PARTITIONS, second -> assigned);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(300)).verdicts())
                .isEqualTo(severity + " no-assignment");
    }

    @Test
    void aGroupThatCommitsGetsNoWarning() {
        story.group("billing", steady()).members(idleMember("worker"));

        assertThat(story.runUntil(ofSeconds(300)).changes()).isEmpty();
    }

    @Test
    void aStandbyMemberIsHealthy() {
        story.group("billing", steady()).members(member("worker"), idleMember("standby"));

        assertThat(story.runUntil(ofSeconds(300)).verdicts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"500, advice", "700, warning"})
    void aPartitionThatWasAddedLongAgoWarnsAtOnce(int second, String severity) {
        story.log("orders", 1);
        story.group("billing", steady());

        assertThat(story.startAt(ofSeconds(second)).runUntil(ofSeconds(second)).verdicts())
                .isEqualTo(severity + " no-assignment");
    }

    @Test
    void aPartitionWithUnknownOffsetsProvesNothing() {
        story.orders().offline(second -> true);
        story.group("billing", steady().stoppingAt(ofSeconds(0))).members(idleMember("worker"));

        assertThat(story.runUntil(ofSeconds(60)).findings()).isEmpty();
    }

    @Test
    void givesOnlyAdviceWhileMembersJoinAndLeave() {
        story.group("billing", noCommits())
                .members(second ->
                        second < 30 ? List.of(idleMember("worker")) : List.of(idleMember("worker"), idleMember("new")));

        assertThat(story.runUntil(ofSeconds(90)).changes()).containsExactly(warningAt(ofSeconds(75), NO_ASSIGNMENT));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void onlyAPartitionWithoutACommitMayNeedAReset(boolean committed) {
        story.log("orders", 1);
        var group = story.group("billing", steady()).members(member("worker").assigned("orders", 0));
        if (committed) {
            group.commits("orders", 1, second -> 9000);
        }

        Finding finding =
                story.startAt(ofSeconds(1000)).runUntil(ofSeconds(1200)).finding();

        assertThat(finding.rule()).isEqualTo("no-assignment");
        if (committed) {
            assertThat(finding.remedy()).contains("offset 9000").doesNotContain("reset", "added partition");
        } else {
            assertThat(finding.remedy()).contains("--topic orders:1 --to-earliest --dry-run");
        }
    }

    @Test
    void theResetCoversEveryUnassignedPartitionWithoutACommit() {
        story.log("orders", 1);
        story.log("orders", 3);
        story.group("billing", steady())
                .commits("orders", 2, second -> 9000)
                .members(member("worker").assigned("orders", 0));

        assertThat(story.startAt(ofSeconds(1000))
                        .runUntil(ofSeconds(1200))
                        .finding()
                        .remedy())
                .contains("--topic orders:1,3 --to-earliest");
    }
}
