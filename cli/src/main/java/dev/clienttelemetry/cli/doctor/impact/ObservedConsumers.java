/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Topic;
import dev.clienttelemetry.core.label.ApplicationId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link ObservedConsumer}s in each snapshot, and keeps their state until they are deleted or expire. Not
 * thread-safe.
 */
final class ObservedConsumers {
    /**
     * The maximum number of partitions per principal that are tracked by pushed positions, because pushes can be
     * forged.
     */
    private static final int MAX_PUSHED_PARTITIONS = 20_000;

    private static final List<String> CONSOLE_CONSUMERS = List.of("console-consumer", "console-share-consumer");

    /**
     * Kafka Streams consumes changelogs only while it restores state or maintains standby tasks, so its restore
     * consumer is ignored. The application's group shows whether it is running.
     */
    private static final String RESTORE_CONSUMER = "-restore-consumer";

    /** These two prefixes start the ids of consumers and their findings in state files, so they must not change. */
    static final String GROUP = "group ";

    static final String APPLICATION = "consumers of ";

    private final Map<String, ConsumerMemory> memories = new TreeMap<>();
    private Set<String> listedGroups = Set.of();

    ObservedConsumers(Map<String, SavedConsumer> saved) {
        saved.forEach((id, consumer) -> {
            if (id.startsWith(consumer.application() == null ? GROUP : APPLICATION)) {
                memories.put(id, ConsumerMemory.restore(consumer));
            }
        });
    }

    Map<String, ConsumerMemory> memories() {
        return memories;
    }

    List<ObservedConsumer> of(Examination examination) {
        Snapshot snapshot = examination.snapshot();
        memories.entrySet().removeIf(entry -> isGone(entry.getKey(), entry.getValue(), snapshot));
        listedGroups = snapshot.groupIds();
        List<ObservedConsumer> observed = new ArrayList<>();
        snapshot.groups()
                .values()
                .forEach(group -> examination.guard(GROUP + group.id(), () -> addGroup(examination, group, observed)));
        Map<ApplicationId, List<Instance>> consumers = examination.instances(ClientKind.CONSUMER).stream()
                .filter(instance -> !isConsoleConsumer(instance.clientId())
                        && !instance.clientId().endsWith(RESTORE_CONSUMER))
                .collect(Collectors.groupingBy(Instance::application, TreeMap::new, Collectors.toList()));
        Map<String, Integer> trackedPartitions = new HashMap<>();
        for (ConsumerMemory memory : memories.values()) {
            ApplicationId id = memory.application();
            if (id != null) {
                consumers.putIfAbsent(id, List.of());
                trackedPartitions.merge(id.principal(), memory.partitions().size(), Integer::sum);
            }
        }
        Set<ApplicationId> withGroups = observed.stream()
                .filter(consumer -> consumer.hasOffsets()
                        && consumer.partitions().stream().anyMatch(ConsumedPartition::isEstablished))
                .map(ObservedConsumer::application)
                .collect(Collectors.toSet());
        consumers.forEach((id, instances) -> examination.guard(
                subject(id),
                () -> addApplication(
                        examination, id, instances, withGroups.contains(id), trackedPartitions, observed)));
        return observed;
    }

    private boolean isGone(String id, ConsumerMemory memory, Snapshot snapshot) {
        if (memory.application() != null) {
            return snapshot.timeMs() - memory.lastPushMs() > Limits.EXPIRY_MS;
        }
        // After a restart, a group that is missing from an incomplete sample may still exist.
        String groupId = id.substring(GROUP.length());
        return !snapshot.groupIds().contains(groupId) && (listedGroups.contains(groupId) || isComplete(snapshot));
    }

    private static boolean isComplete(Snapshot snapshot) {
        return snapshot.coverage().admin().current() && !snapshot.coverage().readFailed();
    }

    private static boolean isConsoleConsumer(String name) {
        return CONSOLE_CONSUMERS.stream().anyMatch(name::startsWith);
    }

    private void addGroup(Examination examination, Group group, List<ObservedConsumer> observed) {
        String subject = GROUP + group.id();
        ConsumerMemory memory = memories.computeIfAbsent(subject, id -> new ConsumerMemory());
        if (!group.members().isEmpty()) {
            memory.setInteractive(group.members().stream().allMatch(member -> isConsoleConsumer(member.clientId())));
        }
        if (memory.isInteractive() || isConsoleConsumer(group.id())) {
            return;
        }
        List<Instance> instances = group.instanceIds().stream()
                .map(examination.snapshot().instances()::get)
                .filter(Objects::nonNull)
                .toList();
        Map<TopicPartition, GroupPartition> ofGroup = new HashMap<>();
        group.partitions().forEach(offsets -> ofGroup.put(offsets.id(), offsets));
        Map<String, Map<TopicPartition, Position>> byInstance = new HashMap<>();
        instances.forEach(instance -> byInstance.put(instance.id(), Position.of(instance, ofGroup)));
        Map<TopicPartition, Position> unassigned = Position.latest(
                instances.stream().filter(each -> each.partitions().isEmpty()).toList(), ofGroup);
        ObservedConsumer consumer = new ObservedConsumer(
                subject,
                subject,
                group.application(),
                Optional.of(group),
                instances,
                new ArrayList<>(),
                group.unknownPartitions());
        for (GroupPartition offsets : group.partitions()) {
            if (offsets.retired() && offsets.hidden()) {
                // The topic may have been deleted. Its memory is kept, so that a stall pages again if it returns.
                continue;
            }
            Member owner = offsets.owner();
            Map<TopicPartition, Position> positions =
                    owner == null ? unassigned : byInstance.getOrDefault(owner.instanceId(), Map.of());
            // The advice about a dropped topic remains until the topic's offsets are deleted.
            boolean dropped = memory.has(offsets.id())
                    && memory.topic(offsets.id().topic()).isHandedOver();
            // A topic with an open stall is not retired, although a new process has never seen its consumer.
            boolean expectsProgress = memory.has(offsets.id())
                    && memory.topic(offsets.id().topic()).expectsProgress();
            if (dropped || expectsProgress || !offsets.retired()) {
                add(
                        examination,
                        consumer,
                        memory,
                        offsets.log(),
                        offsets,
                        positions.get(offsets.id()),
                        offsets.current());
            }
        }
        if (group.current()) {
            memory.forget(
                    id -> !ofGroup.containsKey(id) && !group.unknownPartitions().contains(id));
        }
        observed.add(consumer);
    }

