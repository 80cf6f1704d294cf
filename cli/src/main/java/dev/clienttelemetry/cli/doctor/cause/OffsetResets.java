/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Remedies;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Reports committed offsets that have jumped, or that are beyond the end of their partition. This finding is separate
 * from the one that reports the impact on the consumer.
 */
final class OffsetResets {
    /** A commit has skipped records if it advances by this many times the number of records that were consumed. */
    private static final int SKIP_FACTOR = 3;

    private static final String REMEDY =
            "If nobody has reset the offsets on purpose, check whether the application calls seek() or has restored a"
                    + " checkpoint, and look in its log for an automatic reset (auto.offset.reset).";

    /** A share consumer cannot seek, because the brokers keep the group's position. */
    private static final String SHARE_GROUP_REMEDY =
            "If nobody has reset the offsets on purpose, find out whether they were deleted, after which the group starts"
                    + " according to share.auto.offset.reset.";

    private OffsetResets() {}

    /** The old offset was seen from {@code sinceMs} to {@code beforeMs}, and the new one at {@code timeMs}. */
    private record Period(long sinceMs, long beforeMs, long timeMs) {}

    /** A change of the committed offset. */
    private record Jump(ConsumedPartition partition, Period period, double from, double to) {
        long timeMs() {
            return period.timeMs();
        }

        double size() {
            return to - from;
        }

        boolean exceeds(double records) {
            return SKIP_FACTOR * records < size();
        }
    }

    static void examine(Symptoms symptoms) {
        List<Jump> back = new ArrayList<>();
        List<Jump> forward = new ArrayList<>();
        List<ConsumedPartition> beyondEnd = new ArrayList<>();
        for (ConsumedPartition partition : symptoms.consumer().partitions()) {
            Series committed = partition.committed();
            if (partition.isCurrent()
                    && committed.latest() > partition.log().end().latest()
                    && !symptoms.consumer().group().orElseThrow().inactive()) {
                beyondEnd.add(partition);
            }
            int since = 0;
            for (int i = 1; i < committed.size(); i++) {
                double size = committed.value(i) - committed.value(i - 1);
                if (size < -Limits.MARKER_LAG || size >= Limits.FEW_RECORDS) {
                    (size < 0 ? back : forward)
                            .add(new Jump(
                                    partition,
                                    new Period(committed.timeMs(since), committed.timeMs(i - 1), committed.timeMs(i)),
                                    committed.value(i - 1),
                                    committed.value(i)));
                }
                since = size == 0 ? since : i;
            }
        }
        if (!beyondEnd.isEmpty()) {
            reportBeyondEnd(symptoms, beyondEnd);
        }
        report(
                symptoms,
                latest(back.stream().filter(jump -> isRewind(symptoms, jump))),
                "back by %s. The group is consuming these records again.");
        report(
                symptoms,
                forward.stream().filter(isSkip(symptoms)).toList(),
                "forward by %s, but no consumer was seen consuming these records.");
    }

    private static List<Jump> latest(Stream<Jump> jumps) {
        TreeMap<Long, List<Jump>> byTime =
                jumps.collect(Collectors.groupingBy(Jump::timeMs, TreeMap::new, Collectors.toList()));
        return byTime.isEmpty() ? List.of() : byTime.lastEntry().getValue();
    }

    /**
     * Returns whether a backward jump is a reset. A member can move the offset back a little, with a late commit or a
     * retry, whereas {@code kafka-consumer-groups.sh} resets only groups without members.
     */
    private static boolean isRewind(Symptoms symptoms, Jump jump) {
        double lateRecords = Load.max(
                Limits.FEW_RECORDS, jump.partition().log().end().rate() * Limits.READ_AHEAD_MS / Limits.SECOND_MS);
        return (-jump.size() > lateRecords && undoesSettledCommit(jump))
                || symptoms.allMembers()
                        .noneMatch(
                                member -> member.firstSeenMs() <= jump.period().beforeMs()
                                        && member.lastSeenMs() >= jump.timeMs());
    }

