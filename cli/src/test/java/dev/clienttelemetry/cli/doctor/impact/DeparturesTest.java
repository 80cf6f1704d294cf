/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.FindingChange.criticalAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.resolvedAt;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.finding.Rule.GROUP_EMPTY;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import java.io.IOException;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks when a group is expected to keep consuming after its last member has left. */
@Tag("extended")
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
        "150, 1080, warning group-empty at 1335 s; critical group-empty at 1485 s",
        "900, 1080, critical group-empty at 3315 s",
        "1500, 1080, critical group-empty at 3615 s",
        "150, 480, ''"
    })
    void aMemberWithoutLagIsSteadyHoweverRarelyRecordsArrive(int period, int leaves, String expected) {
        story.orders().end(second -> second / period);
        story.group("billing", second -> Math.min(second, leaves) / period).leavesAt(ofSeconds(leaves));

        assertThat(story.runUntil(ofSeconds(3700)).timeline()).isEqualTo(expected);
    }

    @Test
    void timeAsAMemberWithUnconsumedRecordsIsNotSteady() {
        story.group("billing", steady().stoppingAt(ofSeconds(0))).leavesAt(ofSeconds(570));

        assertThat(story.runUntil(ofSeconds(1500)).changes()).isEmpty();
    }

    @Test
    void aMemberThatWasOnlyIdleStillAlertsEarlyAfterItsEviction() {
        story.orders().end(second -> 10 * Math.max(0, second - 900));
        story.group("billing", steady().stoppingAt(ofSeconds(0))).leavesAt(ofSeconds(1200));
        story.pushingMember("billing").hangsAt(ofSeconds(900)).position(steady().stoppingAt(ofSeconds(0)));

        assertThat(story.runUntil(ofSeconds(1230)).verdicts()).isEqualTo("critical consumer-hung");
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
                        ? List.of(member("worker" + second / 1200))
                        : List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "3, true, 45, 45, critical group-empty at 4935 s",
        "3, false, 45, 45, critical group-empty at 4935 s",
        "3, false, 0, 0, critical group-empty at 4935 s",
        "3, true, 105, 60, critical group-empty at 4995 s",
        "2, true, 45, 45, ''"
    })
    void aGroupThatWasStartedPromptlyThreeTimesIsExpectedToStartAgain(
            int starts, boolean seenAsMember, int delay, int otherDelay, String expected) throws IOException {
        scaleFromZero(starts, seenAsMember, delay, otherDelay);

        assertThat(story.runUntil(ofSeconds(3000))
                        .restartAt(ofSeconds(3015))
                        .runUntil(ofSeconds(5400))
                        .timeline())
                .isEqualTo(expected);
    }

    @Test
    void aJobThatIsStartedByHandAtIrregularTimesIsNotExpectedToStartAgain() {
        story.group(
                        "job",
                        steady().stalledBetween(ofSeconds(60), ofSeconds(360))
                                .stalledBetween(ofSeconds(420), ofSeconds(1320))
                                .stalledBetween(ofSeconds(1380), ofSeconds(3600))
                                .stoppingAt(ofSeconds(3660)))
                .withoutMembers();

        assertThat(story.runUntil(ofSeconds(5400)).changes()).isEmpty();
    }

    @Test
    void aFewRestartsOnABusyTopicAreNotMistakenForAutoscaling() {
        story.group(
                        "trial",
                        steady().stalledBetween(ofSeconds(60), ofSeconds(120))
                                .stalledBetween(ofSeconds(180), ofSeconds(240))
                                .stalledBetween(ofSeconds(300), ofSeconds(360))
                                .stoppingAt(ofSeconds(420)))
                .members(second ->
                        second <= 420 && second % 120 <= 60 ? List.of(member("worker" + second / 120)) : List.of());

        assertThat(story.runUntil(ofSeconds(1500)).changes()).isEmpty();
    }

    private void deploy(String group, long from, long to) {
        story.group(group, steady().stoppingAt(ofSeconds(to)))
                .exists(second -> second >= from)
                .leavesAt(ofSeconds(to))
                .clientId("app");
    }

    @ParameterizedTest
    @CsvSource({"930, 990, 1140", "930, 945, 1095", "870, 930, 1080"})
    void aSuccessorThatStopsAlertsInPlaceOfItsPredecessor(int from, int to, int alert) throws IOException {
        deploy("a", 0, 900);
        deploy("b", from, to);

        assertThat(story.runUntil(ofSeconds(1500)).changes())
                .containsExactly(criticalAt(ofSeconds(alert), GROUP_EMPTY));
        story.restartAt(ofSeconds(1515)).runUntil(ofSeconds(2000));
        assertThat(alerts()).containsExactly("group b");
    }

    @Test
    void aGroupThatStoppedBeforeItsPredecessorLeftIsNotASuccessor() {
        deploy("a", 0, 900);
        deploy("b", 720, 780);

        assertThat(story.runUntil(ofSeconds(2000)).changes()).containsExactly(criticalAt(ofSeconds(1050), GROUP_EMPTY));
        assertThat(alerts()).containsExactly("group a");
    }

    @ParameterizedTest
    @CsvSource({"1200, group d", "99999, ''"})
    void onlyTheLastOfSeveralSuccessorsCanAlert(int lastStops, String expected) {
        deploy("a", 0, 900);
        deploy("b", 930, 990);
        deploy("c", 1020, 1080);
        deploy("d", 1110, lastStops);

        assertThat(story.runUntil(ofSeconds(2000)).changes()).hasSize(expected.isEmpty() ? 0 : 1);
        assertThat(String.join(";", alerts())).isEqualTo(expected);
    }

    @Test
    void aRollbackResolvesTheAlertOfTheSuccessor() {
        story.group("a", steady().stalledBetween(ofSeconds(900), ofSeconds(1500)))
                .members(second -> second <= 900 || second >= 1500 ? List.of(member("worker")) : List.of())
                .clientId("app");
        deploy("b", 930, 990);

        assertThat(story.runUntil(ofSeconds(2400)).changes())
                .containsExactly(criticalAt(ofSeconds(1140), GROUP_EMPTY), resolvedAt(ofSeconds(1590)));
    }

    @Test
    void aSuccessorMayCommitAsRarelyAsItsPredecessor() {
        story.group("a", catchingUpEvery(ofSeconds(300)).stoppingAt(ofSeconds(1800)))
                .withoutMembers()
                .clientId("app");
        story.group("a-0f8fad5b-d9cb-469f-a165-70867728950e", catchingUpEvery(ofSeconds(300)))
                .withoutMembers()
                .exists(second -> second >= 1830);

        assertThat(story.runUntil(ofSeconds(4200)).changes()).isEmpty();
    }

    /** Adds a group whose consumer has the default client id, and pushes as a user. */
    private Story.Consumers deployAs(String user, String group, long from, long to, LongUnaryOperator committed) {
        String clientId = "consumer-" + group + "-1";
        story.client(clientId)
                .as(user)
                .group(group, second -> group)
                .firstPushAt(ofSeconds(from + 10))
                .lastPushAt(ofSeconds(to));
        return story.group(group, second -> committed.applyAsLong(Math.min(second, to)))
                .exists(second -> second >= from)
                .members(second -> second <= to ? List.of(member(group)) : List.of())
                .clientId(clientId);
    }

    @ParameterizedTest
    @CsvSource({
        "pricing, pricing, pricing-green, 930, ''",
        "pricing, pricing, pricing-green, 615, ''",
        "pricing, pricing, pricing-green, 1185, ''",
        "pricing, pricing, pricing-green, 1200, group pricing-blue",
        "pricing, pricing, pricing-green, 570, group pricing-blue",
        "pricing, pricing, pricing-green, 0, group pricing-blue",
        "pricing, pricing, audit-blue, 930, group pricing-blue",
        "pricing, pricing, pricing-audit-green, 930, group pricing-blue",
        "pricing, pricing, pricing, 930, group pricing-blue",
        "pricing, audit, pricing-green, 930, group pricing-blue",
        "ANONYMOUS, ANONYMOUS, pricing-green, 930, group pricing-blue"
    })
    void withoutClientIdsAReplacementNeedsTheSamePrincipalASimilarNameAndTheRightTime(
            String oldUser, String user, String group, int from, String expected) {
        deployAs(oldUser, "pricing-blue", 0, 900, steady());
        deployAs(user, group, from, 9999, steady());
        story.runUntil(ofSeconds(1800));

        assertThat(String.join(";", alerts())).isEqualTo(expected);
    }

    @Test
    void aRenamedSuccessorAlertsInPlaceOfItsPredecessorEvenInAQuietTopic() throws IOException {
        LongUnaryOperator quiet = second -> second < 1500 ? 0 : 50;
        story.log("refunds", 0).end(quiet);
        deployAs("pricing", "pricing-blue", 0, 900, steady()).commits("refunds", 0, second -> 0);
        deployAs("pricing", "pricing-green", 930, 1800, steady()).commits("refunds", 0, quiet);
        story.runUntil(ofSeconds(990)).restartAt(ofSeconds(1005));

        assertThat(story.runUntil(ofSeconds(2100)).timeline()).isEqualTo("critical group-empty at 1950 s");
        assertThat(alerts()).containsExactly("group pricing-green");
    }

    @Test
    void aSimilarGroupWithOtherTopicsIsNoReplacement() {
        deployAs("pricing", "pricing-blue", 0, 900, steady());
        deployAs("pricing", "pricing-green", 930, 9999, steady()).commits("refunds", 0, steady());
        story.runUntil(ofSeconds(1800));

        assertThat(alerts()).containsExactly("group pricing-blue");
    }

    @Test
    void aSimilarGroupThatWasIdleOnAQuietTopicIsNoReplacement() {
        LongUnaryOperator written = second -> 10 * Math.max(0, second - 840);
        story.orders().end(written);
        deployAs("pricing", "pricing-eu", 0, 900, written);
        deployAs("pricing", "pricing-us", 0, 9999, written);
        story.runUntil(ofSeconds(1800));

        assertThat(alerts()).containsExactly("group pricing-eu");
    }
}
