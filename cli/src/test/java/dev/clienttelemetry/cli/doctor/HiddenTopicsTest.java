/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.GroupMember.idleMember;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the doctor draws no conclusion from a topic that an ACL hides, together with its committed offsets. */
class HiddenTopicsTest {
    private final Story story = new Story();

    /** What the group does in the sample at 915 s. */
    enum Deployment {
        NONE,
        REBALANCE,
        RESTART
    }

    /** Which other topic the group consumes. */
    enum OtherTopic {
        NONE,
        VISIBLE,
        EXCLUDED
    }

    private void hideOrders(long from, long until) {
        story.hidden("orders", second -> second >= from && second < until);
    }

    private Story.Consumers billing(Deployment deployment) {
        Story.Consumers group = story.group("billing", steady());
        return switch (deployment) {
            case NONE -> group;
            case REBALANCE ->
                group.members(second -> List.of(second == 915 ? idleMember("worker") : member("worker")))
                        .state(second -> second == 915 ? GroupState.PREPARING_REBALANCE : GroupState.STABLE);
            case RESTART ->
                group.members(second -> second == 915 ? List.of() : List.of(member(second < 915 ? "worker" : "new")));
        };
    }

    private void assertNoFindings(long from, long until) {
        for (long second = from; second <= until; second += 15) {
            assertThat(story.runUntil(ofSeconds(second)).diagnosis().findings())
                    .as("at %d s", second)
                    .isEmpty();
        }
    }

    @Test
    void offsetsThatWereHiddenDuringARestartHaveNotJumped() {
        hideOrders(915, 930);
        billing(Deployment.RESTART);

        assertNoFindings(0, 1200);
    }

    @ParameterizedTest
    @MethodSource
    @Tag("extended")
    void aHealthyGroupHasNoFinding(Deployment deployment, OtherTopic other, int start, int revealed) {
        hideOrders(915, revealed);
        story.orders().start(second -> 10 * Math.max(0, second - 300));
        Story.Consumers group = billing(deployment);
        if (other != OtherTopic.NONE) {
            group.commits("refunds", 0, steady());
        }
        if (other == OtherTopic.EXCLUDED) {
            story.excluding("refunds");
        }

        story.startAt(ofSeconds(start));

        assertNoFindings(start, revealed + 660);
    }

    static Stream<Arguments> aHealthyGroupHasNoFinding() {
        return Stream.of(Deployment.values()).flatMap(deployment -> Stream.of(OtherTopic.values())
                .flatMap(other -> Stream.of(0, 915).flatMap(start -> Stream.of(930, 1200, 2400)
                        .map(revealed -> arguments(deployment, other, start, revealed)))));
    }

