/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Reports the partitions that have no leader, grouped by the broker of their first replica. Pushes are ignored, because
 * any client can push any topic name. A producer whose records fail gets its own finding.
 */
final class OfflinePartitions implements Check {
    /** A partition without a leader is critical after this time, which a restart of its broker may take. */
    private static final long OFFLINE_MS = 3 * Limits.MINUTE_MS;

    @Override
    public void examine(Examination examination) {
        if (!examination.snapshot().coverage().admin().current()) {
            return;
        }
        Map<String, List<TopicPartition>> bySubject = new HashMap<>();
        for (Topic topic : examination.snapshot().topics().values()) {
            Scope scope = Scope.CLUSTER.withTopic(topic.name());
            for (Partition each : topic.partitions().values()) {
                if (each.leader() < 0 && examination.shows(Rule.PARTITION_OFFLINE, scope)) {
                    List<Integer> replicas = each.replicas();
                    String subject = replicas.isEmpty() ? "cluster" : "broker " + replicas.get(0);
                    bySubject.computeIfAbsent(subject, key -> new ArrayList<>()).add(each.id());
                }
            }
        }
        bySubject.forEach((subject, ids) -> examination.guard(subject, () -> report(examination, subject, ids)));
    }

    private static void report(Examination examination, String subject, List<TopicPartition> ids) {
        List<String> topics = ids.stream().map(TopicPartition::topic).distinct().toList();
        FindingBuilder finding = examination
                .report(Rule.PARTITION_OFFLINE, Severity.WARNING, subject)
                .pendingFor(OFFLINE_MS)
                .at(ids.get(0), Double.NaN)
                .evidence("Clients cannot produce to or consume from " + HumanFormat.list(ids) + ".")
                .remedy("Start a broker that has an in-sync replica; 'kafka-topics.sh --describe"
                        + " --unavailable-partitions' lists the affected partitions. If no such broker"
                        + " can be recovered, an unclean leader election restores them, but loses records.");
        topics.stream()
                .flatMap(topic -> examination.activeGroups(topic).stream())
                .filter(group -> examination.shows(Rule.PARTITION_OFFLINE, Scope.of(group)))
                .forEach(group -> finding.atLeast(Severity.CRITICAL)
                        .affects(group)
                        .consequence("Group " + group.id() + " is blocked."));
    }
}
