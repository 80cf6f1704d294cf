/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.evidence;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * Provides the instructions that several rules share. Each text about a reset of offsets continues a sentence that has stated when a
 * reset is right, and covers all the given partitions, of which there must be at least one.
 */
public final class Remedies {
    /** Follows each advice to raise a quota, because a plugin such as Strimzi's ignores Kafka's quota configs. */
    public static final String QUOTA_PLUGIN =
            " If the brokers use a quota plugin, that plugin has settings of its own.";

    /** Ends an open transaction. Flink commits the transactions of a checkpoint when the job is restored. */
    public static final String OPEN_TRANSACTION =
            "If the producer is a Flink job, restore the job from its checkpoint, because Flink loses records if its"
                    + " transaction is aborted or times out. Otherwise, make the producer commit or abort. Restarting it"
                    + " with the same transactional.id aborts the transaction.";

    /** The order in which a finding lists partitions. */
    public static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private Remedies() {}

    /** Returns the name of Kafka's tool that resets and deletes groups of a type. */
    public static String tool(GroupType type) {
        return type == GroupType.SHARE ? "kafka-share-groups.sh" : "kafka-consumer-groups.sh";
    }

    /** Returns the name of the setting that decides where a group starts if it has no valid offset. */
    public static String autoOffsetReset(GroupType type) {
        return type == GroupType.SHARE ? "share.auto.offset.reset" : "auto.offset.reset";
    }

    /** Returns how to reset partitions to their first record. */
    public static String resetToEarliest(GroupType type, Collection<TopicPartition> partitions) {
        Map<String, StringJoiner> byTopic = new TreeMap<>();
        partitions.stream().sorted(ORDER).forEach(id -> byTopic.computeIfAbsent(
                        id.topic(), topic -> new StringJoiner(",", "--topic " + topic + ":", ""))
                .add(Integer.toString(id.partition())));
        return reset(
                type,
                byTopic.values().stream().map(StringJoiner::toString).collect(Collectors.joining(" "))
                        + " --to-earliest");
    }

    /** Returns how to reset each partition to its own offset. The text can end with a long list, so nothing should follow it. */
    public static String resetTo(GroupType type, Map<TopicPartition, Long> offsets) {
        List<TopicPartition> partitions =
                offsets.keySet().stream().sorted(ORDER).toList();
        String version = type == GroupType.SHARE ? " This command needs the tool of Kafka 4.4 or later." : "";
        if (partitions.size() == 1) {
            TopicPartition id = partitions.get(0);
            return reset(type, "--topic " + id.topic() + ":" + id.partition() + " --to-offset " + offsets.get(id))
                    + version;
        }
        return reset(type, "--from-file offsets.csv") + version
                + " The file offsets.csv needs one line for each of these entries: "
                + partitions.stream()
                        .map(id -> id.topic() + "," + id.partition() + "," + offsets.get(id))
                        .collect(Collectors.joining(" "));
    }

    private static String reset(GroupType type, String options) {
        return "stop the group's consumers and run '" + tool(type) + " --reset-offsets " + options
                + " --dry-run' for the group. If it prints the right offsets, replace --dry-run with --execute.";
    }
}
