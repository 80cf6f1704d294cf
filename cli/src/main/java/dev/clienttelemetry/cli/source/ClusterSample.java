/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Holds the answers of the Admin API at one time. Kafka omits resources that the principal may not describe. Times are
 * in milliseconds since the epoch.
 *
 * @param groupIds all groups of consumers; those that are not in {@code groups} were not sampled this time
 * @param topicNames all topics; those that are not in {@code topics} were not sampled this time
 * @param gaps the parts that could not be read
 * @param failure why nothing could be read
 */
public record ClusterSample(
        long timeMs,
        Set<String> groupIds,
        List<GroupSample> groups,
        Set<String> topicNames,
        List<TopicSample> topics,
        List<Transaction> transactions,

        List<Gap> gaps,
        @Nullable Gap failure)
        implements Observation {
    /** Returns the sample of a cluster that did not answer. */
    public static ClusterSample failed(long timeMs, Gap failure) {
        return new ClusterSample(timeMs, Set.of(), List.of(), Set.of(), List.of(), List.of(), List.of(), failure);
    }

    /** A group with its members and committed offsets. */
    public record GroupSample(
            String id,
            GroupType type,
            GroupState state,
            List<MemberSample> members,
            Map<TopicPartition, Long> committed) {}

    /** A member of a group. {@code groupInstanceId} is empty unless the member is static. */
    public record MemberSample(
            String id, String groupInstanceId, String clientId, String host, List<TopicPartition> assignment) {}

    /**
     * A topic with the partitions whose offsets could be read.
     *
     * @param configs retention, cleanup policy and message size limit; empty if they were not read this time
     */
    public record TopicSample(String name, String id, List<PartitionSample> partitions, Map<String, String> configs) {}

    /**
     * The offsets of a partition.
     *
     * @param earlierEnds estimates of earlier end offsets by time, from the timestamps of records; usually empty
     * @param producers present if the producers were described this time
     */
    public record PartitionSample(
            int partition,
            int leader,
            long start,
            long lastStable,
            long end,
            Map<Long, Long> earlierEnds,
            @Nullable Producers producers) {}

    /**
     * Summarizes the producer ids that a partition remembers.
     *
     * @param recent the number of ids that wrote within the last ten minutes
     * @param recentWithOneRecord the number of those whose last sequence number is 0
     */
    public record Producers(int recent, int recentWithOneRecord) {}
}
