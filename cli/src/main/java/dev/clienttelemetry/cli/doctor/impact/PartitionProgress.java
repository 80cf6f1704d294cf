/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.doctor.state.SavedConsumer.Interval;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.source.ClockSteps;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time without progress in one partition: how long the partition has had lag while the consumer's offset
 * did not change. One such period is called a gap. Only the time between two successful samples counts.
 */
final class PartitionProgress {
    /** The value that changes when the consumer makes progress: the committed offset, or the pushed lead. */
    private double mark;

    private double offset;
    private long sampledMs;
    private boolean interrupted;
    private boolean hadLongStep;
    private long movedMs;

    /** The time of the first sample of this gap, or 0 if there is no lag. */
    private long startMs;

    /** The observed time with unconsumed records since {@code startMs}. */
    private long waitedMs;

    /** The part of {@code waitedMs} in which the same consumer worked through older records of another partition. */
    private long queuedMs;

    /** The part of {@code waitedMs} up to the last progress that is visible only in pushed positions. */
    private long readMs;

    /** The gap that is expected if the consumer keeps the delay with which it consumed its last record. */
    private long expectedMs;

    /** The end offset at which a push showed the consumer to be idle during this gap, or 0 if no push has. */
    private double idleEndOffset;

    private boolean stalled;

    /** The last gap that exceeded {@link Limits#LONG_GAP_MS}. */
    private @Nullable Interval lastLongGap;

    private long endedLengthMs;
    private long cycleMs;
    private long unobservedMs;
    private final LagOfOne lagOfOne;

    PartitionProgress() {
        lagOfOne = new LagOfOne();
    }

