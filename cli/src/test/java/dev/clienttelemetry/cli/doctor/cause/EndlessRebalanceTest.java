/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Story.until;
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
        story.group("billing", until(0)).state(GroupState.PREPARING_REBALANCE).members(second -> "m=");

        assertThat(story.to(0).diagnosis().suspectGroups()).containsExactly("billing");
        assertThat(story.to(60).verdicts()).isEqualTo("advice rebalances");
        assertThat(story.to(700).changes()).containsExactly("195 warning rebalances", "630 critical rebalances");
    }

    @Test
    void aRebalanceThatKeepsTheOwnerExplainsNothing() {
        story.group("billing", until(900)).state(GroupState.RECONCILING);

        assertThat(story.to(1100).verdicts()).isEqualTo("critical partition-stuck");
    }

    @ParameterizedTest
    @CsvSource({"330, false", "345, true"})
    void aSingleRunMustSeeTheRebalanceLastFor45Seconds(int now, boolean warns) {
        story.group("billing", until(0)).state(GroupState.PREPARING_REBALANCE).members(second -> "m=");

        assertThat(story.startAt(300).to(now).verdicts().equals("warning rebalances"))
                .isEqualTo(warns);
    }
}
