/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.label.ApplicationRules;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Accumulates the samples of one group. For one thread. */
final class GroupHistory {
    private static final int MAX_FORMER_MEMBERS = 200;
    private static final long MIN_OUTAGE_MS = 15_000;

    private static final Comparator<TopicPartition> PARTITION_ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private final String id;
    private final long firstMs;
    private final Map<String, SeenMember> former = new LinkedHashMap<>();
    private final Map<TopicPartition, Offsets> offsets = new TreeMap<>(PARTITION_ORDER);
    private final Set<String> unknownTopics = new TreeSet<>();
    private Map<String, SeenMember> members = Map.of();
    private GroupType type = GroupType.UNKNOWN;
    private GroupState state = GroupState.UNKNOWN;
    private long lastMs;
    private @Nullable ApplicationId application;

    /** A member with the name that the built-in rules give it. */
    record SeenMember(MemberSample sample, String name, long firstMs, long lastMs) {
        SeenMember withoutAssignment() {
            return new SeenMember(
                    new MemberSample(
                            sample.id(), sample.groupInstanceId(), sample.clientId(), sample.host(), List.of()),
                    name,
                    firstMs,
                    lastMs);
        }

        long bytes() {
            return 256
                    + Texts.bytes(sample.id(), sample.groupInstanceId(), sample.clientId(), sample.host(), name)
                    + sample.assignment().stream()
                            .mapToLong(partition -> 32 + Texts.bytes(partition.topic()))
                            .sum();
        }
    }

    private record Offsets(String topicId, Partition log, Series committed, long sinceMs, Series lag) {}

    GroupHistory(String id, long firstMs) {
        this.id = id;
        this.firstMs = firstMs;
    }

    void add(long timeMs, GroupSample sample, Map<String, Topic> topics, Retention retention) {
        type = sample.type();
        state = sample.state();
        lastMs = timeMs;
        updateMembers(sample, retention);
        if (type == GroupType.SHARE) {
            return;
        }
        Set<TopicPartition> partitions = new HashSet<>(sample.committed().keySet());
        sample.members().forEach(member -> partitions.addAll(member.assignment()));
        offsets.keySet().retainAll(partitions);
        unknownTopics.clear();
        for (TopicPartition partition : partitions) {
            Topic topic = topics.get(partition.topic());
            Partition log = topic == null ? null : topic.partitions().get(partition.partition());
            if (topic == null || log == null) {
                offsets.remove(partition);
                if (!sample.committed().containsKey(partition)) {
                    unknownTopics.add(partition.topic());
                }
            } else if (log.end().timeMs(log.end().size() - 1) == timeMs) {
                offsets.put(log.id(), next(topic.id(), log, sample.committed().get(partition), retention));
            }
        }
    }

    private Offsets next(String topicId, Partition log, @Nullable Long committed, Retention retention) {
        Offsets before = offsets.get(log.id());
        if (before == null
                || !before.topicId().equals(topicId)
                || followsOutage(before.log().end())
                || (committed == null && !before.committed().isEmpty())) {
            before = new Offsets(topicId, log, Series.EMPTY, lastMs, Series.EMPTY);
        }

        double offset = committed == null ? Double.NaN : committed.doubleValue();
        return new Offsets(
                topicId,
                log,
                retention.append(before.committed(), lastMs, offset),
                committed == null || offset == before.committed().latest() ? before.sinceMs() : lastMs,
                retention.append(before.lag(), lastMs, Math.max(0, log.end().latest() - offset)));
    }

    /** Detects missed samples of a partition. Its consumers could not work either, so no trend or standstill may span that time. */
    private boolean followsOutage(Series samples) {
        long gapMs = lastMs - samples.timeMs(samples.size() - 1);
        return samples.size() > 1 && gapMs >= samples.last(2).spanMs() + MIN_OUTAGE_MS;
    }

    private void updateMembers(GroupSample sample, Retention retention) {
        Map<String, SeenMember> current = new TreeMap<>();
        for (MemberSample member : sample.members()) {
            SeenMember seen = members.containsKey(member.id()) ? members.get(member.id()) : former.remove(member.id());
            current.put(
                    member.id(),
                    seen == null
                            ? new SeenMember(
                                    member,
                                    ApplicationRules.BUILT_IN
                                            .match(member.clientId(), id, null)
                                            .name(),
                                    lastMs,
                                    lastMs)
                            : new SeenMember(member, seen.name(), seen.firstMs(), lastMs));
        }
        members.forEach((memberId, member) -> {
            if (!current.containsKey(memberId)) {
                former.put(memberId, member.withoutAssignment());
            }
        });
        members = current;
        former.values().removeIf(member -> lastMs - member.lastMs() > retention.windowMs());
        while (former.size() > MAX_FORMER_MEMBERS) {
            former.remove(former.keySet().iterator().next());
        }
    }

    /** Joins the group with the instances that push its id, and remembers its application for when it is empty. */
    Group join(MemberJoin join) {
        List<Member> current = join.current(members.values());
        ApplicationId owner = join.application(current, application);
        application = owner;
        Map<TopicPartition, Member> owners = new HashMap<>();
        current.forEach(member -> member.assignment().forEach(partition -> owners.put(partition, member)));
        List<GroupPartition> partitions = offsets.values().stream()
                .map(each -> new GroupPartition(
                        each.log(),
                        owners.get(each.log().id()),
                        each.committed(),
                        each.sinceMs(),
                        each.lag(),
                        each.log().ageSeconds(each.committed().latest())))
                .toList();
        return new Group(
                id,
                type,
                state,
                owner,
                firstMs,
                lastMs,
                current,
                join.former(former.values()),
                partitions,
                Set.copyOf(unknownTopics));
    }

    String id() {
        return id;
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    long bytes() {
        return 768
                + Texts.bytes(id)
                + Stream.concat(members.values().stream(), former.values().stream())
                        .mapToLong(SeenMember::bytes)
                        .sum()
                + offsets.values().stream()
                        .mapToLong(each ->
                                128 + each.committed().bytes() + each.lag().bytes())
                        .sum();
    }
}
