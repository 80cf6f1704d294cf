/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Remedies;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Reports a group that has skipped the first records of an added partition, because it noticed the partition later than
 * a producer and then started at {@code auto.offset.reset=latest}. The committed offsets look the same as if the group
 * had consumed the records. This class therefore compares how far the members' pushed positions have advanced with the
 * number of records that the members have counted. Its state does not survive a restart. Not thread-safe.
 */
public final class SkippedRecords {
    private final Map<String, Growth> byGroup = new HashMap<>();

    /**
     * Holds what the last pushes of a group's members show.
     *
     * @param positions the position in each assigned partition
     * @param counts the records that each instance has consumed, by client instance id
     */
    private record Progress(
            long firstPushMs, long lastPushMs, Map<TopicPartition, Double> positions, Map<String, Double> counts) {}

    /** The offsets of a partition in the last sample in which it was not assigned. */
    private record Unassigned(double start, double end) {}

    /** Tracks one group from its last pushes before it was assigned the added partitions. */
    private static final class Growth {
        private final Map<TopicPartition, Unassigned> added = new LinkedHashMap<>();
        /** The count from which each instance has started, by client instance id. */
        private final Map<String, Double> firstCounts;

        private final Progress before;
        private long unassignedMs;
        private @Nullable Progress after;

        Growth(Progress before) {
            this.before = before;
            this.firstCounts = new HashMap<>(before.counts());
        }

        /** Returns by how many offsets the positions have advanced, or NaN if a partition cannot be compared. */
        double advanced(Progress now) {
            if (!now.positions().keySet().containsAll(before.positions().keySet())) {
                return Double.NaN;
            }
            double advanced = 0;
            for (Map.Entry<TopicPartition, Double> position : now.positions().entrySet()) {
                Unassigned unassigned = added.get(position.getKey());
                advanced += position.getValue()
                        - (unassigned != null
                                ? unassigned.start()
                                : before.positions().getOrDefault(position.getKey(), Double.NaN));
            }
            return advanced;
        }

        /** Returns the offsets that the members have passed without counting a record, or NaN if that is unknown. */
        double uncounted(Progress now) {
            return advanced(now)
                    - now.counts().entrySet().stream()
                            .mapToDouble(
                                    count -> count.getValue() - firstCounts.getOrDefault(count.getKey(), Double.NaN))
                            .sum();
        }
    }

    /** Forgets the comparisons that reach back beyond the window, because the members of that time are unknown. */
    public void expire(Snapshot snapshot) {
        byGroup.values()
                .removeIf(growth -> Math.abs(snapshot.timeMs() - growth.before.firstPushMs())
                        > snapshot.window().toMillis());
    }

    /** Processes a snapshot of a consumer, and reports the skipped records once. */
    public void examine(Examination examination, ObservedConsumer consumer) {
        Group group = consumer.group()
                .filter(each -> each.state() == GroupState.STABLE && each.isLagKnown())
                .orElse(null);
        if (group == null) {
            return;
        }
        // A partition without a commit has a lag only if it is unassigned although the group consumes its topic.
        List<GroupPartition> unassigned = group.partitions().stream()
                .filter(each -> each.committed().isEmpty() && !each.lag().isEmpty())
                .toList();
        if (!unassigned.isEmpty()) {
            progress(consumer, group, group.lastSampleMs())
                    .ifPresent(before -> byGroup.put(group.id(), new Growth(before)));
        }
        Growth growth = byGroup.get(group.id());
        if (growth == null) {
            return;
        }
        for (GroupPartition each : unassigned) {
            growth.added.put(
                    each.id(),
                    new Unassigned(each.log().start().latest(), each.log().end().latest()));
            growth.unassignedMs = group.lastSampleMs();
            growth.after = null;
        }
        for (Instance instance : consumer.instances()) {
            // The series of a counter starts at 0, whatever the instance had counted until its first push.
            if (instance.firstMs() == instance.lastMs()) {
                growth.firstCounts.putIfAbsent(instance.id(), -instance.pushed(Signal.RECORDS_CONSUMED));
            }
        }
        long sinceMs = growth.after == null ? growth.unassignedMs : growth.after.lastPushMs();
        progress(consumer, group, growth.before.firstPushMs())
                .filter(now -> unassigned.isEmpty() && now.firstPushMs() > sinceMs)
                .ifPresent(now -> compare(examination, consumer, group, growth, now));
    }

