/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.FindingChange.criticalAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.GroupMember.idleMember;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.finding.Rule.PARTITION_STUCK;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.clienttelemetry.cli.doctor.GroupMember;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.drill.Verdicts;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.fleet.Signal;
import java.io.IOException;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class StuckPartitionTest {
    private final Story story = new Story();

    @Test
    void aFrozenPositionIsAnEarlyWarningInASingleRun() {
        story.group("billing", steady().stoppingAt(ofSeconds(100)));
        story.pushingMember("billing").position(steady().stoppingAt(ofSeconds(100)));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(315)).verdicts())
                .isEqualTo("warning partition-stuck");
        assertThat(story.finding().evidence())
                .isEqualTo("orders-0 has stayed at offset 1000 for at least 15 s. The consumer is polling, but its"
                        + " position is not advancing.");
    }

    @Test
    void withABaselineAFrozenPositionOnlyExplainsTheStall() {
        story.group("billing", steady().stoppingAt(ofSeconds(900)));
        story.pushingMember("billing")
                .position(steady().stoppingAt(ofSeconds(900)))
                .firstPushAt(ofSeconds(5))
                .pushesEvery(ofSeconds(10))
                .with(Signal.THREAD_STATE, second -> Signal.THREAD_RUNNING);

        assertThat(story.runUntil(ofSeconds(1200)).changes())
                .containsExactly(criticalAt(ofSeconds(1050), PARTITION_STUCK));
        assertThat(story.finding().remedy()).contains("max.task.idle.ms");
    }

    @ParameterizedTest
    @CsvSource({"0, warning partition-stuck", "200, advice lag-grows"})
    void aConsumerWithABacklogDrainsOnePartitionAfterTheOther(int behind, String expected) {
        LongUnaryOperator other = second -> 10 * Math.max(0, second - behind);
        story.group("billing", steady().stoppingAt(ofSeconds(100))).commits("orders", 1, other);
        story.pushingMember("billing")
                .position(steady().stoppingAt(ofSeconds(100)))
                .position(1, other, second -> 10 * behind);

        assertThat(story.startAt(ofSeconds(400)).runUntil(ofSeconds(400)).verdicts())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @MethodSource
    void withoutPushesTheOtherPartitionsOfTheMemberAreEvidence(
            List<GroupMember> members, double rate, String expected) {
        story.orders().end(second -> (long) (rate * second));
        story.group("billing", steady().stoppingAt(ofSeconds(0)))
                .commits("orders", 1, steady())
                .members(second -> members);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(390)).timeline())
                .isEqualTo(expected);
    }

    static Stream<Arguments> withoutPushesTheOtherPartitionsOfTheMemberAreEvidence() {
        return Stream.of(
                arguments(
                        List.of(member("worker")), 10, "warning lag-grows at 345 s; warning partition-stuck at 360 s"),
                arguments(List.of(member("a").assigned("orders", 0), member("b").assigned("orders", 1)), 10, ""),
                arguments(List.of(member("worker")), 0.2, ""));
    }

    @Test
    void aRebalanceDoesNotCountAsEvidence() {
        story.group("billing", steady().stoppingAt(ofSeconds(100)))
                .members(second ->
                        second < 315 ? List.of(member("worker")) : List.of(member("worker"), idleMember("peer")));
        story.pushingMember("billing")
                .position(steady().stoppingAt(ofSeconds(100)))
                .firstPushAt(ofSeconds(260));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(400)).changes())
                .containsExactly(warningAt(ofSeconds(360), PARTITION_STUCK));
    }

    private String verdictsAt(int second) {
        return story.startAt(ofSeconds(second)).runUntil(ofSeconds(second)).verdicts();
    }

    @ParameterizedTest
    @CsvSource({"250, warning partition-stuck", "256, advice lag-grows"})
    void thePushesMustShowTheStandstillFor45Seconds(int firstPush, String expected) {
        story.group("billing", steady().stoppingAt(ofSeconds(100)));
        story.pushingMember("billing")
                .position(0, steady().stoppingAt(ofSeconds(100)), second -> 5)
                .firstPushAt(ofSeconds(firstPush))
                .pushesEvery(ofSeconds(300 - firstPush));

        assertThat(verdictsAt(300)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, 99, advice lag-grows", "0, 100, warning partition-stuck", "1, 99, warning partition-stuck"})
    void aFewRecordsThatTheConsumerDoesNotSeeMayBeAborted(int pushedLag, int lag, String expected) {
        story.orders().end(second -> Math.min(10 * second, 1000 + lag));
        story.group("billing", steady().stoppingAt(ofSeconds(100)));
        story.pushingMember("billing").position(0, steady().stoppingAt(ofSeconds(100)), second -> pushedLag);

        assertThat(verdictsAt(330)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, warning partition-stuck", "240, advice partition-stuck"})
    void aConsumerThatDelaysRecordsMayWaitUntilTheNextOneIsDue(int delay, String expected) {
        LongUnaryOperator written = second -> Math.max(0, second < 300 ? second : second < 450 ? 300 : second - 150);
        LongUnaryOperator read = second -> Math.min(300, written.applyAsLong(second - delay));
        story.orders().end(written);
        story.group("retries", read);
        story.pushingMember("retries")
                .position(0, read, second -> 5)
                .firstPushAt(ofSeconds(0))
                .pushesEvery(ofSeconds(15));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(645)).verdicts())
                .isEqualTo(expected);
    }

    @Test
    void aPositionAheadOfTheCommitNeedsObservedTimeWithoutProgress() {
        story.group("billing", steady().stoppingAt(ofSeconds(100)));
        story.pushingMember("billing").position(0, steady().stoppingAt(ofSeconds(101)), second -> 5);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(360)).changes())
                .containsExactly(warningAt(ofSeconds(345), PARTITION_STUCK));
    }

    @Test
    void withoutPushesAMemberThatCommitsOldRecordsHasABacklog() {
        story.group("billing", steady().stoppingAt(ofSeconds(0))).commits("orders", 1, second -> 25 * second - 7500);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(390)).changes())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"none, No client metrics", "frozen, position is not advancing", "rereads, the same records"})
    void theCommittedOffsetIsNotPresentedAsTheRecordThatFails(String pushes, String evidence) {
        story.group("billing", steady().stoppingAt(ofSeconds(900)));
        if (!pushes.equals("none")) {
            story.pushingMember("billing")
                    .position(0, steady().stoppingAt(ofSeconds(901)), second -> 5)
                    .with(Signal.RECORDS_CONSUMED, second -> pushes.equals("rereads") ? 1000 * second : Double.NaN);
        }

        assertThat(story.runUntil(ofSeconds(1200)).finding().evidence()).contains(evidence);
        assertThat(story.finding().remedy()).contains("at or after this offset");
    }

    /** Samples as {@code doctor --for} does, and returns for how many seconds. */
    private int sampleFor(int seconds) {
        story.examinedEvery(ofSeconds(5)).startAt(ofSeconds(1800));
        int sampled = 0;
        while (story.runUntil(ofSeconds(1800 + sampled)).needsSamples() && sampled < seconds) {
            sampled += 5;
        }
        return sampled;
    }

    private void stuckInOneOfTwoPartitions(boolean retries) {
        story.group("billing", steady().stoppingAt(ofSeconds(300))).commits("orders", 1, steady());
        if (retries) {
            story.pushingMember("billing")
                    .position(0, second -> 3400 + second / 60 % 3 * 40, second -> 10 * second - 3400)
                    .position(1, steady(), second -> 0)
                    .with(Signal.RECORDS_CONSUMED, second -> 500 * second);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 'silence: []'", "true, 'silence: []'", "false, 'overrides: [{group: billing, max-lag: 5m}]'"})
    void aSingleRunSamplesUntilItCanTellThatOnePartitionIsStuck(boolean retries, String rules) {
        stuckInOneOfTwoPartitions(retries);
        story.rules(rules);

        assertThat(sampleFor(300)).isBetween(45, 130);
        assertThat(story.finding())
                .extracting(Finding::rule, Finding::partition)
                .containsExactly("partition-stuck", 0);
    }

    @Test
    void aRunThatIsTooShortToTellSaysSo() {
        stuckInOneOfTwoPartitions(false);
        sampleFor(30);

        assertThat(story.verdicts()).isEqualTo("warning lag-grows");
        assertThat(story.finding().evidence()).contains("too short to tell");
        assertThat(story.finding().remedy()).contains("--for 5m").doesNotContain("add members");
    }

    @Test
    void theRecordedRunOf24SecondsTellsASlowGroupFromOneThatMayBeStuck() throws IOException {
        Verdicts run = Verdicts.of("single-run");

        assertThat(run.about("group invoicing")).last().satisfies(finding -> {
            assertThat(finding.evidence()).contains("payments-1 has stayed at offset 3345", "too short to tell");
            assertThat(finding.remedy()).doesNotContain("add members");
        });
        assertThat(run.about("group analytics")).last().matches(finding -> finding.remedy()
                .contains("add members"));
    }

    @ParameterizedTest
    @CsvSource({"true, 25", "false, 60"})
    void aSlowMemberIsStillToldToScaleOut(boolean commitsBoth, int sampled) {
        story.group("billing", second -> 4 * (commitsBoth ? second : 1500)).commits("orders", 1, second -> 4 * second);

        assertThat(sampleFor(60)).isEqualTo(sampled);
        assertThat(story.finding().remedy()).contains("add members");
    }

    @Test
    void aHealthyGroupBetweenTwoCommitsNeedsNoSamples() {
        story.group("billing", second -> 10 * (second - 20)).commits("orders", 1, steady());

        assertThat(sampleFor(60)).isZero();
    }

    @Test
    void anAdvancingPositionDoesNotEndTheSampling() {
        stuckInOneOfTwoPartitions(false);
        story.pushingMember("billing").position(steady()).position(1, steady(), second -> 0);

        assertThat(sampleFor(300)).isBetween(120, 180);
        assertThat(story.verdicts()).isEqualTo("critical partition-stuck");
    }
}
