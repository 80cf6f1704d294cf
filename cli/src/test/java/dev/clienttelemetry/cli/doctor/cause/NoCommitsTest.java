/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.every;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoCommitsTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"9000, enable.auto.commit", "900, no longer a member"})
    void aVerifiedConsumerThatAdvancesWithoutCommitsGetsAWarning(int leaves, String remedy) {
        story.group("billing", until(900)).leavesAt(leaves);
        story.member("billing").position(second -> 10 * second - 5);

        assertThat(story.to(3000).changes()).containsExactly("1095 warning no-commits");
        assertThat(story.finding().remedy()).contains(remedy);
    }

    @Test
    void infrequentCommitsAreAdviceUntilThereIsABaseline() {
        story.group("sink", every(300, NEVER));
        story.member("sink").position(second -> 10 * second - 5);

        assertThat(story.to(240).verdicts()).isEqualTo("advice no-commits");
        assertThat(story.to(2940).verdicts()).isEmpty();
        assertThat(story.changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 270", "false, 195"})
    void aGroupWithoutOffsetsNeverAlertsWhileItMayBeConsuming(boolean pushes, int second) {
        story.group("billing", each -> -1);
        if (pushes) {
            story.member("billing").position(until(NEVER)).with(Signal.RECORDS_CONSUMED, each -> 10 * each);
        }

        assertThat(story.to(3000).changes()).containsExactly(second + " warning no-commits");
    }

    @ParameterizedTest
    @CsvSource({"0, critical partition-stuck", "1, warning no-commits"})
    void aConsumerThatHasReadNothingIsNotToldToCommit(int consumed, String expected) {
        story.group("billing", second -> -1);
        story.member("billing").with(Signal.RECORDS_CONSUMED, second -> consumed);

        assertThat(story.to(300).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"300, true", "100, false"})
    void onlyATopicWithRecentRecordsNeedsSamples(int lastWrite, boolean suspect) {
        story.orders().end(until(lastWrite));
        story.group("billing", second -> -1);

        assertThat(story.startAt(300).to(300).diagnosis().suspectGroups().contains("billing"))
                .isEqualTo(suspect);
    }

    @Test
    void anUnchangedPositionDoesNotCountAsConsuming() {
        story.orders().end(until(150));
        story.group("billing", second -> -1);
        story.member("billing").position(until(150));

        assertThat(story.startAt(300).to(300).findings()).isEmpty();
    }

    @Test
    void oneWriteIsNotReportedAndAnEmptyTopicNeedsNoSamples() {
        story.orders().end(second -> second < 30 ? 0 : 1);
        story.group("billing", second -> -1);

        assertThat(story.to(15).needsSamples()).isFalse();
        assertThat(story.to(60).findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"forged, 900", "m, 15"})
    void onlyAVerifiedPushAfterTheFirstRecordsShowsThatNothingIsRead(String memberId, int lastPush) {
        story.group("billing", second -> -1);
        story.client("billing")
                .group("billing", second -> memberId)
                .with(Signal.RECORDS_CONSUMED, second -> 0)
                .pushes(15, lastPush, 300);

        assertThat(story.to(330).verdicts()).isEqualTo("warning no-commits");
    }
}