    /**
     * Returns whether the offset is known to have stayed above the target of a backward jump for a while. With the
     * consumer protocol, an auto-commit can briefly pass a record that the application is retrying.
     */
    private static boolean undoesSettledCommit(Jump jump) {
        Series committed = jump.partition().committed();
        Series earlier = committed.filter(i -> committed.timeMs(i) < jump.timeMs());
        long fromMs = jump.period().beforeMs() - Limits.READ_AHEAD_MS;
        return earlier.timeMs(0) <= fromMs
                && jump.to() < Trends.valueAt(earlier, fromMs)
                && jump.to() < earlier.since(fromMs).min();
    }

    /**
     * Returns a predicate that detects skipped records. Nearly every commit of a busy group is a jump, so the predicate
     * caches its intermediate results.
     */
    private static Predicate<Jump> isSkip(Symptoms symptoms) {
        List<Member> members = symptoms.allMembers().toList();
        Map<Period, Boolean> absences = new HashMap<>();
        Map<Long, Double> lags = new HashMap<>();
        Map<Period, Double> counts = new HashMap<>();
        return jump -> {
            Period period = jump.period();
            if (absences.computeIfAbsent(period, each -> hadLeft(members, each))
                    && jump.partition().isEstablished()
                    && jump.partition().baselineGapMs() <= Limits.STEADY_GAP_MS) {
                return true;
            }
            // A consumer counts the records of a fetch only after it has returned the last one, so the count is
            // complete only when it has reached the end of all its partitions.
            return jump.exceeds(lags.computeIfAbsent(period.timeMs(), timeMs -> lagAt(symptoms, timeMs)))
                    && jump.exceeds(counts.computeIfAbsent(period, each -> consumedByAll(symptoms, members, each)))
                    && !hasGaps(symptoms.snapshot(), jump);
        };
    }

    /** Returns whether the group had members earlier, but none in the two samples around a jump. */
    private static boolean hadLeft(List<Member> members, Period period) {
        return members.stream()
                        .noneMatch(member ->
                                member.lastSeenMs() >= period.beforeMs() && member.firstSeenMs() <= period.timeMs())
                && members.stream().anyMatch(member -> member.lastSeenMs() < period.beforeMs());
    }

    /**
     * Returns an upper bound of the records that the members consumed in a period, or NaN if the group had no member at
     * its end.
     */
    private static double consumedByAll(Symptoms symptoms, List<Member> members, Period period) {
        List<Member> present = members.stream()
                .filter(member -> member.lastSeenMs() >= period.sinceMs() && member.firstSeenMs() <= period.timeMs())
                .toList();
        return present.stream().noneMatch(member -> member.lastSeenMs() >= period.timeMs())
                ? Double.NaN
                : present.stream()
                        .map(Member::instanceId)
                        .distinct()
                        .mapToDouble(id -> consumed(symptoms, id, period))
                        .sum();
    }

    private static double lagAt(Symptoms symptoms, long timeMs) {
        double lag = 0;
        for (ConsumedPartition each : symptoms.consumer().partitions()) {
            double partitionLag = Trends.valueAt(each.log().end(), timeMs) - Trends.valueAt(each.committed(), timeMs);
            lag += partitionLag > 0 ? partitionLag : 0;
        }
        return lag;
    }

    /** Offsets also jump over compacted, aborted and deleted records. */
    private static boolean hasGaps(Snapshot snapshot, Jump jump) {
        Topic topic = snapshot.topics().get(jump.partition().id().topic());
        boolean compacted = topic != null
                && topic.configs().getOrDefault("cleanup.policy", "").contains("compact");
        boolean deleted = jump.from() < jump.partition().log().start().latest();
        boolean aborted = snapshot.transactions().values().stream()
                .anyMatch(each ->
                        each.state() == TransactionState.COMPLETE_ABORT && mayHaveWritten(snapshot, each.id(), jump));
        return compacted || deleted || aborted;
    }

    /** Kafka does not list the partitions of a completed transaction, so only its producer's pushes can rule out a topic. */
    private static boolean mayHaveWritten(Snapshot snapshot, String transactionalId, Jump jump) {
        List<Instance> producers = snapshot.instances().values().stream()
                .filter(each -> each.transactionalId().equals(transactionalId))
                .toList();
        return producers.stream()
                        .noneMatch(each -> each.lastMs() >= jump.timeMs() || each.state() == Instance.State.TERMINATED)
                || producers.stream()
                        .map(each -> each.byTopic(Signal.TOPIC_RECORDS_SENT))
                        .anyMatch(topics -> topics.isEmpty()
                                || topics.containsKey(jump.partition().id().topic()));
    }

