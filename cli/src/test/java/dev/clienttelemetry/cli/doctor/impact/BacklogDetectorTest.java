/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.finding.Rule.LAG_GROWS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.clienttelemetry.cli.doctor.GroupMember;
import dev.clienttelemetry.cli.doctor.Story;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class BacklogDetectorTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"5, warning lag-grows", "8, warning lag-grows", "10, advice lag-grows", "12, ''"})
    void aLaggingConsumerIsJudgedByItsConsumeRate(int rate, String expected) {
        story.group("billing", second -> 3000 + rate * (second - 600));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(720)).verdicts())
                .isEqualTo(expected);
    }

    @Test
    void theEvidenceHasBothRates() {
        story.group("billing", second -> 4 * second);

        assertThat(story.runUntil(ofSeconds(300)).changes()).containsExactly(warningAt(ofSeconds(60), LAG_GROWS));
        assertThat(story.finding().evidence())
                .isEqualTo(
                        "The time lag in orders-0 is about 3 min. The limit for a page is 10 min, the minimum set by critical-lag-seconds."
                                + " The consumer is consuming 4 records/s, and its partitions receive 10 records/s.");
    }

    @ParameterizedTest
    @CsvSource({"135, warning lag-grows", "165, ''"})
    void theTimeLagMustExceedTheThresholdEvenAtACommit(int lagSeconds, String expected) {
        story.rules("rules: {lag-grows: {lag-seconds: " + lagSeconds + "}}")
                .group("billing", second -> 5 * (second / 60 * 60));

        assertThat(story.runUntil(ofSeconds(345)).verdicts()).isEqualTo(expected);
    }

    @Test
    void oneLaggingPartitionDoesNotWarnUntilTheWholeBacklogIsLong() {
        story.group("billing", second -> 8 * second).commits("orders", 1, steady());

        assertThat(story.runUntil(ofSeconds(300)).changes()).containsExactly(warningAt(ofSeconds(270), LAG_GROWS));
    }

    @Test
    void aFewMoreRecordsAreNotATrend() {
        story.orders().end(second -> second / 10);
        story.group("retries", second -> 30 + (second - 600) / 15);

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(900)).verdicts())
                .isEqualTo("advice lag-grows");
    }

    @Test
    void theLagThatABurstLeavesIsNotALastingTrend() {
        story.orders().end(second -> 10 * second + (second >= 630 ? 5000 : 0));
        story.group("billing", second -> 3000 + 15 * (second - 600));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(900)).changes())
                .isEmpty();
    }

    @Test
    void anUnknownTrendAsksForSamplesAndKeepsAWarningOpen() throws IOException {
        story.group("billing", second -> 5 * (second / 60 * 60));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(600)).verdicts())
                .isEqualTo("advice lag-grows");
        assertThat(story.diagnosis().suspectGroups()).containsExactly("billing");
        assertThat(story.runUntil(ofSeconds(900))
                        .restartAt(ofSeconds(915))
                        .runUntil(ofSeconds(1140))
                        .changes())
                .containsExactly(warningAt(ofSeconds(780), LAG_GROWS));
    }

    @ParameterizedTest
    @MethodSource
    void aRunningConsumerNearAWeeksRetentionIsAWarning(int behind, List<GroupMember> members, String expected) {
        story.config("retention.ms", "604800000")
                .group("billing", second -> 10 * (second - behind))
                .members(second -> members);

        assertThat(story.startAt(ofSeconds(600_000))
                        .runUntil(ofSeconds(600_060))
                        .verdicts())
                .isEqualTo(expected);
    }

    static Stream<Arguments> aRunningConsumerNearAWeeksRetentionIsAWarning() {
        return Stream.of(
                arguments(587000, List.of(member("worker")), "warning retention-risk"),
                arguments(450000, List.of(member("worker")), "advice lag-grows"));
    }

    @ParameterizedTest
    @MethodSource
    void aGroupThatIsNotRunningHasNoRetentionRisk(List<GroupMember> members, String retentionMs, String expected) {
        story.config("retention.ms", retentionMs)
                .group("billing", steady().stoppingAt(ofSeconds(0)))
                .members(second -> members);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(360)).verdicts())
                .isEqualTo(expected);
    }

    static Stream<Arguments> aGroupThatIsNotRunningHasNoRetentionRisk() {
        return Stream.of(
                arguments(List.of(member("worker")), "300000", "warning retention-risk"),
                arguments(List.of(), "300000", "advice group-empty"),
                arguments(List.of(member("worker")), "-1", "advice partition-stuck"));
    }

    @Test
    void aConsumerThatCatchesUpFromTheStartHasNoRetentionRisk() {
        story.config("retention.ms", "600000").group("billing", second -> 15 * (second - 600));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(900)).changes())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "-500, delete, critical retention-risk",
        "-15, delete, advice lag-grows",
        "0, delete, advice lag-grows",
        "200, delete, warning retention-risk",
        "1000, delete, advice lag-grows",
        "-500, compact, advice lag-grows"
    })
    void theLogStartIsComparedWithTheCommit(int headroom, String policy, String expected) {
        story.config("cleanup.policy", policy).orders().start(second -> 10 * (second - 300) - headroom);
        story.group("billing", second -> 10 * (second - 300));

        assertThat(story.startAt(ofSeconds(900)).runUntil(ofSeconds(1020)).verdicts())
                .isEqualTo(expected);
    }

    @Test
    void lostDataIsCountedAndReportedEvenDuringAStall() {
        story.orders().start(second -> second < 1200 ? 0 : 9500);
        story.group("billing", steady().stoppingAt(ofSeconds(900)));

        assertThat(story.runUntil(ofSeconds(1215)).verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.finding().consequences())
                .anyMatch(each -> each.startsWith("Retention deleted at least 500 records of orders-0"));
    }

    @ParameterizedTest
    @CsvSource({"630, advice lag-grows", "645, warning retention-risk"})
    void aStandstillNearTheRetentionIsAWarningAfter45Seconds(int now, String expected) {
        story.config("retention.ms", "600000").group("billing", steady().stoppingAt(ofSeconds(10)));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(now)).verdicts())
                .isEqualTo(expected);
    }

    @Test
    void aGroupWithoutMembersIsJudgedWhileItCommits() {
        story.group("flink", second -> 5 * second).withoutMembers();

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(660)).verdicts())
                .isEqualTo("warning lag-grows");
    }
}
