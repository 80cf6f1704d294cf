/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.finding.Words;
import dev.clienttelemetry.cli.fleet.Instance;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether a consumer is stalled, which means that it has lag and has made no progress for twice its baseline.
 */
final class Stalls {
    private final Examination examination;

    Stalls(Examination examination) {
        this.examination = examination;
    }

    /** Returns the verdict for a partition, without changing anything that has been learned. */
    Verdict judge(ObservedConsumer consumer, ConsumedPartition partition) {
        ProgressGap gap = partition.gap();
        if (!partition.isCurrent() || !partition.hasLag()) {
            return partition.isCurrent() ? bySingleRecord(partition) : Verdict.withoutImpact(Impact.UNKNOWN, false);
        }
        Optional<Duration> maxLag = examination.settings().maxLag(partition.scope());
        if (maxLag.isPresent()) {
            return byMaxLag(partition, maxLag.get().toMillis());
        }
        long limitMs = limitMs(partition);
        if (gap.lengthMs() <= limitMs && !gap.isStalled()) {
            return Verdict.OK;
        }
        if (!gap.isStalled() && !partition.hasActiveConsumer() && !partition.isEstablished()) {
            return Verdict.withoutImpact(Impact.UNKNOWN, false);
        }
        // Pushes reveal a stop only after a delay, so the pushed position needs to be unchanged for only half the
        // limit.
        if (gap.standstillMs() <= Math.max(minStallMs(partition), limitMs / Limits.GAP_FACTOR)
                && (!gap.isStalled() || partition.isAdvancingWithoutCommits())) {
            return Verdict.withoutImpact(Impact.OK, true);
        }
        if (!gap.isStalled() && !isProgressObservable(consumer, partition, limitMs)) {
            return Verdict.withoutImpact(Impact.UNKNOWN, true);
        }
        return stalled(
                partition,
                partition.memory().baseline().isKnown()
                        ? "The longest normal time without progress for this consumer is "
                                + (partition.baselineGapMs() == 0
                                        ? "too short to measure"
                                        : Words.duration(partition.baselineGapMs()))
                                + "."
                        : "The normal time without progress for this consumer is not known yet.");
    }

    /** Stores what the verdict of {@link #judge} means for later snapshots. */
    void remember(ConsumedPartition partition) {
        if (usesBaseline(partition)) {
            partition.gap().setStalled(partition.verdict().impact() == Impact.STALLED);
            if (partition.verdict().overdue()) {
                partition.memory().baseline().overdue(partition.sampleMs());
            }
        }
    }

    /**
     * Returns whether a group that is expected to continue has had no active consumer and no progress in a partition
     * for longer than its baseline allows.
     */
    boolean isAbandoned(ConsumedPartition partition) {
        if (!partition.isCurrent()
                || partition.hasActiveConsumer()
                || !partition.isEstablished()
                || examination.settings().maxLag(partition.scope()).isPresent()) {
            return false;
        }
        return partition.hasLag()
                ? partition.gapMs() > limitMs(partition) || partition.gap().isStalled()
                : hasOverdueRecord(partition);
    }

    private boolean usesBaseline(ConsumedPartition partition) {
        return partition.isCurrent()
                && partition.hasLag()
                && examination.settings().maxLag(partition.scope()).isEmpty();
    }

    private long limitMs(ConsumedPartition partition) {
        ProgressBaseline baseline = partition.memory().baseline();
        // A consumer that keeps a fixed delay repeats each gap of its input, up to the length of that delay.
        long levelMs = partition.lagMemory().baseline().presumedLevelMs();
        long expectedMs = Math.min(partition.gap().expectedMs(), Math.max(Limits.LONG_GAP_MS, levelMs));
        // The length of a repeated gap is known in advance, so a long one does not need to be doubled.
        long allowedMs = Math.max(
                Limits.GAP_FACTOR * baseline.longestMs(),
                Math.min(Limits.GAP_FACTOR * expectedMs, expectedMs + Limits.LONG_GAP_MS));
        // The ages of old records are imprecise, so the gaps of a sparse topic are known only on average.
        double errorShare = Math.min(Limits.TIME_LAG_ERROR_SHARE, Limits.SPARSE_GAP_FACTOR / partition.lag());
        long errorMs = Math.min(Limits.LONG_GAP_MS, (long) (errorShare * partition.delayMs()));
        // A delay that all partitions share is part of both the baseline and the queued time, and must not count twice.
        long limitMs = Math.max(
                Math.max(minStallMs(partition), errorMs),
                allowedMs - partition.gap().queuedMs());
        // Consumers notice an added partition only after metadata.max.age.ms.
        boolean known = baseline.isKnown() && partition.offsets().mark() != ConsumerOffsets.NO_COMMIT;
        return known ? limitMs : Math.max(limitMs, Limits.LONG_GAP_MS);
    }

