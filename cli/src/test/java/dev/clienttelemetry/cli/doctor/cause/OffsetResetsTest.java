/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.FindingChange.resolvedAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.doctor.Story.ms;
import static dev.clienttelemetry.cli.finding.Rule.OFFSETS_RESET;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.apache.kafka.clients.admin.TransactionState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetResetsTest {
    private final Story story = new Story();

    private List<Finding> resets() {
        return story.findings().stream()
                .filter(each -> each.rule().equals("offsets-reset"))
                .toList();
    }

    @Test
    void aResetToAnEarlierOffsetIsAnEventOfOneHour() {
        story.group("billing", second -> second == 930 ? 8950 : 10 * (second > 900 && second < 930 ? 900 : second))
                .members(second ->
                        second > 900 && second <= 930 ? List.of() : List.of(member("worker" + (second > 930))));

        story.runUntil(ofSeconds(930));

        assertThat(resets())
                .extracting(Finding::evidence)
                .containsExactly("The offsets of orders-0 jumped back by 50 records. The group is consuming these"
                        + " records again.");
        assertThat(story.runUntil(ofSeconds(5000)).changes())
                .containsExactly(warningAt(ofSeconds(930), OFFSETS_RESET), resolvedAt(ofSeconds(4530)));
    }

    @ParameterizedTest
    @CsvSource({"300, 0", "301, 1"})
    void aMembersLateCommitIsNotAReset(int back, int expected) {
        story.group("billing", second -> second == 915 ? 9000 - back : 10 * second);
        story.runUntil(ofSeconds(915));

        assertThat(resets()).hasSize(expected);
    }

    @ParameterizedTest
    @CsvSource({"15, 9000, 0", "30, 9000, 0", "30, 9005, 0", "30, 8999, 1", "45, 9000, 1"})
    void aCommitThatBrieflyPassesARetriedRecordIsNotAReset(int seconds, int returnsTo, int expected) {
        story.group(
                "billing",
                second -> second <= 990 ? 10 * Math.min(second, 900) : second <= 990 + seconds ? 9500 : returnsTo);

        story.runUntil(ofSeconds(1080));
        assertThat(resets()).hasSize(expected);
        story.runUntil(ofSeconds(3600));
        assertThat(resets()).as("after the commits have left the history").hasSize(expected);
    }

    @ParameterizedTest
    @CsvSource({"8000, false", "9600, true"})
    void theRemedyOffersOnlyAResetThatSkipsNoRecords(int to, boolean offered) {
        story.group("billing", second -> second < 960 ? 10 * Math.min(second, 900) : to)
                .leavesAt(ofSeconds(900));
        story.runUntil(ofSeconds(960));

        assertThat(resets()).singleElement().satisfies(reset -> {
            assertThat(reset.remedy()).contains("9000");
            assertThat(reset.remedy().contains("--to-offset")).isEqualTo(offered);
        });
    }

    @ParameterizedTest
    @CsvSource({"900, 1", "300, 0"})
    void aSteadyGroupThatAdvancesWithoutAMemberWasReset(int last, int expected) {
        story.group("billing", second -> second < last + 60 ? 10 * Math.min(second, last) : 10 * (last + 60))
                .leavesAt(ofSeconds(last));
        story.runUntil(ofSeconds(last + 60));

        assertThat(resets()).hasSize(expected).allMatch(each -> each.evidence().contains("forward by 600 records"));
    }

    @ParameterizedTest
    @CsvSource({"84, delete, 0, 1", "2000, delete, 0, 0", "84, compact, 0, 0", "84, delete, 3000, 0"})
    void aJumpThatThePushesDoNotCountWasAReset(int consumed, String policy, int remaining, int expected) {
        story.config("cleanup.policy", policy);
        story.group("billing", second -> second < 930 ? second / 900 : 5100);
        story.orders().end(second -> second < 915 ? second / 900 : 5100 + remaining);
        story.pushingMember("billing")
                .with(Signal.RECORDS_CONSUMED, second -> second < 930 ? 1_000_000 : 1_000_000 + consumed);
        story.runUntil(ofSeconds(1000));

        assertThat(resets()).hasSize(expected);
    }

    @Test
    void aJumpIsNotAResetWhileTheFetchStillHasRecordsOfAnotherPartition() {
        story.group("billing", second -> second < 930 ? second / 900 : 5100).commits("orders", 1, second -> 0);
        story.orders().end(second -> second < 915 ? second / 900 : 5100);
        story.log("orders", 1).end(second -> second < 915 ? 0 : 5100);
        story.pushingMember("billing").with(Signal.RECORDS_CONSUMED, second -> 1_000_000);
        story.runUntil(ofSeconds(1000));

        assertThat(resets()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"50, 1", "3000, 0"})
    void aNewMemberCountsFromItsStart(int consumed, int expected) {
        story.group("billing", steady().stalledBetween(ofSeconds(300), ofSeconds(600)))
                .members(second ->
                        second <= 300 ? List.of(member("old")) : second < 600 ? List.of() : List.of(member("worker")));
        story.client("billing")
                .group("billing", second -> "old")
                .with(Signal.RECORDS_CONSUMED, second -> 10 * Math.min(second, 300))
                .closesAt(ofSeconds(305));
        story.pushingMember("billing")
                .with(Signal.RECORDS_CONSUMED, second -> consumed)
                .firstPushAt(ofSeconds(630));
        story.runUntil(ofSeconds(630));

        assertThat(resets()).hasSize(expected);
    }

    @Test
    void theLastDeltaOfANewMemberIsNotItsWholeCount() {
        story.group("billing", second -> second < 600 ? 0 : 6000)
                .members(second -> second < 600 ? List.of() : List.of(member("worker")));
        story.orders().end(steady().stoppingAt(ofSeconds(600)));

        story.runUntil(ofSeconds(615))
                .add(delta(630, 6000))
                .runUntil(ofSeconds(675))
                .add(delta(690, 0))
                .runUntil(ofSeconds(720));

        assertThat(resets()).isEmpty();
    }

    private static Observation delta(long second, int consumed) {
        PushBytes push = PushBytes.delta(Story.ms(second - 60), Story.ms(second))
                .resource("group_id", "billing")
                .resource("group_member_id", "worker")
                .with(Signal.RECORDS_CONSUMED, consumed);
        return Records.of(1, "billing").at(Story.ms(second), push.bytes());
    }

    @Test
    void catchingUpWithoutPushesIsNotAReset() {
        story.group("billing", steady().stalledBetween(ofSeconds(900), ofSeconds(990)));

        assertThat(story.runUntil(ofSeconds(1200)).changes()).isEmpty();
    }

    @Test
    void aCommitBeyondTheEndIsAWarning() {
        story.group("billing", second -> 5000);

        assertThat(story.runUntil(ofSeconds(60)).finding().evidence())
                .isEqualTo("The committed offset of orders-0 is 5000, but the partition ends at 600.");
        assertThat(story.finding().severity()).isEqualTo(Severity.WARNING);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1"})
    void oneOffsetBackMayBeAMarker(int back, int expected) {
        story.group("billing", second -> second < 315 ? 1000 : 1000 - back).withoutMembers();
        story.startAt(ofSeconds(300)).runUntil(ofSeconds(315));

        assertThat(resets()).hasSize(expected);
    }

    @Test
    void onlyTheLatestResetCountsWithAllItsPartitions() {
        LongUnaryOperator committed = second -> second < 315 ? 1000 : second < 330 ? 900 : 870;
        story.group("billing", committed).commits("orders", 1, committed).withoutMembers();
        story.startAt(ofSeconds(300)).runUntil(ofSeconds(330));

        assertThat(resets()).singleElement().satisfies(reset -> {
            assertThat(reset.evidence()).contains("orders-0", "orders-1", "60 records");
            assertThat(reset.offset()).isEqualTo(870);
            assertThat(reset.since()).isEqualTo(Instant.ofEpochMilli(ms(330)));
        });
    }

    /** Plays a member that has counted few records, while its commit jumps from 10 to the end at the second 330. */
    private Story.Client jumping(int size, int consumed) {
        story.orders().end(second -> 10 + size);
        story.group("billing", second -> second < 330 ? 10 : 10 + size);
        return story.pushingMember("billing")
                .with(Signal.RECORDS_CONSUMED, second -> second < 330 ? 10 : 10 + consumed);
    }

    @ParameterizedTest
    @CsvSource({"100, 0, 1", "99, 0, 0", "300, 99, 1", "300, 100, 0"})
    void aSkipNeeds100RecordsAndThreeTimesTheConsumedCount(int size, int consumed, int expected) {
        jumping(size, consumed);
        story.startAt(ofSeconds(300)).runUntil(ofSeconds(330));

        assertThat(resets()).hasSize(expected);
    }

    @ParameterizedTest
    @CsvSource({"10, COMPLETE_COMMIT, 1", "11, COMPLETE_COMMIT, 0", "10, COMPLETE_ABORT, 0"})
    void offsetsAlsoJumpOverDeletedAndAbortedRecords(int logStart, TransactionState state, int expected) {
        jumping(300, 0);
        story.orders().start(second -> logStart);
        story.transactions(new Transaction("tx", state, 1, 0, 0, List.of()))
                .startAt(ofSeconds(300))
                .runUntil(ofSeconds(330));

        assertThat(resets()).hasSize(expected);
    }

    @ParameterizedTest
    @CsvSource({"270, 330, 1", "290, 330, 0", "30, 320, 0"})
    void thePushesMustCoverTheTimeOfTheJump(int firstPush, int lastPush, int expected) {
        jumping(300, 0)
                .with(Signal.START_TIME, second -> ms(0))
                .firstPushAt(ofSeconds(firstPush))
                .lastPushAt(ofSeconds(lastPush))
                .pushesEvery(ofSeconds(10));
        story.startAt(ofSeconds(300)).runUntil(ofSeconds(330));

        assertThat(resets()).hasSize(expected);
    }

    @Test
    void aJobWhoseMembersWereNeverSeenMayAdvance() {
        story.group("flink", catchingUpEvery(ofSeconds(30))).withoutMembers();

        assertThat(story.examinedEvery(ofSeconds(30)).runUntil(ofSeconds(720)).changes())
                .isEmpty();
    }

    @Test
    void anInactiveGroupBeyondTheEndGetsNoWarning() {
        story.orders().end(second -> 100);
        story.group("old", second -> 5000).withoutMembers();

        assertThat(story.examinedEvery(ofSeconds(1200))
                        .runUntil(ofSeconds(4800))
                        .examinedEvery(ofSeconds(15))
                        .runUntil(ofSeconds(6200))
                        .findings())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"tx, payments, 330, 1", "tx, orders, 330, 0", "other, payments, 330, 0", "tx, payments, 315, 0"})
    void anAbortDoesNotExplainAJumpIfItsProducerWritesOnlyToOtherTopics(
            String id, String topic, int pushedAt, int expected) {
        jumping(300, 0);
        PushBytes push = PushBytes.cumulative(1, ms(pushedAt))
                .resource("transactional_id", id)
                .with(Signal.TOPIC_RECORDS_SENT, 300, "topic", topic);

        story.transactions(new Transaction("tx", TransactionState.COMPLETE_ABORT, 1, 0, 0, List.of()))
                .startAt(ofSeconds(300))
                .runUntil(ofSeconds(315))
                .add(Records.of(99, "checkout").at(ms(pushedAt), push.bytes()))
                .runUntil(ofSeconds(330));

        assertThat(resets()).hasSize(expected);
    }

    @ParameterizedTest
    @CsvSource({"960, 990", "975, 990", "975, 3000"})
    void theRemedyCoversEveryPartitionThatWasSkipped(int secondJump, int now) {
        story.group("billing", second -> second < 960 ? 10 * Math.min(second, 900) : 9600)
                .commits("orders", 1, second -> second < secondJump ? 10 * Math.min(second, 890) : 9600)
                .leavesAt(ofSeconds(900));
        story.runUntil(ofSeconds(now));

        assertThat(resets().get(0).remedy()).endsWith(": orders,0,9000 orders,1,8900");
    }

    @Test
    void theRemedyCoversEveryPartitionBeyondItsEndAndNoOther() {
        story.group("billing", second -> 5000).commits("orders", 1, steady()).commits("orders", 2, second -> 4000);

        assertThat(story.runUntil(ofSeconds(60)).finding().remedy()).contains("--topic orders:0,2 --to-earliest");
        assertThat(story.finding().evidence()).contains("orders-0", "orders-2");
    }
}
