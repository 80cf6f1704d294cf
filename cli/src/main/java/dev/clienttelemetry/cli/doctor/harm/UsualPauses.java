/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.harm;

import static dev.clienttelemetry.cli.finding.Limits.CONTINUOUS_MS;
import static dev.clienttelemetry.cli.finding.Limits.DAY_MS;
import static dev.clienttelemetry.cli.finding.Limits.LONG_PAUSE_MS;
import static dev.clienttelemetry.cli.finding.Limits.MEMORY_WEEKS;
import static dev.clienttelemetry.cli.finding.Limits.MIN_MOVES;
import static dev.clienttelemetry.cli.finding.Limits.PAUSE_FACTOR;
import static dev.clienttelemetry.cli.finding.Limits.STEADY_MS;
import static dev.clienttelemetry.cli.finding.Limits.STEADY_PAUSE_MS;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.finding.Limits;
import java.util.Arrays;

/** Learns for how long one reader usually leaves the records of one topic waiting. */
final class UsualPauses {
    private static final int DAYS_PER_WEEK = 7;
    private static final long MEMORY_MS = MEMORY_WEEKS * DAYS_PER_WEEK * DAY_MS;

    /** The longest pause of each week, up to {@link Limits#LONG_PAUSE_MS}. The current week replaces the oldest. */
    private long[] shortMs = new long[MEMORY_WEEKS + 1];

    /** The same for longer pauses. They are kept apart, so that a reader that runs all day can forget them. */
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
    private Ended lastCycle = new Ended(0, 0);
    private Ended lastOutage = new Ended(0, 0);

    /** A pause that was longer than those of a steady reader. Pauses of several partitions at one time are one. */
    record Ended(long lengthMs, long endMs) {
        boolean isRepeatedBy(long otherMs, long otherStartMs) {
            return otherStartMs >= endMs
                    && otherStartMs - endMs <= MEMORY_MS
                    && Math.max(lengthMs, otherMs) <= PAUSE_FACTOR * Math.min(lengthMs, otherMs);
        }

        Ended followedBy(long otherMs, long otherStartMs, long nowMs) {
            return new Ended(otherStartMs < endMs ? Math.max(lengthMs, otherMs) : otherMs, nowMs);
        }
    }

    UsualPauses() {}

    UsualPauses(SavedConsumer.Baseline saved) {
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
                new SavedConsumer.Interval(lastOutage.lengthMs(), lastOutage.endMs()));
    }

    /** Notes that the reader has moved in at least one partition, after the pauses that this has ended. */
    void moved(long nowMs) {
        if (moves == 0) {
            firstMoveMs = nowMs;
        } else {
            steadyMs += Math.min(nowMs - lastMoveMs, STEADY_PAUSE_MS);
            runningMs += Math.min(nowMs - lastMoveMs, LONG_PAUSE_MS);
            if (nowMs / DAY_MS != lastMoveMs / DAY_MS && ++activeDays % DAYS_PER_WEEK == 0) {
                shortMs[week()] = 0;
                longMs[week()] = 0;
            }
        }
        moves = Math.min(moves + 1, MIN_MOVES);
        lastMoveMs = nowMs;
        established |= steadyMs >= STEADY_MS;
        if (runningMs >= CONTINUOUS_MS) {
            continuousUntilMs = nowMs + MEMORY_MS;
            Arrays.fill(longMs, 0);
        }
    }

    /** Notes that a pause exceeds its limit. It and all pauses at the same time belong to an outage. */
    void overdue(long nowMs) {
        overdueMs = nowMs;
    }

    /** Learns from a pause that has ended. An outage becomes usual only if a similar one came before it. */
    void ended(long lengthMs, long startMs, long nowMs) {
        boolean outage = startMs <= overdueMs;
        if (!outage || (lengthMs > STEADY_PAUSE_MS && lastOutage.isRepeatedBy(lengthMs, startMs))) {
            if (lengthMs <= LONG_PAUSE_MS) {
                shortMs[week()] = Math.max(shortMs[week()], lengthMs);
            } else if (nowMs > continuousUntilMs) {
                longMs[week()] = Math.max(longMs[week()], lengthMs);
            }
        }
        if (lengthMs > STEADY_PAUSE_MS) {
            established |= lastCycle.isRepeatedBy(lengthMs, startMs);
            lastCycle = lastCycle.followedBy(lengthMs, startMs, nowMs);
            lastOutage = outage ? lastOutage.followedBy(lengthMs, startMs, nowMs) : lastOutage;
            steadyMs = 0;
            runningMs = lengthMs > LONG_PAUSE_MS ? 0 : runningMs;
        }
    }

    /** Notes the estimated length of a pause whose start was not observed. It becomes usual if a similar one follows. */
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

    /** Returns whether the reader has moved often enough for its pauses to say something. */
    boolean isKnown() {
        return moves >= MIN_MOVES;
    }

    /** Returns whether the reader was steady for a while or has a known cycle, so that it is expected to go on. */
    boolean isEstablished() {
        return established;
    }

    /** Returns when the reader was first seen to move; 0 if it never was. */
    long firstMoveMs() {
        return firstMoveMs;
    }
}
