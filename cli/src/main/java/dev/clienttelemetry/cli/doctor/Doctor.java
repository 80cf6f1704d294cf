/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupType;

/** Applies all rules to a snapshot. Stateless and thread-safe. */
public final class Doctor {
    private final RuleSettings settings;

    public Doctor(RuleSettings settings) {
        this.settings = settings;
    }

    /** Returns whether a snapshot has a group, or an instance with the two pushes that a rate needs. */
    public static boolean canExamine(Snapshot snapshot) {
        return snapshot.groups().values().stream()
                        .anyMatch(group -> !group.members().isEmpty()
                                || !group.partitions().isEmpty())
                || snapshot.instances().values().stream()
                        .anyMatch(instance -> instance.pushes().size() > 1);
    }

    /** Returns the findings of a snapshot, and what the snapshot cannot decide. */
    public Diagnosis examine(Snapshot snapshot) {
        Examination examination = new Examination(snapshot, settings);
        Map<String, List<Instance>> consumers =
                examination.instances(ClientKind.CONSUMER).stream().collect(Collectors.groupingBy(Instance::groupId));
        OpenTransactions transactions = new OpenTransactions(examination);
        for (Group group : snapshot.groups().values()) {
            GroupProgress progress =
                    new GroupProgress(examination, group, consumers.getOrDefault(group.id(), List.of()));
            transactions.addVictims(progress);
            GroupRules.examine(examination, progress);
        }
        UngroupedConsumers.examine(examination);
        SendRules.examine(examination);
        examination.quotas().examineProducers(examination);
        ProducerLifecycle.examine(examination);
        SlowBrokers.examine(examination);
        ClientRules.examine(examination);
        return new Diagnosis(examination.findings(), notChecked(snapshot), examination.suspects());
    }

    private static List<String> notChecked(Snapshot snapshot) {
        List<String> notes = new ArrayList<>();
        snapshot.coverage().gaps().forEach(gap -> notes.add(gap.message()));
        List<Instance> active = snapshot.instances().values().stream()
                .filter(Instance::isActive)
                .toList();
        note(
                notes,
                "Only offsets and membership are known for members that do not push, in the groups",
                snapshot.groups().values().stream()
                        .filter(group -> group.members().stream().anyMatch(member -> member.instanceId() == null))
                        .map(Group::id));
        note(
                notes,
                "Rates and errors are unknown for clients that have pushed only once",
                active.stream().filter(instance -> instance.pushes().size() < 2).map(Instance::clientId));
        note(
                notes,
                "Send errors are unknown for producers that push no error count, such as librdkafka",
                active.stream()
                        .filter(instance -> instance.is(ClientKind.PRODUCER)
                                && instance.series(Signal.RECORD_ERRORS).isEmpty())
                        .map(Instance::clientId));
        note(
                notes,
                "Lag is unknown for share groups",
                snapshot.groups().values().stream()
                        .filter(group -> group.type() == GroupType.SHARE)
                        .map(Group::id));
        return List.copyOf(notes);
    }

    private static void note(List<String> notes, String text, Stream<String> names) {
        List<String> distinct = names.distinct().sorted().toList();
        if (!distinct.isEmpty()) {
            notes.add(text + ": " + Words.list(distinct) + ".");
        }
    }
}