    @Test
    void aConsumerThatCommitsRarelyIsNotRereadingIfRetentionLowersItsLeadInAHiddenTopic() {
        LongUnaryOperator lead = second -> 100 * second - (second < 1080 ? 0 : 100_000);
        story.hidden("refunds", second -> true);
        story.group("billing", catchingUpEvery(ofSeconds(300))).commits("refunds", 0, second -> 0);
        story.pushingMember("billing")
                .position(steady())
                .with(Signal.LEAD, lead::applyAsLong, "topic", "refunds", "partition", "0")
                .with(Signal.RECORDS_CONSUMED, second -> 110 * second);

        assertThat(story.startAt(ofSeconds(1140)).runUntil(ofSeconds(1500)).timeline())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void ratesAreRightAfterTheTopicHasReturned(Deployment deployment) {
        hideOrders(915, 1200);
        billing(deployment);

        assertThat(story.runUntil(ofSeconds(1185))
                        .snapshot()
                        .groups()
                        .get("billing")
                        .lag())
                .isNaN();
        assertThat(story.runUntil(ofSeconds(1215))
                        .snapshot()
                        .groups()
                        .get("billing")
                        .partitions())
                .singleElement()
                .satisfies(partition -> {
                    assertThat(partition.commitRate()).isEqualTo(10);
                    assertThat(partition.log().end().currentRate()).isEqualTo(10);
                });
    }

    @Test
    void theFindingOfAStoppedGroupStaysOpen() {
        hideOrders(1200, 2400);
        story.group("billing", steady().stoppingAt(ofSeconds(900))).leavesAt(ofSeconds(900));

        assertThat(story.runUntil(ofSeconds(3000)).timeline()).isEqualTo("critical group-empty at 1050 s");
    }

    @Test
    void aGroupThatStopsWhileItsTopicIsHiddenAlertsAfterwards() {
        hideOrders(600, 1200);
        story.group("billing", steady().stoppingAt(ofSeconds(900))).leavesAt(ofSeconds(900));

        assertThat(story.runUntil(ofSeconds(1800)).timeline()).isEqualTo("critical group-empty at 1335 s");
    }

    /** The group's last commit in the hidden topic is seen only minutes later, when its record has become old. */
    @ParameterizedTest
    @CsvSource({"60, '', advice group-empty", "900, critical group-empty at 1050 s, critical group-empty"})
    void aCommitThatWasHiddenDoesNotMakeAStoppedGroupLookSlow(int stop, String timeline, String verdict) {
        hideOrders(stop - 15, stop + 360);
        story.group("billing", steady().stoppingAt(ofSeconds(stop)))
                .commits("refunds", 0, steady().stoppingAt(ofSeconds(stop)))
                .leavesAt(ofSeconds(stop));

        assertThat(story.runUntil(ofSeconds(stop + 1200)).timeline()).isEqualTo(timeline);
        assertThat(story.verdicts()).isEqualTo(verdict);
    }

    @Test
    void offsetsThatAreMissingAfterTheTopicHasReturnedAreLost() {
        hideOrders(915, 960);
        story.group("billing", second -> second < 930 || second >= 990 ? 10 * second : -1)
                .members(second ->
                        second <= 900 ? List.of(member("old")) : second < 975 ? List.of() : List.of(member("new")));

        assertThat(story.runUntil(ofSeconds(1200)).timeline()).isEqualTo("warning offsets-reset at 990 s");
    }

    @Test
    void aPartitionWithoutALeaderDoesNotHideThatItsOffsetsWereDeleted() {
        story.orders().offline(second -> second >= 915 && second < 990);
        story.group("billing", second -> second <= 900 || second >= 990 ? 10 * second : -1)
                .members(second ->
                        second <= 900 ? List.of(member("old")) : second < 990 ? List.of() : List.of(member("new")));

        assertThat(story.runUntil(ofSeconds(990)).verdicts()).isEqualTo("warning offsets-reset");
    }

    @Test
    void aTopicThatWasDeletedWhileItWasHiddenIsForgotten() {
        hideOrders(915, 1200);
        story.orders().deletedAt(ofSeconds(1000));
        story.group("billing", second -> second < 1000 ? 10 * second : -1).leavesAt(ofSeconds(900));

        assertNoFindings(0, 1800);
        assertThat(story.snapshot().groups().get("billing").partitions()).isEmpty();
    }

    /** The dead letters are 2% or 20% of the source topic's records. */
    @ParameterizedTest
    @CsvSource({
        "915, 2400, 50, ''",
        "30, 2400, 50, ''",
        "0, 2400, 50, ''",
        "915, 1485, 50, ''",
        "915, 1200, 5, warning dead-letters at 15 s"
    })
    void deadLettersAreCountedOnlyForAsLongAsTheSourceWasVisible(int hidden, int revealed, int oneIn, String expected) {
        hideOrders(hidden, revealed);
        billing(Deployment.NONE);
        story.log("orders-dlt", 0).end(second -> 10 * second / oneIn);

        assertThat(story.runUntil(ofSeconds(3000)).timeline()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, advice", "15, advice", "915, warning"})
    void deadLettersAreReportedWhileTheirSourceIsHidden(int hidden, String severity) {
        hideOrders(hidden, 2400);
        billing(Deployment.NONE);
        story.log("orders-dlt", 0).end(second -> 10 * Math.max(0, second - 1500));

        assertThat(story.runUntil(ofSeconds(1560)).diagnosis().findings())
                .extracting(each -> each.severity() + " " + each.rule())
                .containsExactly(severity + " dead-letters");
    }
}
