/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.TopicSignals;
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

/**
 * Tracks the progress of all consumers across successive snapshots, and judges each of their partitions. Not
 * thread-safe.
 */
public final class Impacts {
    private final ObservedConsumers consumers;
    private Map<String, ObservedConsumer> current = Map.of();
    private Map<String, List<TopicSignals>> signals = Map.of();

    /** Continues from the result of an earlier {@link #save()}, or starts without any state if the map is empty. */
    public Impacts(Map<String, SavedConsumer> saved) {
        consumers = new ObservedConsumers(saved);
    }

    /**
     * Returns the state to save, by consumer id. Inactive groups are omitted unless something was learned about them.
     */
    public Map<String, SavedConsumer> save() {
        Map<String, SavedConsumer> memories = new TreeMap<>();
        consumers.memories().forEach((id, memory) -> memories.put(id, memory.save()));
        current.values().stream()
                .filter(consumer -> consumer.isInactive()
                        && consumer.partitions().stream().noneMatch(each -> each.wasActive() || each.isEstablished()))
                .forEach(consumer -> memories.remove(consumer.id()));
        return memories;
    }

    /**
     * Learns from a snapshot and returns its consumers, with a verdict for each partition.
     *
     * @param open looks up an open finding by its id
     */
    public Collection<ObservedConsumer> assess(Examination examination, Function<String, Optional<Finding>> open) {
        List<ObservedConsumer> all = consumers.of(examination);
        Coverage.SourceState admin = examination.snapshot().coverage().admin();
        // A sample that is merely late does not indicate an outage, so it must not interrupt the time without progress.
        if (admin.current() || admin.failure() != null) {
            all.forEach(
                    consumer -> examination.guard(consumer.subject(), () -> update(examination.snapshot(), consumer)));
        }
        StallDetector stalls = new StallDetector(examination);
        Takeovers takeovers = new Takeovers(all);
        all.forEach(consumer -> examination.guard(consumer.subject(), () -> consumer.partitions().stream()
                .filter(stalls::isAbandoned)
                .forEach(partition -> takeovers.examine(consumer, partition))));
        current = new LinkedHashMap<>();
        signals = new HashMap<>();
        for (ObservedConsumer consumer : all) {
            examination.guard(consumer.subject(), () -> {
                consumer.partitions().forEach(partition -> partition.judge(stalls.judge(consumer, partition)));
                consumer.partitions().forEach(stalls::remember);
                List<TopicSignals> topics = consumer.byTopic().values().stream()
                        .map(topic -> new BacklogDetector(examination, consumer, topic, open.apply(consumer.id()))
                                .judge(stalls))
                        .toList();
                consumer.group().ifPresent(group -> signals.put(group.id(), topics));
                current.put(consumer.id(), consumer);
            });
        }
        return current.values();
    }

    /** Returns the signals and limits of the last snapshot, by group id. Later snapshots do not change the result. */
    public Map<String, List<TopicSignals>> signals() {
        return signals;
    }

    private static void update(Snapshot snapshot, ObservedConsumer consumer) {
        Map<String, Long> oldestReadMs = new HashMap<>();
        consumer.byTopic().forEach((topic, partitions) -> {
            List<ConsumerOffsets> offsets =
                    partitions.stream().map(ConsumedPartition::offsets).toList();
            TopicMemory memory = partitions.get(0).memory();
            for (ConsumerOffsets moved : memory.update(offsets, consumer.hasActiveConsumer(topic))) {
                // The record may have been consumed at the start of a period that was not observed.
                long ageMs = moved.recordAgeMs(moved.sampledOffset() - 1)
                        - memory.progressOf(moved).unobservedMs();
                oldestReadMs.merge(moved.consumerId(), ageMs, Math::max);
            }
        });
        for (ConsumedPartition each : consumer.partitions()) {
            each.progress().queueBehind(oldestReadMs.getOrDefault(each.consumerId(), -1L));
            if (each.isCurrent() && RetentionRisk.appliesTo(snapshot, each)) {
                each.memory().lostRecords().update(each.offsets());
            }
        }
    }

    /** Returns whether a finding reports the impact on a consumer, and therefore has that consumer's id. */
    public static boolean isAboutConsumer(Finding finding) {
        return finding.id().startsWith(ObservedConsumers.GROUP)
                || finding.id().startsWith(ObservedConsumers.APPLICATION);
    }

    /**
     * Returns whether the consumer of a finding is still tracked, which means that it has neither been deleted nor
     * expired.
     */
    public boolean remembers(Finding finding) {
        return consumers.memories().containsKey(finding.id());
    }

    /** Returns whether the last snapshot shows that the consumer of a finding has recovered. */
    public boolean showsRecovery(Finding finding) {
        ObservedConsumer consumer = current.get(finding.id());
        if (consumer == null) {
            return Optional.ofNullable(consumers.memories().get(finding.id()))
                    .filter(ConsumerMemory::isInteractive)
                    .isPresent();
        }
        ConsumerMemory memory = consumers.memories().get(finding.id());
        boolean groupIsCurrent = consumer.group().map(Group::current).orElse(true);
        boolean missesEvidence =
                consumer.unreadable().anyMatch(id -> isAbout(finding, id) || (memory != null && memory.isStalled(id)));
        if (!groupIsCurrent || missesEvidence) {
            return false;
        }
        boolean mayBeFallingBehind = consumer.partitions().stream()
                .anyMatch(each -> each.id().topic().equals(finding.topic()) && each.isUndatedAndGrowing());
        // A partition that is neither unreadable nor present has been deleted, or the consumer has stopped using it.
        return consumer.partitions().stream()
                .filter(each -> isAbout(finding, each.id()))
                .allMatch(each -> !each.hasLag()
                        || each.memory().isHandedOver()
                        || (!mayBeFallingBehind && (each.isAdvancingWithoutCommits() || hasProgressed(each, finding))));
    }

    private static boolean isAbout(Finding finding, TopicPartition id) {
        return id.topic().equals(finding.topic()) && Objects.equals(id.partition(), finding.partition());
    }

    /**
     * Returns whether the offset has changed since the finding. For a warning, the trend of the lag must also be known,
     * which it is not immediately after a restart.
     */
    private static boolean hasProgressed(ConsumedPartition partition, Finding finding) {
        return !Objects.equals((long) partition.offset(), finding.offset())
                && (finding.severity() == Severity.CRITICAL
                        || partition.verdict().impact() != Impact.UNKNOWN);
    }

    /** Returns the topics that a deployment has removed from a group which still has other topics, by group id. */
    public Map<String, Set<String>> droppedTopics() {
        Map<String, Set<String>> byGroup = new HashMap<>();
        consumers.memories().forEach((id, memory) -> {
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

    /** Returns the ids of the groups that are expected to make further progress, however long they have been idle. */
    public Stream<String> establishedGroups() {
        return consumers.memories().entrySet().stream()
                .filter(entry -> entry.getValue().application() == null
                        && !entry.getValue().isInteractive()
                        && entry.getValue().isEstablished())
                .map(entry -> entry.getKey().substring(ObservedConsumers.GROUP.length()));
    }
}