    private static void add(
            Examination examination,
            ObservedConsumer consumer,
            ConsumerMemory memory,
            Partition log,
            @Nullable GroupPartition offsets,
            @Nullable Position position,
            boolean current) {
        Scope scope = consumer.scope().withTopic(log.id().topic());
        if (!examination.settings().silences(null, scope)) {
            consumer.partitions()
                    .add(new ConsumedPartition(
                            new ConsumerOffsets(log, offsets, Optional.ofNullable(position), current),
                            memory.topic(log.id().topic()),
                            scope));
        }
    }

    private static String subject(ApplicationId id) {
        return APPLICATION + id.name();
    }

    /**
     * Adds the consumers of an application that have no committed offsets, as one {@link ObservedConsumer}.
     *
     * @param hasGroup whether the application also has a group that pages if it stops
     */
    private void addApplication(
            Examination examination,
            ApplicationId application,
            List<Instance> consumers,
            boolean hasGroup,
            Map<String, Integer> trackedPartitions,
            List<ObservedConsumer> observed) {
        Snapshot snapshot = examination.snapshot();
        String id = subject(application) + " as " + application.principal();
        List<Instance> instances = consumers.stream()
                .filter(each -> !mayHaveOffsets(each, snapshot))
                .toList();
        Map<TopicPartition, Position> positions = Position.latest(instances, Map.of());
        if (positions.isEmpty() && !memories.containsKey(id)) {
            return;
        }
        ConsumerMemory memory = memories.computeIfAbsent(id, key -> ConsumerMemory.of(application));
        instances.forEach(instance -> memory.pushed(instance.lastMs()));
        // If an application still pushes but no longer reports a partition, it has stopped consuming that partition or
        // has started to commit offsets for it.
        boolean isStillReporting = consumers.stream().anyMatch(Instance::isPushing);
        positions
                .values()
                .removeIf(each -> isStillReporting
                        && each.instance().state() == Instance.State.TERMINATED
                        && !hasOnlyJustEnded(each.instance(), snapshot));
        memory.forget(partition -> (isStillReporting && !positions.containsKey(partition))
                || (isComplete(snapshot) && !snapshot.topicNames().contains(partition.topic())));
        // If the whole application is down, its group reports that, and a second finding would page twice.
        boolean judged = snapshot.coverage().topic().current() && (isStillReporting || !hasGroup);
        ObservedConsumer consumer = new ObservedConsumer(
                id, subject(application), application, Optional.empty(), instances, new ArrayList<>(), new HashSet<>());
        Set<TopicPartition> partitions = new LinkedHashSet<>(memory.partitions());
        partitions.addAll(positions.keySet());
        for (TopicPartition partition : partitions) {
            Topic topic = snapshot.topics().get(partition.topic());
            Partition log = topic == null ? null : topic.partitions().get(partition.partition());
            if (log == null || log.end().isEmpty()) {
                consumer.unknownPartitions().add(partition);
            } else if (memory.has(partition)
                    || trackedPartitions.merge(application.principal(), 1, Integer::sum) <= MAX_PUSHED_PARTITIONS) {
                add(examination, consumer, memory, log, null, positions.get(partition), log.current() && judged);
            }
        }
        if (memory.topics().isEmpty()) {
            memories.remove(id);
        } else {
            observed.add(consumer);
        }
    }

    /** Returns whether an instance terminated so recently that its replacement may not have pushed yet. */
    private static boolean hasOnlyJustEnded(Instance instance, Snapshot snapshot) {
        return snapshot.timeMs() - instance.lastMs() < Limits.FIRST_PUSH_INTERVALS * instance.pushIntervalMs();
    }

    private static boolean mayHaveOffsets(Instance instance, Snapshot snapshot) {
        Group group = snapshot.groups().get(instance.groupId());
        return group == null
                ? snapshot.groupIds().contains(instance.groupId())
                : !group.unknownPartitions().isEmpty()
                        || group.partitions().stream()
                                .anyMatch(each -> !each.committed().isEmpty());
    }
}
