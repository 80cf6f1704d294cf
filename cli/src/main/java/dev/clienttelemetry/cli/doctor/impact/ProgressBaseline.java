/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.finding.Limits.CONTINUOUS_MS;
import static dev.clienttelemetry.cli.finding.Limits.DAY_MS;
import static dev.clienttelemetry.cli.finding.Limits.GAP_FACTOR;
import static dev.clienttelemetry.cli.finding.Limits.LONG_GAP_MS;
import static dev.clienttelemetry.cli.finding.Limits.MEMORY_WEEKS;
import static dev.clienttelemetry.cli.finding.Limits.MIN_ADVANCES;
import static dev.clienttelemetry.cli.finding.Limits.MIN_RESTARTS;
import static dev.clienttelemetry.cli.finding.Limits.PROMPT_START_MS;
import static dev.clienttelemetry.cli.finding.Limits.STEADY_GAP_MS;
import static dev.clienttelemetry.cli.finding.Limits.STEADY_MS;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.finding.Limits;
import java.util.Arrays;

/** Learns the time without progress that is normal for one consumer in one topic, from its {@link ProgressGap}s. */
final class ProgressBaseline {
    private static final int DAYS_PER_WEEK = 7;
    private static final long MEMORY_MS = MEMORY_WEEKS * DAYS_PER_WEEK * DAY_MS;

    /** The longest gap of each week, up to {@link Limits#LONG_GAP_MS}. The current week replaces the oldest. */
    private long[] shortMs = new long[MEMORY_WEEKS + 1];

    /**
     * The same for longer gaps. They are kept separately, so that they can be discarded for a consumer that runs all
     * day.
     */
    private long[] longMs = new long[MEMORY_WEEKS + 1];

    private int activeDays;
    private int moves;
    private long firstMoveMs;
    private long lastMoveMs;
    private long steadyMs;
    private long runningMs;
    private long continuousUntilMs;
    private long overdueMs;
    private boolean established;

    /** The last time that the consumer committed, or was a member without lag. */
    private long keptUpMs;

    /** Whether the topic has been without an active consumer since the last commit, but has not had lag for long. */
    private boolean scaledToZero;

    private int restarts;
    private Ended lastCycle = new Ended(0, 0);
    private Ended lastOutage = new Ended(0, 0);

    /** A gap that was too long for a steady consumer. Overlapping gaps in several partitions count as one. */
    record Ended(long lengthMs, long endMs) {
        boolean isRepeatedBy(long otherMs, long otherStartMs) {
            return otherStartMs >= endMs
                    && otherStartMs - endMs <= MEMORY_MS
                    && Math.max(lengthMs, otherMs) <= GAP_FACTOR * Math.min(lengthMs, otherMs);
        }

        Ended followedBy(long otherMs, long otherStartMs, long nowMs) {
            return new Ended(otherStartMs < endMs ? Math.max(lengthMs, otherMs) : otherMs, nowMs);
        }
    }

    ProgressBaseline() {}

    ProgressBaseline(SavedConsumer.Baseline saved) {
        shortMs = saved.shortMs().stream().mapToLong(Long::longValue).toArray();
        longMs = saved.longMs().stream().mapToLong(Long::longValue).toArray();
        activeDays = saved.activeDays();
        moves = saved.moves();
        firstMoveMs = saved.firstMoveMs();
        lastMoveMs = saved.lastMoveMs();
        steadyMs = saved.steadyMs();
        runningMs = saved.runningMs();
        continuousUntilMs = saved.continuousUntilMs();
        overdueMs = saved.overdueMs();
        established = saved.established();
        lastCycle = new Ended(saved.lastCycle().lengthMs(), saved.lastCycle().endMs());
        lastOutage = new Ended(saved.lastOutage().lengthMs(), saved.lastOutage().endMs());
        keptUpMs = saved.keptUpMs();
        scaledToZero = saved.scaledToZero();
        restarts = saved.restarts();
    }

    SavedConsumer.Baseline save() {
        return new SavedConsumer.Baseline(
                Arrays.stream(shortMs).boxed().toList(),
                Arrays.stream(longMs).boxed().toList(),
                activeDays,
                moves,
                firstMoveMs,
                lastMoveMs,
                steadyMs,
                runningMs,
                continuousUntilMs,
                overdueMs,
                established,
                new SavedConsumer.Interval(lastCycle.lengthMs(), lastCycle.endMs()),
                new SavedConsumer.Interval(lastOutage.lengthMs(), lastOutage.endMs()),
                keptUpMs,
                scaledToZero,
                restarts);
    }

