/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Coverage;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Follows the pauses of all readers through successive snapshots, and judges each partition. For one thread. */
public final class Impacts {
    private final ObservedConsumers readers;
    private Map<String, ObservedConsumer> current = Map.of();

    /** Starts with the result of an earlier {@link #save()}, or with none. */
    public Impacts(Map<String, SavedConsumer> saved) {
        readers = new ObservedConsumers(saved);
    }

    /** Returns the state to save. An inactive group has nothing to remember. */
    public Map<String, SavedConsumer> save() {
        Map<String, SavedConsumer> memories = new TreeMap<>();
        readers.memories().forEach((id, memory) -> memories.put(id, memory.save()));
        current.values().stream()
                .filter(reader -> reader.isDead()
                        && reader.partitions().stream().noneMatch(each -> each.wasActive() || each.isEstablished()))
                .forEach(reader -> memories.remove(reader.id()));
        return memories;
    }

    /**
     * Returns the consumers of a snapshot, with a verdict for each partition.
     *
     * @param open returns the open finding with an id
     */
    public Collection<ObservedConsumer> assess(Examination examination, Function<String, Optional<Finding>> open) {
        List<ObservedConsumer> all = readers.of(examination);
        Coverage.SourceState admin = examination.snapshot().coverage().admin();
        // A sample that is only late shows no outage, so it must not interrupt the time without progress.
        if (admin.current() || admin.failure() != null) {
            all.forEach(reader -> examination.guard(reader.subject(), () -> update(examination.snapshot(), reader)));
        }
        Stalls stalls = new Stalls(examination);
        Takeovers takeovers = new Takeovers(all);
        all.forEach(reader -> examination.guard(reader.subject(), () -> reader.partitions().stream()
                .filter(stalls::isAbandoned)
                .forEach(partition -> takeovers.examine(reader, partition))));
        current = new LinkedHashMap<>();
        for (ObservedConsumer reader : all) {
            examination.guard(reader.subject(), () -> {
                reader.partitions().forEach(partition -> partition.judge(stalls.judge(reader, partition)));
                reader.partitions().forEach(stalls::remember);
                for (List<ConsumedPartition> partitions : reader.byConsumer()) {
                    Backlogs backlogs = new Backlogs(examination, partitions, open.apply(reader.id()));
                    backlogs.noteCommits();
                    backlogs.judge();
                }
                current.put(reader.id(), reader);
            });
        }
        return current.values();
    }

    private static void update(Snapshot snapshot, ObservedConsumer reader) {
        Map<String, Long> oldestReadMs = new HashMap<>();
        reader.byTopic().forEach((topic, partitions) -> {
            List<ConsumerOffsets> offsets =
                    partitions.stream().map(ConsumedPartition::offsets).toList();
            for (ConsumerOffsets moved : partitions.get(0).memory().update(offsets, reader.membership(topic))) {
                oldestReadMs.merge(moved.consumerId(), moved.ageMs(moved.sampledOffset() - 1), Math::max);
            }
        });
        for (ConsumedPartition each : reader.partitions()) {
            each.pause().queueBehind(oldestReadMs.getOrDefault(each.consumerId(), -1L));
            if (each.isCurrent() && RetentionRisk.appliesTo(snapshot, each)) {
                each.memory().lostRecords().update(each.offsets());
            }
        }
    }

    /** Returns whether a finding reports the harm of a reader. */
    public static boolean isAboutConsumer(Finding finding) {
        return finding.id().startsWith(ObservedConsumers.GROUP)
                || finding.id().startsWith(ObservedConsumers.APPLICATION);
    }

    /** Returns whether the reader of a finding is remembered, so neither deleted nor expired. */
    public boolean remembers(Finding finding) {
        return readers.memories().containsKey(finding.id());
    }

    /** Returns whether the last snapshot shows that the reader of a finding has got past it. */
    public boolean showsRecovery(Finding finding) {
        ObservedConsumer reader = current.get(finding.id());
        if (reader == null) {
            return Optional.ofNullable(readers.memories().get(finding.id()))
                    .filter(ConsumerMemory::isInteractive)
                    .isPresent();
        }
        ConsumerMemory memory = readers.memories().get(finding.id());
        if (!reader.group().map(Group::current).orElse(true)
                || reader.unreadable()
                        .anyMatch(id -> isAbout(finding, id) || (memory != null && memory.isStalled(id)))) {
            return false;
        }
        // A partition that is neither unreadable nor present has been deleted or given up.
        return reader.partitions().stream()
                .filter(each -> isAbout(finding, each.id()))
                .allMatch(each -> !each.hasLag()
                        || each.isAdvancingWithoutCommits()
                        || each.memory().isHandedOver()
                        || hasProgressed(each, finding));
    }

    private static boolean isAbout(Finding finding, TopicPartition id) {
        return id.topic().equals(finding.topic()) && Objects.equals(id.partition(), finding.partition());
    }

    /** A warning ends only if the trend of the lag is known again, for example after a restart. */
    private static boolean hasProgressed(ConsumedPartition partition, Finding finding) {
        return !Objects.equals((long) partition.offset(), finding.offset())
                && (finding.severity() == Severity.CRITICAL
                        || partition.verdict().impact() != Impact.UNKNOWN);
    }

    /** Returns the topics that a deployment has removed from a group which still has other topics, by group id. */
    public Map<String, Set<String>> droppedTopics() {
        Map<String, Set<String>> byGroup = new HashMap<>();
        readers.memories().forEach((id, memory) -> {
            Set<String> dropped = new HashSet<>();
            memory.topics().forEach((name, topic) -> {
                if (topic.isHandedOver() && !topic.hasActiveConsumer()) {
                    dropped.add(name);
                }
            });
            if (id.startsWith(ObservedConsumers.GROUP)
                    && !dropped.isEmpty()
                    && dropped.size() < memory.topics().size()) {
                byGroup.put(id.substring(ObservedConsumers.GROUP.length()), dropped);
            }
        });
        return byGroup;
    }

    /** Returns the groups from which further progress is expected, however long they rest. */
    public Stream<String> establishedGroups() {
        return readers.memories().entrySet().stream()
                .filter(entry -> entry.getValue().application() == null
                        && !entry.getValue().isInteractive()
                        && entry.getValue().isEstablished())
                .map(entry -> entry.getKey().substring(ObservedConsumers.GROUP.length()));
    }
}
