/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.source.ClockSteps;

/**
 * Measures for how long records have waited in one partition while its reader's offset did not move. Only the time
 * between two current samples counts.
 */
final class ProgressGap {
    /** The value that changes if the reader moves: the committed offset, or the pushed lead. */
    private double mark;

    private double offset;
    private long sampledMs;
    private boolean interrupted;
    private boolean hadLongStep;
    private long movedMs;

    /** The first sample of this pause; 0 if no record waits. */
    private long startMs;

    private long waitedMs;

    /** The part of {@code waitedMs} in which the same consumer worked through older records of another partition. */
    private long queuedMs;

    /** The part of {@code waitedMs} that ended with progress which only a push shows. */
    private long readMs;

    /** The pause that a reader needs to keep the delay with which it read its last record. */
    private long expectedMs;

    /** The end offset at which a push has shown the consumer to rest in this pause; 0 if none has. */
    private double restingEnd;

    /** Whether the pause was under way at first sight. */
    private boolean inherited;

    private boolean inheritedWithMembers;
    private boolean stalled;

    private final LagOfOne lagOfOne;

    ProgressGap() {
        lagOfOne = new LagOfOne();
    }

    ProgressGap(SavedConsumer.Progress saved) {
        mark = saved.mark();
        offset = saved.offset();
        sampledMs = saved.sampledMs();
        interrupted = saved.interrupted();
        hadLongStep = saved.hadLongStep();
        movedMs = saved.movedMs();
        startMs = saved.startMs();
        waitedMs = saved.waitedMs();
        queuedMs = saved.queuedMs();
        readMs = saved.readMs();
        expectedMs = saved.expectedMs();
        restingEnd = saved.restingEnd();
        inherited = saved.inherited();
        inheritedWithMembers = saved.inheritedWithMembers();
        stalled = saved.stalled();
        SavedConsumer.LagOfOne single = saved.lagOfOne();
        lagOfOne = single == null ? new LagOfOne() : new LagOfOne(single);
    }

    SavedConsumer.Progress save() {
        return new SavedConsumer.Progress(
                mark,
                offset,
                sampledMs,
                interrupted,
                hadLongStep,
                movedMs,
                startMs,
                waitedMs,
                queuedMs,
                readMs,
                expectedMs,
                restingEnd,
                inherited,
                inheritedWithMembers,
                stalled,
                lagOfOne.save());
    }

    /** Takes a sample, and returns whether the reader has moved. */
    boolean update(ConsumerOffsets partition, ProgressBaseline usual, Membership members) {
        long nowMs = partition.sampleMs();
        if (!partition.current() || nowMs <= sampledMs) {
            interrupted |= !partition.current();
            return false;
        }
        boolean first = sampledMs == 0;
        long stepMs = first || interrupted ? 0 : countedStepMs(nowMs - sampledMs, members);
        sampledMs = nowMs;
        interrupted = false;
        boolean moved = !first && partition.mark() != mark && !Double.isNaN(partition.mark());
        if (moved) {
            lagOfOne.committed(partition, partition.sampledOffset() - offset, stalled);
            end(partition, usual, stepMs);
        }
        if (first || moved) {
            mark = partition.mark();
            offset = partition.sampledOffset();
        }
        lagOfOne.sampled(partition.lag(offset), stepMs);
        if (partition.lag(offset) <= Limits.MARKER_LAG) {
            clear();
        } else if (startMs == 0) {
            startMs = nowMs;
            inherited = first;
            inheritedWithMembers = first && members.hasMembers();
        } else {
            waitedMs += hasLag(partition) ? stepMs : 0;
            readMs = Math.max(readMs, waitedMs - msSincePushedProgress(partition));
        }
        if (startMs != 0 && rests(partition)) {
            restingEnd = partition.log().end().latest();
        }
        return moved;
    }

    /**
     * Returns how much of the time between two samples counts. The cluster may have been down during one long step, such as a
     * restart of the console. Further long steps in the same time without progress only show that sampling is slow.
     */
    private long countedStepMs(long stepMs, Membership members) {
        if (stepMs <= Limits.MAX_STEP_MS || members.inactive()) {
            return stepMs;
        }
        boolean counts = hadLongStep && stepMs <= ClockSteps.MAX_FORWARD_MS;
        hadLongStep = true;
        return counts ? stepMs : 0;
    }