    PartitionProgress(SavedConsumer.Progress saved) {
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
        idleEndOffset = saved.idleEndOffset();
        stalled = saved.stalled();
        lastLongGap = saved.lastLongGap();
        lagOfOne = new LagOfOne(saved.lagOfOne());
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
                idleEndOffset,
                stalled,
                lastLongGap,
                lagOfOne.save());
    }

    /** Processes a sample, and returns whether the consumer has made progress. */
    boolean update(ConsumerOffsets partition, Activity activity) {
        long nowMs = partition.sampleMs();
        endedLengthMs = 0;
        if (!partition.current() || nowMs <= sampledMs) {
            interrupted |= !partition.current();
            return false;
        }
        boolean first = sampledMs == 0;
        long stepMs = first || interrupted ? 0 : countedStepMs(nowMs - sampledMs);
        unobservedMs = first ? 0 : nowMs - sampledMs - stepMs;
        sampledMs = nowMs;
        interrupted = false;
        cycleMs = 0;
        boolean moved = !first && partition.mark() != mark && !Double.isNaN(partition.mark());
        if (moved) {
            lagOfOne.committed(partition, partition.sampledOffset() - offset);
            end(partition, activity);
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
        } else {
            waitedMs += hasLag(partition) ? stepMs : 0;
            if (!activity.commitsSteadily()) {
                readMs = Math.max(readMs, waitedMs - msSincePushedProgress(partition));
            }
        }
        if (startMs != 0 && isIdleAtEnd(partition)) {
            if (idleEndOffset == 0) {
                // The time that the pushes needed to show this must not count when records arrive again.
                restartLimit();
            }
            idleEndOffset = partition.log().end().latest();
        } else if (partition.isRetrying()) {
            // What earlier pushes showed was only the first attempt.
            idleEndOffset = 0;
            readMs = 0;
        }
        return moved;
    }

    /**
     * Returns how much of the time between two samples counts. The cluster may have been down during one long step, such as a
     * restart of the console. Further long steps in the same time without progress only show that sampling is slow.
     */
    private long countedStepMs(long stepMs) {
        if (stepMs <= Limits.MAX_STEP_MS) {
            return stepMs;
        }
        boolean counts = hadLongStep && stepMs <= ClockSteps.MAX_FORWARD_MS;
        hadLongStep = true;
        return counts ? stepMs : 0;
    }

    private void end(ConsumerOffsets partition, Activity activity) {
        if (startMs != 0) {
            activity.ended(lengthMs(), startMs, sampledMs);
        }
        if (lengthMs() > Limits.LONG_GAP_MS) {
            if (lastLongGap != null && startMs - lastLongGap.endMs() <= lastLongGap.lengthMs()) {
                cycleMs = Math.min(lengthMs(), lastLongGap.lengthMs());
            }
            lastLongGap = new Interval(lengthMs(), sampledMs);
        }
        endedLengthMs = lengthMs();
        clear();
        movedMs = sampledMs;
        double next = partition.sampledOffset();
        expectedMs = partition.recordAgeMs(next - 1) - partition.recordAgeMs(next);
    }

    private void clear() {
        startMs = 0;
        waitedMs = 0;
        queuedMs = 0;
        readMs = 0;
        idleEndOffset = 0;
        hadLongStep = false;
        stalled = false;
    }

    /**
     * Notes that the same consumer has just consumed a record of this age in another partition. A consumer drains its
     * fetches in order, so up to this age the partition is only queued behind the other one.
     */
    void queueBehind(long ageMs) {
        queuedMs = Math.max(queuedMs, Math.min(waitedMs, ageMs));
    }

    /**
     * Returns whether there are unconsumed records. Once a push has shown the consumer idle at the end of the
     * partition, there are none until the end offset advances.
     */
    boolean hasLag(ConsumerOffsets partition) {
        return startMs != 0
                && !isIdleAtEnd(partition)
                && idleEndOffset != partition.log().end().latest();
    }

    /**
     * Returns whether a verified consumer is at the end of the partition, and has consumed nothing between its last two
     * pushes. The uncommitted offsets may then be transaction markers or aborted records. A commit since the earlier
     * push also qualifies, but only if the lag is small, because a consumer that seeks back also pushes a position at
     * the end.
     */
    private boolean isIdleAtEnd(ConsumerOffsets partition) {
        if (!partition.isAtEnd()) {
            return false;
        }
        Series lead = partition.pushed().orElseThrow().lead().last(2);
        return !(lead.increase() > 0) || (movedMs > lead.timeMs(0) && partition.lag(offset) <= Limits.RESTING_LAG);
    }

    /**
     * Returns the time since the next push was due, if pushes have shown progress since the last commit. The result is
     * negative until that push is due, and {@link Long#MAX_VALUE} if pushes show no progress.
     */
    long msSincePushedProgress(ConsumerOffsets partition) {
        return partition
                .verified()
                .filter(each -> hasAdvanced(partition, each))
                .map(each -> partition.sampleMs()
                        - each.instance().lastMs()
                        - each.instance().pushIntervalMs())
                .orElse(Long.MAX_VALUE);
    }

    private boolean hasAdvanced(ConsumerOffsets partition, Position pushed) {
        Series lead = pushed.lead().last(2);
        boolean afterLastCommit = lead.timeMs(0) >= startMs
                || partition.recordAgeMs(offset) - partition.recordAgeMs(partition.position()) > Limits.READ_AHEAD_MS;
        // The position of a retrying consumer jitters, so a stall ends only if the position gains more than the lag.
        boolean staysStalled = stalled && pushed.lag().last(2).increase() > lead.increase();
        return lead.increase() > 0 && afterLastCommit && !staysStalled && pushed.repeated() == RepeatedRecords.NONE;
    }

    LagOfOne lagOfOne() {
        return lagOfOne;
    }

    /** Gives a consumer that has just joined or has been idle time to start, unless the partition is already stalled. */
    void restartLimit() {
        readMs = stalled ? readMs : waitedMs;
    }

    /**
     * Marks the partition as stalled. It stays stalled until there is progress, even if the members change or stop
     * pushing.
     */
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

    /** Returns the length of the gap that the last sample has ended, or 0 if the consumer has made no progress. */
    long endedLengthMs() {
        return endedLengthMs;
    }

    /** Returns the shorter of two long gaps in close succession if the last sample has ended the second, and otherwise 0. */
    long cycleMs() {
        return cycleMs;
    }

    /** Returns how much of the time before the last sample was not observed, for example because an ACL hid the topic. */
    long unobservedMs() {
        return unobservedMs;
    }

    long expectedMs() {
        return expectedMs;
    }

    /** Returns how long the offset has not changed, excluding the time that the partition was queued behind others. */
    long lengthMs() {
        return waitedMs - queuedMs;
    }

    /**
     * Returns how long neither commits nor pushes have shown progress. The result is negative until the next push is
     * due.
     */
    long standstillMs() {
        return waitedMs - Math.max(queuedMs, readMs);
    }
}
