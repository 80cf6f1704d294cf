/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.Producers;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.connection.ClusterClock;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.core.message.Quoted;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Reads the offsets of topics. Configurations and producer ids are read less often, and only if the principal is
 * authorized, so that no denial appears in the brokers' audit log. A cluster that does not report authorized operations
 * is queried anyway. Not thread-safe.
 */
public final class TopicSampler implements AutoCloseable {
    private static final String OFFSETS = "the offsets of the partition";
    private static final Set<String> CONFIGS =
            Set.of("retention.ms", "retention.bytes", "cleanup.policy", "max.message.bytes");
    private static final long CONFIGS_PERIOD_MS = 300_000;
    private static final long PRODUCERS_PERIOD_MS = 60_000;
    private static final long RECENT_PRODUCER_MS = 600_000;
    private static final int MAX_PRODUCER_PARTITIONS = 500;

    private final ClusterClock clock;
    private final TimeLookups lookups;
    /** For each partition, the lowest offset from which lookups and samples have established the times of records. */
    private final Map<TopicPartition, Long> datedFrom = new HashMap<>();

    private final Map<String, Long> configsReadMs = new HashMap<>();
    private final Set<String> compactedTopics = new HashSet<>();
    private final Map<TopicPartition, Producers> producers = new HashMap<>();
    /** The notes about missing APIs, by subject. They are kept because those APIs are not called for every sample. */
    private final Map<String, CoverageGap> unsupported = new TreeMap<>();

    private long producersReadMs;

    TopicSampler(Connection connection, ClusterClock clock) {
        this.clock = clock;
        this.lookups = new TimeLookups(connection);
    }

    public static boolean hasLeader(TopicPartitionInfo partition) {
        return partition.leader() != null && !partition.leader().isEmpty();
    }

    /**
     * The first part of a sample.
     *
     * @param names the topics that were requested, including those that could not be described
     */
    record StartOffsets(
            Set<String> names,
            Collection<TopicDescription> topics,
            Map<TopicPartition, ListOffsetsResultInfo> offsets) {}