    /**
     * Returns an upper bound of the records that an instance has consumed since the commit before a jump, or NaN if its
     * pushes do not cover that time.
     */
    private static double consumed(Symptoms symptoms, @Nullable String instanceId, Period period) {
        Instance instance =
                instanceId == null ? null : symptoms.snapshot().instances().get(instanceId);
        if (instance == null
                || !instance.isVerified()
                || (instance.lastMs() < period.timeMs() && instance.state() != Instance.State.TERMINATED)) {
            return Double.NaN;
        }
        Series count = instance.series(Signal.RECORDS_CONSUMED);
        long fromMs = period.sinceMs() - Limits.READ_AHEAD_MS;
        // A push can contain a delta, so only the first push is certain to count from the client's start.
        if (Trends.startMs(instance) >= fromMs && instance.firstMs() == instance.lastMs()) {
            return instance.pushed(Signal.RECORDS_CONSUMED);
        }
        return count.isEmpty() || count.timeMs(0) > fromMs
                ? Double.NaN
                : count.latest() - Trends.valueAt(count, fromMs);
    }

    private static void report(Symptoms symptoms, List<Jump> jumps, String direction) {
        if (!jumps.isEmpty()) {
            Jump first = jumps.get(0);
            GroupType type = symptoms.consumer().groupType();
            Causes.start(symptoms, Rule.OFFSETS_RESET, Severity.WARNING)
                    .event(jumps.stream().mapToLong(Jump::timeMs).max().orElseThrow())
                    .at(first.partition().id(), first.to())
                    .evidence("The offsets of "
                            + HumanFormat.list(jumps.stream()
                                    .map(jump -> jump.partition().id())
                                    .distinct()
                                    .toList()) + " jumped "
                            + direction.formatted(HumanFormat.count(
                                    Math.abs(jumps.stream()
                                            .mapToDouble(Jump::size)
                                            .sum()),
                                    "record")))
                    .remedy((type == GroupType.SHARE ? SHARE_GROUP_REMEDY : REMEDY) + " "
                            + describeReturn(type, jumps));
        }
    }

    /** Offers no command that skips records, because a commit does not prove that they were processed. */
    private static String describeReturn(GroupType type, List<Jump> jumps) {
        Jump jump = jumps.get(0);
        return jump.size() > 0
                ? "If the group should continue from its old offsets, "
                        + Remedies.resetTo(
                                type,
                                jumps.stream()
                                        .collect(Collectors.toMap(
                                                each -> each.partition().id(), each -> (long) each.from(), Math::min)))
                : "Do not move " + jump.partition().id() + " forward to its old offset " + (long) jump.from()
                        + " unless you know that the records before it were processed. A consumer that retries a"
                        + " record can commit past it without having processed it.";
    }

    private static void reportBeyondEnd(Symptoms symptoms, List<ConsumedPartition> partitions) {
        ConsumedPartition partition = partitions.get(0);
        GroupType type = symptoms.consumer().groupType();
        List<TopicPartition> ids =
                partitions.stream().map(ConsumedPartition::id).toList();
        Causes.start(symptoms, Rule.OFFSETS_RESET, Severity.WARNING)
                .at(partition.id(), partition.offset())
                .evidence("The committed offset of " + partition.id() + " is " + (long) partition.offset()
                        + ", but the partition ends at "
                        + (long) partition.log().end().latest() + ".")
                .evidence(
                        ids.size() == 1
                                ? ""
                                : "The offset is also beyond the end in " + HumanFormat.list(ids.subList(1, ids.size()))
                                        + ".")
                .consequence("The group will either skip the records up to that offset, or restart according to "
                        + Remedies.autoOffsetReset(type) + ".")
                .remedy("The topic was probably recreated or truncated. If the group should consume all"
                        + " records that are there now, "
                        + Remedies.resetToEarliest(type, ids));
    }
}
