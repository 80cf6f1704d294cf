/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.FindingChange.criticalAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.resolvedAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.GroupMember.idleMember;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.noCommits;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.doctor.Story.ms;
import static dev.clienttelemetry.cli.finding.Rule.CRASH_LOOP;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrashLoopTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"30, warning crash-loop at 150 s", "90, warning crash-loop at 450 s", "120, ''"})
    void fourShortLivedMembersAreAWarning(int life, String expected) {
        story.group("billing", steady()).members(second -> List.of(member("worker" + second / life)));

        assertThat(story.runUntil(ofSeconds(900)).timeline()).isEqualTo(expected);
    }

    @Test
    void fewerShortLivedMembersAreAdviceAndRequestMoreSamples() {
        story.group("billing", steady()).members(second -> List.of(member("worker" + second / 30)));

        assertThat(story.runUntil(ofSeconds(60)).verdicts()).isEqualTo("advice crash-loop");
        assertThat(story.finding().evidence()).isEqualTo("1 member joined and left within 30 s, including billing.");
        assertThat(story.diagnosis().suspectGroups()).containsExactly("billing");
    }

    @Test
    void theFindingResolvesWhenTheMembersStay() {
        story.group("billing", steady()).members(second -> List.of(member("worker" + Math.min(second, 300) / 30)));

        assertThat(story.runUntil(ofSeconds(900)).changes())
                .containsExactly(warningAt(ofSeconds(150), CRASH_LOOP), resolvedAt(ofSeconds(480)));
    }

    @ParameterizedTest
    @CsvSource({"45, ''", "75, advice crash-loop", "90, warning crash-loop"})
    void aPeriodicJobThatLeavesItsGroupEmptyIsNotACrashLoop(int run, String expected) {
        story.group("job", steady())
                .members(second -> second % 90 < run ? List.of(member("worker" + second / 90)) : List.of());

        assertThat(story.runUntil(ofSeconds(585)).verdicts()).isEqualTo(expected);
    }

    /** Adds a group whose only member runs for 90 s of every 120 s. */
    private void worker(LongUnaryOperator committed) {
        story.group("job", second -> committed.applyAsLong(Math.min(second, second / 120 * 120 + 75)))
                .members(second -> second % 120 < 90 ? List.of(member("worker" + second / 120)) : List.of());
    }

    @Test
    void aWorkerThatPausesBrieflyBetweenRunsGetsOnlyAdvice() {
        worker(steady());

        assertThat(story.runUntil(ofSeconds(1830)).changes()).isEmpty();
        assertThat(story.verdicts()).isEqualTo("advice crash-loop");
    }

    @Test
    void theRestartsOfSuchAWorkerStillExplainAnImpact() {
        worker(second -> 5 * second);

        assertThat(story.runUntil(ofSeconds(1830)).verdicts()).isEqualTo("critical crash-loop");
    }

    @Test
    void theAdviceAboutSuchAWorkerHidesNoWarning() {
        story.orders().end(second -> 100);
        story.group("job", second -> 100)
                .members(second -> second % 120 < 90 ? List.of(idleMember("worker" + second / 120)) : List.of());

        assertThat(story.runUntil(ofSeconds(1860)).verdicts()).isEqualTo("warning no-assignment");
    }

    @Test
    void suchAWorkerGetsAWarningIfItHasNeverCommitted() {
        worker(noCommits());

        assertThat(story.runUntil(ofSeconds(630)).verdicts()).isEqualTo("warning crash-loop");
    }

    @Test
    void aGroupThatWasEmptyOnlyBeforeItsCrashLoopGetsAWarning() {
        story.group("billing", steady())
                .members(second -> second < 60 ? List.of() : List.of(member("worker" + second / 30)));

        assertThat(story.runUntil(ofSeconds(300)).timeline()).isEqualTo("warning crash-loop at 180 s");
    }

    @Test
    void threeRunsWithoutProgressAlertEarly() {
        story.group("job", steady().stoppingAt(ofSeconds(0)))
                .members(second -> second % 90 < 30 ? List.of(member("worker" + second / 90)) : List.of());

        assertThat(story.runUntil(ofSeconds(400)).changes()).containsExactly(criticalAt(ofSeconds(300), CRASH_LOOP));
    }

    @ParameterizedTest
    @CsvSource({"3, critical crash-loop", "2, critical group-empty"})
    void aJobWithoutMembersShowsItsRestartsByTerminatingPushes(int restarts, String expected) {
        story.group("flink", steady().stoppingAt(ofSeconds(900))).withoutMembers();
        IntStream.range(0, restarts).forEach(i -> story.client("flink")
                .group("flink", second -> "")
                .firstPushAt(ofSeconds(930 + 30 * i))
                .closesAt(ofSeconds(930 + 30 * i)));

        assertThat(story.runUntil(ofSeconds(1100)).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"60, 0, warning crash-loop", "240, 0, ''", "60, 3, ''"})
    void theRebalancesOfAPeerShowTheTimeBeforeTheFirstSample(int every, int deployed, String expected) {
        story.group("billing", steady())
                .members(second -> List.of(member("worker"), idleMember(second < 615 ? "a" : "b")));
        story.pushingMember("billing").with(Signal.REBALANCES, second -> second / every);
        IntStream.range(0, deployed).forEach(i -> story.client("billing")
                .group("billing", second -> "old")
                .closesAt(ofSeconds(400)));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(630)).verdicts())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"task, false, warning crash-loop", "task%d, false, advice group-empty", "task, true, advice group-empty"
    })
    void pushesAloneWarnIfOneClientIdStartsThreeTimesWithoutProgress(
            String clientId, boolean earlier, String expected) {
        story.group("flink", steady().stoppingAt(ofSeconds(10))).withoutMembers();
        IntStream.rangeClosed(1, 3).forEach(i -> story.client(clientId.formatted(i))
                .group("flink", second -> "")
                .with(Signal.START_TIME, second -> ms(earlier ? 0 : 30 * i))
                .firstPushAt(ofSeconds(30 * i))
                .closesAt(ofSeconds(30 * i)));

        assertThat(story.startAt(ofSeconds(120)).runUntil(ofSeconds(120)).verdicts())
                .isEqualTo(expected);
    }

    @Test
    void restartsThatBeginDuringAPageStillNameItsCause() {
        story.group("billing", steady().stoppingAt(ofSeconds(900)))
                .members(second -> List.of(member("worker" + Math.max(second, 1200) / 120)));

        assertThat(story.runUntil(ofSeconds(1200)).verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.runUntil(ofSeconds(1700)).verdicts()).isEqualTo("critical crash-loop");
    }

    @Test
    void membersThatStartTogetherCountOnce() {
        story.group("job", steady().stoppingAt(ofSeconds(0)))
                .members(second -> second >= 60 && second < 120
                        ? List.of(member("a"), idleMember("b"), idleMember("c"), idleMember("d"))
                        : List.of());

        assertThat(story.runUntil(ofSeconds(180)).changes()).isEmpty();
    }

    @Test
    void theAdviceEndsWhenTheMembersHaveStayedFor45Seconds() {
        story.group("billing", steady()).members(second -> List.of(member("worker" + Math.min(second, 60) / 30)));

        assertThat(story.runUntil(ofSeconds(75)).verdicts()).isEqualTo("advice crash-loop");
        assertThat(story.runUntil(ofSeconds(105)).verdicts()).isEmpty();
        assertThat(story.runUntil(ofSeconds(120)).needsSamples()).isFalse();
    }

    @Test
    void oneShortLivedMemberDoesNotExplainAnImpact() {
        story.group("billing", second -> second)
                .members(second ->
                        second == 660 ? List.of(member("worker"), idleMember("brief")) : List.of(member("worker")));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(675)).verdicts())
                .isEqualTo("warning lag-grows");
    }

    @ParameterizedTest
    @CsvSource({
        "worker, 4, 0, warning crash-loop",
        "worker, 3, 0, ''",
        "forged, 4, 0, ''",
        "worker, 7, 1, warning crash-loop",
        "worker, 6, 1, ''"
    })
    void aPeerMustBeVerifiedAndSeeFourRebalancesThatNoNewMemberExplains(
            String memberId, int rebalances, int joined, String expected) {
        story.group("billing", steady())
                .members(second -> List.of(member("worker"), idleMember(second < 615 ? "a" : "b")));
        story.client("billing")
                .group("billing", second -> memberId)
                .with(Signal.REBALANCES, second -> Math.min(second / 60, rebalances));
        IntStream.range(0, joined)
                .forEach(i ->
                        story.client("billing").group("billing", second -> "").firstPushAt(ofSeconds(300)));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(615)).verdicts())
                .isEqualTo(expected);
    }

    @Test
    void earlierRebalancesOfAStableGroupAreNotReported() {
        story.group("billing", steady());
        story.pushingMember("billing").with(Signal.REBALANCES, second -> second / 60);

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(615)).findings())
                .isEmpty();
    }
}
