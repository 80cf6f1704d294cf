/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OfflinePartitionsTest {
    private static final TopicSample ORDERS = Scene.topic("orders", PartitionSample.unread(0, -1, List.of(3, 1)));
    private static final TopicSample OTHER = Scene.topic("other", 0);

    private final Scene scene = new Scene();

    @Test
    void unusedPartitionsAreOneWarningForEachBroker() {
        TopicSample stock = Scene.topic(
                "stock",
                PartitionSample.unread(0, -1, List.of(3)),
                PartitionSample.unread(1, -1, List.of(4)),
                PartitionSample.unread(2, 0, List.of(0)),
                PartitionSample.unread(3, -1, List.of()));
        scene.sample(0, List.of(ORDERS, stock, OTHER), List.of(Scene.group("billing", "other", 0, "m")));
        scene.client("elsewhere").pushes(1, "TOPIC_RECORDS_SENT@other=1");
        scene.client("closed").closing().pushes(1, "TOPIC_RECORDS_SENT@orders=1");

        assertThat(scene.findings(0))
                .extracting(each -> each.severity() + " " + each.subject() + ": " + each.evidence())
                .containsExactly(
                        "warning broker 3: Clients cannot produce to or consume from orders-0, stock-0.",
                        "warning broker 4: Clients cannot produce to or consume from stock-1.",
                        "warning cluster: Clients cannot produce to or consume from stock-3.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBlockedGroupIsCriticalAfterThreeMinutes(boolean hadALeader) {
        List<GroupSample> groups = List.of(Scene.group("billing", "orders", 0, "m"));
        scene.sample(0, List.of(hadALeader ? Scene.topic("orders", 0) : ORDERS), groups);
        scene.sample(5, List.of(ORDERS), groups);

        Finding finding = scene.only(5);

        assertThat(finding)
                .extracting(
                        Finding::severity, Finding::topic, Finding::partition, Finding::groupIds, Finding::consequences)
                .containsExactly(
                        Severity.CRITICAL, "orders", 0, List.of("billing"), List.of("Group billing is blocked."));
        assertThat(finding.remedy()).contains("in-sync replica");
        assertThat(scene.reports(5).get(0).pendingMs()).isEqualTo(180_000);
    }

    @Test
    void aPushCannotMakeItCritical() {
        scene.sample(0, List.of(ORDERS), List.of());
        scene.client("checkout").as("mallory").pushes(1, "TOPIC_RECORDS_SENT@orders=1");

        assertThat(scene.verdicts(0)).isEqualTo("warning partition-offline");
        assertThat(scene.only(0).clientIds()).isEmpty();
    }

    @Test
    void anInactiveGroupIsNotBlocked() {
        List<GroupSample> groups = List.of(Scene.group("billing", "orders", 0));
        scene.sample(0, List.of(Scene.topic("orders", 9)), groups);
        scene.sample(4000, List.of(ORDERS), groups);

        assertThat(scene.verdicts(4000)).isEqualTo("warning partition-offline");
    }

    @ParameterizedTest
    @CsvSource({"group: a, b c", "topic: orders, c"})
    void aSilenceDoesNotHideOtherAffectedGroups(String silence, String groups) {
        scene.rules("silence: [{" + silence + "}]");
        scene.sample(
                0,
                List.of(ORDERS, Scene.topic("stock", PartitionSample.unread(0, -1, List.of(3)))),
                List.of(
                        Scene.group("a", "orders", 0, "m"),
                        Scene.group("b", "orders", 0, "m"),
                        Scene.group("c", "stock", 0, "m")));

        assertThat(scene.only(0).groupIds()).containsExactly(groups.split(" "));
    }

    @Test
    void staleLeadersAreNotJudged() {
        scene.sample(0, List.of(ORDERS), List.of());
        scene.add(ClusterSample.failed(Scene.ms(5), new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "No answer.")));

        assertThat(scene.verdicts(5)).isEmpty();
    }
}
