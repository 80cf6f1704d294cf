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
import static dev.clienttelemetry.cli.finding.Rule.POLL_INTERVAL_EXCEEDED;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.clienttelemetry.cli.doctor.GroupMember;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LatePollsTest {
    private final Story story = new Story();

    private Story.Client rejoining(LongUnaryOperator committed, int every) {
        story.group("billing", committed).members(second -> List.of(member("worker" + second / every)));
        return story.client("billing").group("billing", second -> "worker" + second / every);
    }

    @ParameterizedTest
    @CsvSource({"16000, 60, warning poll-interval-exceeded", "4000, 120, ''", "16000, 200, ''"})
    void reportsAConsumerWithLongPollIntervalsThatKeepsRejoining(int gapMs, int every, String expected) {
        rejoining(steady(), every)
                .with(Signal.POLL_INTERVAL_MAX, second -> gapMs)
                .with(Signal.REBALANCES, second -> second / every);

        assertThat(story.runUntil(ofSeconds(450)).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0})
    void alertsIfNoCommitSucceeds(int committed) {
        rejoining(second -> committed, 60)
                .with(Signal.POLL_INTERVAL_MAX, second -> 16_000)
                .with(Signal.REBALANCES, second -> second / 60);

        assertThat(story.runUntil(ofSeconds(150)).verdicts()).isEqualTo("critical poll-interval-exceeded");
        assertThat(story.finding().evidence()).contains("rejoined its group at least 2 times", "two polls was 16 s");
        assertThat(story.finding().remedy()).contains("max.poll.records");
    }

    @Test
    void librdkafkaShowsEvictionsOnlyByItsMemberIds() {
        rejoining(steady(), 60)
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.ASSIGNED_PARTITIONS, second -> 1);

        assertThat(story.runUntil(ofSeconds(150)).changes())
                .containsExactly(warningAt(ofSeconds(150), POLL_INTERVAL_EXCEEDED));
        assertThat(story.finding().evidence()).contains("MAXPOLL");
    }

    @ParameterizedTest
    @MethodSource
    void theConsumerProtocolKeepsTheMemberId(
            GroupType type, List<GroupMember> members, int lastRebalance, String expected) {
        story.group("billing", steady()).type(type).members(second -> members);
        story.pushingMember("billing")
                .with(Signal.POLL_INTERVAL_MAX, second -> 16_000)
                .with(Signal.REBALANCES, second -> Math.min(second, lastRebalance) / 20);

        assertThat(story.runUntil(ofSeconds(450)).verdicts()).isEqualTo(expected);
    }

    static Stream<Arguments> theConsumerProtocolKeepsTheMemberId() {
        return Stream.of(
                arguments(GroupType.CONSUMER, List.of(member("worker")), 900, "warning poll-interval-exceeded"),
                arguments(GroupType.CLASSIC, List.of(member("worker")), 900, ""),
                arguments(GroupType.CONSUMER, List.of(member("worker"), idleMember("peer")), 900, ""),
                arguments(GroupType.CONSUMER, List.of(member("worker")), 200, ""));
    }

    /** Adds a consumer that gets a new member id with each push, until a second. */
    private Story.Client rejoiningUntil(int last) {
        story.group("billing", steady()).members(second -> List.of(member("worker" + Math.min(second, last) / 60)));
        return story.client("billing").group("billing", second -> "worker" + Math.min(second, last) / 60);
    }

    @ParameterizedTest
    @CsvSource({
        "5000, 0, warning poll-interval-exceeded",
        "4999, 0, ''",
        "0, 5, warning poll-interval-exceeded",
        "0, 4, ''"
    })
    void aPollIntervalOfFiveSecondsCanExplainAnEviction(int gapMs, int sincePoll, String expected) {
        rejoiningUntil(900).with(Signal.POLL_INTERVAL_MAX, second -> gapMs).with(Signal.LAST_POLL, second -> sincePoll);

        assertThat(story.startAt(ofSeconds(150)).runUntil(ofSeconds(150)).verdicts())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"90, ''", "270, warning poll-interval-exceeded", "330, ''"})
    void librdkafkaNeedsThreeMemberIdsAndANewOneWithinThreeMinutes(int now, String expected) {
        rejoiningUntil(150).with(Signal.LAST_POLL, second -> Double.NaN).with(Signal.ASSIGNED_PARTITIONS, second -> 1);

        assertThat(story.startAt(ofSeconds(now)).runUntil(ofSeconds(now)).verdicts())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"100000, warning poll-interval-exceeded", "50000, ''"})
    void infrequentRejoinsCountIfThePollIntervalsAreAsLong(int gapMs, String expected) {
        rejoining(steady(), 180)
                .with(Signal.POLL_INTERVAL_MAX, second -> gapMs)
                .with(Signal.REBALANCES, second -> second / 180);

        assertThat(story.startAt(ofSeconds(450)).runUntil(ofSeconds(450)).verdicts())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConsumerThatHasEndedIsNotBlamed(boolean closes) {
        Story.Client client = rejoiningUntil(900)
                .with(Signal.POLL_INTERVAL_MAX, second -> 16_000)
                .lastPushAt(ofSeconds(150));
        if (closes) {
            client.closesAt(ofSeconds(150));
        }
        int now = closes ? 150 : 450;

        assertThat(story.startAt(ofSeconds(now)).runUntil(ofSeconds(now)).findings())
                .isEmpty();
    }

    @Test
    void anUnverifiedConsumerNeverAlerts() {
        story.group("billing", noCommits());
        story.client("billing")
                .group("billing", second -> "forged" + second)
                .with(Signal.POLL_INTERVAL_MAX, second -> 16_000);

        assertThat(story.startAt(ofSeconds(150)).runUntil(ofSeconds(150)).verdicts())
                .isEqualTo("warning poll-interval-exceeded");
    }

    @ParameterizedTest
    @CsvSource({"30, 3, warning poll-interval-exceeded", "30, 2, ''", "330, 3, ''"})
    void threeRebalancesAreAttributedToTheConsumerUnlessAPeerStartedLater(
            int peerStart, int rebalances, String expected) {
        story.group("billing", steady()).type(GroupType.CONSUMER).members(member("worker"), idleMember("peer"));
        story.pushingMember("billing")
                .with(Signal.POLL_INTERVAL_MAX, second -> 16_000)
                .with(Signal.REBALANCES, second -> Math.max(0, rebalances - (450 - second) / 60));
        story.client("billing").group("billing", second -> "peer").firstPushAt(ofSeconds(peerStart));

        assertThat(story.startAt(ofSeconds(450)).runUntil(ofSeconds(450)).verdicts())
                .isEqualTo(expected);
    }
}
