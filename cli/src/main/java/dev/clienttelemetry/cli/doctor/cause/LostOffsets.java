/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Remedies;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Topic;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * Reports a group that has lost its committed offsets and restarts at a different position, usually according to
 * {@code auto.offset.reset}. The history of the offsets ends when they are deleted or expire, so {@link OffsetResets} cannot
 * see that jump. This class remembers the last offsets for {@link Limits#EVENT_MS}, but not across a restart. Not
 * thread-safe.
 */
public final class LostOffsets {
    /** The maximum number of committed offsets that are remembered after they have been deleted or have expired. */
    private static final int MAX_LOST_OFFSETS = 50_000;

    private final Map<Key, Lost> lost = new HashMap<>();
    private final Map<Key, Jump> jumps = new HashMap<>();
    private Map<String, Group> groups = Map.of();
    private Map<String, Topic> topics = Map.of();

    private record Key(String groupId, TopicPartition partition) {}

    /** A committed offset, with the end offset and the partition's owner in the last sample that had it. */
    private record Lost(long timeMs, GroupType type, String topicId, double offset, double end, String ownerId) {}

    private record Jump(long timeMs, double from, double to) {}

    /** Compares a snapshot with the previous one. */
    public void update(Snapshot snapshot) {
        long nowMs = snapshot.timeMs();
        lost.values().removeIf(each -> Math.abs(nowMs - each.timeMs()) > Limits.EVENT_MS);
        // The lifecycle keeps the event open. A jump is kept so that partitions that commit later can be added to the
        // same finding.
        jumps.values().removeIf(each -> Math.abs(nowMs - each.timeMs()) >= Limits.EVENT_MS);
        groups.values().forEach(before -> findLost(before, snapshot));
        if (!lost.isEmpty()) {
            snapshot.groups().values().forEach(group -> findJumps(group, snapshot));
        }
        groups = snapshot.groups();
        topics = snapshot.topics();
    }

    private void findLost(Group before, Snapshot snapshot) {
        Group group = snapshot.groups().get(before.id());
        if (group == null && snapshot.groupIds().contains(before.id())) {
            return;
        }
        Set<TopicPartition> kept = new HashSet<>();
        if (group != null) {
            kept.addAll(group.unknownPartitions());
            committed(group).forEach(each -> kept.add(each.id()));
        }
        committed(before).filter(each -> !kept.contains(each.id())).forEach(each -> {
            Topic topic = topics.get(each.id().topic());
            jumps.remove(new Key(before.id(), each.id()));
            if (topic != null && lost.size() + jumps.size() < MAX_LOST_OFFSETS) {
                lost.put(
                        new Key(before.id(), each.id()),
                        new Lost(
                                snapshot.timeMs(),
                                before.type(),
                                topic.id(),
                                each.committed().latest(),
                                each.log().end().latest(),
                                ownerId(each)));
            }
        });
    }

    private static Stream<GroupPartition> committed(Group group) {
        return group.partitions().stream().filter(each -> !each.committed().isEmpty());
    }

    private static String ownerId(GroupPartition partition) {
        Member owner = partition.owner();
        return owner == null ? "" : owner.id();
    }

    private void findJumps(Group group, Snapshot snapshot) {
        committed(group).filter(GroupPartition::current).forEach(partition -> {
            Key key = new Key(group.id(), partition.id());
            Lost before = lost.remove(key);
            Topic topic = snapshot.topics().get(partition.id().topic());
            if (before != null && topic != null && topic.id().equals(before.topicId()) && isJump(before, partition)) {
                jumps.put(
                        key,
                        new Jump(
                                snapshot.timeMs(),
                                before.offset(),
                                partition.committed().latest()));
            }
        });
    }

    private static boolean isJump(Lost before, GroupPartition partition) {
        double offset = partition.committed().latest();
        if (partition.log().end().latest() < before.end() || Math.abs(offset - before.offset()) <= Limits.RESTING_LAG) {
            return false;
        }
        // A consumer that kept running has kept its position, and an offset below the old end offset cannot result from
        // "latest".
        boolean keptRunning = !before.ownerId().isEmpty() && before.ownerId().equals(ownerId(partition));
        return offset < before.offset() || (offset >= before.end() && !keptRunning);
    }

    /** Returns whether the group of a finding has recently lost its offset in the finding's partition. */
    public boolean hasLost(Finding finding) {
        String groupId = finding.groupId();
        String topic = finding.topic();
        Integer partition = finding.partition();
        return groupId != null
                && topic != null
                && partition != null
                && lost.containsKey(new Key(groupId, new TopicPartition(topic, partition)));
    }

    /** Returns what to do about a group that has lost offsets, and has not committed again. */
    public String remedy(String groupId) {
        GroupType type = lost.entrySet().stream()
                .filter(entry -> entry.getKey().groupId().equals(groupId))
                .map(entry -> entry.getValue().type())
                .findAny()
                .orElse(GroupType.UNKNOWN);
        Map<TopicPartition, Long> offsets = lastOffsets(groupId);
        return "Without offsets, the group starts according to " + Remedies.autoOffsetReset(type) + "."
                + (offsets.isEmpty() ? "" : describeReturn(type, offsets));
    }

    private static String describeReturn(GroupType type, Map<TopicPartition, Long> offsets) {
        return " If the group should continue from its last committed offsets, " + Remedies.resetTo(type, offsets);
    }

    /** Returns the lost offsets of a group in the partitions that still exist, and in which it has not committed again. */
    private Map<TopicPartition, Long> lastOffsets(String groupId) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        lost.forEach((key, each) -> {
            Topic topic = topics.get(key.partition().topic());
            if (key.groupId().equals(groupId) && topic != null && topic.id().equals(each.topicId())) {
                offsets.put(key.partition(), (long) each.offset());
            }
        });
        return offsets;
    }

    /** Reports the jumps of a group. If it has jumped in both directions, the skipped records matter more. */
    public void report(Examination examination, ObservedConsumer consumer) {
        if (jumps.isEmpty() || consumer.group().isEmpty()) {
            return;
        }
        Map<TopicPartition, Jump> forward = new LinkedHashMap<>();
        Map<TopicPartition, Jump> back = new LinkedHashMap<>();
        for (ConsumedPartition partition : consumer.partitions()) {
            Jump jump = jumps.get(new Key(consumer.group().get().id(), partition.id()));
            if (jump != null) {
                (jump.to() > jump.from() ? forward : back).put(partition.id(), jump);
            }
        }
        Map<TopicPartition, Jump> reported = forward.isEmpty() ? back : forward;
        if (reported.isEmpty()) {
            return;
        }
        // A partition without a new commit has lost its offset too, although its jump is not visible yet.
        Map<TopicPartition, Long> lastOffsets =
                lastOffsets(consumer.group().get().id());
        lastOffsets
                .keySet()
                .retainAll(consumer.partitions().stream()
                        .map(ConsumedPartition::id)
                        .collect(Collectors.toSet()));
        Stream.of(forward, back).forEach(each -> each.forEach((id, jump) -> lastOffsets.put(id, (long) jump.from())));
        Map.Entry<TopicPartition, Jump> first = reported.entrySet().iterator().next();
        double records = reported.values().stream()
                .mapToDouble(jump -> Math.abs(jump.to() - jump.from()))
                .sum();
        Causes.start(Symptoms.of(examination, consumer), Rule.OFFSETS_RESET, Severity.WARNING)
                .event(reported.values().stream().mapToLong(Jump::timeMs).max().orElseThrow())
                .at(first.getKey(), first.getValue().to())
                .evidence("The group lost its committed offsets in " + HumanFormat.list(reported.keySet())
                        + ". With its next commit, they jumped " + (forward.isEmpty() ? "back" : "forward") + " by "
                        + HumanFormat.count(records, "record") + ".")
                .consequence(
                        forward.isEmpty()
                                ? "The group is consuming these records again."
                                : "The group has skipped these records, unless the application stores its own positions.")
                .remedy("Find out whether the group or its offsets were deleted, "
                        + (consumer.groupType() == GroupType.SHARE
                                ? "after which the group starts according to share.auto.offset.reset."
                                : "or whether the offsets expired (offsets.retention.minutes).")
                        + describeReturn(consumer.groupType(), lastOffsets));
    }
}
