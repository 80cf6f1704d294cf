/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.every;
import static dev.clienttelemetry.cli.doctor.Story.pausing;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import java.io.IOException;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks when a group is expected to keep consuming after its last member has left. */
class DeparturesTest {
    private final Story story = new Story();

    private List<String> alerts() {
        return story.findings().stream()
                .filter(finding -> finding.severity() == Severity.CRITICAL)
                .map(Finding::subject)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "150, 1080, 1335 warning group-empty;1485 critical group-empty",
        "900, 1080, 3315 critical group-empty",
        "1500, 1080, 3615 critical group-empty",
        "150, 480, ''"
    })
    void aMemberWithoutLagIsSteadyHoweverRarelyRecordsArrive(int period, int leaves, String expected) {
        story.orders().end(second -> second / period);
        story.group("billing", second -> Math.min(second, leaves) / period).leavesAt(leaves);

        assertThat(String.join(";", story.to(3700).changes())).isEqualTo(expected);
    }

    @Test
    void timeAsAMemberWithUnconsumedRecordsIsNotSteady() {
        story.group("billing", until(0)).leavesAt(570);

        assertThat(story.to(1500).changes()).isEmpty();
    }

    @Test
    void aMemberThatWasOnlyIdleStillAlertsEarlyAfterItsEviction() {
        story.orders().end(second -> 10 * Math.max(0, second - 900));
        story.group("billing", until(0)).leavesAt(1200);
        story.member("billing").hangsAt(900).position(until(0));

        assertThat(story.to(1230).verdicts()).isEqualTo("critical consumer-hung");
    }

    /** A burst arrives every 20 minutes. For the first bursts, a consumer starts, commits after a delay, and leaves. */
    private void scaleFromZero(int starts, boolean seenAsMember, int... delays) {
        LongUnaryOperator delay = second -> delays[(int) (second / 1200 % delays.length)];
        story.orders().end(second -> 100 * (second / 1200));
        story.group(
                        "worker",
                        second -> 100
                                * Math.min(starts, second / 1200 - (second % 1200 < delay.applyAsLong(second) ? 1 : 0)))
                .exists(second -> second >= 600)
                .members(second -> seenAsMember
                                && second >= 1200
                                && second / 1200 <= starts
                                && Math.abs(second % 1200 - delay.applyAsLong(second)) <= 15
                        ? "m" + second / 1200
                        : "");
    }

    @ParameterizedTest
    @CsvSource({
        "3, true, 45, 45, 4935 critical group-empty",
        "3, false, 45, 45, 4935 critical group-empty",
        "3, false, 0, 0, 4935 critical group-empty",
        "3, true, 105, 60, 4995 critical group-empty",
        "2, true, 45, 45, ''"
    })
    void aGroupThatWasStartedPromptlyThreeTimesIsExpectedToStartAgain(
            int starts, boolean seenAsMember, int delay, int otherDelay, String expected) throws IOException {
        scaleFromZero(starts, seenAsMember, delay, otherDelay);

        assertThat(String.join(";", story.to(3000).restartAt(3015).to(5400).changes()))
                .isEqualTo(expected);
    }

    @Test
    void aJobThatIsStartedByHandAtIrregularTimesIsNotExpectedToStartAgain() {
        story.group("job", pausing(60, 360, 420, 1320, 1380, 3600, 3660, NEVER)).members(second -> "");

        assertThat(story.to(5400).changes()).isEmpty();
    }

    @Test
    void aFewRestartsOnABusyTopicAreNotMistakenForAutoscaling() {
        story.group("trial", pausing(60, 120, 180, 240, 300, 360, 420, NEVER))
                .members(second -> second <= 420 && second % 120 <= 60 ? "m" + second / 120 : "");

        assertThat(story.to(1500).changes()).isEmpty();
    }

    private void deploy(String group, long from, long to) {
        story.group(group, until(to))
                .exists(second -> second >= from)
                .leavesAt(to)
                .clientId("app");
    }

    @ParameterizedTest
    @CsvSource({"930, 990, 1140", "930, 945, 1095", "870, 930, 1080"})
    void aSuccessorThatStopsAlertsInPlaceOfItsPredecessor(int from, int to, int alert) throws IOException {
        deploy("a", 0, 900);
        deploy("b", from, to);

        assertThat(story.to(1500).changes()).containsExactly(alert + " critical group-empty");
        story.restartAt(1515).to(2000);
        assertThat(alerts()).containsExactly("group b");
    }

    @Test
    void aGroupThatStoppedBeforeItsPredecessorLeftIsNotASuccessor() {
        deploy("a", 0, 900);
        deploy("b", 720, 780);

        assertThat(story.to(2000).changes()).containsExactly("1050 critical group-empty");
        assertThat(alerts()).containsExactly("group a");
    }

    @ParameterizedTest
    @CsvSource({"1200, group d", "99999, ''"})
    void onlyTheLastOfSeveralSuccessorsCanAlert(int lastStops, String expected) {
        deploy("a", 0, 900);
        deploy("b", 930, 990);
        deploy("c", 1020, 1080);
        deploy("d", 1110, lastStops);

        assertThat(story.to(2000).changes()).hasSize(expected.isEmpty() ? 0 : 1);
        assertThat(String.join(";", alerts())).isEqualTo(expected);
    }

    @Test
    void aRollbackResolvesTheAlertOfTheSuccessor() {
        story.group("a", pausing(900, 1500))
                .members(second -> second <= 900 || second >= 1500 ? "m" : "")
                .clientId("app");
        deploy("b", 930, 990);

        assertThat(story.to(2400).changes()).containsExactly("1140 critical group-empty", "1590 resolved");
    }

    @Test
    void aSuccessorMayCommitAsRarelyAsItsPredecessor() {
        story.group("a", every(300, 1800)).members(second -> "").clientId("app");
        story.group("a-0f8fad5b-d9cb-469f-a165-70867728950e", every(300, NEVER))
                .members(second -> "")
                .exists(second -> second >= 1830);

        assertThat(story.to(4200).changes()).isEmpty();
    }
}
