/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.evidence.PollLoop;
import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.finding.Limits;

/**
 * Learns whether a lag of 1 in one partition is an unconsumed record. It may instead be a transaction marker, which
 * many consumers never commit past. A lag of 1 therefore counts only for a group that has repeatedly reached a lag of 0
 * and has never stayed idle at a lag of 1.
 */
final class LagOfOne {
    /** A group that stays at a lag of 1 for this time, and then commits further records, has treated that offset as a marker. */
    private static final long MARKER_IDLE_MS = 45 * Limits.SECOND_MS;

    private int timesAtEnd;
    private boolean wasIdleAtOne;

    /** Whether the lag was 1 in the last sample. */
    private boolean present;

    /** How long the lag has been 1 since the last commit. */
    private long durationMs;

    /** The longest time that the group has needed for a single record. */
    private long normalMs;

    LagOfOne() {}

    LagOfOne(SavedConsumer.LagOfOne saved) {
        timesAtEnd = saved.timesAtEnd();
        wasIdleAtOne = saved.wasIdleAtOne();
        present = saved.present();
        durationMs = saved.durationMs();
        normalMs = saved.normalMs();
    }

    SavedConsumer.LagOfOne save() {
        return new SavedConsumer.LagOfOne(timesAtEnd, wasIdleAtOne, present, durationMs, normalMs);
    }

    /**
     * Learns from a new commit, before {@link #sampled} is called for the same sample.
     *
     * @param advance the number of offsets since the previous commit
     */
    void committed(ConsumerOffsets partition, double advance) {
        if (advance == 1) {
            // Once the group has a history, a very long time for one record is an outage, and must not become normal.
            normalMs = isKnown() && durationMs > Limits.LONG_GAP_MS ? normalMs : Math.max(normalMs, durationMs);
        } else {
            wasIdleAtOne |= durationMs >= MARKER_IDLE_MS;
        }
        // A lag of 0 does not count while a transaction is open, because its marker has not been written yet.
        double end = partition.log().end().latest();
        if (partition.committed().latest() == end
                && partition.log().lastStable().latest() == end) {
            timesAtEnd = Math.min(timesAtEnd + 1, Limits.MIN_ADVANCES);
        }
        present = false;
        durationMs = 0;
    }

    void sampled(double lag, long stepMs) {
        durationMs = lag == 0 ? 0 : durationMs + (present && lag == 1 ? stepMs : 0);
        present = lag == 1;
    }

    /** Returns whether the lag is 1, and the evidence says that this offset is a record. */
    boolean isRecord(ConsumerOffsets partition) {
        return present && isKnown() && !wasIdleAtOne && !hasPolledPast(partition);
    }

    private boolean isKnown() {
        return timesAtEnd >= Limits.MIN_ADVANCES;
    }

    /**
     * Returns whether the consumer has polled past the last offset. A consumer that hangs on the last record also has
     * its position at the end, so the consumer must still be polling.
     */
    private static boolean hasPolledPast(ConsumerOffsets partition) {
        return partition.isAtEnd()
                && partition
                        .pushed()
                        .map(Position::instance)
                        .filter(instance -> instance.isPushing() && !PollLoop.isOverdue(instance))
                        .isPresent();
    }

    long durationMs() {
        return durationMs;
    }

    long normalMs() {
        return normalMs;
    }
}
