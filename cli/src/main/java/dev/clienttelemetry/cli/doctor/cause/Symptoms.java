/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;

/**
 * Gives the causes access to the evidence about one consumer. Both lists are sorted by lag, highest first.
 *
 * @param impacted the partitions that share the consumer's worst verdict, if that verdict is at least a warning
 * @param stopped the stalled partitions. If there are none, the partitions whose progress is overdue or cannot be
 *     judged yet
 * @param open the consumer's open finding, if there is one and the causes are being examined
 */
record Symptoms(
        Examination examination,
        ObservedConsumer consumer,
        List<ConsumedPartition> impacted,
        List<ConsumedPartition> stopped,
        Optional<Finding> open) {
    private static final Comparator<ConsumedPartition> WORST_FIRST = Comparator.<ConsumedPartition, Severity>comparing(
                    each -> each.verdict().severity())
            .thenComparing(each -> each.verdict().impact())
            .thenComparing(each -> each.verdict().rule());

    static Symptoms of(Examination examination, ObservedConsumer consumer) {
        return of(examination, consumer, Optional.empty());
    }

    static Symptoms of(Examination examination, ObservedConsumer consumer, Optional<Finding> open) {
        List<ConsumedPartition> lagging = lagging(consumer);
        List<ConsumedPartition> impacted = lagging.stream()
                .min(WORST_FIRST)
                .filter(worst -> worst.verdict().severity() != Severity.ADVICE)
                .map(worst -> lagging.stream()
                        .filter(each -> WORST_FIRST.compare(each, worst) == 0)
                        .toList())
                .orElse(List.of());
        boolean stalled = !impacted.isEmpty() && impacted.get(0).verdict().impact() == Impact.STALLED;
        return new Symptoms(
                examination,
                consumer,
                impacted,
                stalled
                        ? impacted
                        : lagging.stream()
                                .filter(each -> isUndecided(examination, each))
                                .toList(),
                open);
    }

    static List<ConsumedPartition> lagging(ObservedConsumer consumer) {
        return consumer.partitions().stream()
                .filter(ConsumedPartition::isCurrent)
                .filter(each -> each.hasLag()
                        || each.verdict().impact() == Impact.STALLED
                        || each.verdict().impact() == Impact.LOSING_DATA)
                .sorted(Comparator.comparingDouble(ConsumedPartition::lag).reversed())
                .toList();
    }

    /** Early alerts apply only until the group has a baseline or a {@code max-lag}. */
    private static boolean isUndecided(Examination examination, ConsumedPartition partition) {
        if (partition.verdict().overdue()) {
            return true;
        }
        boolean awaitsAssignment =
                partition.committed().isEmpty() && partition.owner().isEmpty() && partition.hasActiveConsumer();
        boolean baselineApplies = partition.hasBaseline() && !awaitsAssignment;
        return !baselineApplies
                && !partition.movedWithin(Limits.STANDSTILL_MS)
                && examination.settings().maxLag(partition.scope()).isEmpty();
    }

    boolean is(Impact impact) {
        return !impacted.isEmpty() && impacted.get(0).verdict().impact() == impact;
    }

    Snapshot snapshot() {
        return examination.snapshot();
    }

    long limitMs(Threshold threshold) {
        return examination.limitMs(
                threshold,
                Stream.concat(impacted.stream(), stopped.stream())
                        .findFirst()
                        .map(ConsumedPartition::scope)
                        .orElse(consumer.scope()));
    }

    /** Returns whether the consumer has had lag for a while without any progress. A lag of 1 does not prove that. */
    boolean hasStopped() {
        if (is(Impact.STALLED)) {
            return impacted.get(0).hasLag();
        }
        return stopped.stream()
                        .anyMatch(each -> each.timeLagMs() >= Limits.STANDSTILL_MS && !each.isAdvancingWithoutCommits())
                && consumer.partitions().stream().noneMatch(each -> each.movedWithin(Limits.STANDSTILL_MS));
    }

    /**
     * Returns whether a standstill that began at the given time justifies a warning. If it began before the first
     * sample, as in a single run of the doctor, no better evidence will follow. Otherwise the warning is delayed,
     * because the standstill may turn out to be back pressure, a long job or a delayed retry.
     */
    boolean justifiesWarning(ConsumedPartition partition, long sinceMs) {
        long firstSampleMs = partition.log().end().timeMs(0);
        return partition.verdict().overdue()
                || sinceMs <= firstSampleMs - Limits.OVERDUE_SECONDS * Limits.SECOND_MS
                || partition.sampleMs() - sinceMs >= Limits.EARLY_WARNING_MS;
    }

    /** Returns whether a standstill that is visible only in the committed offset justifies a warning. */
    boolean justifiesWarning(ConsumedPartition partition) {
        Partition log = partition.log();
        boolean hadRecords = log.end().first() > log.start().first();
        boolean hadOwner = partition
                .owner()
                .filter(member -> member.firstSeenMs() <= log.end().timeMs(0))
                .isPresent();
        if (partition.committed().isEmpty() && hadRecords && hadOwner) {
            // The member has not committed any of the records that were there before the first sample.
            return true;
        }
        boolean startWasSampled = partition.gapStartMs() > log.end().timeMs(0);
        return justifiesWarning(
                partition,
                partition.sampleMs() - (startWasSampled ? partition.timeWithoutProgressMs() : partition.timeLagMs()));
    }

    /** Returns the severity of a failure that an instance has pushed. Only a trusted push can page. */
    Severity severityOfFailure(Instance instance) {
        return hasStopped() && consumer.trusts(instance) ? Severity.CRITICAL : Severity.WARNING;
    }

    /** Returns the current and former members within the window. */
    Stream<Member> allMembers() {
        return consumer.group().stream()
                .flatMap(group -> Stream.concat(group.members().stream(), group.formerMembers().stream()));
    }

    /**
     * Returns the partitions that have a member and old lag, but whose offset has not advanced recently. Without a
     * baseline, only further samples can show whether the member is stuck there.
     */
    List<ConsumedPartition> notAdvancing() {
        return lagging(consumer).stream()
                .filter(each -> each.owner().isPresent()
                        && !each.hasBaseline()
                        && !each.movedWithin(Limits.STANDSTILL_MS)
                        && each.mayBeAsOldAs(examination.limitMs(Threshold.LAG_SECONDS, each.scope())))
                .toList();
    }

    /** Returns whether the group has members, but is not stable. */
    boolean isRebalancing() {
        return consumer.hasMembers() && consumer.group().orElseThrow().state() != GroupState.STABLE;
    }

    /** Returns whether a member joined or left within a period. */
    boolean changedWithin(long periodMs) {
        return consumer.group()
                .filter(group -> {
                    long sinceMs = group.lastSampleMs() - periodMs;
                    return group.members().stream()
                                    .anyMatch(member -> member.firstSeenMs() > Math.max(sinceMs, group.firstSampleMs()))
                            || group.formerMembers().stream().anyMatch(member -> member.lastSeenMs() > sinceMs);
                })
                .isPresent();
    }

    /** Returns all partitions of the member or instance that consumes the given partition. */
    List<ConsumedPartition> ofSameConsumer(ConsumedPartition partition) {
        return consumer.partitions().stream()
                .filter(each -> each.consumerId().equals(partition.consumerId()))
                .toList();
    }

    /** Returns the recent values that the consumer of a partition has pushed. */
    Series recent(ConsumedPartition partition, Signal signal) {
        return consumer.instance(partition)
                .map(instance -> Trends.recent(instance, signal))
                .orElse(Series.EMPTY);
    }

    /**
     * Returns the instances whose failures are attributed to this consumer. An instance that belongs to a listed group
     * counts only for that group.
     */
    Stream<Instance> ownInstances() {
        return consumer.instances().stream()
                .filter(each ->
                        consumer.group().isPresent() || !snapshot().groups().containsKey(each.groupId()));
    }

    boolean isStreams() {
        return consumer.instances().stream().anyMatch(instance -> instance.is(ClientKind.STREAMS));
    }

    /** Asks a single run of the doctor for further samples. */
    void suspect() {
        consumer.group().ifPresent(examination::suspect);
    }
}
