/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.finding.Rule.LAG_GROWS;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.clienttelemetry.cli.doctor.FindingChange;
import dev.clienttelemetry.cli.doctor.GroupMember;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.LongToDoubleFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how consumers that still commit are judged by their time lag. */
@Tag("extended")
class FallingBehindTest {
    private static final int MINUTE = 60;
    private static final int HOUR = 3600;
    private static final int DAY = 86_400;
    private static final LongUnaryOperator TEN_A_SECOND = second -> 10 * second;

    private final Story story = new Story();

    /** Returns the end offsets of three days with a varying produce rate. */
    private static LongUnaryOperator produced(LongToDoubleFunction rate) {
        return consumed(second -> Long.MAX_VALUE, rate);
    }

    /** Returns the offsets of a consumer with a varying capacity, which never passes the end offsets. */
    private static LongUnaryOperator consumed(LongUnaryOperator end, LongToDoubleFunction capacity) {
        double[] offsets = new double[3 * DAY + 1];
        for (int second = 1; second < offsets.length; second++) {
            offsets[second] = Math.min(end.applyAsLong(second), offsets[second - 1] + capacity.applyAsDouble(second));
        }
        return second -> (long) offsets[(int) Math.max(0, second)];
    }

    /** Returns end offsets whose rate changes each minute, between 10 % and 190 % of the mean. */
    private static LongUnaryOperator noisy(long seed, double mean) {
        double[] rates =
                new Random(seed).doubles(3 * DAY / MINUTE + 1, 0.1, 1.9).toArray();
        return produced(second -> mean * rates[(int) second / MINUTE]);
    }

    private void consumes(LongUnaryOperator end, LongToDoubleFunction capacity) {
        story.orders().end(end);
        story.group("billing", consumed(end, capacity));
    }

    private List<Long> alerts() {
        return story.changes().stream()
                .filter(FindingChange::isCritical)
                .map(change -> change.time().toSeconds())
                .toList();
    }

    /** Asserts that there was one page within a period, and that nothing has changed since. */
    private void assertAlertsOnceBetween(Duration from, Duration to) {
        assertThat(alerts()).as(story.changes().toString()).hasSize(1);
        assertThat(ofSeconds(alerts().get(0))).isBetween(from, to);
        assertThat(story.changes()).last().asString().contains("critical");
    }

    @Test
    void aConsumerThatReadsHalfOfItsInputAlertsAndStaysCriticalForADay() {
        story.group("billing", second -> 5 * second);

        story.runUntil(ofHours(2))
                .examinedEvery(ofSeconds(60))
                .runUntil(ofDays(1).plusSeconds(15));

        assertAlertsOnceBetween(ofMinutes(20), ofMinutes(21));
        assertThat(story.finding().evidence()).startsWith("The time lag in orders-0 is about 12 h");
    }

    @Test
    void aConsumerThatCommitsOneRecordAMinuteAlerts() {
        story.group("billing", second -> second / MINUTE);

        story.runUntil(ofHours(6));

        assertAlertsOnceBetween(ofMinutes(10), ofMinutes(12));
    }