    private long minStallMs(ConsumedPartition partition) {
        return examination.limitMs(Threshold.STALL_SECONDS, partition.scope());
    }

    /**
     * Returns whether progress would have been visible. It is not visible for a group without committed offsets, or for
     * a client that is not pushing.
     */
    private boolean isProgressObservable(ObservedConsumer consumer, ConsumedPartition partition, long limitMs) {
        if (consumer.group().isPresent()) {
            return consumer.hasOffsets();
        }
        return consumer.instance(partition)
                .filter(instance -> instance.state() == Instance.State.TERMINATED
                        ? partition.gapMs()
                                > minStallMs(partition) + Limits.FIRST_PUSH_INTERVALS * instance.pushIntervalMs()
                        : instance.lastMs() - partition.gapStartMs() > limitMs / Limits.GAP_FACTOR)
                .isPresent();
    }

    /**
     * Judges a lag of 1. It is critical only if {@code max-lag} is set, because the group's history cannot rule out
     * that the offset is the topic's first transaction marker.
     */
    private Verdict bySingleRecord(ConsumedPartition partition) {
        if (!hasOverdueRecord(partition)) {
            return Verdict.OK;
        }
        Optional<Duration> maxLag = examination.settings().maxLag(partition.scope());
        return new Verdict(
                Impact.STALLED,
                maxLag.isPresent() ? Severity.CRITICAL : Severity.WARNING,
                rule(partition),
                true,
                partition.describeGap(partition.gap().lagOfOne().durationMs())
                        + " The lag of 1 is unlikely to be a transaction marker, because the group usually reaches a lag of 0"
                        + " in this partition."
                        + maxLag.map(limit -> " " + describe(limit.toMillis())).orElse(""));
    }

    private boolean hasOverdueRecord(ConsumedPartition partition) {
        LagOfOne single = partition.gap().lagOfOne();
        if (!single.isRecord(partition.offsets())) {
            return false;
        }
        long normalMs = Math.max(partition.baselineGapMs(), single.normalMs());
        return examination
                .settings()
                .maxLag(partition.scope())
                .map(maxLag -> single.durationMs() > maxLag.toMillis())
                .orElseGet(() -> (partition.hasActiveConsumer() || partition.isEstablished())
                        && single.durationMs() > Math.max(minStallMs(partition), Limits.GAP_FACTOR * normalMs));
    }

    private static String describe(long maxLagMs) {
        return "The rules file allows a time lag of " + Words.duration(maxLagMs) + ".";
    }

    private static Rule rule(ConsumedPartition partition) {
        return partition.hasActiveConsumer() ? Rule.PARTITION_STUCK : Rule.GROUP_EMPTY;
    }

    private static Verdict byMaxLag(ConsumedPartition partition, long maxLagMs) {
        if (partition.ageMs() <= maxLagMs || partition.isAdvancingWithoutCommits()) {
            return Verdict.OK;
        }
        String allowed = describe(maxLagMs);
        return partition.gapMs() >= Math.min(maxLagMs, stallLimitUnderMaxLagMs(partition))
                ? stalled(partition, allowed)
                : new Verdict(
                        Impact.BEHIND,
                        Severity.CRITICAL,
                        Rule.LAG_GROWS,
                        false,
                        "The oldest unconsumed record of " + partition.id() + " is about "
                                + Words.duration(partition.ageMs()) + " old. " + allowed);
    }

    private static long stallLimitUnderMaxLagMs(ConsumedPartition partition) {
        return Math.max(Limits.STANDSTILL_MS, Limits.GAP_FACTOR * partition.baselineGapMs());
    }

    private static Verdict stalled(ConsumedPartition partition, String comparison) {
        return new Verdict(
                Impact.STALLED, Severity.CRITICAL, rule(partition), true, partition.describeGap() + " " + comparison);
    }
}
