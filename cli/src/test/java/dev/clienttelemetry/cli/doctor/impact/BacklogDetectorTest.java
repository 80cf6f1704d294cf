/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacklogDetectorTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"5, warning lag-grows", "8, warning lag-grows", "10, advice lag-grows", "12, ''"})
    void aLaggingConsumerIsJudgedByItsConsumeRate(int rate, String expected) {
        story.group("billing", second -> 3000 + rate * (second - 600));

        assertThat(story.startAt(600).to(720).verdicts()).isEqualTo(expected);
    }

    @Test
    void theEvidenceHasBothRates() {
        story.group("billing", second -> 4 * second);

        assertThat(story.to(300).changes()).containsExactly("60 warning lag-grows");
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

        assertThat(story.to(345).verdicts()).isEqualTo(expected);
    }

    @Test
    void oneLaggingPartitionDoesNotWarnUntilTheWholeBacklogIsLong() {
        story.group("billing", second -> 8 * second).commits("orders", 1, until(Story.NEVER));

        assertThat(story.to(300).changes()).containsExactly("270 warning lag-grows");
    }

    @Test
    void aFewMoreRecordsAreNotATrend() {
        story.orders().end(second -> second / 10);
        story.group("retries", second -> 30 + (second - 600) / 15);

        assertThat(story.startAt(600).to(900).verdicts()).isEqualTo("advice lag-grows");
    }

    @Test
    void theLagThatABurstLeavesIsNotALastingTrend() {
        story.orders().end(second -> 10 * second + (second >= 630 ? 5000 : 0));
        story.group("billing", second -> 3000 + 15 * (second - 600));

        assertThat(story.startAt(600).to(900).changes()).isEmpty();
    }

    @Test
    void anUnknownTrendAsksForSamplesAndKeepsAWarningOpen() throws IOException {
        story.group("billing", second -> 5 * (second / 60 * 60));

        assertThat(story.startAt(600).to(600).verdicts()).isEqualTo("advice lag-grows");
        assertThat(story.diagnosis().suspectGroups()).containsExactly("billing");
        assertThat(story.to(900).restartAt(915).to(1140).changes()).containsExactly("780 warning lag-grows");
    }

    @ParameterizedTest
    @CsvSource({"587000, m, warning retention-risk", "450000, m, advice lag-grows"})
    void aRunningConsumerNearAWeeksRetentionIsAWarning(int behind, String members, String expected) {
        story.config("retention.ms", "604800000")
                .group("billing", second -> 10 * (second - behind))
                .members(second -> members);

        assertThat(story.startAt(600_000).to(600_060).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"m, 300000, warning retention-risk", "'', 300000, advice group-empty", "m, -1, advice partition-stuck"})
    void aGroupThatIsNotRunningHasNoRetentionRisk(String members, String retentionMs, String expected) {
        story.config("retention.ms", retentionMs).group("billing", until(0)).members(second -> members);

        assertThat(story.startAt(300).to(360).verdicts()).isEqualTo(expected);
    }

    @Test
    void aConsumerThatCatchesUpFromTheStartHasNoRetentionRisk() {
        story.config("retention.ms", "600000").group("billing", second -> 15 * (second - 600));

        assertThat(story.startAt(600).to(900).changes()).isEmpty();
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

        assertThat(story.startAt(900).to(1020).verdicts()).isEqualTo(expected);
    }

    @Test
    void lostDataIsCountedAndReportedEvenDuringAStall() {
        story.orders().start(second -> second < 1200 ? 0 : 9500);
        story.group("billing", until(900));

        assertThat(story.to(1215).verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.finding().consequences())
                .anyMatch(each -> each.startsWith("Retention deleted at least 500 records of orders-0"));
    }

    @ParameterizedTest
    @CsvSource({"630, false", "645, true"})
    void aStandstillNearTheRetentionIsAWarningAfter45Seconds(int now, boolean warns) {
        story.config("retention.ms", "600000").group("billing", until(10));

        assertThat(story.startAt(600).to(now).verdicts().equals("warning retention-risk"))
                .isEqualTo(warns);
    }

    @Test
    void aGroupWithoutMembersIsJudgedWhileItCommits() {
        story.group("flink", second -> 5 * second).members(second -> "");

        assertThat(story.startAt(600).to(660).verdicts()).isEqualTo("warning lag-grows");
    }
}
