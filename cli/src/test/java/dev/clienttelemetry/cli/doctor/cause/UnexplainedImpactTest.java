/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnexplainedImpactTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({
        "0.1, false, 'Process records faster, or add both partitions and members.'",
        "0.5, false, Take thread dumps to see whether processing or fetching",
        "0.5, true, 'Process records faster, or add both partitions and instances or threads'"
    })
    void theRemedyForLagFitsTheConsumer(double idle, boolean streams, String remedy) {
        story.group("billing", second -> 5 * second);
        story.member("billing")
                .with(Signal.POLL_IDLE, second -> idle)
                .with(Signal.THREAD_STATE, second -> streams ? Signal.THREAD_RUNNING : Double.NaN);

        assertThat(story.to(300).finding().remedy()).startsWith(remedy);
    }

    @Test
    void moreMembersHelpIfOneHasSeveralPartitions() {
        story.group("billing", second -> 5 * second).commits("orders", 1, second -> 4 * second);

        assertThat(story.to(300).finding().remedy()).contains("up to one per partition");
        assertThat(story.finding().partition()).isEqualTo(1);
    }

    @Test
    void aGroupThatWasNeverSeenActiveIsAdviceWithoutSampling() {
        story.group("old", until(0)).members(second -> "");

        assertThat(story.startAt(300).to(3000).verdicts()).isEqualTo("advice group-empty");
        assertThat(story.finding().evidence()).contains("not been seen running");
        assertThat(story.diagnosis().suspectGroups()).isEmpty();
    }

    @Test
    void missingProgressThatASingleRunCannotJudgeIsAdvice() {
        story.group("billing", until(100));

        assertThat(story.startAt(300).to(330).verdicts()).isEqualTo("advice lag-grows");
        assertThat(story.to(345).verdicts()).isEqualTo("advice partition-stuck");
    }

    @Test
    void aHealthyGroupNeedsNoSamples() {
        story.group("billing", second -> 10 * second - 50);

        assertThat(story.startAt(300).to(300).findings()).isEmpty();
        assertThat(story.diagnosis().suspectGroups()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"20, 900, false", "60, 900, true", "700, 900, false", "60, 700, false"})
    void aGroupWithoutMembersNeedsSamplesOnlyIfItMayStillRun(int behind, int lastPush, boolean expected) {
        story.group("flink", until(900 - behind)).members(second -> "");
        story.client("flink").group("flink", second -> "").pushes(0, lastPush, 60);

        assertThat(story.startAt(900).to(900).needsSamples()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"5, false", "10, true"})
    void aSlowMemberIsComparedOnlyWithPeersThatKeepUp(int peerRate, boolean expected) {
        story.group("billing", second -> 4 * second)
                .commits("orders", 1, second -> peerRate * second)
                .members(second -> "a=orders-0 b=orders-1");

        assertThat(story.startAt(300).to(360).finding().remedy().startsWith("Compare"))
                .isEqualTo(expected);
    }

    @Test
    void aSteadyLagNeedsSamples() {
        story.group("billing", second -> 10 * (second - 60));

        assertThat(story.startAt(300).to(360).verdicts()).isEqualTo("advice lag-grows");
        assertThat(story.needsSamples()).isTrue();
    }
}