    /**
     * Describes topics, and reads their log start offsets.
     *
     * @param known all known topics. Those that turn out to be deleted are removed
     * @param silent the brokers that do not answer
     */
    static StartOffsets readStarts(
            Admin admin, PartialResults results, Set<String> names, Set<String> known, Set<Integer> silent) {
        if (names.isEmpty()) {
            return new StartOffsets(names, List.of(), Map.of());
        }
        DescribeTopicsOptions options = results.timed(new DescribeTopicsOptions().includeAuthorizedOperations(true));
        Collection<TopicDescription> topics = results.required(
                        "the topic", admin.describeTopics(names, options).topicNameValues(), known::remove)
                .values();
        List<TopicPartition> online = new ArrayList<>();
        Map<TopicPartition, KafkaException> offline = new HashMap<>();
        KafkaException noLeader = new KafkaException("no leader is available.");
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partition());
                if (!hasLeader(partition)) {
                    offline.put(id, noLeader);
                } else if (!silent.contains(partition.leader().id())) {
                    online.add(id);
                }
            }
        }
        results.failed(OFFSETS, offline, partition -> {});
        return new StartOffsets(names, topics, offsets(admin, results, online, OffsetSpec.earliest()));
    }

    /**
     * Samples topics.
     *
     * @param early what {@link #readStarts} has read before the groups. It may lack some of the topics, and have others
     */
    List<TopicSample> sample(
            Admin admin,
            PartialResults results,
            Set<String> names,
            StartOffsets early,
            Set<String> known,
            Set<Integer> silent,
            List<GroupSample> groups,
            boolean describeProducers) {
        Set<String> remaining = new HashSet<>(names);
        remaining.removeAll(early.names());
        StartOffsets late = readStarts(admin, results, remaining, known, silent);
        List<TopicDescription> topics = new ArrayList<>(late.topics());
        early.topics().stream().filter(topic -> names.contains(topic.name())).forEach(topics::add);
        Map<TopicPartition, ListOffsetsResultInfo> starts = new HashMap<>(early.offsets());
        starts.keySet().removeIf(partition -> !names.contains(partition.topic()));
        starts.putAll(late.offsets());
        // The end offsets are read first. Otherwise a record that arrives between the two reads looks like an open
        // transaction.
        var ends = offsets(admin, results, starts.keySet(), OffsetSpec.latest());
        var stables = lastStableOffsets(admin, results, ends);
        datedFrom.keySet().removeIf(partition -> !known.contains(partition.topic()));
        compactedTopics.retainAll(known);
        lookups.retainTopics(known);
        Map<String, Map<String, String>> configs = configs(admin, results, topics);
        Map<TopicPartition, TimeSearch> searches =
                lookups.run(admin, results, searches(groups, starts, ends), starts, leaders(topics, stables.keySet()));
        updateProducers(admin, results, topics, ends.keySet(), describeProducers);
        unsupported.values().forEach(results::add);

        List<TopicSample> samples = new ArrayList<>();
        for (TopicDescription topic : topics) {
            List<PartitionSample> partitions = new ArrayList<>();
            for (TopicPartitionInfo partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partition());
                ListOffsetsResultInfo start = starts.get(id);
                ListOffsetsResultInfo stable = stables.get(id);
                ListOffsetsResultInfo end = ends.get(id);
                int leader = hasLeader(partition) ? partition.leader().id() : -1;
                List<Integer> replicas =
                        partition.replicas().stream().map(Node::id).toList();
                List<Integer> inSync = partition.isr().stream().map(Node::id).toList();
                if (start != null && stable != null && end != null) {
                    TimeSearch search = searches.get(id);
                    Map<Long, Long> earlier = search == null ? Map.of() : search.ends(clock.aheadMs());
                    datedFrom.merge(id, search == null ? end.offset() : search.lowest(), Math::min);
                    partitions.add(new PartitionSample(
                            id.partition(),
                            leader,
                            start.offset(),
                            Math.min(stable.offset(), end.offset()),
                            end.offset(),
                            earlier,
                            producers.get(id),
                            replicas,
                            inSync));
                } else {
                    partitions.add(PartitionSample.unread(id.partition(), leader, replicas)
                            .withReplicas(replicas, inSync));
                }
            }
            samples.add(new TopicSample(
                    topic.name(),
                    topic.topicId().toString(),
                    partitions,
                    configs.getOrDefault(topic.name(), Map.of())));
        }
        return samples;
    }

    private static Map<TopicPartition, Integer> leaders(List<TopicDescription> topics, Set<TopicPartition> online) {
        Map<TopicPartition, Integer> leaders = new HashMap<>();
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partition());
                if (online.contains(id)) {
                    leaders.put(id, partition.leader().id());
                }
            }
        }
        return leaders;
    }

    private static Map<TopicPartition, ListOffsetsResultInfo> offsets(
            Admin admin, PartialResults results, Collection<TopicPartition> partitions, OffsetSpec spec) {
        return results.required(
                OFFSETS, listOffsets(admin, specs(partitions, spec), results.timed(new ListOffsetsOptions())));
    }

    /**
     * Uses the end offset for a broker that has no isolation levels, because that broker has no transactions either.
     */
    private static Map<TopicPartition, ListOffsetsResultInfo> lastStableOffsets(
            Admin admin, PartialResults results, Map<TopicPartition, ListOffsetsResultInfo> ends) {
        ListOffsetsOptions options = results.timed(new ListOffsetsOptions(IsolationLevel.READ_COMMITTED));
        Map<TopicPartition, KafkaException> failures = new HashMap<>();
        var stables = PartialResults.collect(
                listOffsets(admin, specs(ends.keySet(), OffsetSpec.latest()), options), failures);
        failures.forEach((partition, failure) -> {
            if (PartialResults.isUnsupported(failure)) {
                stables.put(partition, ends.get(partition));
            }
        });
        results.failed("the last stable offset of the partition", failures, partition -> {});
        return stables;
    }

    static Map<TopicPartition, OffsetSpec> specs(Collection<TopicPartition> partitions, OffsetSpec spec) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> spec));
    }

    public static Map<TopicPartition, KafkaFuture<ListOffsetsResultInfo>> listOffsets(
            Admin admin, Map<TopicPartition, OffsetSpec> specs, ListOffsetsOptions options) {
        return PartialResults.byKey(specs.keySet(), admin.listOffsets(specs, options)::partitionResult);
    }

    /**
     * Finds the offsets whose timestamp is needed but not yet known. The next record of a group gives its time lag. In
     * an unassigned partition, the last consumed record also shows how long ago the group was active. Groups with
     * members come first.
     */
    private Map<TopicPartition, TimeSearch> searches(
            List<GroupSample> groups,
            Map<TopicPartition, ListOffsetsResultInfo> starts,
            Map<TopicPartition, ListOffsetsResultInfo> ends) {
        Map<TopicPartition, TimeSearch> searches = new LinkedHashMap<>();
        long nowMs = clock.millis() - clock.aheadMs();
        BiConsumer<TopicPartition, Long> find = (partition, offset) -> {
            ListOffsetsResultInfo start = starts.get(partition);
            ListOffsetsResultInfo end = ends.get(partition);
            if (start != null && end != null && !lookups.isPending(partition)) {
                long wanted = Math.max(offset, start.offset());
                if (wanted < Math.min(end.offset(), datedFrom.getOrDefault(partition, Long.MAX_VALUE))) {
                    searches.computeIfAbsent(
                                    partition,
                                    key -> new TimeSearch(
                                            nowMs, start.offset(), end.offset(), compactedTopics.contains(key.topic())))
                            .find(wanted);
                }
            }
        };
        List<GroupSample> order = new ArrayList<>(groups);
        order.sort(Comparator.comparing(group -> group.members().isEmpty()));
        for (GroupSample group : order) {
            Set<TopicPartition> assigned = new HashSet<>();
            group.members().forEach(member -> assigned.addAll(member.assignment()));
            assigned.forEach(
                    partition -> find.accept(partition, group.committed().getOrDefault(partition, 0L)));
            group.committed().forEach((partition, offset) -> {
                if (!assigned.contains(partition)) {
                    find.accept(partition, offset);
                    find.accept(partition, offset - 1);
                }
            });
        }
        return searches;
    }

    private Map<String, Map<String, String>> configs(
            Admin admin, PartialResults results, Collection<TopicDescription> topics) {
        long nowMs = clock.millis();
        configsReadMs.values().removeIf(readMs -> nowMs - readMs >= CONFIGS_PERIOD_MS);
        List<ConfigResource> due = topics.stream()
                .filter(topic ->
                        mayAllow(topic, AclOperation.DESCRIBE_CONFIGS) && !configsReadMs.containsKey(topic.name()))
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
                .toList();
        List<String> denied = topics.stream()
                .filter(topic -> !mayAllow(topic, AclOperation.DESCRIBE_CONFIGS))
                .map(TopicDescription::name)
                .sorted()
                .toList();
        if (!denied.isEmpty()) {
            results.add(new CoverageGap(
                    CoverageGap.Kind.RESTRICTED,
                    "Cannot read the configuration of the topic " + Quoted.text(denied.get(0))
                            + (denied.size() > 1 ? " and " + (denied.size() - 1) + " more" : "")
                            + ": the principal needs DESCRIBE_CONFIGS on topics. Without it, findings cannot take"
                            + " max.message.bytes, retention and compaction into account. " + CoverageGap.ACL_RECIPE));
        }
        due.forEach(topic -> configsReadMs.put(topic.name(), nowMs));
        Map<String, Map<String, String>> configs = new HashMap<>();
        optional(
                        "topic configurations",
                        admin.describeConfigs(due, results.timed(new DescribeConfigsOptions()))
                                .values())
                .forEach((topic, config) -> configs.put(
                        topic.name(),
                        config.entries().stream()
                                .filter(entry -> CONFIGS.contains(entry.name()) && entry.value() != null)
                                .collect(Collectors.toUnmodifiableMap(ConfigEntry::name, ConfigEntry::value))));
        configs.forEach((name, config) -> {
            if (config.getOrDefault("cleanup.policy", "").contains("compact")) {
                compactedTopics.add(name);
            } else {
                compactedTopics.remove(name);
            }
        });
        return configs;
    }

    private void updateProducers(
            Admin admin,
            PartialResults results,
            Collection<TopicDescription> topics,
            Set<TopicPartition> online,
            boolean enabled) {
        long nowMs = clock.millis();
        if (nowMs - producersReadMs < PRODUCERS_PERIOD_MS) {
            return;
        }
        producers.clear();
        if (!enabled) {
            return;
        }
        producersReadMs = nowMs;
        // Low partition numbers come first, so that the limit covers as many topics as possible.
        List<TopicPartition> partitions = topics.stream()
                .filter(topic -> !topic.isInternal() && mayAllow(topic, AclOperation.READ))
                .flatMap(topic ->
                        topic.partitions().stream().map(each -> new TopicPartition(topic.name(), each.partition())))
                .filter(online::contains)
                .sorted(Comparator.comparingInt(TopicPartition::partition))
                .limit(MAX_PRODUCER_PARTITIONS)
                .toList();
        optional(
                        "the producers of partitions",
                        PartialResults.byKey(
                                partitions,
                                admin.describeProducers(partitions, results.timed(new DescribeProducersOptions()))
                                        ::partitionResult))
                .forEach((partition, state) -> {
                    List<ProducerState> recent = state.activeProducers().stream()
                            .filter(producer ->
                                    nowMs - clock.aheadMs() - producer.lastTimestamp() <= RECENT_PRODUCER_MS)
                            .toList();
                    long withOneRecord = recent.stream()
                            .filter(producer -> producer.lastSequence() == 0)
                            .count();
                    producers.put(partition, new Producers(recent.size(), (int) withOneRecord));
                });
    }

    /** Waits for all results. It ignores failures, but notes whether the cluster lacks the API. */
    private <K, V> Map<K, V> optional(String subject, Map<K, KafkaFuture<V>> futures) {
        Map<K, KafkaException> failures = new HashMap<>();
        Map<K, V> values = PartialResults.collect(futures, failures);
        if (!values.isEmpty()) {
            unsupported.remove(subject);
        }
        PartialResults.anyUnsupported(failures.values())
                .ifPresent(failure -> unsupported.put(
                        subject, CoverageGap.unsupported(CoverageGap.Kind.UNSUPPORTED, subject, failure)));
        return values;
    }

    private static boolean mayAllow(TopicDescription topic, AclOperation operation) {
        return topic.authorizedOperations() == null
                || topic.authorizedOperations().contains(operation);
    }

    @Override
    public void close() {
        lookups.close();
    }
}
