/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the metrics from which the dashboards take an application's status, lag and rate. */
class VerdictMetricsTest {
    private final Story story = new Story();

    @Test
    void aReplacedGroupIsRetiredAndItsApplicationIsHealthy() {
        story.group("blue", steady().stoppingAt(ofSeconds(900)))
                .clientId("billing")
                .leavesAt(ofSeconds(900));
        story.group("green", steady()).clientId("billing").exists(second -> second > 900);

        story.runUntil(ofSeconds(1080));

        assertThat(retired()).containsOnly(entry("blue", 1.0), entry("green", 0.0));
        assertThat(severities()).containsOnly(entry("billing", 0.0));
        assertThat(values("group.lag.records", "group_id")).containsEntry("blue", 1800.0);
    }

    @Test
    void groupsOfToolsAreRetiredAndHaveNoVerdict() {
        story.group("never-seen", second -> 5).withoutMembers();
        story.group("debug", steady().stoppingAt(ofSeconds(900)))
                .clientId("console-consumer")
                .leavesAt(ofSeconds(900));

        story.runUntil(ofSeconds(990));

        assertThat(retired()).containsOnly(entry("never-seen", 1.0), entry("debug", 1.0));
        assertThat(severities()).isEmpty();
    }

    @Test
    void aGroupThatHasDiedCountsBeforeAndAfterItsAlert() {
        story.group("billing", steady().stoppingAt(ofSeconds(900))).leavesAt(ofSeconds(900));

        for (int second = 0; second < 6000; second += 15) {
            story.runUntil(ofSeconds(second));
            assertThat(retired()).containsOnly(entry("billing", 0.0));
        }
        assertThat(severities()).containsOnly(entry("billing", 2.0));
    }

    @Test
    void aGroupWithAnAlertCountsEvenIfItWasNeverSeenRunning() {
        story.rules("overrides: [{topic: orders, max-lag: 1m}]")
                .group("billing", second -> 5)
                .withoutMembers();

        story.runUntil(ofSeconds(300));

        assertThat(retired()).containsOnly(entry("billing", 0.0));
        assertThat(severities()).containsOnly(entry("billing", 2.0));
    }

    @Test
    void aGroupWithoutMembersCountsWhileItCommitsOrPushes() {
        story.group("committing", steady()).withoutMembers();
        story.group("pushing", second -> 5).withoutMembers();
        story.pushingMember("pushing");

        story.runUntil(ofSeconds(120));

        assertThat(retired()).containsOnly(entry("committing", 0.0), entry("pushing", 0.0));
    }

    @Test
    void theRateOfCommittedOffsetsIsSummedByTopicAndIsUnknownAfterARewind() {
        story.group("billing", second -> 4 * second)
                .commits("orders", 1, second -> 6 * second)
                .commits("orders", 2, second -> -1)
                .commits("refunds", 0, second -> second < 290 ? 10 * second : 0);

        story.runUntil(ofSeconds(300));

        assertThat(values("group.committed.offsets_per_second", "topic")).containsOnly(entry("orders", 10.0));
    }

    @Test
    void groupsHaveTheirSeriesAgainFiveMinutesAfterATopicWasDeletedWithItsAcl() {
        story.hidden("legacy", second -> second >= 900);
        story.group("subscribing", steady())
                .commits("legacy", 0, steady())
                .members(second ->
                        List.of(second < 900 ? member("old") : member("new").assigned("orders", 0)));
        story.group("assigning", steady()).commits("legacy", 0, steady()).withoutMembers();

        story.runUntil(ofSeconds(1200));

        for (String name : List.of("lag.records", "lag.seconds", "stall.seconds", "committed.offsets_per_second")) {
            assertThat(values("group." + name, "group_id")).as(name).containsOnlyKeys("subscribing", "assigning");
        }
    }

    private Map<String, Double> retired() {
        return values("group.retired", "group_id");
    }

    private Map<String, Double> severities() {
        return values("application.severity", "client_application");
    }

    private Map<String, Double> values(String name, String label) {
        Snapshot fleet = story.snapshot();
        MetricPoints points = new MetricPoints(
                fleet, story.diagnosis(), fleet.coverage(), true, 0, URI.create("http://console/"), false);
        return Metric.ALL.stream()
                .filter(metric -> metric.name().equals("client_metrics." + name))
                .flatMap(metric -> metric.points(points))
                .collect(Collectors.toMap(point -> point.labels().get(label).toString(), Point::value));
    }
}