    /**
     * Returns the progress of a group, if all members push and have reached the end of their partitions. A consumer
     * counts the records of a fetch only after it has returned the last one.
     *
     * @param sinceMs members that have left since this time count too, and must have sent their final counts
     */
    private static Optional<Progress> progress(ObservedConsumer consumer, Group group, long sinceMs) {
        Map<String, Instance> verified = new HashMap<>();
        consumer.instances().stream().filter(Instance::isVerified).forEach(each -> verified.put(each.id(), each));
        Map<TopicPartition, Double> positions = new HashMap<>();
        Map<String, Double> counts = new HashMap<>();
        LongSummaryStatistics pushesMs = new LongSummaryStatistics();
        for (Member member : group.members()) {
            Instance instance = verified.get(member.instanceId());
            if (instance == null || instance.series(Signal.RECORDS_CONSUMED).isEmpty()) {
                return Optional.empty();
            }
            pushesMs.accept(instance.lastMs());
            counts.put(instance.id(), instance.latest(Signal.RECORDS_CONSUMED));
            Map<TopicPartition, Series> leads = instance.byPartition(Signal.LEAD);
            Map<TopicPartition, Series> lags = instance.byPartition(Signal.LAG);
            if (leads.size() != instance.partitions().size()) {
                // The push and the sample are from different sides of a rebalance.
                return Optional.empty();
            }
            for (GroupPartition partition : instance.partitions()) {
                if (lags.getOrDefault(partition.id(), Series.EMPTY).latest() != 0) {
                    return Optional.empty();
                }
                positions.put(
                        partition.id(),
                        Trends.valueAt(partition.log().start(), instance.lastMs())
                                + leads.getOrDefault(partition.id(), Series.EMPTY)
                                        .latest());
            }
        }
        for (Member member : group.formerMembers()) {
            if (member.lastSeenMs() >= sinceMs && !counts.containsKey(member.instanceId())) {
                Instance instance = verified.get(member.instanceId());
                if (instance == null || instance.state() != Instance.State.TERMINATED) {
                    return Optional.empty();
                }
                counts.put(instance.id(), instance.latest(Signal.RECORDS_CONSUMED));
            }
        }
        return Optional.of(new Progress(pushesMs.getMin(), pushesMs.getMax(), positions, counts));
    }

    /**
     * Decides once two successive pushes of all members agree. Transaction markers and aborted records are not counted
     * either, but their number keeps growing while the positions advance.
     */
    private void compare(Examination examination, ObservedConsumer consumer, Group group, Growth growth, Progress now) {
        Progress earlier = growth.after;
        growth.after = now;
        double uncounted = growth.uncounted(now);
        boolean confirmed = earlier != null && uncounted == growth.uncounted(earlier);
        boolean idle = earlier != null && growth.advanced(now) == growth.advanced(earlier);
        boolean mayBeMarkers = idle && !examination.snapshot().transactions().isEmpty();
        if (!confirmed || mayBeMarkers) {
            return;
        }
        byGroup.remove(group.id());
        growth.added.values().removeIf(each -> each.end() == each.start());
        double waiting = 0;
        double passed = 0;
        for (Map.Entry<TopicPartition, Unassigned> each : growth.added.entrySet()) {
            waiting += each.getValue().end() - each.getValue().start();
            passed += now.positions().getOrDefault(each.getKey(), Double.NaN)
                    - each.getValue().start();
        }
        // Records that were consumed twice because of the rebalance reduce the number of uncounted offsets.
        if (waiting > 0 && uncounted > waiting / 2 && uncounted <= passed) {
            report(Symptoms.of(examination, consumer), growth, Math.max(waiting, uncounted));
        }
    }

    private static void report(Symptoms symptoms, Growth growth, double records) {
        TopicPartition first = growth.added.keySet().iterator().next();
        boolean single = growth.added.size() == 1;
        GroupType type = symptoms.consumer().groupType();
        List<String> ranges = new ArrayList<>();
        growth.added.forEach((partition, each) -> ranges.add((long) each.start() + " to "
                + ((long) (single ? each.start() + records : each.end()) - 1) + " of " + partition));
        Causes.start(symptoms, Rule.OFFSETS_RESET, Severity.WARNING)
                .event(growth.unassignedMs)
                .at(first, growth.added.values().iterator().next().start())
                .evidence("The group has skipped " + HumanFormat.count(records, "record")
                        + " that arrived before it was"
                        + " assigned "
                        + (single ? "an added partition: the offsets " : "added partitions: at least the offsets ")
                        + HumanFormat.list(ranges) + ".")
                .consequence("These records have never been consumed, although the group has no lag.")
                .remedy("If you need these records, and the application can safely process the later records of "
                        + (single ? "that partition" : "those partitions") + " again, "
                        + Remedies.resetToEarliest(type, growth.added.keySet())
                        + " To prevent such a loss, set " + Remedies.autoOffsetReset(type) + "=earliest.");
    }
}
