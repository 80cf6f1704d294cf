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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoAssignmentTest {
    private final Story story = new Story();

    @Test
    void warnsAfter45Seconds() {
        story.group("billing", second -> -1).members(second -> "m=");

        assertThat(story.to(30).verdicts()).isEqualTo("advice no-assignment");
        assertThat(story.diagnosis().suspectGroups()).containsExactly("billing");
        assertThat(story.to(300).changes()).containsExactly("45 warning no-assignment");
    }

    @ParameterizedTest
    @CsvSource({"m, 0, warning", "m, 1, advice", "forged, 0, advice"})
    void verifiedPushesShowTheTimeBeforeTheFirstSample(String memberId, int assigned, String severity) {
        story.group("billing", second -> -1).members(second -> "m=");
        story.client("billing")
                .group("billing", second -> memberId)
                .with(Signal.ASSIGNED_PARTITIONS, second -> assigned);

        assertThat(story.startAt(300).to(300).verdicts()).isEqualTo(severity + " no-assignment");
    }

    @Test
    void aGroupThatCommitsGetsNoWarning() {
        story.group("billing", until(NEVER)).members(second -> "m=");

        assertThat(story.to(300).changes()).isEmpty();
    }

    @Test
    void aStandbyMemberIsHealthy() {
        story.group("billing", until(NEVER)).members(second -> "m standby=");

        assertThat(story.to(300).verdicts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"500, advice", "700, warning"})
    void aPartitionThatWasAddedLongAgoWarnsAtOnce(int second, String severity) {
        story.log("orders", 1);
        story.group("billing", until(NEVER));

        assertThat(story.startAt(second).to(second).verdicts()).isEqualTo(severity + " no-assignment");
    }

    @Test
    void aPartitionWithUnknownOffsetsProvesNothing() {
        story.orders().offline(second -> true);
        story.group("billing", until(0)).members(second -> "m=");

        assertThat(story.to(60).findings()).isEmpty();
    }

    @Test
    void givesOnlyAdviceWhileMembersJoinAndLeave() {
        story.group("billing", second -> -1).members(second -> second < 30 ? "m=" : "m= new=");

        assertThat(story.to(90).changes()).containsExactly("75 warning no-assignment");
    }
}
