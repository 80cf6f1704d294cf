/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedLag;
import dev.clienttelemetry.cli.finding.Limits;

/**
 * Tracks a consumer's lag in one partition, from the commit at which its time lag exceeds the baseline level until it
 * returns to that level. The trend is derived from the highs of the lag in records, because bursts and batches make the
 * lag rise and fall in between.
 */
final class Backlog {
    private final LagAtCommit first;
    private final Dips dips;
    private long peakMs;
    private LagAtCommit previous;
    private LagAtCommit last;

    /** The commits with the highest lag in records in the current period and in the previous period. */
    private LagAtCommit currentHigh;

    private LagAtCommit earlierHigh;
    private long periodStartMs;

    /** Whether the lag in records and the time lag were both at a high, at the previous and at the last commit. */
    private boolean wasAtHigh;

    private boolean atHigh;

    Backlog(LagAtCommit first) {
        this(first, first, first.timeLagMs());
    }

    Backlog(SavedLag.Backlog saved) {
        this(LagAtCommit.of(saved.first()), LagAtCommit.of(saved.last()), saved.peakMs());
    }

    private Backlog(LagAtCommit first, LagAtCommit last, long peakMs) {
        this.first = first;
        this.last = last;
        this.peakMs = peakMs;
        dips = new Dips(last);
        previous = last;
        currentHigh = last;
        earlierHigh = last;
        periodStartMs = last.timeMs();
    }

    SavedLag.Backlog save() {
        return new SavedLag.Backlog(first.save(), last.save(), peakMs);
    }

    /**
     * Adds the next commit.
     *
     * @param keepsHigh whether the high must not expire, because a critical finding measures the recovery from it
     */
    void add(LagAtCommit commit, boolean keepsHigh) {
        wasAtHigh = atHigh;
        atHigh = commit.records() >= high().records() && commit.timeLagMs() >= high().timeLagMs();
        previous = last;
        last = commit;
        peakMs = Math.max(peakMs, commit.timeLagMs());
        dips.add(commit);
        if (!keepsHigh && commit.timeMs() - periodStartMs >= periodMs()) {
            earlierHigh = currentHigh;
            currentHigh = commit;
            periodStartMs = commit.timeMs();
        } else if (commit.records() > currentHigh.records()) {
            currentHigh = commit;
        }
    }

    /** Returns the commit with the highest lag in records in the last one or two periods. */
    private LagAtCommit high() {
        return currentHigh.records() > earlierHigh.records() ? currentHigh : earlierHigh;
    }

    /** Returns the period over which the trend is judged. It grows with the time lag. */
    private long periodMs() {
        return Math.max(Limits.TREND_MS, Math.min(Limits.MAX_TREND_MS, (long) (Limits.TREND_SHARE * last.timeLagMs())));
    }

    /**
     * Returns whether the lag in records and the time lag were both at a high at the previous commit, and the last
     * commit confirms the trend. One high is not enough, because the first commit of a periodic job is often a high
     * too. A falling time lag is not proof of recovery, because it also falls while a slow consumer works on this
     * partition and neglects its others.
     */
    boolean isNotCatchingUp(Pace pace) {
        return (wasAtHigh && (isTimeLagFalling() ? pace.fallingBehind() : !pace.isFasterThanInput()))
                || isHardlyDraining(pace);
    }

    /**
     * Returns whether the time lag is still growing, and the consumer is so slow that its lag falls only because little
     * or nothing is being produced.
     */
    private boolean isHardlyDraining(Pace pace) {
        if (msSinceHigh() < Limits.TREND_MS || last.timeLagMs() <= high().timeLagMs()) {
            return false;
        }
        double neededMs =
                pace.isKnown() ? pace.backlogMs() : msSinceHigh() * last.records() / (last.offset() - high().offset());
        return neededMs > Math.max(Limits.MAX_DRAIN_MS, Limits.LAG_FACTOR * last.timeLagMs());
    }

    private boolean isTimeLagFalling() {
        return last.timeLagMs() < previous.timeLagMs();
    }

    /** Returns whether the lag in records has fallen from its high, and is still falling. */
    boolean isCatchingUp(Pace pace) {
        return !pace.fallingBehind()
                && last.records() < high().records()
                && !isInDip()
                && !isHardlyDraining(pace)
                && (last.records() < previous.records() || pace.isFasterThanInput())
                && (isTimeLagFalling() || last.timeLagMs() < high().timeLagMs() || hasPeaked());
    }

    /** Returns whether the consumer has been catching up for long enough, and far enough, to rule out a fluctuation. */
    boolean isClearlyCatchingUp(Pace pace) {
        return isCatchingUp(pace) && !pace.isSlowerThanInput() && hasDrained();
    }

    /** Returns whether both lags were at a high at the last two commits, and have grown clearly since the first one. */
    boolean isGrowing() {
        return wasAtHigh && atHigh && last.hasGrownSince(first, Limits.CLEAR_GROWTH_MS);
    }

    /** Returns whether the lag in records has peaked, and has fallen by a share that suits its size. */
    boolean hasDrained() {
        double share = Math.max(
                Limits.MIN_DRAINED_SHARE,
                Math.min(Limits.MAX_DRAINED_SHARE, (double) Limits.DRAINED_MS / high().timeLagMs()));
        return hasPeaked() && last.records() <= (1 - share) * high().records();
    }

    /**
     * Returns whether the last high is at least one period old, or as old as the time that the lag took to reach it.
     */
    boolean hasPeaked() {
        return msSinceHigh() >= Math.min(periodMs(), high().timeMs() - first.timeMs());
    }

    /** Returns whether the lag is below its maximum, but by no more than in earlier dips that ended at a new maximum. */
    boolean isInDip() {
        return last.records() < dips.maximum() && !dips.areExceededBy(last);
    }

    /**
     * Returns whether the lag was seen both to build up and to drain, as it does under load. A backlog that starts at
     * its peak follows an outage or an offset reset, and one that ends at its peak was probably skipped.
     */
    boolean isCausedByLoad() {
        return peakMs > Limits.LAG_TOLERANCE * first.timeLagMs()
                && last.records() <= (1 - Limits.MAX_DRAINED_SHARE) * dips.maximum();
    }

    long msSinceHigh() {
        return last.timeMs() - high().timeMs();
    }

    /** Returns the records per second by which the lag has fallen since its high. */
    double drainRate() {
        return Limits.SECOND_MS * (high().records() - last.records()) / msSinceHigh();
    }

    LagAtCommit first() {
        return first;
    }

    LagAtCommit last() {
        return last;
    }

    long peakMs() {
        return peakMs;
    }
}
