/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Describes a member of a group in a {@link Story}.
 *
 * @param assignment its partitions, or null for all partitions in which the group commits
 */
public record GroupMember(String id, @Nullable List<TopicPartition> assignment) {
    /** Returns a member that is assigned all partitions in which the group commits. */
    public static GroupMember member(String id) {
        return new GroupMember(id, null);
    }

    /** Returns a member without partitions. */
    public static GroupMember idleMember(String id) {
        return new GroupMember(id, List.of());
    }

    /** Returns this member with only the given partitions. */
    public GroupMember assigned(String topic, int... partitions) {
        return new GroupMember(
                id,
                IntStream.of(partitions)
                        .mapToObj(partition -> new TopicPartition(topic, partition))
                        .toList());
    }
}