    private void end(ConsumerOffsets partition, ProgressBaseline usual, long stepMs) {
        // The pause ended somewhere within the last step.
        long lengthMs = waitedMs - queuedMs + stepMs / 2;
        if (startMs != 0 && !inheritedWithMembers) {
            usual.ended(lengthMs, startMs, sampledMs);
        }
        if (startMs != 0 && inherited) {
            usual.estimated(partition.ageMs(offset), startMs, sampledMs);
        }
        clear();
        movedMs = sampledMs;
        double next = partition.sampledOffset();
        expectedMs = Math.min(Limits.LONG_GAP_MS, partition.ageMs(next - 1) - partition.ageMs(next));
    }

    private void clear() {
        startMs = 0;
        waitedMs = 0;
        queuedMs = 0;
        readMs = 0;
        restingEnd = 0;
        hadLongStep = false;
        stalled = false;
    }

    /**
     * Notes that the same consumer has just read a record of this age in another partition. A consumer drains its fetches
     * in order, so up to this age a partition only waits for its turn.
     */
    void queueBehind(long ageMs) {
        queuedMs = Math.max(queuedMs, Math.min(waitedMs, ageMs));
    }

    /** Returns whether there are unconsumed records. After a consumer has come to rest at the end, there are none until the end moves. */
    boolean hasLag(ConsumerOffsets partition) {
        return startMs != 0
                && !rests(partition)
                && restingEnd != partition.log().end().latest();
    }

    /**
     * Returns whether a verified consumer is at the end, and has read nothing since the push before. The uncommitted offsets may
     * then be markers or aborted records. A commit since that push is enough only if the lag is small, because a consumer that
     * seeks back also pushes a position at the end.
     */
    private boolean rests(ConsumerOffsets partition) {
        if (!partition.isAtEnd()) {
            return false;
        }
        Series lead = partition.pushed().orElseThrow().lead().last(2);
        return !(lead.increase() > 0) || (movedMs > lead.timeMs(0) && partition.lag(offset) <= Limits.RESTING_LAG);
    }

    /** Returns how long ago the push was due that would continue the progress which pushes have shown since the last commit. */
    long msSincePushedProgress(ConsumerOffsets partition) {
        boolean atEnd = partition.isAtEnd();
        return partition
                .verified()
                .filter(each -> atEnd || hasAdvanced(partition, each.lead().last(2)))
                .map(each -> (atEnd ? 0 : partition.sampleMs() - each.instance().lastMs())
                        - each.instance().pushIntervalMs())
                .orElse(Long.MAX_VALUE);
    }

    private boolean hasAdvanced(ConsumerOffsets partition, Series lead) {
        return lead.increase() > 0
                && (lead.timeMs(0) >= startMs
                        || partition.ageMs(offset) - partition.ageMs(partition.position()) > Limits.READ_AHEAD_MS);
    }

    LagOfOne lagOfOne() {
        return lagOfOne;
    }

    long queuedMs() {
        return queuedMs;
    }

    /** Gives a reader that has just appeared time to start, if it is not already stalled. */
    void restartLimit() {
        readMs = stalled ? readMs : waitedMs;
    }

    /** Keeps the reader stalled until it moves, whatever happens to its members and pushes. */
    void setStalled(boolean value) {
        stalled = value;
    }

    boolean isStalled() {
        return stalled;
    }

    double offset() {
        return offset;
    }

    long startMs() {
        return startMs;
    }

    long movedMs() {
        return movedMs;
    }

    long expectedMs() {
        return expectedMs;
    }

    /** Returns for how long the offset has not moved although it could have. */
    long lengthMs() {
        return waitedMs - queuedMs;
    }

    /** Returns for how long the reader has made no progress of any kind; negative until its next push is due. */
    long standstillMs() {
        return waitedMs - Math.max(queuedMs, readMs);
    }
}
