/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.ClientStrings;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.SharedTimes;
import dev.clienttelemetry.cli.fleet.Topic;
import dev.clienttelemetry.cli.history.Instances.Entry;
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
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Accumulates the samples of one group. Not thread-safe. */
final class GroupHistory {
    private static final int MAX_FORMER_MEMBERS = 200;
    private static final long MIN_OUTAGE_MS = 15_000;
    private static final long INACTIVE_AFTER_MS = 3_600_000;
    private static final long RETIRED_AFTER_MS = 86_400_000;
    private static final long HIDDEN_RETIRED_AFTER_MS = 300_000;
    private static final Downsampling LATEST_ONLY = new Downsampling(0, 1, 1);
    /**
     * A cluster may have thousands of groups that were never seen active. After this time, they keep only a coarse
     * history.
     */
    private static final long COARSE_AFTER_MS = 120_000;

    private static final Comparator<TopicPartition> PARTITION_ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private final String id;
    private final long firstMs;
    private final Map<String, SeenMember> former = new LinkedHashMap<>();
    private final Map<TopicPartition, Offsets> offsets = new TreeMap<>(PARTITION_ORDER);
    private final TrustedPrincipals trustedPrincipals = new TrustedPrincipals();
    /** When a topic last had an owner or a new commit; absent if no sample has shown either. */
    private final Map<String, Long> topicActiveMs = new HashMap<>();
    /** Since when each partition has been {@linkplain GroupPartition#hidden hidden}. */
    private final Map<TopicPartition, Long> hiddenSinceMs = new HashMap<>();

    private final Set<String> retiredTopics = new HashSet<>();
    private Set<TopicPartition> unknownPartitions = Set.of();
    private Map<String, SeenMember> members = Map.of();
    private GroupType type = GroupType.UNKNOWN;
    private GroupState state = GroupState.UNKNOWN;
    private long lastMs;
    private long lastEmptyMs;
    /** When the group last had a member, a new commit or a push; 0 if none has been seen. */
    private long activeMs;

    private boolean current;
    private boolean inactive;
    private boolean commitsDue;
    private @Nullable ApplicationId application;