    /**
     * Records progress in at least one partition. Call {@link #ended} first for the gaps that this progress has ended.
     */
    void moved(long nowMs) {
        if (moves == 0) {
            firstMoveMs = nowMs;
        } else {
            if (scaledToZero && nowMs - lastMoveMs > STEADY_GAP_MS) {
                restarts = Math.min(restarts + 1, MIN_RESTARTS);
            }
            runningMs += Math.min(nowMs - lastMoveMs, LONG_GAP_MS);
            if (nowMs / DAY_MS != lastMoveMs / DAY_MS && ++activeDays % DAYS_PER_WEEK == 0) {
                shortMs[week()] = 0;
                longMs[week()] = 0;
            }
        }
        moves = Math.min(moves + 1, MIN_ADVANCES);
        lastMoveMs = nowMs;
        scaledToZero = false;
        established |= restarts >= MIN_RESTARTS;
        keptUp(nowMs);
        if (runningMs >= CONTINUOUS_MS) {
            continuousUntilMs = nowMs + MEMORY_MS;
            Arrays.fill(longMs, 0);
        }
    }

    /** Notes that the consumer has committed, or is a member without lag. Both count towards its steady time. */
    void keptUp(long nowMs) {
        steadyMs += keptUpMs == 0 ? 0 : Math.max(0, Math.min(nowMs - keptUpMs, STEADY_GAP_MS));
        keptUpMs = nowMs;
        established |= steadyMs >= STEADY_MS;
    }

    /** Notes that the topic has no active consumer. If lag is later consumed promptly, something has restarted the group. */
    void scaledToZero() {
        scaledToZero = true;
    }

    /** Continues the baseline of a group that this one has replaced, as if the application had kept its group id. */
    void inherit(ProgressBaseline predecessor) {
        long ownShortMs = Arrays.stream(shortMs).max().orElseThrow();
        long ownLongMs = Arrays.stream(longMs).max().orElseThrow();
        shortMs = predecessor.shortMs.clone();
        longMs = predecessor.longMs.clone();
        activeDays = predecessor.activeDays;
        shortMs[week()] = Math.max(shortMs[week()], ownShortMs);
        longMs[week()] = Math.max(longMs[week()], ownLongMs);
        moves = Math.max(moves, predecessor.moves);
        continuousUntilMs = Math.max(continuousUntilMs, predecessor.continuousUntilMs);
        lastOutage = lastOutage.endMs() == 0 ? predecessor.lastOutage : lastOutage;
        established |= predecessor.established;
    }

    /** Notes that a gap has exceeded its limit. That gap and all gaps that overlap it belong to an outage. */
    void overdue(long nowMs) {
        overdueMs = nowMs;
    }

    /**
     * Learns from a gap that has ended. An outage becomes part of the baseline only if a similar outage preceded it.
     */
    void ended(long lengthMs, long startMs, long nowMs) {
        boolean outage = startMs <= overdueMs;
        scaledToZero &= lengthMs <= PROMPT_START_MS;
        if (!outage || (lengthMs > STEADY_GAP_MS && lastOutage.isRepeatedBy(lengthMs, startMs))) {
            if (lengthMs <= LONG_GAP_MS) {
                shortMs[week()] = Math.max(shortMs[week()], lengthMs);
            } else if (nowMs > continuousUntilMs) {
                longMs[week()] = Math.max(longMs[week()], lengthMs);
            }
        }
        if (lengthMs > STEADY_GAP_MS) {
            established |= lastCycle.isRepeatedBy(lengthMs, startMs);
            lastCycle = lastCycle.followedBy(lengthMs, startMs, nowMs);
            lastOutage = outage ? lastOutage.followedBy(lengthMs, startMs, nowMs) : lastOutage;
            steadyMs = 0;
            runningMs = lengthMs > LONG_GAP_MS ? 0 : runningMs;
        }
    }

    /**
     * Notes the estimated length of a gap whose start was not observed. It becomes part of the baseline only if a
     * similar gap follows.
     */
    void estimated(long lengthMs, long startMs, long nowMs) {
        lastCycle = lastCycle.followedBy(lengthMs, startMs, nowMs);
        lastOutage = lastOutage.followedBy(lengthMs, startMs, nowMs);
    }

    private int week() {
        return activeDays / DAYS_PER_WEEK % shortMs.length;
    }

    long longestMs() {
        long longestMs = 0;
        for (int i = 0; i < shortMs.length; i++) {
            longestMs = Math.max(longestMs, Math.max(shortMs[i], longMs[i]));
        }
        return longestMs;
    }

    /** Returns whether the consumer has made progress often enough for the baseline to be meaningful. */
    boolean isKnown() {
        return moves >= MIN_ADVANCES;
    }

    /** Returns whether the consumer is expected to continue, because it was steady, has a cycle, or is restarted on demand. */
    boolean isEstablished() {
        return established;
    }

    /**
     * Returns whether the consumer is established and has committed at least twice. An idle member becomes established
     * without any commit, but a baseline needs the time between two commits.
     */
    boolean hasBaseline() {
        return established && moves > 1;
    }

    /** Returns when the consumer was first seen to make progress, or 0 if it never was. */
    long firstMoveMs() {
        return firstMoveMs;
    }

    /** Returns when the consumer last committed or was a member without lag, or 0 if that is unknown. */
    long keptUpMs() {
        return keptUpMs;
    }

    long lastMoveMs() {
        return lastMoveMs;
    }
}
