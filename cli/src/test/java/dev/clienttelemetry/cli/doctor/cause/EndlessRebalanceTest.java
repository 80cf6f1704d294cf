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
import static dev.clienttelemetry.cli.finding.Rule.REBALANCES;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import java.util.List;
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
    @CsvSource({"330, advice lag-grows", "345, warning rebalances"})
    void aSingleRunMustSeeTheRebalanceLastFor45Seconds(int now, String expected) {
        story.group("billing", steady().stoppingAt(ofSeconds(0)))
                .state(GroupState.PREPARING_REBALANCE)
                .members(idleMember("worker"));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(now)).verdicts())
                .isEqualTo(expected);
    }

    /** Adds a group that stops at one second, and whose next member joins at another but gets no partitions. */
    private void rejoin(int stops, int joins) {
        story.group("job", steady().stoppingAt(ofSeconds(stops)))
                .state(second -> second < joins ? GroupState.STABLE : GroupState.PREPARING_REBALANCE)
                .members(second -> second <= stops
                        ? List.of(member("first"))
                        : second < joins ? List.of() : List.of(idleMember("second")));
    }

    @ParameterizedTest
    @CsvSource({"300, ''", "330, ''", "345, warning rebalances"})
    void aJobThatJoinsItsEmptyGroupIsNotStuckUntilTheRebalanceHasLasted(int now, String expected) {
        rejoin(60, 300);

        assertThat(story.runUntil(ofSeconds(now)).verdicts()).isEqualTo(expected);
        assertThat(story.needsSamples()).isTrue();
    }

    @Test
    void aJoiningMemberDoesNotRenameThePageOfAnEmptyGroup() {
        rejoin(900, 1200);

        assertThat(story.runUntil(ofSeconds(1200)).timeline()).isEqualTo("critical group-empty at 1050 s");
        assertThat(story.finding().evidence()).contains("is joining");
        assertThat(story.finding().remedy()).doesNotContain("--delete");
    }
}
