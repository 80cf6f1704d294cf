/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import dev.clienttelemetry.core.connection.BootstrapAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Holds the responses of the Admin API at one time. Kafka omits resources that the principal may not describe. Times
 * are in milliseconds since the epoch. Samples are also read from recordings, the files that {@code --record} writes,
 * and older recordings lack some fields.
 *
 * @param groupIds all consumer, streams and share groups that are not known to be deleted
 * @param topicNames all topics that are not known to be deleted
 * @param gaps the parts that could not be read
 * @param failure why nothing could be read
 * @param clusterId empty if unknown
 * @param deferred the groups and topics that were left out on purpose, because they were not due to be sampled. If any
 *     other group or topic is missing, it could not be read
 * @param selection what the user selected. Excluded groups are omitted. Excluded topics are not sampled, but their
 *     names still appear, including in the groups
 * @param brokers the brokers in the cluster's metadata, which omits stopped and fenced brokers; empty in older
 *     recordings
 */
public record ClusterSample(
        long timeMs,
        Set<String> groupIds,
        List<GroupSample> groups,
        Set<String> topicNames,
        List<TopicSample> topics,
        List<Transaction> transactions,
        List<CoverageGap> gaps,
        @Nullable CoverageGap failure,
        String clusterId,
        GroupsAndTopics deferred,
        Selection selection,
        List<BrokerSample> brokers)
        implements Observation {
    /** Accepts recordings without the last four fields. */
    public ClusterSample {
        clusterId = Objects.requireNonNullElse(clusterId, "");
        deferred = Objects.requireNonNullElse(deferred, GroupsAndTopics.NONE);
        selection = Objects.requireNonNullElse(selection, Selection.ALL);
        brokers = Objects.requireNonNullElse(brokers, List.of());
    }

    /** Creates a sample in which everything was due. */
    public ClusterSample(
            long timeMs,
            Set<String> groupIds,
            List<GroupSample> groups,
            Set<String> topicNames,
            List<TopicSample> topics,
            List<Transaction> transactions,
            List<CoverageGap> gaps,
            @Nullable CoverageGap failure) {
        this(
                timeMs,
                groupIds,
                groups,
                topicNames,
                topics,
                transactions,
                gaps,
                failure,
                "",
                GroupsAndTopics.NONE,
                Selection.ALL,
                List.of());
    }

    /** Returns a copy of this sample with the given brokers. */
    public ClusterSample withBrokers(List<BrokerSample> newBrokers) {
        return new ClusterSample(
                timeMs,
                groupIds,
                groups,
                topicNames,
                topics,
                transactions,
                gaps,
                failure,
                clusterId,
                deferred,
                selection,
                newBrokers);
    }

    /**
     * Returns the topics that an ACL may be hiding, because they were due but could not be read. Kafka omits the
     * committed offsets of a hidden topic without an error, so their absence does not mean that they were deleted. An
     * ACL that arrives during a sample leaves a topic with leaders but without offsets.
     */
    public Set<String> possiblyHiddenTopics() {
        Set<String> names = new HashSet<>(topicNames);
        names.removeIf(name ->
                deferred.topicNames().contains(name) || !selection.topics().selects(name));
        topics.stream()
                .filter(topic -> topic.partitions().stream().anyMatch(each -> each.hasOffsets() || each.leader() < 0))
                .forEach(topic -> names.remove(topic.name()));
        return names;
    }

    /** Returns the sample of a cluster that did not respond. */
    public static ClusterSample failed(long timeMs, CoverageGap failure) {
        return new ClusterSample(timeMs, Set.of(), List.of(), Set.of(), List.of(), List.of(), List.of(), failure);
    }

    /**
     * A broker, with the address that it advertises to this client.
     *
     * @param rack the broker's {@code broker.rack}; empty if it has none
     */
    public record BrokerSample(int id, String host, int port, String rack) {
        /** Returns {@code host:port}, with an IPv6 address in brackets. */
        public String address() {
            return BootstrapAddress.format(host, port);
        }
    }

    /**
     * A group with its members and offsets.
     *
     * @param committed the committed offsets; for a share group, its start offsets
     * @param shareLags the lag of a share group, if the broker reports it
     */
    public record GroupSample(
            String id,
            GroupType type,
            GroupState state,
            List<MemberSample> members,
            Map<TopicPartition, Long> committed,
            Map<TopicPartition, Long> shareLags) {
        /** Accepts recordings without the last field. */
        public GroupSample {
            shareLags = Objects.requireNonNullElse(shareLags, Map.of());
        }

        public GroupSample(
                String id,
                GroupType type,
                GroupState state,
                List<MemberSample> members,
                Map<TopicPartition, Long> committed) {
            this(id, type, state, members, committed, Map.of());
        }

        /** Returns a copy whose members are assigned only the partitions that meet a condition. */
        public GroupSample withAssignments(Predicate<TopicPartition> kept) {
            List<MemberSample> filtered = members.stream()
                    .map(each -> new MemberSample(
                            each.id(),
                            each.groupInstanceId(),
                            each.clientId(),
                            each.host(),
                            each.assignment().stream().filter(kept).toList()))
                    .toList();
            return new GroupSample(id, type, state, filtered, committed, shareLags);
        }
    }

    /** A member of a group. {@code groupInstanceId} is empty unless the member is static. */
    public record MemberSample(
            String id, String groupInstanceId, String clientId, String host, List<TopicPartition> assignment) {
        public MemberSample {
            assignment = List.copyOf(assignment);
        }
    }

    /**
     * A topic with all its partitions.
     *
     * @param configs retention, cleanup policy and message size limit; empty if they were not read this time
     */
    public record TopicSample(String name, String id, List<PartitionSample> partitions, Map<String, String> configs) {
        public TopicSample {
            configs = Map.copyOf(configs);
        }
    }

    /**
     * The offsets of a partition. They are -1 if they could not be read.
     *
     * @param leader -1 if the partition has none
     * @param earlierEnds maps past times to the end offset at that time, as estimated from the timestamps of records;
     *     usually empty
     * @param producers present if the producers were described this time
     * @param replicas the ids of the assigned brokers, of which the first is the preferred leader; empty in older
     *     recordings
     * @param inSyncReplicas the ids of the brokers whose replica is in sync; empty in older recordings
     */
    public record PartitionSample(
            int partition,
            int leader,
            long start,
            long lastStable,
            long end,
            Map<Long, Long> earlierEnds,
            @Nullable Producers producers,
            List<Integer> replicas,
            List<Integer> inSyncReplicas) {
        /** Accepts recordings without the last two fields. */
        public PartitionSample {
            replicas = List.copyOf(Objects.requireNonNullElse(replicas, List.of()));
            // Most partitions are fully replicated, and then one list serves as both.
            inSyncReplicas = replicas.equals(inSyncReplicas)
                    ? replicas
                    : List.copyOf(Objects.requireNonNullElse(inSyncReplicas, List.of()));
        }

        public PartitionSample(
                int partition,
                int leader,
                long start,
                long lastStable,
                long end,
                Map<Long, Long> earlierEnds,
                @Nullable Producers producers) {
            this(partition, leader, start, lastStable, end, earlierEnds, producers, List.of(), List.of());
        }

        /** Returns a partition without a leader, or whose leader did not respond. */
        public static PartitionSample unread(int partition, int leader, List<Integer> replicas) {
            return new PartitionSample(partition, leader, -1, -1, -1, Map.of(), null, replicas, List.of());
        }

        /** Returns a copy of this sample with the given replicas. */
        public PartitionSample withReplicas(List<Integer> assigned, List<Integer> inSync) {
            return new PartitionSample(
                    partition, leader, start, lastStable, end, earlierEnds, producers, assigned, inSync);
        }

        public boolean hasOffsets() {
            return leader >= 0 && end >= 0;
        }
    }

    /**
     * Summarizes the producer ids for which a partition has state.
     *
     * @param recent the number of ids that wrote within the last ten minutes
     * @param recentWithOneRecord the number of those whose last sequence number is 0
     */
    public record Producers(int recent, int recentWithOneRecord) {}
}
