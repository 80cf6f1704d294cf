/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.noCommits;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.finding.Rule.NO_COMMITS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoCommitsTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"9000, failed commits", "900, no longer a member"})
    void aSinkThatAdvancesWithoutCommitsGetsAWarning(int leaves, String remedy) {
        story.group("billing", catchingUpEvery(ofSeconds(135)).stoppingAt(ofSeconds(810)))
                .leavesAt(ofSeconds(leaves));
        story.pushingMember("billing").position(second -> 10 * second - 5);

        assertThat(story.runUntil(ofSeconds(3000)).changes()).containsExactly(warningAt(ofSeconds(1050), NO_COMMITS));
        assertThat(story.finding().remedy()).contains(remedy).doesNotContain("auto.commit");
    }

    /** The consumer processes half of its input. It stopped committing before the first sample, or has no offsets. */
    @ParameterizedTest
    @CsvSource({"3000, 1500, warning", "3000, 2700, critical", "-1, 1500, warning", "-1, 2700, critical"})
    void aBacklogDoesNotHideTheMissingCommits(int committed, int second, String severity) {
        story.startAt(ofSeconds(600)).group("billing", each -> committed);
        story.pushingMember("billing")
                .position(0, each -> Math.min(10 * each, 3000 + 5 * each), each -> Math.max(0, 5 * each - 3000));

        assertThat(story.runUntil(ofSeconds(second)).findings())
                .filteredOn(finding -> finding.subject().equals("group billing"))
                .singleElement()
                .satisfies(finding ->
                        assertThat(finding.severity() + " " + finding.rule()).isEqualTo(severity + " no-commits"))
                .satisfies(finding -> assertThat(finding.evidence()).contains("time lag"));
    }

    @Test
    void infrequentCommitsAreAdviceUntilThereIsABaseline() {
        story.group("sink", catchingUpEvery(ofSeconds(300)));
        story.pushingMember("sink").position(second -> 10 * second - 5);

        assertThat(story.runUntil(ofSeconds(240)).verdicts()).isEqualTo("advice no-commits");
        assertThat(story.runUntil(ofSeconds(2940)).verdicts()).isEmpty();
        assertThat(story.changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 270", "false, 195"})
    void aGroupWithoutOffsetsNeverAlertsWhileItMayBeConsuming(boolean pushes, int second) {
        story.group("billing", each -> -1);
        if (pushes) {
            story.pushingMember("billing").position(steady()).with(Signal.RECORDS_CONSUMED, each -> 10 * each);
        }

        assertThat(story.runUntil(ofSeconds(3000)).changes()).containsExactly(warningAt(ofSeconds(second), NO_COMMITS));
    }

    @ParameterizedTest
    @CsvSource({"0, critical partition-stuck", "1, warning no-commits"})
    void aConsumerThatHasReadNothingIsNotToldToCommit(int consumed, String expected) {
        story.group("billing", noCommits());
        story.pushingMember("billing").with(Signal.RECORDS_CONSUMED, second -> consumed);

        assertThat(story.runUntil(ofSeconds(300)).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"300, true", "100, false"})
    void onlyATopicWithRecentRecordsNeedsSamples(int lastWrite, boolean suspect) {
        story.orders().end(steady().stoppingAt(ofSeconds(lastWrite)));
        story.group("billing", noCommits());

        assertThat(story.startAt(ofSeconds(300))
                        .runUntil(ofSeconds(300))
                        .diagnosis()
                        .suspectGroups()
                        .contains("billing"))
                .isEqualTo(suspect);
    }

    @Test
    void anUnchangedPositionDoesNotCountAsConsuming() {
        story.orders().end(steady().stoppingAt(ofSeconds(150)));
        story.group("billing", noCommits());
        story.pushingMember("billing").position(steady().stoppingAt(ofSeconds(150)));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(300)).findings())
                .isEmpty();
    }

    @Test
    void oneWriteIsNotReportedAndAnEmptyTopicNeedsNoSamples() {
        story.orders().end(second -> second < 30 ? 0 : 1);
        story.group("billing", noCommits());

        assertThat(story.runUntil(ofSeconds(15)).needsSamples()).isFalse();
        assertThat(story.runUntil(ofSeconds(60)).findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"forged, 900", "worker, 15"})
    void onlyAVerifiedPushAfterTheFirstRecordsShowsThatNothingIsRead(String memberId, int lastPush) {
        story.group("billing", noCommits());
        story.client("billing")
                .group("billing", second -> memberId)
                .with(Signal.RECORDS_CONSUMED, second -> 0)
                .firstPushAt(ofSeconds(15))
                .lastPushAt(ofSeconds(lastPush))
                .pushesEvery(ofSeconds(300));

        assertThat(story.runUntil(ofSeconds(330)).verdicts()).isEqualTo("warning no-commits");
    }
}
