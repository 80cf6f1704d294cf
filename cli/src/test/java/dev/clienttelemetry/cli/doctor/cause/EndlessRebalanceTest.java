/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.FindingChange.criticalAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.GroupMember.idleMember;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.finding.Rule.REBALANCES;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import org.apache.kafka.common.GroupState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndlessRebalanceTest {
    private final Story story = new Story();

    @Test
    void givesAdviceThenAWarningAndAlertsOnceTheGroupIsStalled() {
        story.group("billing", steady().stoppingAt(ofSeconds(0)))
                .state(GroupState.PREPARING_REBALANCE)
                .members(idleMember("worker"));

        assertThat(story.runUntil(ofSeconds(0)).diagnosis().suspectGroups()).containsExactly("billing");
        assertThat(story.runUntil(ofSeconds(60)).verdicts()).isEqualTo("advice rebalances");
        assertThat(story.runUntil(ofSeconds(700)).changes())
                .containsExactly(warningAt(ofSeconds(195), REBALANCES), criticalAt(ofSeconds(630), REBALANCES));
    }

    @Test
    void aRebalanceThatKeepsTheOwnerExplainsNothing() {
        story.group("billing", steady().stoppingAt(ofSeconds(900))).state(GroupState.RECONCILING);

        assertThat(story.runUntil(ofSeconds(1100)).verdicts()).isEqualTo("critical partition-stuck");
    }

    @ParameterizedTest
    @CsvSource({"330, false", "345, true"})
    void aSingleRunMustSeeTheRebalanceLastFor45Seconds(int now, boolean warns) {
        story.group("billing", steady().stoppingAt(ofSeconds(0)))
                .state(GroupState.PREPARING_REBALANCE)
                .members(idleMember("worker"));

        assertThat(story.startAt(ofSeconds(300))
                        .runUntil(ofSeconds(now))
                        .verdicts()
                        .equals("warning rebalances"))
                .isEqualTo(warns);
    }
}
