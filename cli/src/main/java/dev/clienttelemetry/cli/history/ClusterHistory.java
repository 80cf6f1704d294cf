/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.ClientStrings;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.SharedTimes;
import dev.clienttelemetry.cli.fleet.Topic;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.BrokerSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Transaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;

/**
 * Accumulates the samples of the Admin API within a memory budget. If the budget is full, unconsumed topics, empty
 * groups and completed transactions are evicted first. Not thread-safe.
 */
final class ClusterHistory {
    private final Map<String, Topic> topics = new TreeMap<>();
    private final Map<String, GroupHistory> groups = new TreeMap<>();
    private final Map<String, Transaction> transactions = new TreeMap<>();
    private final Downsampling downsampling;
    private final long maxBytes;
    private Set<String> groupIds = Set.of();
    private Set<String> topicNames = Set.of();
    private String clusterId = "";
    private List<BrokerSample> brokers = List.of();
    private long bytes;
    private long evicted;
    private boolean complete;

    ClusterHistory(Downsampling downsampling, long maxBytes) {
        this.downsampling = downsampling;
        this.maxBytes = maxBytes;
    }

    void add(ClusterSample sample) {
        long evictedBefore = evicted;
        SharedTimes times = new SharedTimes();
        bytes = 0;
        transactions.clear();
        sample.transactions().forEach(transaction -> transactions.put(transaction.id(), transaction));
        fit(transactions, transaction -> !transaction.open(), ClusterHistory::bytes, maxBytes / 10);

        topics.keySet().retainAll(sample.topicNames());
        Set<String> read = new HashSet<>(sample.deferred().topicNames());
        for (TopicSample topic : sample.topics()) {
            topics.put(topic.name(), next(sample.timeMs(), topic, times));
            read.add(topic.name());
        }
        topics.replaceAll((name, topic) -> read.contains(name) ? topic : stale(topic));
        Set<String> consumed = new HashSet<>(sample.deferred().topicNames());
        sample.groups()
                .forEach(group -> group.committed().keySet().forEach(partition -> consumed.add(partition.topic())));
        groups.values().stream()
                .filter(group -> sample.deferred().groupIds().contains(group.id()))
                .flatMap(GroupHistory::topics)
                .forEach(consumed::add);
        fit(topics, topic -> !consumed.contains(topic.name()), topic -> bytes(topic, times), maxBytes / 10 * 6);

        addGroups(sample, times);
        fit(groups, GroupHistory::isEmpty, group -> group.bytes(times), maxBytes);
        complete = sample.gaps().stream().noneMatch(CoverageGap::isFailure)
                && evicted == evictedBefore
                && groups.size() == sample.groupIds().size();
        groupIds = sample.groupIds();
        topicNames = sample.topicNames();
        clusterId = sample.clusterId();
        brokers = sample.brokers();
    }

    private void addGroups(ClusterSample sample, SharedTimes times) {
        groups.keySet().retainAll(sample.groupIds());
        Set<String> hiddenTopics = sample.possiblyHiddenTopics();
        Set<String> read = new HashSet<>();
        for (GroupSample group : sample.groups()) {
            boolean isNew = complete && !groupIds.contains(group.id());
            groups.computeIfAbsent(group.id(), id -> new GroupHistory(id, sample.timeMs(), isNew))
                    .add(sample.timeMs(), group, topics, sample.topicNames(), hiddenTopics, downsampling, times);
            read.add(group.id());
        }
        groups.forEach((id, group) -> {
            if (sample.deferred().groupIds().contains(id)) {
                group.defer(sample.timeMs(), topics, times);
            } else if (!read.contains(id)) {
                group.stale(topics);
            }
        });
    }

    /** Forgets all offsets and members. The names stay, so that no group or topic looks deleted. */
    void clearHistory() {
        topics.clear();
        groups.clear();
        transactions.clear();
    }

    /** Marks all offsets as not current, because a sample failed or is overdue. */
    void stale() {
        topics.replaceAll((name, topic) -> stale(topic));
        groups.values().forEach(group -> group.stale(topics));
        complete = false;
    }

    private static Topic stale(Topic topic) {
        Map<Integer, Partition> partitions = new TreeMap<>(topic.partitions());
        partitions.replaceAll((number, partition) -> partition.stale());
        return new Topic(topic.name(), topic.id(), Collections.unmodifiableMap(partitions), topic.configs());
    }

    private Topic next(long timeMs, TopicSample sample, SharedTimes times) {
        Topic before = topics.get(sample.name());
        if (before == null || !before.id().equals(sample.id())) {
            before = new Topic(sample.name(), sample.id(), Map.of(), Map.of());
        }
        Map<Integer, Partition> partitions = new TreeMap<>(before.partitions());
        partitions.replaceAll((number, partition) -> partition.stale());
        for (PartitionSample each : sample.partitions()) {
            Partition partition = partitions.getOrDefault(
                    each.partition(), Partition.empty(new TopicPartition(before.name(), each.partition())));
            partitions.put(each.partition(), PartitionHistory.append(partition, timeMs, each, downsampling, times));
        }
        return new Topic(
                before.name(),
                before.id(),
                Collections.unmodifiableMap(partitions),
                sample.configs().isEmpty() ? before.configs() : sample.configs());
    }

    /**
     * Adds the sizes of items to the total, and evicts those that exceed a limit: idle items first, then the largest.
     */
    private <T> void fit(Map<String, T> items, Predicate<T> isIdle, ToLongFunction<T> size, long limit) {
        record Item(String key, boolean idle, long bytes) {}
        List<Item> order = new ArrayList<>();
        items.forEach((key, item) -> order.add(new Item(key, isIdle.test(item), size.applyAsLong(item))));
        order.sort(Comparator.comparing(Item::idle).thenComparingLong(Item::bytes));
        for (Item item : order) {
            if (bytes + item.bytes() <= limit) {
                bytes += item.bytes();
            } else {
                items.remove(item.key());
                evicted++;
            }
        }
    }

    private static long bytes(Topic topic, SharedTimes times) {
        return 768
                + ClientStrings.bytes(topic.name())
                + topic.partitions().values().stream()
                        .mapToLong(partition -> PartitionHistory.bytes(partition, times))
                        .sum();
    }

    private static long bytes(Transaction transaction) {
        return 128
                + ClientStrings.bytes(transaction.id())
                + 128L * transaction.partitions().size();
    }

    long bytes() {
        return bytes;
    }

    Map<String, Topic> topics() {
        return Collections.unmodifiableMap(new TreeMap<>(topics));
    }

    Map<String, Transaction> transactions() {
        return Collections.unmodifiableMap(new TreeMap<>(transactions));
    }

    Collection<GroupHistory> groups() {
        return groups.values();
    }

    Set<String> groupIds() {
        return Collections.unmodifiableSet(groupIds);
    }

    Set<String> topicNames() {
        return Collections.unmodifiableSet(topicNames);
    }

    String clusterId() {
        return clusterId;
    }

    Map<Integer, BrokerSample> nodes() {
        Map<Integer, BrokerSample> nodes = new TreeMap<>();
        brokers.forEach(broker -> nodes.put(broker.id(), broker));
        return Collections.unmodifiableMap(nodes);
    }

    boolean isVerified(String groupId, String instanceId) {
        GroupHistory group = groups.get(groupId);
        return group != null && group.isVerified(instanceId);
    }

    /** Returns whether the model contains everything that the last sample listed. */
    boolean isComplete() {
        return complete;
    }

    long evicted() {
        return evicted;
    }
}
