/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.LongToDoubleFunction;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how consumers that still commit are judged by their time lag. */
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
                .filter(change -> change.contains("critical"))
                .map(change -> Long.parseLong(change.split(" ")[0]))
                .toList();
    }

    /** Asserts that there was one page within a period, and that nothing has changed since. */
    private void assertAlertsOnceBetween(long from, long to) {
        assertThat(alerts()).as(story.changes().toString()).hasSize(1);
        assertThat(alerts().get(0)).isBetween(from, to);
        assertThat(story.changes()).last().asString().contains("critical");
    }

    @Test
    void aConsumerThatReadsHalfOfItsInputAlertsAndStaysCriticalForADay() {
        story.group("billing", second -> 5 * second);

        story.to(2 * HOUR).step(60).to(DAY + 15);

        assertAlertsOnceBetween(20 * MINUTE, 21 * MINUTE);
        assertThat(story.finding().evidence()).startsWith("The time lag in orders-0 is about 12 h");
    }

    @Test
    @Tag("extended")
    void aConsumerThatCommitsOneRecordAMinuteAlerts() {
        story.group("billing", second -> second / MINUTE);

        story.to(6 * HOUR);

        assertAlertsOnceBetween(10 * MINUTE, 12 * MINUTE);
    }

    @Test
    @Tag("extended")
    void aConsumerThatIsThreePercentTooSlowWarnsAndThenAlerts() {
        story.group("billing", second -> 97 * second / 10);

        story.step(60).to(DAY);

        assertAlertsOnceBetween(20_000, 20_200);
        assertThat(story.changes()).hasSize(2).first().asString().endsWith("warning lag-grows");
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "2, 5", "3, 8", "4, 9"})
    @Tag("extended")
    void noisyInputCausesNoSecondAlert(int seed, int capacity) {
        consumes(noisy(seed, 10), second -> second < HOUR ? 30 : capacity);

        story.to(8 * HOUR);

        assertAlertsOnceBetween(HOUR + 10 * MINUTE, 4 * HOUR);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 10})
    @Tag("extended")
    void inputThatArrivesInBatchesCausesNoSecondAlert(int minutes) {
        consumes(second -> 10 * (second - second % (minutes * MINUTE)), second -> second < HOUR ? 1000 : 5);

        story.to(6 * HOUR);

        assertAlertsOnceBetween(HOUR + 10 * MINUTE, HOUR + 45 * MINUTE);
    }

    @ParameterizedTest
    @CsvSource({"15, 6", "30, 8", "60, 5", "60, 8"})
    @Tag("extended")
    void anAlertDoesNotFadeBetweenLargeBatches(int minutes, int capacity) {
        consumes(second -> 10 * (second - second % (minutes * MINUTE)), second -> second < HOUR ? 1000 : capacity);

        story.step(30).to(6 * HOUR);

        assertAlertsOnceBetween(HOUR + 10 * MINUTE, 2 * HOUR + 5 * MINUTE);
    }

    @Test
    @Tag("extended")
    void aRepairedConsumerOfBatchesIsSaidToRecoverBeforeTheNextBatch() {
        consumes(second -> 10 * (second - second % HOUR), second -> second < HOUR ? 1000 : second < 6 * HOUR ? 5 : 50);

        story.step(30).to(6 * HOUR + 15 * MINUTE);

        assertThat(story.finding().evidence()).contains("is recovering");
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 300})
    @Tag("extended")
    void aConsumerThatWouldNeedDaysForItsLagAlertsEvenIfTheInputStops(int secondsPerRecord) {
        consumes(
                produced(second -> second < HOUR ? 10 : second < HOUR + MINUTE ? 1000 : 0),
                second -> second < HOUR ? 30 : 1.0 / secondsPerRecord);

        story.step(30).to(4 * HOUR);

        assertThat(story.changes()).noneMatch(change -> change.contains("resolved"));
        assertThat(story.verdicts()).startsWith("critical");
        assertThat(story.finding().evidence()).doesNotContain("recovering");
    }

    @Test
    @Tag("extended")
    void aLagThatIsSkippedEveryHourAlertsUntilItHasBecomeNormal() {
        // The consumer jumps to the end once an hour, keeps up for ten minutes, and then processes half of its input.
        story.group("billing", second -> 10 * second - 5 * Math.max(0, second % HOUR - 10 * MINUTE));

        assertThat(story.to(HOUR - MINUTE).verdicts()).isEqualTo("critical lag-grows");
        assertThat(story.to(3 * HOUR - MINUTE).verdicts()).doesNotContain("critical");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("extended")
    void aSlightlySlowConsumerThatLooksSteadyAtFirstSightStillAlerts(int seed) {
        // Its lag happens to stay level for the first quarter of an hour.
        double[] noise = new Random(seed).doubles(3 * DAY + 1, -5, 5).toArray();
        consumes(TEN_A_SECOND, second -> (second / (15 * MINUTE) == 48 ? 10 : 9.7) + noise[(int) second]);

        story.startAt(12 * HOUR).step(30).to(16 * HOUR);

        assertAlertsOnceBetween(13 * HOUR, 15 * HOUR + 30 * MINUTE);
    }

    @ParameterizedTest
    @ValueSource(ints = {25, 40})
    @Tag("extended")
    void aConsumerWithAFixedDelayDoesNotAlertAfterAGapInItsInput(int minutes) {
        LongUnaryOperator end = produced(second -> second > 2 * HOUR && second < 2 * HOUR + minutes * MINUTE ? 0 : 10);
        story.orders().end(end);
        story.group("billing", second -> end.applyAsLong(second - 30 * MINUTE));

        story.startAt(HOUR).step(30).to(3 * HOUR + minutes * MINUTE);

        assertThat(alerts()).isEmpty();
    }

    @Test
    @Tag("extended")
    void aConsumerWithALongFixedDelayDoesNotAlertOnASparseTopic() {
        Story.Consumers group = story.group("billing", second -> 0);
        Random random = new Random(1);
        for (int partition = 0; partition < 3; partition++) {
            LongUnaryOperator end = produced(second -> random.nextInt(150) == 0 ? 1 : 0);
            story.log("orders", partition).end(end);
            group.commits("orders", partition, second -> end.applyAsLong(second - 2 * HOUR));
        }

        story.startAt(3 * HOUR).to(7 * HOUR);

        assertThat(alerts()).isEmpty();
    }

    @Test
    void aConsumerWithAFixedDelayOnABusyTopicAlertsPromptlyIfItStops() {
        story.group("billing", second -> 10 * (Math.min(second, 5 * HOUR) - 2 * HOUR));

        story.startAt(4 * HOUR).to(5 * HOUR + 10 * MINUTE);

        assertAlertsOnceBetween(5 * HOUR + 2 * MINUTE, 5 * HOUR + 3 * MINUTE);
    }

    @Test
    @Tag("extended")
    void aSlowConsumerThatCommitsRarelyAlerts() {
        LongUnaryOperator position = consumed(TEN_A_SECOND, second -> second < 2 * HOUR ? 20 : 5);
        story.group("billing", second -> position.applyAsLong(second - second % (8 * MINUTE)));

        story.to(6 * HOUR);

        assertAlertsOnceBetween(2 * HOUR + 20 * MINUTE, 2 * HOUR + 35 * MINUTE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"m", "a=orders-0 b=orders-1,orders-2,orders-3"})
    @Tag("extended")
    void oneSlowPartitionAlertsBesideBusyOnes(String members) {
        Story.Consumers group = story.group("billing", second -> 5 * second).members(second -> members);
        for (int partition = 1; partition <= 3; partition++) {
            LongUnaryOperator end = noisy(partition, 1000);
            story.log("orders", partition).end(end);
            group.commits("orders", partition, second -> end.applyAsLong(second - 5));
        }

        story.to(2 * HOUR);

        assertAlertsOnceBetween(20 * MINUTE, 25 * MINUTE);
        assertThat(story.finding().partition()).isZero();
    }

    @Test
    void aSlowMemberIsAWarningUntilAnotherMemberHasDrainedItsBacklog() {
        story.group("billing", second -> 10 * DAY + 5 * (second - DAY))
                .commits("orders", 1, second -> Math.min(10 * second, 250 * (second - DAY)))
                .members(second -> "a=orders-0 b=orders-1");

        assertThat(story.startAt(DAY).to(DAY + 50 * MINUTE).verdicts()).isEqualTo("warning lag-grows");
        assertThat(story.to(DAY + 3 * HOUR).verdicts()).isEqualTo("critical lag-grows");
    }

    @Test
    @Tag("extended")
    void aSlowConsumerThatReadsItsPartitionsInTurnAlerts() {
        // It reads 15 records/s from one partition for 90 s, and then turns to the other one.
        story.group("billing", consumed(TEN_A_SECOND, second -> second / 90 % 2 == 0 ? 15 : 0))
                .commits("orders", 1, consumed(TEN_A_SECOND, second -> second / 90 % 2 == 1 ? 15 : 0));

        story.to(4 * HOUR);

        assertAlertsOnceBetween(20 * MINUTE, HOUR);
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
    @Tag("extended")
    void aSlightlySlowConsumerAlertsAlthoughTheLagOfEachPartitionFallsDuringItsTurn() {
        consumesInTurn(TEN_A_SECOND, MINUTE, second -> 29);

        story.step(30).to(7 * HOUR);

        assertAlertsOnceBetween(5 * HOUR, 6 * HOUR + 10 * MINUTE);
        assertThat(story.finding().evidence()).doesNotContain("recovering");
    }

    @Test
    void anAlertDoesNotFadeWhenLongTurnsDrainOnePartitionAfterTheOther() {
        story.rules("rules: {partition-stuck: {stall-seconds: 3600}}");
        consumesInTurn(noisy(1, 10), 15 * MINUTE, second -> 26);

        story.step(30).to(5 * HOUR);

        assertAlertsOnceBetween(HOUR + 10 * MINUTE, 3 * HOUR);
    }

    @Test
    void aConsumerThatDrainsItsPartitionsInTurnIsRecovering() {
        consumesInTurn(TEN_A_SECOND, 90, second -> second < 3 * HOUR ? 15 : 45);

        story.step(30).to(4 * HOUR);

        assertThat(alerts()).hasSize(1);
        assertThat(story.verdicts()).isEqualTo("critical lag-grows");
        assertThat(story.finding().evidence()).contains("is recovering");
    }

    @Test
    @Tag("extended")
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

        story.startAt(HOUR).to(4 * HOUR);

        assertThat(story.changes()).isNotEmpty().noneMatch(change -> change.contains("resolved"));
    }

    @Test
    @Tag("extended")
    void aWarningStaysOpenUntilTheTimeLagHasReturnedToTheUsualDelay() {
        // The consumer keeps a delay of 30 minutes. It falls 55 minutes behind, and then catches up to 40 minutes and
        // later to 30.
        story.group("billing", consumed(second -> 10 * Math.max(0, second - 30 * MINUTE), second -> {
            long since = second - 4 * HOUR;
            return since < 0 || since >= 80 * MINUTE ? 20 : since < 50 * MINUTE ? 5 : 15;
        }));

        assertThat(story.startAt(HOUR).step(30).to(5 * HOUR + 20 * MINUTE).verdicts())
                .isEqualTo("warning lag-grows");
        assertThat(story.to(6 * HOUR).verdicts()).doesNotContain("warning");
    }

    @Test
    void aStuckPartitionDoesNotRaiseItsOwnLimitWhenAnotherPartitionCommitsAnOlderRecord() {
        // Partition 0 gets stuck after two hours. From then on, partition 1 falls behind by 30 s every 100 s.
        story.group("billing", second -> 10 * Math.min(second, 2 * HOUR))
                .commits("orders", 1, second -> 10 * (second - 30 * Math.min(3, Math.max(0, second - 2 * HOUR) / 100)));

        story.to(2 * HOUR + 10 * MINUTE);

        assertThat(story.finding().evidence()).contains("The limit is 2 min, the minimum set by stall-seconds");
        assertAlertsOnceBetween(2 * HOUR + 2 * MINUTE, 2 * HOUR + 4 * MINUTE);
    }

    @Test
    void aCrashLoopThatCommitsALittleAlerts() {
        story.group("billing", second -> second / 30).members(second -> "m" + second / 30);

        story.to(HOUR);

        assertAlertsOnceBetween(10 * MINUTE, 12 * MINUTE);
        assertThat(story.verdicts()).isEqualTo("critical crash-loop");
    }

    @Test
    void aStallThatTurnsIntoVerySlowProgressStaysCritical() {
        consumes(TEN_A_SECOND, second -> second < HOUR ? 20 : second < HOUR + 200 ? 0 : 0.1);

        story.to(2 * HOUR);

        assertThat(story.changes()).allMatch(change -> change.contains("critical"));
        assertThat(story.verdicts()).isEqualTo("critical lag-grows");
    }

    @Test
    void aConsumerWithoutCommitsIsJudgedByItsPushedPositions() {
        story.client("cache").position(second -> 5 * second);

        story.to(HOUR);

        assertAlertsOnceBetween(20 * MINUTE, 23 * MINUTE);
    }

    @Test
    void aConsumerThatIsAlreadyFarBehindAlertsOnceItsTimeLagHasClearlyGrown() {
        story.group("billing", second -> 5 * second);

        story.startAt(DAY).to(DAY + HOUR);

        assertAlertsOnceBetween(DAY + 20 * MINUTE, DAY + 21 * MINUTE);
    }

    @ParameterizedTest
    @CsvSource({"5, 1", "10, 0", "15, 0"})
    @Tag("extended")
    void aTimeLagThatIsOlderThanTheHistoryAlertsOnlyIfTheLagGrows(int rate, int alerts) {
        story.orders().end(second -> 1_000_000 + 10 * second);
        story.group("billing", second -> rate * second);

        story.to(3 * HOUR);

        assertThat(alerts()).hasSize(alerts);
        assertThat(story.changes()).noneMatch(change -> change.contains("resolved"));
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 100})
    @Tag("extended")
    void aRestartWithTheStateKeepsTheAlert(int commitSeconds) throws IOException {
        story.group("billing", second -> 5 * (second - second % commitSeconds));

        story.to(HOUR).restartAt(HOUR + 15).to(2 * HOUR).restartAt(3 * HOUR).to(4 * HOUR);

        assertAlertsOnceBetween(19 * MINUTE, 25 * MINUTE);
    }

    @Test
    void theLimitIsTwiceAFixedDelayAlsoAfterARestart() throws IOException {
        story.group("billing", second -> 10 * (second - 1800) - 5 * Math.max(0, second - 3 * HOUR));

        story.startAt(HOUR).to(3 * HOUR).restartAt(3 * HOUR + 15).to(5 * HOUR);

        assertAlertsOnceBetween(4 * HOUR - MINUTE, 4 * HOUR + MINUTE);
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
    @Tag("extended")
    void theRulesFileChangesTheLimit(String rules, int second) {
        story.rules(rules).group("billing", now -> 5 * now);

        story.to(3 * HOUR);

        assertAlertsOnceBetween(second, second + MINUTE);
    }

    @Test
    void aFindingStaysOpenUntilTheTimeLagIsNormalAndSaysWhenThatWillBe() {
        consumes(TEN_A_SECOND, second -> second <= 2 * HOUR ? 5 : 20);

        assertThat(story.to(2 * HOUR + 20 * MINUTE).verdicts()).isEqualTo("critical lag-grows");
        assertThat(story.finding().evidence()).contains("is recovering", "will have caught up in about 40 min");
        assertThat(story.to(3 * HOUR - 6 * MINUTE).finding().evidence())
                .contains("stays critical until the time lag has recovered");
        assertThat(story.to(3 * HOUR).verdicts()).isEmpty();
        assertThat(story.changes()).hasSize(3);
    }

    @Test
    @Tag("extended")
    void aConsumerThatStopsCatchingUpKeepsItsAlert() {
        consumes(TEN_A_SECOND, second -> second > 2 * HOUR && second < 2 * HOUR + 30 * MINUTE ? 20 : 5);

        story.to(3 * HOUR);

        assertAlertsOnceBetween(20 * MINUTE, 21 * MINUTE);
    }

    @Test
    @Tag("extended")
    void aConsumerThatOnlyKeepsPaceAfterAnIncidentStaysCritical() {
        consumes(TEN_A_SECOND, second -> second > HOUR && second < 2 * HOUR ? 5 : 10);

        story.to(6 * HOUR);

        assertAlertsOnceBetween(HOUR + 20 * MINUTE, HOUR + 21 * MINUTE);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 10_000})
    void aRepairedConsumerIsSaidToRecoverFromItsFirstCommit(int capacity) {
        LongUnaryOperator offsets = consumed(TEN_A_SECOND, second -> second > 900 && second <= 1500 ? 0 : capacity);
        story.group("billing", offsets);
        story.member("billing")
                .position(offsets)
                .with(Signal.LAST_POLL, second -> second > 900 && second <= 1500 ? second - 900 : 0);
        assertThat(story.to(1500).verdicts()).isEqualTo("critical consumer-hung");

        for (int second = 1515; !story.to(second).findings().isEmpty(); second += 15) {
            assertThat(story.finding().evidence()).contains("recovering").doesNotContain("poll()");
            assertThat(story.finding().remedy()).doesNotContain("thread dump");
            assertThat(second).isLessThan(2400);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("extended")
    void aBackfillThatDrainsDoesNotAlertAndIsNotNormalOnTheNextDay(int seed) {
        LongUnaryOperator end = noisy(seed, 10);
        story.orders().end(end);
        story.group("billing", consumed(end, second -> second < 2 * HOUR ? 0 : second < DAY ? 15 : 5));

        story.startAt(2 * HOUR).step(60).to(DAY + HOUR);

        assertAlertsOnceBetween(DAY + 10 * MINUTE, DAY + 35 * MINUTE);
    }

    @Test
    void aFindingSaysWhenItBecameCritical() throws IOException {
        story.group("billing", second -> 5 * second);

        assertThat(story.to(10 * MINUTE).finding().criticalSince()).isNull();
        assertThat(story.to(25 * MINUTE)
                        .restartAt(25 * MINUTE + 15)
                        .to(30 * MINUTE)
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

        assertThat(story.to(3000)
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

        story.to(3 * HOUR);

        assertThat(alerts()).isEmpty();
    }

    @Test
    @Tag("extended")
    void aResetToTheStartDoesNotAlert() {
        story.group(
                "billing", second -> second < 2 * HOUR ? 10 * second : Math.min(10 * second, 15 * (second - 2 * HOUR)));

        story.to(7 * HOUR);

        assertThat(alerts()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300, 540})
    @Tag("extended")
    void aBurstThatDrainsDoesNotAlert(int seconds) {
        LongUnaryOperator baseline = noisy(1, 10);
        consumes(
                second -> baseline.applyAsLong(second)
                        + 100_000 * Math.max(0, Math.min(seconds, second - HOUR)) / seconds,
                second -> 25);

        story.to(4 * HOUR);

        assertThat(alerts()).isEmpty();
        assertThat(story.findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 10, 900", "2, 10, 3600", "3, 10, 14400", "4, 0.02, 1800", "5, 0.002, 1800"})
    @Tag("extended")
    void aFixedDelayNeverAlertsAndRaisesNoWarningOnceItIsKnown(int seed, double rate, int delay) {
        LongUnaryOperator end = noisy(seed, rate);
        story.orders().end(end);
        story.group("billing", second -> end.applyAsLong(second - delay));

        int whileLearning = story.startAt(5 * HOUR).to(6 * HOUR).changes().size();
        story.to(9 * HOUR);

        assertThat(story.changes()).noneMatch(change -> change.contains("critical lag-grows"));
        assertThat(story.changes().stream().skip(whileLearning)).noneMatch(change -> change.contains("lag-grows"));
    }

    @Test
    @Tag("extended")
    void aDailyPeakAlertsUntilItHasBeenSeenTwice() throws IOException {
        consumes(produced(second -> second % DAY / HOUR == 12 ? 30 : 10), second -> 20);

        story.step(60)
                .to(DAY)
                .restartAt(DAY + 60)
                .to(2 * DAY)
                .restartAt(2 * DAY + 60)
                .to(3 * DAY);

        assertThat(alerts()).extracting(second -> second / DAY).containsExactly(0L, 1L);
        assertThat(story.changes()).allMatch(change -> Long.parseLong(change.split(" ")[0]) < 2 * DAY);
    }

    @Test
    @Tag("extended")
    void aPeriodicJobThatNeverReachesTheEndAlertsOnlyWhileItsCycleIsLearned() {
        // Each run takes five minutes, and reads what was there when it started.
        LongUnaryOperator end = noisy(1, 10);
        story.orders().end(end);
        story.group("billing", consumed(second -> end.applyAsLong(second - second % HOUR), second -> 120))
                .members(second -> second % HOUR < 400 ? "m" + second / HOUR : "");

        story.to(12 * HOUR);

        assertThat(story.changes()).allMatch(change -> Long.parseLong(change.split(" ")[0]) < 3 * HOUR + 10 * MINUTE);
        assertThat(story.verdicts()).doesNotContain("critical");
    }

    @Test
    void aBurstInARetryTopicDoesNotWarn() {
        LongUnaryOperator end = produced(second -> second > 400 && second < 600 ? 3 : 0.1);
        story.orders().end(end);
        story.group("retries", second -> end.applyAsLong(second - 120));

        assertThat(story.to(HOUR).changes()).isEmpty();
    }

    @Test
    void aBatchOfLongJobsDoesNotWarn() {
        // Each job takes four minutes, and two are always queued. Then 25 arrive at once.
        story.orders().end(second -> second < 2000 ? second / 240 : 33);
        story.group("billing", second -> Math.max(0, Math.min(33, second / 240 - 2)));

        assertThat(story.to(2 * HOUR).changes()).noneMatch(change -> change.contains("lag-grows"));
    }

    @Test
    void theIdleTimeOfAWorkerThatScalesFromZeroIsNotPartOfItsRate() {
        LongUnaryOperator end = produced(second -> second < 100 ? 1 : second < 400 ? 0 : 10);
        story.orders().end(end);
        story.group("worker", consumed(end, second -> second < 130 || second > 475 ? 15 : 0))
                .members(second -> second < 130 ? "a" : second > 470 ? "b" : "");

        assertThat(story.to(900).changes()).isEmpty();
    }
}
