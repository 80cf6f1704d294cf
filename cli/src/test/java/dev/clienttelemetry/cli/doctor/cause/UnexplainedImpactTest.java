/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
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
        story.pushingMember("billing")
                .with(Signal.POLL_IDLE, second -> idle)
                .with(Signal.THREAD_STATE, second -> streams ? Signal.THREAD_RUNNING : Double.NaN);

        assertThat(story.runUntil(ofSeconds(300)).finding().remedy()).startsWith(remedy);
    }

    @Test
    void moreMembersHelpIfOneHasSeveralPartitions() {
        story.group("billing", second -> 5 * second).commits("orders", 1, second -> 4 * second);

        assertThat(story.runUntil(ofSeconds(300)).finding().remedy()).contains("up to one per partition");
        assertThat(story.finding().partition()).isEqualTo(1);
    }

    @Test
    void aGroupThatWasNeverSeenActiveIsAdviceWithoutSampling() {
        story.group("old", steady().stoppingAt(ofSeconds(0))).withoutMembers();

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(3000)).verdicts())
                .isEqualTo("advice group-empty");
        assertThat(story.finding().evidence()).contains("not been seen running");
        assertThat(story.diagnosis().suspectGroups()).isEmpty();
    }

    @Test
    void missingProgressThatASingleRunCannotJudgeIsAdvice() {
        story.group("billing", steady().stoppingAt(ofSeconds(100)));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(330)).verdicts())
                .isEqualTo("advice lag-grows");
        assertThat(story.runUntil(ofSeconds(345)).verdicts()).isEqualTo("advice partition-stuck");
    }

    @Test
    void aHealthyGroupNeedsNoSamples() {
        story.group("billing", second -> 10 * second - 50);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(300)).findings())
                .isEmpty();
        assertThat(story.diagnosis().suspectGroups()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"20, 900, false", "60, 900, true", "700, 900, false", "60, 700, false"})
    void aGroupWithoutMembersNeedsSamplesOnlyIfItMayStillRun(int behind, int lastPush, boolean expected) {
        story.group("flink", steady().stoppingAt(ofSeconds(900 - behind))).withoutMembers();
        story.client("flink")
                .group("flink", second -> "")
                .firstPushAt(ofSeconds(0))
                .lastPushAt(ofSeconds(lastPush));

        assertThat(story.startAt(ofSeconds(900)).runUntil(ofSeconds(900)).needsSamples())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"5, false", "10, true"})
    void aSlowMemberIsComparedOnlyWithPeersThatKeepUp(int peerRate, boolean expected) {
        story.group("billing", second -> 4 * second)
                .commits("orders", 1, second -> peerRate * second)
                .members(member("a").assigned("orders", 0), member("b").assigned("orders", 1));

        assertThat(story.startAt(ofSeconds(300))
                        .runUntil(ofSeconds(360))
                        .finding()
                        .remedy()
                        .startsWith("Compare"))
                .isEqualTo(expected);
    }

    @Test
    void aSteadyLagNeedsSamples() {
        story.group("billing", second -> 10 * (second - 60));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(360)).verdicts())
                .isEqualTo("advice lag-grows");
        assertThat(story.needsSamples()).isTrue();
    }
}
