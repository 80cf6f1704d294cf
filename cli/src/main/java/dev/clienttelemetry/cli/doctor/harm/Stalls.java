/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.harm;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.finding.Words;
import dev.clienttelemetry.cli.fleet.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Decides whether a pause is a stall: records wait, and the reader has made no progress for twice its longest usual pause. */
final class Stalls {
    private final Examination examination;
    private final List<Reader> readers;

    Stalls(Examination examination, List<Reader> readers) {
        this.examination = examination;
        this.readers = readers;
    }

    /** Returns the verdict for a partition, without changing anything that has been learned. */
    Verdict judge(Reader reader, ReaderPartition partition) {
        Pause pause = partition.pause();
        if (!partition.isCurrent() || !partition.waits()) {
            return partition.isCurrent() ? Verdict.OK : Verdict.harmless(Harm.UNKNOWN, false);
        }
        Optional<Duration> objective = examination.settings().maxLag(partition.scope());
        if (objective.isPresent()) {
            return byObjective(partition, objective.get().toMillis());
        }
        long limitMs = limitMs(partition);
        if (pause.lengthMs() <= limitMs && !pause.isStalled()) {
            return Verdict.OK;
        }
        if (!pause.isStalled() && !partition.isAttended() && !partition.isEstablished()) {
            return Verdict.harmless(Harm.UNKNOWN, false);
        }
        // Pushes show a standstill late, so one usual pause without their progress is enough.
        if (pause.standstillMs() <= Math.max(leastMs(partition), limitMs / Limits.PAUSE_FACTOR)
                && (!pause.isStalled() || partition.readsOn())) {
            return Verdict.harmless(Harm.OK, true);
        }
        if (!pause.isStalled() && !isProven(reader, partition, limitMs)) {
            return Verdict.harmless(Harm.UNKNOWN, true);
        }
        return stalled(
                partition,
                partition.memory().usual().isKnown()
                        ? "Its longest usual pause is "
                                + (partition.usualPauseMs() == 0
                                        ? "too short to measure"
                                        : Words.duration(partition.usualPauseMs()))
                                + "."
                        : "Its usual pauses are not known yet.");
    }

    /** Stores what the verdict of {@link #judge} means for later snapshots. */
    void remember(ReaderPartition partition) {
        if (usesBaseline(partition)) {
            partition.pause().setStalled(partition.verdict().harm() == Harm.STALLED);
            if (partition.verdict().overdue()) {
                partition.memory().usual().overdue(partition.sampleMs());
            }
        }
    }

    /** Stops expecting progress from a group whose topic a deployment has taken away. */
    void noteTakeover(Reader reader, ReaderPartition partition) {
        if (usesBaseline(partition)
                && !partition.isAttended()
                && partition.isEstablished()
                && (partition.pauseMs() > limitMs(partition) || partition.pause().isStalled())
                && isHandedOver(reader, partition)) {
            partition.memory().handOver();
        }
    }

    private boolean usesBaseline(ReaderPartition partition) {
        return partition.isCurrent()
                && partition.waits()
                && examination.settings().maxLag(partition.scope()).isEmpty();
    }

    private long limitMs(ReaderPartition partition) {
        UsualPauses usual = partition.memory().usual();
        long usualMs = Math.max(usual.longestMs(), partition.pause().expectedMs());
        // A delay that all partitions share is both a usual pause and a queue, and must not count twice.
        long limitMs = Math.max(
                leastMs(partition),
                Limits.PAUSE_FACTOR * usualMs - partition.pause().queuedMs());
        // Consumers notice an added partition only after metadata.max.age.ms.
        boolean known = usual.isKnown() && partition.offsets().mark() != ConsumerOffsets.NO_COMMIT;
        return known ? limitMs : Math.max(limitMs, Limits.LONG_PAUSE_MS);
    }

    private long leastMs(ReaderPartition partition) {
        return examination.limitMs(Threshold.STALL_SECONDS, partition.scope());
    }

    /** Returns whether the reader could have shown progress. A group without commits cannot, nor can a silent client. */
    private boolean isProven(Reader reader, ReaderPartition partition, long limitMs) {
        if (reader.group().isPresent()) {
            return reader.hasOffsets();
        }
        return reader.instance(partition)
                .filter(instance -> instance.state() == Instance.State.TERMINATED
                        ? partition.pauseMs()
                                > leastMs(partition) + Limits.FIRST_PUSH_INTERVALS * instance.pushIntervalMs()
                        : instance.lastMs() - partition.pauseStartMs() > limitMs / Limits.PAUSE_FACTOR)
                .isPresent();
    }

    /** Recognizes a deployment after which another group reads the topic, or after which the group reads only others. */
    private boolean isHandedOver(Reader reader, ReaderPartition partition) {
        long deployedMs = partition.pauseStartMs() - Limits.HANDOVER_MS;
        boolean dropped = !partition.pause().isStalled()
                && reader.hasMembers()
                && reader.members().stream()
                        .allMatch(member -> member.firstSeenMs()
                                > Math.max(
                                        deployedMs, reader.group().orElseThrow().firstSampleMs()));
        return dropped
                || readers.stream()
                        .filter(other -> other.group().isPresent()
                                && !other.id().equals(reader.id())
                                && other.application()
                                        .name()
                                        .equals(reader.application().name()))
                        .flatMap(other -> other.partitions().stream())
                        .anyMatch(other ->
                                other.id().topic().equals(partition.id().topic())
                                        && other.memory().usual().firstMoveMs() > deployedMs);
    }

    private static Verdict byObjective(ReaderPartition partition, long maxLagMs) {
        if (partition.ageMs() <= maxLagMs || partition.readsOn()) {
            return Verdict.OK;
        }
        String objective = "The rules file allows a lag of " + Words.duration(maxLagMs) + ".";
        return partition.pauseMs() >= Math.min(maxLagMs, limitOfMoves(partition))
                ? stalled(partition, objective)
                : new Verdict(
                        Harm.BEHIND,
                        Severity.CRITICAL,
                        Rule.LAG_GROWS,
                        false,
                        "The oldest unread record of " + partition.id() + " is about "
                                + Words.duration(partition.ageMs()) + " old. " + objective);
    }

    private static long limitOfMoves(ReaderPartition partition) {
        return Math.max(Limits.STANDSTILL_MS, Limits.PAUSE_FACTOR * partition.usualPauseMs());
    }

    private static Verdict stalled(ReaderPartition partition, String usual) {
        return new Verdict(
                Harm.STALLED,
                Severity.CRITICAL,
                partition.isAttended() ? Rule.PARTITION_STUCK : Rule.GROUP_EMPTY,
                true,
                partition.describePause() + " " + usual);
    }
}
