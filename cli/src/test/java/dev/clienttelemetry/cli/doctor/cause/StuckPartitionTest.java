/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StuckPartitionTest {
    private final Story story = new Story();

    @Test
    void aFrozenPositionIsAnEarlyWarningInASingleRun() {
        story.group("billing", until(100));
        story.member("billing").position(until(100));

        assertThat(story.startAt(300).to(315).verdicts()).isEqualTo("warning partition-stuck");
        assertThat(story.finding().evidence())
                .isEqualTo("orders-0 has stayed at offset 1000 for at least 15 s. The consumer is polling, but its"
                        + " position is not advancing.");
    }

    @Test
    void withABaselineAFrozenPositionOnlyExplainsTheStall() {
        story.group("billing", until(900));
        story.member("billing")
                .position(until(900))
                .pushes(5, NEVER, 10)
                .with(Signal.THREAD_STATE, second -> Signal.THREAD_RUNNING);

        assertThat(story.to(1200).changes()).containsExactly("1050 critical partition-stuck");
        assertThat(story.finding().remedy()).contains("max.task.idle.ms");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "200, false"})
    void aConsumerWithABacklogDrainsOnePartitionAfterTheOther(int behind, boolean warns) {
        LongUnaryOperator other = second -> 10 * Math.max(0, second - behind);
        story.group("billing", until(100)).commits("orders", 1, other);
        story.member("billing").position(until(100)).position(1, other, second -> 10 * behind);

        assertThat(story.startAt(400).to(400).verdicts().equals("warning partition-stuck"))
                .isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({
        "m, 10, 345 warning lag-grows;360 warning partition-stuck",
        "a=orders-0 b=orders-1, 10, ''",
        "m, 0.2, ''"
    })
    void withoutPushesTheOtherPartitionsOfTheMemberAreEvidence(String members, double rate, String expected) {
        story.orders().end(second -> (long) (rate * second));
        story.group("billing", until(0)).commits("orders", 1, until(NEVER)).members(second -> members);

        assertThat(String.join(";", story.startAt(300).to(390).changes())).isEqualTo(expected);
    }

    @Test
    void aRebalanceDoesNotCountAsEvidence() {
        story.group("billing", until(100)).members(second -> second < 315 ? "m" : "m peer=");
        story.member("billing").position(until(100)).pushes(260, NEVER, 60);

        assertThat(story.startAt(300).to(400).changes()).containsExactly("360 warning partition-stuck");
    }

    private boolean warnsAt(int second) {
        return story.startAt(second).to(second).verdicts().equals("warning partition-stuck");
    }

    @ParameterizedTest
    @CsvSource({"250, true", "256, false"})
    void thePushesMustShowTheStandstillFor45Seconds(int firstPush, boolean warns) {
        story.group("billing", until(100));
        story.member("billing").position(0, until(100), second -> 5).pushes(firstPush, NEVER, 300 - firstPush);

        assertThat(warnsAt(300)).isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({"0, 99, false", "0, 100, true", "1, 99, true"})
    void aFewRecordsThatTheConsumerDoesNotSeeMayBeAborted(int pushedLag, int lag, boolean warns) {
        story.orders().end(second -> Math.min(10 * second, 1000 + lag));
        story.group("billing", until(100));
        story.member("billing").position(0, until(100), second -> pushedLag);

        assertThat(warnsAt(330)).isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "240, false"})
    void aConsumerThatDelaysRecordsMayWaitUntilTheNextOneIsDue(int delay, boolean warns) {
        LongUnaryOperator written = second -> Math.max(0, second < 300 ? second : second < 450 ? 300 : second - 150);
        LongUnaryOperator read = second -> Math.min(300, written.applyAsLong(second - delay));
        story.orders().end(written);
        story.group("retries", read);
        story.member("retries").position(0, read, second -> 5).pushes(0, NEVER, 15);

        assertThat(story.startAt(600).to(645).verdicts().equals("warning partition-stuck"))
                .isEqualTo(warns);
    }

    @Test
    void aPositionAheadOfTheCommitNeedsObservedTimeWithoutProgress() {
        story.group("billing", until(100));
        story.member("billing").position(0, until(101), second -> 5);

        assertThat(story.startAt(300).to(360).changes()).containsExactly("345 warning partition-stuck");
    }

    @Test
    void withoutPushesAMemberThatCommitsOldRecordsHasABacklog() {
        story.group("billing", until(0)).commits("orders", 1, second -> 25 * second - 7500);

        assertThat(story.startAt(300).to(390).changes()).isEmpty();
    }
}
