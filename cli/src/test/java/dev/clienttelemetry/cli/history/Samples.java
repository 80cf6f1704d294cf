/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/** Builds a sample of the Admin API. */
public final class Samples {
    private final Map<String, GroupSample> groups = new HashMap<>();
    private final Map<String, TopicSample> topics = new HashMap<>();

    /** Adds a topic with the end offsets of its partitions. */
    public Samples topic(String name, String id, long... ends) {
        topics.put(
                name,
                new TopicSample(
                        name,
                        id,
                        IntStream.range(0, ends.length)
                                .mapToObj(i -> new PartitionSample(i, 1, 0, ends[i], ends[i], Map.of(), null))
                                .toList(),
                        Map.of()));
        return this;
    }

    /** Sets the leader and the replicas of all partitions of a topic. A leader of -1 makes their offsets unreadable. */
    public Samples replicas(String name, int leader, List<Integer> assigned, List<Integer> inSync) {
        TopicSample topic = topics.get(name);
        List<PartitionSample> partitions = topic.partitions().stream()
                .map(each -> new PartitionSample(
                        each.partition(),
                        leader,
                        each.start(),
                        each.lastStable(),
                        each.end(),
                        Map.of(),
                        null,
                        assigned,
                        inSync))
                .toList();
        topics.put(name, new TopicSample(name, topic.id(), partitions, topic.configs()));
        return this;
    }

    /** Adds a group whose n-th member owns the n-th partition of a topic. */
    public Samples group(String id, String topic, List<String> memberIds, long... committed) {
        List<MemberSample> members = IntStream.range(0, memberIds.size())
                .mapToObj(i -> new MemberSample(
                        memberIds.get(i), "", id + "-" + i, "127.0.0.1", List.of(new TopicPartition(topic, i))))
                .toList();
        groups.put(
                id,
                new GroupSample(
                        id,
                        GroupType.CLASSIC,
                        members.isEmpty() ? GroupState.EMPTY : GroupState.STABLE,
                        members,
                        IntStream.range(0, committed.length)
                                .boxed()
                                .collect(Collectors.toMap(i -> new TopicPartition(topic, i), i -> committed[i]))));
        return this;
    }

    public ClusterSample at(long timeMs) {
        return new ClusterSample(
                timeMs,
                Set.copyOf(groups.keySet()),
                List.copyOf(groups.values()),
                Set.copyOf(topics.keySet()),
                List.copyOf(topics.values()),
                List.of(),
                List.of(),
                null);
    }
}