    /** A member, with the application name that the built-in rules give it. */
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
                    + ClientStrings.bytes(sample.id(), sample.groupInstanceId(), sample.clientId(), sample.host(), name)
                    + sample.assignment().stream()
                            .mapToLong(partition -> 32 + ClientStrings.bytes(partition.topic()))
                            .sum();
        }
    }

    private record Offsets(String topicId, Partition log, Series committed, long sinceMs, Series lag, boolean current) {
        Offsets stale(Partition latest) {
            return new Offsets(topicId, latest, committed, sinceMs, lag, false);
        }

        /**
         * Estimates the age of the last record that the group has consumed. The group's last commit cannot be older
         * than that.
         */
        double lastConsumedAgeMs() {
            // Retention has emptied the partition, or it never had a record.
            return log.end().latest() == log.start().latest()
                    ? Double.POSITIVE_INFINITY
                    : 1000 * log.ageSeconds(committed.latest() - 1);
        }
    }

    /**
     * Starts a history.
     *
     * @param isNew whether the previous sample did not list the group
     */
    GroupHistory(String id, long firstMs, boolean isNew) {
        this.id = id;
        this.firstMs = firstMs;
        this.activeMs = isNew ? firstMs : 0;
    }

    void add(
            long timeMs,
            GroupSample sample,
            Map<String, Topic> topics,
            Set<String> topicNames,
            Set<String> hiddenTopics,
            Downsampling downsampling,
            SharedTimes times) {
        type = sample.type();
        state = sample.state();
        lastMs = timeMs;
        current = true;
        commitsDue = false;
        updateMembers(sample, downsampling);
        if (members.isEmpty()) {
            lastEmptyMs = timeMs;
        } else {
            activeMs = timeMs;
        }
        Set<TopicPartition> assigned = new HashSet<>();
        sample.members().forEach(member -> assigned.addAll(member.assignment()));
        Set<String> assignedTopics = new HashSet<>();
        assigned.forEach(partition -> assignedTopics.add(partition.topic()));
        Set<TopicPartition> partitions = new HashSet<>(assigned);
        // A member keeps the partitions of a deleted topic until the next rebalance.
        partitions.removeIf(partition -> !topicNames.contains(partition.topic()));
        for (TopicPartition partition : sample.committed().keySet()) {
            Topic topic = topics.get(partition.topic());
            if (topic == null
                    ? topicNames.contains(partition.topic())
                    : topic.partitions().containsKey(partition.partition())) {
                partitions.add(partition);
            }
        }
        for (String name : assignedTopics) {
            Topic topic = topics.get(name);
            if (topic != null) {
                topicActiveMs.put(name, timeMs);
                topic.partitions().values().forEach(log -> partitions.add(log.id()));
            }
        }
        offsets.keySet().removeIf(each -> !partitions.contains(each) && !hiddenTopics.contains(each.topic()));
        updateHidden(partitions);
        partitions.addAll(offsets.keySet());
        Downsampling kept = activeMs <= firstMs && timeMs - firstMs > COARSE_AFTER_MS
                ? new Downsampling(downsampling.windowMs(), downsampling.windowMs() / 2, 2)
                : downsampling;
        for (TopicPartition partition : partitions) {
            Long committed = sample.committed().get(partition);
            boolean unassigned = state == GroupState.STABLE && type != GroupType.SHARE && !assigned.contains(partition);
            update(partition, topics, committed, sample.shareLags().get(partition), unassigned, kept, times);
        }
        partitions.removeIf(offsets::containsKey);
        unknownPartitions = Set.copyOf(partitions);
        updateRetired(!assigned.isEmpty());
    }

    /**
     * Handles a sample in which the group was not due. The lag of an inactive group is updated from the new end
     * offsets, but no history is kept.
     */
    void defer(long timeMs, Map<String, Topic> topics, SharedTimes times) {
        if (inactive && current) {
            lastMs = timeMs;
            Set<String> lagging = topicsWithLag();
            for (Offsets each : List.copyOf(offsets.values())) {
                if (!each.committed().isEmpty()) {
                    update(each.log().id(), topics, (long) each.committed().latest(), null, false, LATEST_ONLY, times);
                }
            }
            commitsDue |= !lagging.containsAll(topicsWithLag());
        }
    }

    private Set<String> topicsWithLag() {
        return offsets.values().stream()
                .filter(each -> each.lag().latest() > 0)
                .map(each -> each.log().id().topic())
                .collect(Collectors.toSet());
    }

    /** Returns the topics in which the group has offsets. */
    Stream<String> topics() {
        return offsets.keySet().stream().map(TopicPartition::topic);
    }

    /** Handles a sample in which the group could not be read. */
    void stale(Map<String, Topic> topics) {
        current = false;
        offsets.replaceAll((partition, each) -> {
            Topic topic = topics.get(partition.topic());
            Partition log = topic == null ? null : topic.partitions().get(partition.partition());
            return each.stale(log == null || log.end().isEmpty() ? each.log().stale() : log);
        });
    }

    private void update(
            TopicPartition partition,
            Map<String, Topic> topics,
            @Nullable Long committed,
            @Nullable Long shareLag,
            boolean unassigned,
            Downsampling downsampling,
            SharedTimes times) {
        Topic topic = topics.get(partition.topic());
        Partition log = topic == null ? null : topic.partitions().get(partition.partition());
        if (topic == null || log == null || log.end().isEmpty()) {
            offsets.remove(partition);
            return;
        }
        Offsets before = offsets.get(partition);
        double offset = committed == null ? Double.NaN : committed.doubleValue();
        if (!log.current() || log.end().timeMs(log.end().size() - 1) != lastMs) {
            if (before == null) {
                Series known = Series.EMPTY.plus(lastMs, offset);
                offsets.put(log.id(), new Offsets(topic.id(), log, known, lastMs, Series.EMPTY, false));
            } else if (!log.current()) {
                offsets.put(log.id(), before.stale(log));
            }
            return;
        }
        if (before != null && committed != null && offset != before.committed().latest()) {
            activeMs = lastMs;
            topicActiveMs.put(topic.name(), lastMs);
        }
        // The commits, if there are any, have the same timestamps as the lag.
        if (before == null
                || !before.topicId().equals(topic.id())
                || (!inactive && followsOutage(before.log().end()))
                || before.committed().size()
                        != (committed == null ? 0 : before.lag().size())) {
            before = new Offsets(topic.id(), log, Series.EMPTY, lastMs, Series.EMPTY, true);
        }
        double position = committed == null && unassigned ? log.start().latest() : offset;
        double lag = shareLag != null ? shareLag.doubleValue() : log.end().latest() - position;
        offsets.put(
                log.id(),
                new Offsets(
                        topic.id(),
                        log,
                        downsampling.append(before.committed(), lastMs, offset).compact(times),
                        committed == null || offset == before.committed().latest() ? before.sinceMs() : lastMs,
                        Double.isNaN(lag)
                                ? Series.EMPTY
                                : downsampling
                                        .append(before.lag(), lastMs, Math.max(0, lag))
                                        .compact(times),
                        true));
    }

    /** Notes the partitions whose offsets are kept although the group's latest sample does not show them. */
    private void updateHidden(Set<TopicPartition> shown) {
        Set<TopicPartition> hidden = new HashSet<>(offsets.keySet());
        hidden.removeAll(shown);
        hiddenSinceMs.keySet().retainAll(hidden);
        hidden.forEach(partition -> hiddenSinceMs.putIfAbsent(partition, lastMs));
    }

    /** A topic stays retired until it is consumed again, so that a rebalance does not bring its lag back. */
    private void updateRetired(boolean consumesOthers) {
        Map<String, Boolean> recentlyConsumed = new HashMap<>();
        for (Offsets each : offsets.values()) {
            String topic = each.log().id().topic();
            Long consumedMs = topicActiveMs.get(topic);
            boolean recent = consumedMs != null
                    ? lastMs - consumedMs < RETIRED_AFTER_MS
                    : each.committed().latest() > each.log().start().latest()
                            && each.lastConsumedAgeMs() < INACTIVE_AFTER_MS;
            recentlyConsumed.merge(topic, recent, Boolean::logicalOr);
        }
        topicActiveMs.keySet().retainAll(recentlyConsumed.keySet());
        retiredTopics.retainAll(recentlyConsumed.keySet());
        recentlyConsumed.forEach((topic, recent) -> {
            if (recent) {
                retiredTopics.remove(topic);
            } else if (consumesOthers) {
                retiredTopics.add(topic);
            }
        });
    }

    private boolean isInactiveForLong() {
        if (activeMs > 0 || lastMs - firstMs >= INACTIVE_AFTER_MS) {
            return lastMs - activeMs >= INACTIVE_AFTER_MS;
        }
        // The Admin API does not say when a group last committed.
        return offsets.values().stream()
                        .filter(each -> each.log().end().latest() > 0)
                        .mapToDouble(Offsets::lastConsumedAgeMs)
                        .min()
                        .orElse(0)
                >= INACTIVE_AFTER_MS;
    }

    /**
     * Detects missed samples of a partition. Its consumers could not work either, so that time must not count toward a
     * trend or as time without progress.
     */
    private boolean followsOutage(Series samples) {
        return samples.size() > 1
                && lastMs - samples.timeMs(samples.size() - 1)
                        >= samples.last(2).spanMs() + MIN_OUTAGE_MS;
    }

    private void updateMembers(GroupSample sample, Downsampling downsampling) {
        Map<String, SeenMember> listed = new TreeMap<>();
        for (MemberSample member : sample.members()) {
            SeenMember seen = members.containsKey(member.id()) ? members.get(member.id()) : former.remove(member.id());
            listed.put(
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
            if (!listed.containsKey(memberId)) {
                former.put(memberId, member.withoutAssignment());
            }
        });
        members = listed;
        former.values().removeIf(member -> lastMs - member.lastMs() > downsampling.windowMs());
        while (former.size() > MAX_FORMER_MEMBERS) {
            former.remove(former.keySet().iterator().next());
        }
    }

    /**
     * Matches the group with the instances that push its id, and remembers its application in case the group becomes
     * empty.
     *
     * @param named looks up an application by name, if the group's principal is unknown
     * @param droppedTopics the topics that a deployment has removed from the group, according to the doctor
     */
    Group join(
            List<Entry> instances,
            Function<String, ApplicationId> named,
            boolean watched,
            Set<String> droppedTopics,
            long pushClockMs) {
        List<Entry> trusted = trustedPrincipals.select(
                instances, memberId -> members.containsKey(memberId) || former.containsKey(memberId));
        boolean pushes = trusted.stream().anyMatch(instance -> instance.state(pushClockMs) == Instance.State.ACTIVE);
        if (pushes) {
            activeMs = lastMs;
        }
        inactive = !watched && isInactiveForLong();
        MemberJoin join = new MemberJoin(
                id,
                trusted,
                name -> trustedPrincipals
                        .principal()
                        .map(principal -> new ApplicationId(name, principal))
                        .orElseGet(() -> named.apply(name)),
                pushClockMs);
        List<Member> joined = join.current(members.values());
        ApplicationId owner = join.application(joined, application);
        application = owner;
        Map<TopicPartition, Member> owners = new HashMap<>();
        joined.forEach(member -> member.assignment().forEach(partition -> owners.put(partition, member)));
        List<GroupPartition> partitions = offsets.values().stream()
                .map(each -> partition(each, owners.get(each.log().id()), droppedTopics))
                .toList();
        boolean retired = !watched
                && members.isEmpty()
                && !pushes
                && partitions.stream().noneMatch(each -> each.commitRate() > 0);
        return new Group(
                id,
                type,
                state,
                owner,
                firstMs,
                lastMs,
                lastEmptyMs,
                joined,
                join.former(former.values()),
                partitions,
                unknownPartitions,
                current,
                inactive,
                retired,
                commitsDue,
                trusted.stream().map(Entry::id).toList());
    }

    private GroupPartition partition(Offsets each, @Nullable Member owner, Set<String> droppedTopics) {
        String topic = each.log().id().topic();
        boolean dropped = droppedTopics.contains(topic) && topicActiveMs.getOrDefault(topic, 0L) != lastMs;
        double lag = each.current() ? each.lag().latest() : Double.NaN;
        double position = each.committed().isEmpty() ? 0 : each.committed().latest();
        return new GroupPartition(
                each.log(),
                owner,
                each.committed(),
                each.sinceMs(),
                each.lag(),
                Double.isNaN(lag) ? lag : lag <= 1 ? 0 : each.log().ageSeconds(position),
                each.current(),
                hiddenSinceMs.containsKey(each.log().id()),
                dropped
                        || retiredTopics.contains(topic)
                        || hasContinuedWithout(each.log().id()));
    }

    /**
     * Returns whether the group has been active for long enough without a hidden partition to retire it. A topic that
     * is deleted together with its ACL looks hidden forever.
     */
    private boolean hasContinuedWithout(TopicPartition partition) {
        Long sinceMs = hiddenSinceMs.get(partition);
        return sinceMs != null && activeMs - sinceMs >= HIDDEN_RETIRED_AFTER_MS;
    }

    boolean isVerified(String instanceId) {
        return trustedPrincipals.isVerified(instanceId);
    }

    String id() {
        return id;
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    long bytes(SharedTimes times) {
        return 1024
                + trustedPrincipals.bytes()
                + 96L * (unknownPartitions.size() + topicActiveMs.size() + hiddenSinceMs.size())
                + ClientStrings.bytes(id)
                + Stream.concat(members.values().stream(), former.values().stream())
                        .mapToLong(SeenMember::bytes)
                        .sum()
                + offsets.values().stream()
                        .mapToLong(each ->
                                128 + each.committed().bytes(times) + each.lag().bytes(times))
                        .sum();
    }
}
