/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.FindingChange.criticalAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.resolvedAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.finding.Rule.GROUP_EMPTY;
import static dev.clienttelemetry.cli.finding.Rule.PARTITION_STUCK;
import static java.time.Duration.ofSeconds;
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
        story.client("cache").position(steady().stalledBetween(ofSeconds(900), ofSeconds(1800)));

        assertThat(story.runUntil(ofSeconds(1500)).finding())
                .extracting(
                        Finding::severity, Finding::subject, Finding::principal, Finding::offset, Finding::clientIds)
                .containsExactly(Severity.CRITICAL, "consumers of cache", "User:ANONYMOUS", 9000L, List.of("cache"));
        assertThat(story.runUntil(ofSeconds(2100)).changes())
                .containsExactly(criticalAt(ofSeconds(1065), PARTITION_STUCK), resolvedAt(ofSeconds(1920)));
    }

    @Test
    void aConsumerThatClosesWithoutASuccessorAlertsForADay() {
        story.client("flink").position(steady().stoppingAt(ofSeconds(900))).closesAt(ofSeconds(900));

        assertThat(story.runUntil(ofSeconds(1500)).changes()).containsExactly(criticalAt(ofSeconds(1140), GROUP_EMPTY));
        assertThat(story.finding().remedy()).contains("expires after a day");
        assertThat(story.examinedEvery(ofSeconds(3570))
                        .runUntil(ofSeconds(83_700))
                        .examinedEvery(ofSeconds(15))
                        .runUntil(ofSeconds(87_200))
                        .verdicts())
                .isEqualTo("critical group-empty");
        assertThat(story.runUntil(ofSeconds(87_500)).verdicts()).isEmpty();
    }

    @Test
    void aReplacementInstanceCountsAsADeployment() {
        story.client("flink").position(steady().stoppingAt(ofSeconds(900))).closesAt(ofSeconds(900));
        story.client("flink").position(steady()).firstPushAt(ofSeconds(1080));

        assertThat(story.runUntil(ofSeconds(2400)).changes()).isEmpty();
    }

    @Test
    void pushesThatEndWithoutATerminatingPushRaiseAWarningWithBothExplanations() {
        story.client("spark").position(steady()).lastPushAt(ofSeconds(900));

        assertThat(story.runUntil(ofSeconds(4000)).changes())
                .containsExactly(warningAt(ofSeconds(1020), PARTITION_STUCK));
        assertThat(story.finding().evidence()).contains("Either the application or only its telemetry has stopped");
    }

    @Test
    void aShortRunIsNotReported() {
        story.client("tool").position(steady().stoppingAt(ofSeconds(300))).closesAt(ofSeconds(300));

        assertThat(story.runUntil(ofSeconds(2000)).changes()).isEmpty();
        assertThat(story.findings()).isEmpty();
    }

    @Test
    void anApplicationThatStillPushesMayStopConsumingAPartition() {
        story.client("app").position(steady().stoppingAt(ofSeconds(900))).closesAt(ofSeconds(900));
        story.client("app");

        assertThat(story.runUntil(ofSeconds(2400)).changes()).isEmpty();
    }

    @Test
    void theFurthestConsumerOfAPartitionCounts() {
        story.client("cache").position(steady().stoppingAt(ofSeconds(900)));
        story.client("cache").position(steady()).firstPushAt(ofSeconds(10));

        assertThat(story.runUntil(ofSeconds(2400)).changes()).isEmpty();
    }

    @Test
    void aConsumerThatFallsBehindIsAWarning() {
        story.client("spark")
                .position(second -> second < 900 ? 10 * second : 8100 + second)
                .pushesEvery(ofSeconds(120));

        assertThat(story.runUntil(ofSeconds(1500)).verdicts()).isEqualTo("warning lag-grows");
    }

    @Test
    void anotherPrincipalCanNeitherResolveAFindingNorCauseAAlert() {
        story.group("stuck", steady().stoppingAt(ofSeconds(900))).leavesAt(ofSeconds(900));
        story.group("new", steady().stoppingAt(ofSeconds(60))).leavesAt(ofSeconds(60));
        story.client("x").as("stranger").group("stuck", second -> "forged").position(steady());
        story.client("y").as("stranger").group("new", second -> "forged").hangsAt(ofSeconds(60));

        story.runUntil(ofSeconds(1500));

        assertThat(story.findings())
                .extracting(Finding::id, Finding::severity)
                .containsExactly(tuple("group stuck", Severity.CRITICAL), tuple("group new", Severity.WARNING));
    }

    @Test
    void aVerifiedConsumerThatIsIdleAtTheEndMayHaveSkippedAbortedRecords() {
        story.orders().end(steady().stoppingAt(ofSeconds(930)));
        story.group("billing", steady().stoppingAt(ofSeconds(900)));
        story.pushingMember("billing").position(steady().stoppingAt(ofSeconds(930)));

        assertThat(story.runUntil(ofSeconds(2000)).changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"60, 1425", "300, 1665"})
    void aSinkThatAdvancesWithoutCommitsAlertsOnlyWhenItsPositionStops(int interval, int alert) {
        story.group("billing", catchingUpEvery(ofSeconds(135)).stoppingAt(ofSeconds(810)));
        story.pushingMember("billing")
                .position(second -> 10 * Math.min(second, 1230) - 5)
                .pushesEvery(ofSeconds(interval));

        assertThat(story.runUntil(ofSeconds(2000)).changes())
                .last()
                .isEqualTo(criticalAt(ofSeconds(alert), PARTITION_STUCK));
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
        story.group("shop", steady().stoppingAt(ofSeconds(900))).leavesAt(ofSeconds(900));
        for (Story.Client client : List.of(
                story.pushingMember("shop").position(steady().stoppingAt(ofSeconds(900))),
                story.client(clientId)
                        .with(Signal.LEAD, steady().stoppingAt(ofSeconds(900))::applyAsLong, CHANGELOG))) {
            if (closes) {
                client.closesAt(ofSeconds(900));
            } else {
                client.lastPushAt(ofSeconds(900));
            }
        }

        assertThat(story.runUntil(ofSeconds(2400)).changes()).containsExactly(criticalAt(ofSeconds(1050), GROUP_EMPTY));
    }

    @ParameterizedTest
    @CsvSource({"shop-StreamThread-1-restore-consumer, ''", "shop-global-consumer, critical partition-stuck"})
    void aRunningApplicationMayLeaveItsChangelogUnreadButNotItsOtherTopics(String clientId, String expected) {
        story.log("changelog", 0);
        story.group("shop", steady());
        story.pushingMember("shop").position(steady());
        story.client(clientId).with(Signal.LEAD, steady().stoppingAt(ofSeconds(900))::applyAsLong, CHANGELOG);

        assertThat(story.runUntil(ofSeconds(1500)).verdicts()).isEqualTo(expected);
    }

    @Test
    void theGroupOfAnotherPrincipalDoesNotReportForAnApplication() {
        story.group("cache", steady());
        story.pushingMember("cache").as("stranger");
        story.client("cache").position(steady().stoppingAt(ofSeconds(900))).closesAt(ofSeconds(900));

        assertThat(story.runUntil(ofSeconds(1500)).verdicts()).isEqualTo("critical group-empty");
    }
}