    @Test
    void aConsumerThatIsThreePercentTooSlowWarnsAndThenAlerts() {
        story.group("billing", second -> 97 * second / 10);

        story.examinedEvery(ofSeconds(60)).runUntil(ofDays(1));

        assertAlertsOnceBetween(ofSeconds(20_000), ofSeconds(20_200));
        assertThat(story.changes()).hasSize(2).first().asString().startsWith("warning lag-grows");
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "2, 5", "3, 8", "4, 9"})
    void noisyInputCausesNoSecondAlert(int seed, int capacity) {
        consumes(noisy(seed, 10), second -> second < HOUR ? 30 : capacity);

        story.runUntil(ofHours(8));

        assertAlertsOnceBetween(ofHours(1).plusMinutes(10), ofHours(4));
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 10})
    void inputThatArrivesInBatchesCausesNoSecondAlert(int minutes) {
        consumes(second -> 10 * (second - second % (minutes * MINUTE)), second -> second < HOUR ? 1000 : 5);

        story.runUntil(ofHours(6));

        assertAlertsOnceBetween(ofHours(1).plusMinutes(10), ofHours(1).plusMinutes(45));
    }

    @ParameterizedTest
    @CsvSource({"15, 6", "30, 8", "60, 5", "60, 8"})
    void anAlertDoesNotFadeBetweenLargeBatches(int minutes, int capacity) {
        consumes(second -> 10 * (second - second % (minutes * MINUTE)), second -> second < HOUR ? 1000 : capacity);

        story.examinedEvery(ofSeconds(30)).runUntil(ofHours(6));

        assertAlertsOnceBetween(ofHours(1).plusMinutes(10), ofHours(2).plusMinutes(5));
    }

    @Test
    void aRepairedConsumerOfBatchesIsSaidToRecoverBeforeTheNextBatch() {
        consumes(second -> 10 * (second - second % HOUR), second -> second < HOUR ? 1000 : second < 6 * HOUR ? 5 : 50);

        story.examinedEvery(ofSeconds(30)).runUntil(ofHours(6).plusMinutes(15));

        assertThat(story.finding().evidence()).contains("is recovering");
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 300})
    void aConsumerThatWouldNeedDaysForItsLagAlertsEvenIfTheInputStops(int secondsPerRecord) {
        consumes(
                produced(second -> second < HOUR ? 10 : second < HOUR + MINUTE ? 1000 : 0),
                second -> second < HOUR ? 30 : 1.0 / secondsPerRecord);

        story.examinedEvery(ofSeconds(30)).runUntil(ofHours(4));

        assertThat(story.changes()).noneMatch(FindingChange::isResolved);
        assertThat(story.verdicts()).startsWith("critical");
        assertThat(story.finding().evidence()).doesNotContain("recovering");
    }

    @Test
    void aLagThatIsSkippedEveryHourAlertsUntilItHasBecomeNormal() {
        // The consumer jumps to the end once an hour, keeps up for ten minutes, and then processes half of its input.
        story.group("billing", second -> 10 * second - 5 * Math.max(0, second % HOUR - 10 * MINUTE));

        assertThat(story.runUntil(ofHours(1).minusMinutes(1)).verdicts()).isEqualTo("critical lag-grows");
        assertThat(story.runUntil(ofHours(3).minusMinutes(1)).verdicts()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aSlightlySlowConsumerThatLooksSteadyAtFirstSightStillAlerts(int seed) {
        // Its lag happens to stay level for the first quarter of an hour.
        double[] noise = new Random(seed).doubles(3 * DAY + 1, -5, 5).toArray();
        consumes(TEN_A_SECOND, second -> (second / (15 * MINUTE) == 48 ? 10 : 9.7) + noise[(int) second]);

        story.startAt(ofHours(12)).examinedEvery(ofSeconds(30)).runUntil(ofHours(16));

        assertAlertsOnceBetween(ofHours(13), ofHours(15).plusMinutes(30));
    }

    @ParameterizedTest
    @ValueSource(ints = {25, 40})
    void aConsumerWithAFixedDelayDoesNotAlertAfterAGapInItsInput(int minutes) {
        LongUnaryOperator end = produced(second -> second > 2 * HOUR && second < 2 * HOUR + minutes * MINUTE ? 0 : 10);
        story.orders().end(end);
        story.group("billing", second -> end.applyAsLong(second - 30 * MINUTE));

        story.startAt(ofHours(1))
                .examinedEvery(ofSeconds(30))
                .runUntil(ofHours(3).plusMinutes(minutes));

        assertThat(alerts()).isEmpty();
    }

    @Test
    void aConsumerWithALongFixedDelayDoesNotAlertOnASparseTopic() {
        Story.Consumers group = story.group("billing", second -> 0);
        Random random = new Random(1);
        for (int partition = 0; partition < 3; partition++) {
            LongUnaryOperator end = produced(second -> random.nextInt(150) == 0 ? 1 : 0);
            story.log("orders", partition).end(end);
            group.commits("orders", partition, second -> end.applyAsLong(second - 2 * HOUR));
        }

        story.startAt(ofHours(3)).runUntil(ofHours(7));

        assertThat(alerts()).isEmpty();
    }

    @Test
    void aConsumerWithAFixedDelayOnABusyTopicAlertsPromptlyIfItStops() {
        story.group("billing", second -> 10 * (Math.min(second, 5 * HOUR) - 2 * HOUR));

        story.startAt(ofHours(4)).runUntil(ofHours(5).plusMinutes(10));

        assertAlertsOnceBetween(ofHours(5).plusMinutes(2), ofHours(5).plusMinutes(3));
    }

    @Test
    void aSlowConsumerThatCommitsRarelyAlerts() {
        LongUnaryOperator position = consumed(TEN_A_SECOND, second -> second < 2 * HOUR ? 20 : 5);
        story.group("billing", second -> position.applyAsLong(second - second % (8 * MINUTE)));

        story.runUntil(ofHours(6));

        assertAlertsOnceBetween(ofHours(2).plusMinutes(20), ofHours(2).plusMinutes(35));
    }

    @ParameterizedTest
    @MethodSource
    void oneSlowPartitionAlertsBesideBusyOnes(List<GroupMember> members) {
        Story.Consumers group = story.group("billing", second -> 5 * second).members(second -> members);
        for (int partition = 1; partition <= 3; partition++) {
            LongUnaryOperator end = noisy(partition, 1000);
            story.log("orders", partition).end(end);
            group.commits("orders", partition, second -> end.applyAsLong(second - 5));
        }

        story.runUntil(ofHours(2));

        assertAlertsOnceBetween(ofMinutes(20), ofMinutes(25));
        assertThat(story.finding().partition()).isZero();
    }

    static Stream<Arguments> oneSlowPartitionAlertsBesideBusyOnes() {
        return Stream.of(
                arguments(List.of(member("worker"))),
                arguments(List.of(member("a").assigned("orders", 0), member("b").assigned("orders", 1, 2, 3))));
    }

    @Test
    void aSlowMemberIsAWarningUntilAnotherMemberHasDrainedItsBacklog() {
        story.group("billing", second -> 10 * DAY + 5 * (second - DAY))
                .commits("orders", 1, second -> Math.min(10 * second, 250 * (second - DAY)))
                .members(member("a").assigned("orders", 0), member("b").assigned("orders", 1));

        assertThat(story.startAt(ofDays(1)).runUntil(ofDays(1).plusMinutes(50)).verdicts())
                .isEqualTo("warning lag-grows");
        assertThat(story.runUntil(ofDays(1).plusHours(3)).verdicts()).isEqualTo("critical lag-grows");
    }

    @Test
    void aSlowConsumerThatReadsItsPartitionsInTurnAlerts() {
        // It reads 15 records/s from one partition for 90 s, and then turns to the other one.
        story.group("billing", consumed(TEN_A_SECOND, second -> second / 90 % 2 == 0 ? 15 : 0))
                .commits("orders", 1, consumed(TEN_A_SECOND, second -> second / 90 % 2 == 1 ? 15 : 0));

        story.runUntil(ofHours(4));

        assertAlertsOnceBetween(ofMinutes(20), ofHours(1));
    }

    /** Scripts a consumer of three partitions that, after an hour, reads only from one partition at a time. */
    private void consumesInTurn(LongUnaryOperator end, int turnSeconds, LongToDoubleFunction capacity) {
        Story.Consumers group = story.group("billing", end);
        for (int number = 0; number < 3; number++) {
            int partition = number;
            story.log("orders", partition).end(end);
            group.commits("orders", partition, consumed(end, second -> {
                boolean hasTurn = second / turnSeconds % 3 == partition;
                return second < HOUR ? 20 : hasTurn ? capacity.applyAsDouble(second) : 0;
            }));
        }
    }

    @Test
    void aSlightlySlowConsumerAlertsAlthoughTheLagOfEachPartitionFallsDuringItsTurn() {
        consumesInTurn(TEN_A_SECOND, MINUTE, second -> 29);

        story.examinedEvery(ofSeconds(30)).runUntil(ofHours(7));

        assertAlertsOnceBetween(ofHours(5), ofHours(6).plusMinutes(10));
        assertThat(story.finding().evidence()).doesNotContain("recovering");
    }

    @Test
    void anAlertDoesNotFadeWhenLongTurnsDrainOnePartitionAfterTheOther() {
        story.rules("rules: {partition-stuck: {stall-seconds: 3600}}");
        consumesInTurn(noisy(1, 10), 15 * MINUTE, second -> 26);

        story.examinedEvery(ofSeconds(30)).runUntil(ofHours(5));

        assertAlertsOnceBetween(ofHours(1).plusMinutes(10), ofHours(3));
    }

    @Test
    void aConsumerThatDrainsItsPartitionsInTurnIsRecovering() {
        consumesInTurn(TEN_A_SECOND, 90, second -> second < 3 * HOUR ? 15 : 45);

        story.examinedEvery(ofSeconds(30)).runUntil(ofHours(4));

        assertThat(alerts()).hasSize(1);
        assertThat(story.verdicts()).isEqualTo("critical lag-grows");
        assertThat(story.finding().evidence()).contains("is recovering");
    }

    @Test
    void aWarningStaysOpenWhileAnotherPartitionOfADelayedConsumerWaitsForItsTurn() {
        // Both partitions are kept 30 minutes behind. Then the consumer slows down, and turns to each for 15 minutes.
        Story.Consumers group = story.group("billing", TEN_A_SECOND);
        for (int number = 0; number < 2; number++) {
            int turn = number;
            group.commits("orders", turn, consumed(second -> 10 * Math.max(0, second - 30 * MINUTE), second -> {
                boolean hasTurn = second / (15 * MINUTE) % 2 == turn;
                return second < 2 * HOUR ? 20 : hasTurn ? 18 : 0;
            }));
        }

        story.startAt(ofHours(1)).runUntil(ofHours(4));

        assertThat(story.changes()).isNotEmpty().noneMatch(FindingChange::isResolved);
    }

    @Test
    void aWarningStaysOpenUntilTheTimeLagHasReturnedToTheUsualDelay() {
        // The consumer keeps a delay of 30 minutes. It falls 55 minutes behind, and then catches up to 40 minutes and
        // later to 30.
        story.group("billing", consumed(second -> 10 * Math.max(0, second - 30 * MINUTE), second -> {
            long since = second - 4 * HOUR;
            return since < 0 || since >= 80 * MINUTE ? 20 : since < 50 * MINUTE ? 5 : 15;
        }));

        assertThat(story.startAt(ofHours(1))
                        .examinedEvery(ofSeconds(30))
                        .runUntil(ofHours(5).plusMinutes(20))
                        .verdicts())
                .isEqualTo("warning lag-grows");
        assertThat(story.runUntil(ofHours(6)).verdicts()).isEmpty();
    }

    @Test
    void aStuckPartitionDoesNotRaiseItsOwnLimitWhenAnotherPartitionCommitsAnOlderRecord() {
        // Partition 0 gets stuck after two hours. From then on, partition 1 falls behind by 30 s every 100 s.
        story.group("billing", second -> 10 * Math.min(second, 2 * HOUR))
                .commits("orders", 1, second -> 10 * (second - 30 * Math.min(3, Math.max(0, second - 2 * HOUR) / 100)));

        story.runUntil(ofHours(2).plusMinutes(10));

        assertThat(story.finding().evidence()).contains("The limit is 2 min, the minimum set by stall-seconds");
        assertAlertsOnceBetween(ofHours(2).plusMinutes(2), ofHours(2).plusMinutes(4));
    }

    @Test
    void aCrashLoopThatCommitsALittleAlerts() {
        story.group("billing", second -> second / 30).members(second -> List.of(member("worker" + second / 30)));

        story.runUntil(ofHours(1));

        assertAlertsOnceBetween(ofMinutes(10), ofMinutes(12));
        assertThat(story.verdicts()).isEqualTo("critical crash-loop");
    }

    @Test
    void aStallThatTurnsIntoVerySlowProgressStaysCritical() {
        consumes(TEN_A_SECOND, second -> second < HOUR ? 20 : second < HOUR + 200 ? 0 : 0.1);

        story.runUntil(ofHours(2));

        assertThat(story.changes()).allMatch(FindingChange::isCritical);
        assertThat(story.verdicts()).isEqualTo("critical lag-grows");
    }

    @Test
    void aConsumerWithoutCommitsIsJudgedByItsPushedPositions() {
        story.client("cache").position(second -> 5 * second);

        story.runUntil(ofHours(1));

        assertAlertsOnceBetween(ofMinutes(20), ofMinutes(23));
    }

    @Test
    void aConsumerThatIsAlreadyFarBehindAlertsOnceItsTimeLagHasClearlyGrown() {
        story.group("billing", second -> 5 * second);

        story.startAt(ofDays(1)).runUntil(ofDays(1).plusHours(1));

        assertAlertsOnceBetween(ofDays(1).plusMinutes(20), ofDays(1).plusMinutes(21));
    }

    @ParameterizedTest
    @CsvSource({"5, 1", "10, 0", "15, 0"})
    void aTimeLagThatIsOlderThanTheHistoryAlertsOnlyIfTheLagGrows(int rate, int alerts) {
        story.orders().end(second -> 1_000_000 + 10 * second);
        story.group("billing", second -> rate * second);

        story.runUntil(ofHours(3));

        assertThat(alerts()).hasSize(alerts);
        assertThat(story.changes()).noneMatch(FindingChange::isResolved);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 100})
    void aRestartWithTheStateKeepsTheAlert(int commitSeconds) throws IOException {
        story.group("billing", second -> 5 * (second - second % commitSeconds));

        story.runUntil(ofHours(1))
                .restartAt(ofHours(1).plusSeconds(15))
                .runUntil(ofHours(2))
                .restartAt(ofHours(3))
                .runUntil(ofHours(4));

        assertAlertsOnceBetween(ofMinutes(19), ofMinutes(25));
    }

    @Test
    void theLimitIsTwiceAFixedDelayAlsoAfterARestart() throws IOException {
        story.group("billing", second -> 10 * (second - 1800) - 5 * Math.max(0, second - 3 * HOUR));

        story.startAt(ofHours(1))
                .runUntil(ofHours(3))
                .restartAt(ofHours(3).plusSeconds(15))
                .runUntil(ofHours(5));

        assertAlertsOnceBetween(ofHours(4).minusMinutes(1), ofHours(4).plusMinutes(1));
        assertThat(story.finding().evidence())
                .containsPattern("The limit is (59|60) min.*, twice the usual hourly peak");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rules: {lag-grows: {critical-lag-seconds: 1800}} | 3600",
                "overrides: [{group: billing, max-lag: 1h}] | 7200"
            })
    void theRulesFileChangesTheLimit(String rules, int second) {
        story.rules(rules).group("billing", now -> 5 * now);

        story.runUntil(ofHours(3));

        assertAlertsOnceBetween(ofSeconds(second), ofSeconds(second).plusMinutes(1));
    }

    @Test
    void aFindingStaysOpenUntilTheTimeLagIsNormalAndSaysWhenThatWillBe() {
        consumes(TEN_A_SECOND, second -> second <= 2 * HOUR ? 5 : 20);

        assertThat(story.runUntil(ofHours(2).plusMinutes(20)).verdicts()).isEqualTo("critical lag-grows");
        assertThat(story.finding().evidence()).contains("is recovering", "will have caught up in about 40 min");
        assertThat(story.runUntil(ofHours(3).minusMinutes(6)).finding().evidence())
                .contains("stays critical until the time lag has recovered");
        assertThat(story.runUntil(ofHours(3)).verdicts()).isEmpty();
        assertThat(story.changes()).hasSize(3);
    }

    @Test
    void aConsumerThatStopsCatchingUpKeepsItsAlert() {
        consumes(TEN_A_SECOND, second -> second > 2 * HOUR && second < 2 * HOUR + 30 * MINUTE ? 20 : 5);

        story.runUntil(ofHours(3));

        assertAlertsOnceBetween(ofMinutes(20), ofMinutes(21));
    }

    @Test
    void aConsumerThatOnlyKeepsPaceAfterAnIncidentStaysCritical() {
        consumes(TEN_A_SECOND, second -> second > HOUR && second < 2 * HOUR ? 5 : 10);

        story.runUntil(ofHours(6));

        assertAlertsOnceBetween(ofHours(1).plusMinutes(20), ofHours(1).plusMinutes(21));
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 10_000})
    void aRepairedConsumerIsSaidToRecoverFromItsFirstCommit(int capacity) {
        LongUnaryOperator offsets = consumed(TEN_A_SECOND, second -> second > 900 && second <= 1500 ? 0 : capacity);
        story.group("billing", offsets);
        story.pushingMember("billing")
                .position(offsets)
                .with(Signal.LAST_POLL, second -> second > 900 && second <= 1500 ? second - 900 : 0);
        assertThat(story.runUntil(ofSeconds(1500)).verdicts()).isEqualTo("critical consumer-hung");

        for (int second = 1515; !story.runUntil(ofSeconds(second)).findings().isEmpty(); second += 15) {
            assertThat(story.finding().evidence()).contains("recovering").doesNotContain("poll()");
            assertThat(story.finding().remedy()).doesNotContain("thread dump");
            assertThat(second).isLessThan(2400);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aBackfillThatDrainsDoesNotAlertAndIsNotNormalOnTheNextDay(int seed) {
        LongUnaryOperator end = noisy(seed, 10);
        story.orders().end(end);
        story.group("billing", consumed(end, second -> second < 2 * HOUR ? 0 : second < DAY ? 15 : 5));

        story.startAt(ofHours(2))
                .examinedEvery(ofSeconds(60))
                .runUntil(ofDays(1).plusHours(1));

        assertAlertsOnceBetween(ofDays(1).plusMinutes(10), ofDays(1).plusMinutes(35));
    }

    @Test
    void aFindingSaysWhenItBecameCritical() throws IOException {
        story.group("billing", second -> 5 * second);

        assertThat(story.runUntil(ofMinutes(10)).finding().criticalSince()).isNull();
        assertThat(story.runUntil(ofMinutes(25))
                        .restartAt(ofMinutes(25).plusSeconds(15))
                        .runUntil(ofMinutes(30))
                        .finding()
                        .criticalSince())
                .isEqualTo(Instant.ofEpochMilli(Story.ms(alerts().get(0))))
                .isAfter(story.finding().start());
    }

    @Test
    void anOldTransactionMarkerBeforeNewRecordsHasNoAge() {
        // Every 20 minutes, a record and its marker arrive, and the consumer needs one sample to commit the record.
        story.orders().end(second -> 2 * (second / 1200 + 1));
        story.group("billing", second -> 2 * (Math.max(0, second - 15) / 1200) + 1);

        assertThat(story.runUntil(ofSeconds(3000))
                        .diagnosis()
                        .signals()
                        .get("billing")
                        .get(0)
                        .timeLag()
                        .peaks()
                        .latest())
                .isLessThan(30);
    }

    @Test
    void aBackfillThatStartsSlowlyDoesNotAlert() {
        // After the reset, the consumer needs three minutes to reach its full speed.
        story.group("billing", second -> {
            long since = second - 2 * HOUR;
            return since < 0 ? 10 * second : since < 180 ? 1 + since : Math.min(10 * second, 180 + 50 * (since - 180));
        });

        story.runUntil(ofHours(3));

        assertThat(alerts()).isEmpty();
    }

    @Test
    void aResetToTheStartDoesNotAlert() {
        story.group(
                "billing", second -> second < 2 * HOUR ? 10 * second : Math.min(10 * second, 15 * (second - 2 * HOUR)));

        story.runUntil(ofHours(7));

        assertThat(alerts()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300, 540})
    void aBurstThatDrainsDoesNotAlert(int seconds) {
        LongUnaryOperator baseline = noisy(1, 10);
        consumes(
                second -> baseline.applyAsLong(second)
                        + 100_000 * Math.max(0, Math.min(seconds, second - HOUR)) / seconds,
                second -> 25);

        story.runUntil(ofHours(4));

        assertThat(alerts()).isEmpty();
        assertThat(story.findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 10, 900", "2, 10, 3600", "3, 10, 14400", "4, 0.02, 1800", "5, 0.002, 1800"})
    void aFixedDelayNeverAlertsAndRaisesNoWarningOnceItIsKnown(int seed, double rate, int delay) {
        LongUnaryOperator end = noisy(seed, rate);
        story.orders().end(end);
        story.group("billing", second -> end.applyAsLong(second - delay));

        int whileLearning =
                story.startAt(ofHours(5)).runUntil(ofHours(6)).changes().size();
        story.runUntil(ofHours(9));

        assertThat(story.changes()).noneMatch(change -> change.isCritical() && change.rule() == LAG_GROWS);
        assertThat(story.changes().stream().skip(whileLearning)).noneMatch(change -> change.rule() == LAG_GROWS);
    }

    @Test
    void aDailyPeakAlertsUntilItHasBeenSeenTwice() throws IOException {
        consumes(produced(second -> second % DAY / HOUR == 12 ? 30 : 10), second -> 20);

        story.examinedEvery(ofSeconds(60))
                .runUntil(ofDays(1))
                .restartAt(ofDays(1).plusSeconds(60))
                .runUntil(ofDays(2))
                .restartAt(ofDays(2).plusSeconds(60))
                .runUntil(ofDays(3));

        assertThat(alerts()).extracting(second -> second / DAY).containsExactly(0L, 1L);
        assertThat(story.changes()).allMatch(change -> change.time().toSeconds() < 2 * DAY);
    }

    @Test
    void aPeriodicJobThatNeverReachesTheEndAlertsOnlyWhileItsCycleIsLearned() {
        // Each run takes five minutes, and reads what was there when it started.
        LongUnaryOperator end = noisy(1, 10);
        story.orders().end(end);
        story.group("billing", consumed(second -> end.applyAsLong(second - second % HOUR), second -> 120))
                .members(second -> second % HOUR < 400 ? List.of(member("worker" + second / HOUR)) : List.of());

        story.runUntil(ofHours(12));

        assertThat(story.changes()).allMatch(change -> change.time().toSeconds() < 3 * HOUR + 10 * MINUTE);
        assertThat(story.verdicts()).isEmpty();
    }

    @Test
    void aBurstInARetryTopicDoesNotWarn() {
        LongUnaryOperator end = produced(second -> second > 400 && second < 600 ? 3 : 0.1);
        story.orders().end(end);
        story.group("retries", second -> end.applyAsLong(second - 120));

        assertThat(story.runUntil(ofHours(1)).changes()).isEmpty();
    }

    @Test
    void aBatchOfLongJobsDoesNotWarn() {
        // Each job takes four minutes, and two are always queued. Then 25 arrive at once.
        story.orders().end(second -> second < 2000 ? second / 240 : 33);
        story.group("billing", second -> Math.max(0, Math.min(33, second / 240 - 2)));

        assertThat(story.runUntil(ofHours(2)).timeline()).isEmpty();
    }

    @Test
    void theIdleTimeOfAWorkerThatScalesFromZeroIsNotPartOfItsRate() {
        LongUnaryOperator end = produced(second -> second < 100 ? 1 : second < 400 ? 0 : 10);
        story.orders().end(end);
        story.group("worker", consumed(end, second -> second < 130 || second > 475 ? 15 : 0))
                .members(second ->
                        second < 130 ? List.of(member("a")) : second > 470 ? List.of(member("b")) : List.of());

        assertThat(story.runUntil(ofSeconds(900)).changes()).isEmpty();
    }
}
