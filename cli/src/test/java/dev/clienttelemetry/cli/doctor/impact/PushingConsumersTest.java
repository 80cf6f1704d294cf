/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.pausing;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PushingConsumersTest {
    private static final String[] CHANGELOG = {"topic", "changelog", "partition", "0"};

    private final Story story = new Story();

    @Test
    void aConsumerWithoutOffsetsIsJudgedByItsPosition() {
        story.client("cache").position(pausing(900, 1800));

        assertThat(story.to(1500).finding())
                .extracting(
                        Finding::severity, Finding::subject, Finding::principal, Finding::offset, Finding::clientIds)
                .containsExactly(Severity.CRITICAL, "consumers of cache", "User:ANONYMOUS", 9000L, List.of("cache"));
        assertThat(story.to(2100).changes()).containsExactly("1065 critical partition-stuck", "1920 resolved");
    }

    @Test
    void aConsumerThatClosesWithoutASuccessorAlertsForADay() {
        story.client("flink").position(until(900)).closesAt(900);

        assertThat(story.to(1500).changes()).containsExactly("1140 critical group-empty");
        assertThat(story.finding().remedy()).contains("expires after a day");
        assertThat(story.step(3570).to(83_700).step(15).to(87_200).verdicts()).isEqualTo("critical group-empty");
        assertThat(story.to(87_500).verdicts()).isEmpty();
    }

    @Test
    void aReplacementInstanceCountsAsADeployment() {
        story.client("flink").position(until(900)).closesAt(900);
        story.client("flink").position(until(NEVER)).pushes(1080, NEVER, 60);

        assertThat(story.to(2400).changes()).isEmpty();
    }

    @Test
    void pushesThatEndWithoutATerminatingPushRaiseAWarningWithBothExplanations() {
        story.client("spark").position(until(NEVER)).pushes(30, 900, 60);

        assertThat(story.to(4000).changes()).containsExactly("1020 warning partition-stuck");
        assertThat(story.finding().evidence()).contains("Either the application or only its telemetry has stopped");
    }

    @Test
    void aShortRunIsNotReported() {
        story.client("tool").position(until(300)).closesAt(300);

        assertThat(story.to(2000).changes()).isEmpty();
        assertThat(story.findings()).isEmpty();
    }

    @Test
    void anApplicationThatStillPushesMayStopConsumingAPartition() {
        story.client("app").position(until(900)).closesAt(900);
        story.client("app");

        assertThat(story.to(2400).changes()).isEmpty();
    }

    @Test
    void theFurthestConsumerOfAPartitionCounts() {
        story.client("cache").position(until(900));
        story.client("cache").position(until(NEVER)).pushes(10, NEVER, 60);

        assertThat(story.to(2400).changes()).isEmpty();
    }

    @Test
    void aConsumerThatFallsBehindIsAWarning() {
        story.client("spark")
                .position(second -> second < 900 ? 10 * second : 8100 + second)
                .pushes(30, NEVER, 120);

        assertThat(story.to(1500).verdicts()).isEqualTo("warning lag-grows");
    }

    @Test
    void anotherPrincipalCanNeitherResolveAFindingNorCauseAAlert() {
        story.group("stuck", until(900)).leavesAt(900);
        story.group("new", until(60)).leavesAt(60);
        story.client("x").as("stranger").group("stuck", second -> "forged").position(until(NEVER));
        story.client("y").as("stranger").group("new", second -> "forged").hangsAt(60);

        story.to(1500);

        assertThat(story.findings())
                .extracting(Finding::id, Finding::severity)
                .containsExactly(tuple("group stuck", Severity.CRITICAL), tuple("group new", Severity.WARNING));
    }

    @Test
    void aVerifiedConsumerThatIsIdleAtTheEndMayHaveSkippedAbortedRecords() {
        story.orders().end(until(930));
        story.group("billing", until(900));
        story.member("billing").position(until(930));

        assertThat(story.to(2000).changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"60, 1425", "300, 1665"})
    void aVerifiedConsumerThatAdvancesWithoutCommitsAlertsOnlyWhenItsPositionStops(int interval, int alert) {
        story.group("billing", until(900));
        story.member("billing")
                .position(second -> 10 * Math.min(second, 1230) - 5)
                .pushes(30, NEVER, interval);

        assertThat(story.to(2000).changes()).last().isEqualTo(alert + " critical partition-stuck");
    }

    @ParameterizedTest
    @CsvSource({
        "shop-StreamThread-1-restore-consumer, true",
        "shop-StreamThread-1-restore-consumer, false",
        "shop-global-consumer, true",
        "shop-global-consumer, false"
    })
    void aStoppedApplicationAlertsOnlyThroughItsGroup(String clientId, boolean closes) {
        story.log("changelog", 0);
        story.group("shop", until(900)).leavesAt(900);
        for (Story.Client client : List.of(
                story.member("shop").position(until(900)),
                story.client(clientId).with(Signal.LEAD, until(900)::applyAsLong, CHANGELOG))) {
            if (closes) {
                client.closesAt(900);
            } else {
                client.pushes(30, 900, 60);
            }
        }

        assertThat(story.to(2400).changes()).containsExactly("1050 critical group-empty");
    }

    @ParameterizedTest
    @CsvSource({"shop-StreamThread-1-restore-consumer, ''", "shop-global-consumer, critical partition-stuck"})
    void aRunningApplicationMayLeaveItsChangelogUnreadButNotItsOtherTopics(String clientId, String expected) {
        story.log("changelog", 0);
        story.group("shop", until(NEVER));
        story.member("shop").position(until(NEVER));
        story.client(clientId).with(Signal.LEAD, until(900)::applyAsLong, CHANGELOG);

        assertThat(story.to(1500).verdicts()).isEqualTo(expected);
    }

    @Test
    void theGroupOfAnotherPrincipalDoesNotReportForAnApplication() {
        story.group("cache", until(NEVER));
        story.member("cache").as("stranger");
        story.client("cache").position(until(900)).closesAt(900);

        assertThat(story.to(1500).verdicts()).isEqualTo("critical group-empty");
    }
}
