/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.every;
import static dev.clienttelemetry.cli.doctor.Story.ms;
import static dev.clienttelemetry.cli.doctor.Story.pausing;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.doctor.state.StateFormat;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Severity;
import java.io.IOException;
import java.time.Instant;
import java.util.function.LongUnaryOperator;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallDetectorTest {
    private final Story story = new Story();

    @Test
    void aSteadyConsumerAlertsOnceAfterTwoMinutesAndUntilItMoves() {
        story.group("billing", pausing(900, 24_000));

        assertThat(story.to(1200).step(90).to(23_000).finding())
                .extracting(
                        Finding::id,
                        Finding::application,
                        Finding::topic,
                        Finding::partition,
                        Finding::offset,
                        Finding::start,
                        Finding::host)
                .containsExactly(
                        "group billing", "billing", "orders", 0, 9000L, Instant.ofEpochMilli(ms(1050)), "127.0.0.1");
        assertThat(story.finding().since()).isEqualTo(Instant.ofEpochMilli(ms(900)));
        assertThat(story.finding().evidence())
                .contains(
                        "orders-0 has stayed at offset 9000",
                        "The limit is 2 min, the minimum set by stall-seconds.",
                        "No client metrics show");
        assertThat(story.diagnosis().watchedGroups()).containsExactly("billing");
        assertThat(story.to(23_800).step(15).to(24_300).changes())
                .containsExactly("1050 critical partition-stuck", "24090 resolved");
    }

    @ParameterizedTest
    @CsvSource({"60, 135", "180, 315", "300, 555"})
    void aPeriodicConsumerAlertsAfterTwiceItsBaseline(int period, int delay) {
        story.group("flink", every(period, 1800)).members(second -> "");

        assertThat(story.to(3000).changes()).containsExactly(1815 + delay + " critical group-empty");
    }

    @Test
    void theEvidenceStatesTheBaseline() {
        story.group("flink", every(180, 1800)).members(second -> "");

        assertThat(story.to(2400).finding().evidence())
                .contains("for at least 9 min 45 s. The limit is 5 min, twice the usual hourly peak", "no members")
                .doesNotContain("not been seen running");
        assertThat(story.finding().remedy()).contains("--delete", "silence");
        assertThat(story.finding().consequences())
                .containsExactly("The lag is 6,000 records in orders-0, and the time lag is about 9 min.");
    }

    @ParameterizedTest
    @CsvSource({"30, 660", "45, 195"})
    void theLimitIsTenMinutesUntilTheConsumerHasMovedThreeTimes(int lastMove, int alert) {
        story.group("billing", until(lastMove));

        assertThat(story.to(700).changes()).containsExactly(alert + " critical partition-stuck");
        assertThat(story.finding().evidence().contains("made progress three times"))
                .isEqualTo(lastMove == 30);
    }

    @ParameterizedTest
    @CsvSource({"1, warning partition-stuck", "2, critical partition-stuck"})
    void aLagOfOneMayBeAMarkerAndDoesNotAlert(int lag, String expected) {
        story.orders().end(second -> Math.min(10 * second, 9000 + lag));
        story.group("billing", until(900));

        assertThat(story.to(1200).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"570, advice group-empty", "630, critical group-empty"})
    void aConsumerThatHasLeftIsStalledOnlyIfItWasSteadyForTenMinutes(int last, String expected) {
        story.group("billing", until(last)).leavesAt(last);

        assertThat(story.to(1500).verdicts()).isEqualTo(expected);
    }

    @Test
    void aStallOutlastsTheMemberAlsoIfTheConsumerIsNew() {
        story.group("billing", until(90)).leavesAt(400);

        assertThat(story.to(2000).changes())
                .containsExactly("240 critical partition-stuck", "405 critical group-empty");
    }

    @Test
    void aConsumerThatReturnsGetsTheFullLimit() {
        story.group("job", until(60)).members(second -> second <= 60 || second >= 900 ? "m" : "");

        assertThat(story.to(1200).changes()).containsExactly("1035 critical partition-stuck");
    }

    @ParameterizedTest
    @CsvSource({"console-consumer-4711, other", "mine, console-consumer"})
    void aConsoleConsumerGetsNoFinding(String group, String clientId) {
        story.group(group, until(900)).leavesAt(1200).clientId(clientId);

        assertThat(story.to(2000).changes()).isEmpty();
        assertThat(story.findings()).isEmpty();
        assertThat(story.diagnosis().watchedGroups()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "app, 930, ''",
        "app, 1500, 1050 critical group-empty;1605 resolved",
        "other, 930, 1050 critical group-empty",
        "app, 0, 1050 critical group-empty"
    })
    void aNewGroupOfTheApplicationTakesOver(String clientId, int from, String expected) {
        story.group("a", until(900)).leavesAt(900).clientId("app");
        story.group("b", until(NEVER)).exists(second -> second >= from).clientId(clientId);

        assertThat(String.join(";", story.to(2000).changes())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"b, critical group-empty", "new, advice group-empty"})
    void aTopicWithoutAMemberIsADeploymentOnlyIfAllMembersAreNew(String survivor, String expected) {
        story.group("shop", until(900))
                .commits("returns", 0, until(NEVER))
                .members(second -> second <= 900 ? "a=orders-0 b=returns-0" : survivor + "=returns-0");

        assertThat(story.to(1500).verdicts()).isEqualTo(expected);
        assertThat(story.finding().remedy()).contains("--delete-offsets");
    }

    @Test
    void timeWithoutASampleDoesNotCount() {
        story.away(second -> second > 960 && second < 2000).group("billing", until(900));

        assertThat(story.to(2400).changes()).containsExactly("2100 critical partition-stuck");
    }

    @Test
    void oneLongStepBetweenTwoSamplesDoesNotCount() {
        story.group("billing", pausing(900, 1590));

        assertThat(story.to(930).step(600).to(945).step(15).to(2000).changes()).isEmpty();
    }

    @Test
    void timeWithoutALeaderDoesNotCountAndResolvesNothing() {
        story.orders().offline(second -> second > 1100 && second < 2000);
        story.group("billing", pausing(900, 1200));

        assertThat(story.to(1995).verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.to(2100).verdicts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"60, 1110", "300, 1350"})
    void aPartitionCountsAsQueuedOnlyForAsLongAsItsConsumerIsBehind(int behind, int alert) {
        story.group("billing", until(900))
                .commits("orders", 1, second -> 10 * Math.max(0, second - (second > 890 ? behind : 0)));

        assertThat(story.to(1500).changes()).contains(alert + " critical partition-stuck");
        assertThat(story.findings().get(0).partition()).isZero();
    }

    @Test
    void theBacklogOfAnotherMemberDoesNotDelayTheAlert() {
        story.group("billing", until(900))
                .commits("orders", 1, second -> 10 * Math.max(0, second - 300))
                .members(second -> "a=orders-0 b=orders-1");

        assertThat(story.startAt(300).to(1500).changes()).containsExactly("1050 critical partition-stuck");
    }

    @Test
    void aDelayedConsumerMayWaitUntilTheNextRecordIsDue() {
        LongUnaryOperator written = second -> Math.max(0, second < 1000 ? second : second < 1200 ? 1000 : second - 200);
        story.orders().end(written);
        story.group("retries", second -> written.applyAsLong(second - 240));

        assertThat(story.startAt(300).to(2000).changes()).noneMatch(change -> change.contains("critical"));
    }

    @Test
    void theRulesFileSetsTheShortestStallForATopic() {
        story.rules("overrides: [{topic: ord*, rules: {partition-stuck: {stall-seconds: 300}}}]")
                .group("billing", until(900));

        assertThat(story.to(1500).changes()).containsExactly("1230 critical partition-stuck");
    }

    @Test
    void maxLagReplacesTheBaseline() {
        story.rules("overrides: [{group: nightly, max-lag: 20m}]")
                .group("nightly", until(900))
                .leavesAt(900);

        assertThat(story.to(2400).changes()).containsExactly("2115 critical group-empty");
        assertThat(story.finding().evidence())
                .contains("has stayed at offset 9000", "The limit is 20 min, the max-lag");
    }

    @ParameterizedTest
    @CsvSource({"5m, critical lag-grows", "1h, ''"})
    void maxLagAlsoAppliesToAConsumerThatMakesProgress(String maxLag, String expected) {
        story.rules("overrides: [{application: billing, max-lag: " + maxLag + "}]")
                .group("billing", second -> 5 * second);

        assertThat(story.to(900).verdicts()).isEqualTo(expected);
    }

    @Test
    void anAddedPartitionWarnsAndAlertsAfterTenMinutes() {
        story.log("orders", 1).createdAt(900);
        story.group("billing", until(NEVER));

        assertThat(story.to(1800).changes())
                .containsExactly("960 warning no-assignment", "1530 critical no-assignment");
        assertThat(story.finding().evidence()).contains("no member is assigned partition 1");
    }

    @Test
    void oldTimestampsProveNoStall() {
        story.group("billing", second -> 10 * (second / 150 * 150 - 1800));

        assertThat(story.startAt(3600).to(6000).changes()).isEmpty();
    }

    @Test
    void aShareGroupIsJudgedByItsStartOffset() {
        story.group("queue", until(900)).type(GroupType.SHARE);

        assertThat(story.to(1100).verdicts()).isEqualTo("critical partition-stuck");
    }

    @ParameterizedTest
    @CsvSource({"true, critical lag-grows", "false, critical partition-stuck"})
    void aConsumerBeyondMaxLagIsStuckOnlyIfItMakesNoProgress(boolean moves, String expected) {
        story.rules("overrides: [{group: billing, max-lag: 2m}]").group("billing", second -> moves ? second : 600);

        assertThat(story.startAt(600).to(630).verdicts()).isEqualTo("critical lag-grows");
        assertThat(story.to(645).verdicts()).isEqualTo(expected);
    }

    @Test
    void aConsumerBeyondMaxLagIsStuckOnlyAfterTwiceItsBaseline() {
        story.rules("overrides: [{group: billing, max-lag: 5m}]")
                .group("billing", second -> Math.min(second, 780) / 60 * 60);

        assertThat(story.startAt(600).to(855).verdicts()).isEqualTo("critical lag-grows");
        assertThat(story.to(870).verdicts()).isEqualTo("critical partition-stuck");
    }

    @Test
    void aVerifiedConsumerThatAdvancesWithoutCommitsMeetsMaxLag() {
        story.rules("overrides: [{group: billing, max-lag: 2m}]").group("billing", until(60));
        story.member("billing").position(second -> 10 * second - 5);

        assertThat(story.to(400).changes()).isEmpty();
    }

    @Test
    void aStallEndsIfVerifiedPushesShowProgress() {
        story.group("billing", until(60));
        story.member("billing").position(pausing(60, 300));

        assertThat(story.to(240).verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.to(480).verdicts()).isEqualTo("warning no-commits");
    }

    @Test
    void aStallEndsWhenThereIsNoLag() {
        story.orders().end(until(100)).start(second -> second > 240 ? 1000 : 0);
        story.group("billing", until(60));

        assertThat(story.to(400).changes()).containsExactly("210 critical partition-stuck", "345 resolved");
    }

    @Test
    void aRecoveredConsumerGetsTheFullLimitAgain() {
        story.group("billing", pausing(60, 240, 360, 450));

        assertThat(story.to(480).changes()).containsExactly("210 critical partition-stuck", "330 resolved");
    }

    @Test
    void aStepOf100SecondsStillCounts() {
        story.group("billing", until(60));

        assertThat(story.to(60).step(100).to(275).changes()).containsExactly("275 critical partition-stuck");
    }

    @Test
    void aRebalanceDoesNotMeanThatTheConsumerHasLeft() {
        story.group("billing", until(60)).members(second -> second <= 60 ? "m" : "m=");

        assertThat(story.to(210).finding().severity()).isEqualTo(Severity.CRITICAL);
    }

    @Test
    void aConsumerThatIsIdleBehindMarkersIsNotStalledWhenRetentionMovesTheLogStart() {
        story.orders().end(until(900)).start(second -> second < 1200 ? 0 : 1000);
        story.group("billing", second -> Math.min(10 * second, 8998));
        story.member("billing").position(until(900));

        assertThat(story.to(1800).changes()).isEmpty();
    }

    @Test
    void idleTimeBehindMarkersCountsAsAGapOnlyUntilTheNextPush() {
        story.orders().end(pausing(885, 1200));
        story.group("billing", second -> second >= 885 && second < 1200 ? 8848 : 10 * Math.min(second, 1500));
        story.member("billing").position(second -> pausing(885, 1200).applyAsLong(Math.min(second, 1500)));

        assertThat(story.to(1800).changes()).containsExactly("1650 critical partition-stuck");
    }

    @Test
    void judgingChangesNothingThatWasLearned() throws IOException {
        story.group("billing", until(900));
        ObservedConsumers consumers = new ObservedConsumers(
                StateFormat.read(story.to(990).savedState(), Assertions::fail).consumers());
        Examination examination =
                new Examination(story.snapshot(), RuleSettings.parse("rules: {partition-stuck: {stall-seconds: 20}}"));
        ObservedConsumer consumer = consumers.of(examination).get(0);
        SavedConsumer before = consumers.memories().get(consumer.id()).save();

        Verdict verdict =
                new StallDetector(examination).judge(consumer, consumer.partitions().get(0));

        assertThat(verdict.impact()).isEqualTo(Impact.STALLED);
        assertThat(consumers.memories().get(consumer.id()).save()).isEqualTo(before);
    }
}
