/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.FindingChange.resolvedAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.finding.Rule.OFFSETS_RESET;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.doctor.lifecycle.Change;
import dev.clienttelemetry.cli.drill.Verdicts;
import dev.clienttelemetry.cli.finding.Finding;
import java.io.IOException;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.apache.kafka.common.GroupType;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LostOffsetsTest {
    private final Story story = new Story();

    /** The group stops at the second 900 with offset 9000, has no offsets for a minute, and restarts at 990. */
    private Story.Consumers restarting(LongUnaryOperator afterwards) {
        return story.group(
                        "billing",
                        second -> second <= 915
                                ? 10 * Math.min(second, 900)
                                : second < 990 ? -1 : afterwards.applyAsLong(second))
                .members(second ->
                        second <= 900 ? List.of(member("old")) : second < 975 ? List.of() : List.of(member("new")));
    }

    private List<Finding> resets(long second) {
        return story.runUntil(ofSeconds(second)).findings().stream()
                .filter(each -> each.rule().equals("offsets-reset"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "true, 9900, forward by 900 records",
        "false, 9900, forward by 900 records",
        "true, 500, 'back by 8,500 records'",
        "false, 500, 'back by 8,500 records'"
    })
    void aRestartAtEitherEndIsAReset(boolean groupDeleted, long offset, String evidence) {
        restarting(second -> offset + 10 * (second - 990))
                .exists(second -> !groupDeleted || second <= 915 || second >= 975);

        assertThat(resets(1100)).singleElement().satisfies(finding -> {
            assertThat(finding.evidence()).contains("lost its committed offsets", "orders-0", evidence);
            assertThat(finding.groupId()).isEqualTo("billing");
        });
        assertThat(story.changes()).contains(warningAt(ofSeconds(990), OFFSETS_RESET));
    }

    @Test
    void theEventEndsAfterAnHour() {
        restarting(steady());

        assertThat(story.examinedEvery(ofSeconds(30)).runUntil(ofSeconds(6000)).changes())
                .containsExactly(warningAt(ofSeconds(990), OFFSETS_RESET), resolvedAt(ofSeconds(4590)));
    }

    @Test
    void partitionsThatCommitLaterAreAdded() {
        restarting(steady())
                .commits(
                        "orders",
                        1,
                        second -> second <= 915 ? 10 * Math.min(second, 900) : second < 1020 ? -1 : 10_200);

        assertThat(resets(1020).get(0).evidence()).contains("orders-0", "orders-1", "2,100 records");
    }

    @ParameterizedTest
    @ValueSource(longs = {9000, 9100})
    void restoredOffsetsAreNotAReset(long offset) {
        restarting(second -> Math.min(10 * second, offset + 30 * (second - 990)));

        assertThat(resets(1200)).isEmpty();
    }

    @Test
    void aMemberThatKeptRunningHasKeptItsPosition() {
        restarting(steady()).members(member("worker"));

        assertThat(resets(1200)).isEmpty();
    }

    @Test
    void aRecreatedTopicIsNotAReset() {
        story.orders().end(second -> 10 * (second <= 915 ? second : Math.max(0, second - 930)));
        restarting(second -> 10 * (second - 930));

        assertThat(resets(1200)).isEmpty();
    }

    @Test
    void aGroupThatReturnsAfterMoreThanAnHourIsNew() {
        story.group("billing", steady())
                .members(second -> second <= 900 ? List.of(member("old")) : List.of(member("new")))
                .exists(second -> second <= 900 || second >= 4800);

        assertThat(story.examinedEvery(ofSeconds(60)).runUntil(ofSeconds(5100)).changes())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theResolutionSaysThatTheOffsetsOfAStoppedGroupHaveExpired(boolean groupDeleted) {
        story.group("billing", second -> second < 1500 ? 10 * Math.min(second, 900) : -1)
                .leavesAt(ofSeconds(900))
                .exists(second -> !groupDeleted || second < 1500);
        assertThat(story.runUntil(ofSeconds(1485)).verdicts()).isEqualTo("critical group-empty");

        assertThat(story.runUntil(ofSeconds(1500)).diagnosis().changes())
                .singleElement()
                .extracting(Change::text, InstanceOfAssertFactories.STRING)
                .contains("RESOLVED", "has not recovered", "have expired or were deleted");
        assertThat(story.diagnosis().resolved()).singleElement().satisfies(finding -> {
            assertThat(finding.evidence()).contains("have expired or were deleted");
            assertThat(finding.remedy()).contains("auto.offset.reset", "9000");
        });
    }

    @Test
    void theRemedyMatchesTheTypeOfEachGroup() {
        story.group("billing", steady()).exists(second -> second < 60);
        story.group("jobs", steady()).type(GroupType.SHARE).exists(second -> second < 60);
        LostOffsets lost = new LostOffsets();

        lost.update(story.runUntil(ofSeconds(45)).snapshot());
        lost.update(story.runUntil(ofSeconds(60)).snapshot());

        assertThat(lost.remedy("billing")).contains("according to auto.offset.reset", "kafka-consumer-groups.sh");
        assertThat(lost.remedy("jobs")).contains("according to share.auto.offset.reset", "kafka-share-groups.sh");
    }

    @Test
    void theResolutionOfAGroupThatHasRecoveredDoesNotMentionItsOffsets() {
        story.group("billing", steady().stalledBetween(ofSeconds(900), ofSeconds(1500)));

        assertThat(story.runUntil(ofSeconds(1800)).diagnosis().resolved())
                .singleElement()
                .matches(finding -> !finding.evidence().contains("expired"));
    }

    @ParameterizedTest
    @ValueSource(ints = {990, 1020, 1800, 4000})
    void theRemedyRestoresEveryPartitionWheneverItCommits(int now) {
        restarting(steady())
                .commits(
                        "orders",
                        1,
                        second -> second <= 915 ? 9 * Math.min(second, 900) : second < 1020 ? -1 : 10 * second)
                .commits(
                        "refunds",
                        0,
                        second -> second <= 915 ? 8 * Math.min(second, 900) : second < 1800 ? -1 : 10 * second);

        assertThat(resets(now).get(0).remedy())
                .contains("--from-file offsets.csv --dry-run")
                .endsWith(": orders,0,9000 orders,1,8100 refunds,0,7200");
    }

    @Test
    void theRemedyLeavesOutAPartitionWhoseOffsetWasRestored() {
        restarting(steady())
                .commits("orders", 1, second -> second > 915 && second < 990 ? -1 : 10 * Math.min(second, 900));

        assertThat(resets(990).get(0).remedy()).contains("--topic orders:0 --to-offset 9000 --dry-run");
    }

    @Test
    void theLossIsNotReportedAgainAfterItsRepair() {
        restarting(second -> second < 1200 ? 10 * second : Math.min(10 * second, 9000 + 100 * (second - 1200)));

        assertThat(resets(1200).get(0).evidence()).contains("jumped back");
        assertThat(resets(3000).get(0).evidence()).contains("jumped back");
    }

    @Test
    void theResolutionNamesTheExpiredOffsetsOfAllPartitionsThatStillExist() {
        LongUnaryOperator expiring = second -> second < 1500 ? 10 * Math.min(second, 900) : -1;
        story.log("retired", 0).deletedAt(ofSeconds(1200));
        story.group("billing", expiring)
                .commits("orders", 1, expiring)
                .commits("retired", 0, expiring)
                .leavesAt(ofSeconds(900));

        assertThat(story.runUntil(ofSeconds(1500)).diagnosis().resolved().get(0).remedy())
                .endsWith(": orders,0,9000 orders,1,9000");
    }

    @Test
    @Tag("extended")
    void theRecordedGroupThatWasDeletedGetsAllThreeOffsetsBack() throws IOException {
        assertThat(Verdicts.of("twins").about("group x-lost"))
                .filteredOn(finding -> finding.rule().equals("offsets-reset"))
                .isNotEmpty()
                .allMatch(finding -> finding.remedy().endsWith(": x-lost,0,44 x-lost,1,44 x-lost,2,44"));
    }
}
