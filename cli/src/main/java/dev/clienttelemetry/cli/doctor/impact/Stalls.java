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

/** Decides whether a pause is a stall: records wait, and the reader has made no progress for twice its longest usual pause. */
final class Stalls {
    private final Examination examination;

    Stalls(Examination examination) {
        this.examination = examination;
    }

    /** Returns the verdict for a partition, without changing anything that has been learned. */
    Verdict judge(ObservedConsumer reader, ConsumedPartition partition) {
        ProgressGap pause = partition.pause();
        if (!partition.isCurrent() || !partition.hasLag()) {
            return partition.isCurrent() ? bySingleRecord(partition) : Verdict.harmless(Impact.UNKNOWN, false);
        }
        Optional<Duration> objective = examination.settings().maxLag(partition.scope());
        if (objective.isPresent()) {
            return byObjective(partition, objective.get().toMillis());
        }
        long limitMs = limitMs(partition);
        if (pause.lengthMs() <= limitMs && !pause.isStalled()) {
            return Verdict.OK;
        }
        if (!pause.isStalled() && !partition.hasActiveConsumer() && !partition.isEstablished()) {
            return Verdict.harmless(Impact.UNKNOWN, false);
        }
        // Pushes show a standstill late, so one usual pause without their progress is enough.
        if (pause.standstillMs() <= Math.max(leastMs(partition), limitMs / Limits.GAP_FACTOR)
                && (!pause.isStalled() || partition.isAdvancingWithoutCommits())) {
            return Verdict.harmless(Impact.OK, true);
        }
        if (!pause.isStalled() && !isProven(reader, partition, limitMs)) {
            return Verdict.harmless(Impact.UNKNOWN, true);
        }
        return stalled(
                partition,
                partition.memory().usual().isKnown()
                        ? "Its longest usual pause is "
                                + (partition.baselineGapMs() == 0
                                        ? "too short to measure"
                                        : Words.duration(partition.baselineGapMs()))
                                + "."
                        : "Its usual pauses are not known yet.");
    }

    /** Stores what the verdict of {@link #judge} means for later snapshots. */
    void remember(ConsumedPartition partition) {
        if (usesBaseline(partition)) {
            partition.pause().setStalled(partition.verdict().impact() == Impact.STALLED);
            if (partition.verdict().overdue()) {
                partition.memory().usual().overdue(partition.sampleMs());
            }
        }
    }

    /** Returns whether a group that is expected to continue has left a partition for longer than its baseline allows. */
    boolean isAbandoned(ConsumedPartition partition) {
        if (!partition.isCurrent()
                || partition.hasActiveConsumer()
                || !partition.isEstablished()
                || examination.settings().maxLag(partition.scope()).isPresent()) {
            return false;
        }
        return partition.hasLag()
                ? partition.gapMs() > limitMs(partition) || partition.pause().isStalled()
                : hasOverdueRecord(partition);
    }

    private boolean usesBaseline(ConsumedPartition partition) {
        return partition.isCurrent()
                && partition.hasLag()
                && examination.settings().maxLag(partition.scope()).isEmpty();
    }

    private long limitMs(ConsumedPartition partition) {
        ProgressBaseline usual = partition.memory().usual();
        long usualMs = Math.max(usual.longestMs(), partition.pause().expectedMs());
        // A delay that all partitions share is both a usual pause and a queue, and must not count twice.
        long limitMs = Math.max(
                leastMs(partition),
                Limits.GAP_FACTOR * usualMs - partition.pause().queuedMs());
        // Consumers notice an added partition only after metadata.max.age.ms.
        boolean known = usual.isKnown() && partition.offsets().mark() != ConsumerOffsets.NO_COMMIT;
        return known ? limitMs : Math.max(limitMs, Limits.LONG_GAP_MS);
    }

    private long leastMs(ConsumedPartition partition) {
        return examination.limitMs(Threshold.STALL_SECONDS, partition.scope());
    }

    /** Returns whether the reader could have shown progress. A group without commits cannot, nor can a silent client. */
    private boolean isProven(ObservedConsumer reader, ConsumedPartition partition, long limitMs) {
        if (reader.group().isPresent()) {
            return reader.hasOffsets();
        }
        return reader.instance(partition)
                .filter(instance -> instance.state() == Instance.State.TERMINATED
                        ? partition.gapMs()
                                > leastMs(partition) + Limits.FIRST_PUSH_INTERVALS * instance.pushIntervalMs()
                        : instance.lastMs() - partition.gapStartMs() > limitMs / Limits.GAP_FACTOR)
                .isPresent();
    }

    /** A single record pages only by an objective, because the group's history cannot rule out a first transaction marker. */
    private Verdict bySingleRecord(ConsumedPartition partition) {
        if (!hasOverdueRecord(partition)) {
            return Verdict.OK;
        }
        Optional<Duration> objective = examination.settings().maxLag(partition.scope());
        return new Verdict(
                Impact.STALLED,
                objective.isPresent() ? Severity.CRITICAL : Severity.WARNING,
                rule(partition),
                true,
                partition.describeGap(partition.pause().lagOfOne().durationMs())
                        + " The lag of 1 is unlikely to be a transaction marker, because the group usually reaches a lag of 0"
                        + " in this partition."
                        + objective
                                .map(maxLag -> " " + describe(maxLag.toMillis()))
                                .orElse(""));
    }

    private boolean hasOverdueRecord(ConsumedPartition partition) {
        LagOfOne single = partition.pause().lagOfOne();
        if (!single.isRecord(partition.offsets())) {
            return false;
        }
        long normalMs = Math.max(partition.baselineGapMs(), single.normalMs());
        return examination
                .settings()
                .maxLag(partition.scope())
                .map(maxLag -> single.durationMs() > maxLag.toMillis())
                .orElseGet(() -> (partition.hasActiveConsumer() || partition.isEstablished())
                        && single.durationMs() > Math.max(leastMs(partition), Limits.GAP_FACTOR * normalMs));
    }

    private static String describe(long maxLagMs) {
        return "The rules file allows a lag of " + Words.duration(maxLagMs) + ".";
    }

    private static Rule rule(ConsumedPartition partition) {
        return partition.hasActiveConsumer() ? Rule.PARTITION_STUCK : Rule.GROUP_EMPTY;
    }

    private static Verdict byObjective(ConsumedPartition partition, long maxLagMs) {
        if (partition.ageMs() <= maxLagMs || partition.isAdvancingWithoutCommits()) {
            return Verdict.OK;
        }
        String objective = describe(maxLagMs);
        return partition.gapMs() >= Math.min(maxLagMs, limitOfMoves(partition))
                ? stalled(partition, objective)
                : new Verdict(
                        Impact.BEHIND,
                        Severity.CRITICAL,
                        Rule.LAG_GROWS,
                        false,
                        "The oldest unread record of " + partition.id() + " is about "
                                + Words.duration(partition.ageMs()) + " old. " + objective);
    }

    private static long limitOfMoves(ConsumedPartition partition) {
        return Math.max(Limits.STANDSTILL_MS, Limits.GAP_FACTOR * partition.baselineGapMs());
    }

    private static Verdict stalled(ConsumedPartition partition, String usual) {
        return new Verdict(
                Impact.STALLED, Severity.CRITICAL, rule(partition), true, partition.describeGap() + " " + usual);
    }
}
