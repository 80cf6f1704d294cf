/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.doctor.state.SavedConsumer.Interval;
import dev.clienttelemetry.cli.finding.Limits;

/**
 * Follows the commits of one consumer in one topic, and decides whether the consumer is expected to continue after its members have
 * left. It is expected to if it has run steadily, runs on a schedule, or is restarted on demand.
 */
final class Activity {
    /** A group that has been restarted from zero members this often is expected to start again, as under an autoscaler. */
    private static final int MIN_RESTARTS = 2;

    /** Such a start counts only if the group commits within this time. A slower start can be part of a cycle instead. */
    private static final long PROMPT_START_MS = Limits.LIMIT_FACTOR * Limits.STEADY_GAP_MS;

    private int moves;
    private long firstMoveMs;
    private long lastMoveMs;
    private long steadyMs;
    private boolean established;
    private boolean commitsSteadily;

    /** The last time that the consumer committed, or was a member without lag. */
    private long keptUpMs;

    private long firstKeptUpMs;

    /** Whether the topic has been without an active consumer since the last commit, but has not had lag for long. */
    private boolean scaledToZero;

    private int restarts;

    /** The last gap that was too long for a steady consumer. Gaps in several partitions count as one if they began before the first of them ended. */
    private Interval lastCycle = Interval.NONE;

    Activity() {}

    Activity(SavedConsumer.Activity saved) {
        moves = saved.moves();
        firstMoveMs = saved.firstMoveMs();
        lastMoveMs = saved.lastMoveMs();
        steadyMs = saved.steadyMs();
        established = saved.established();
        lastCycle = saved.lastCycle();
        keptUpMs = saved.keptUpMs();
        firstKeptUpMs = saved.firstKeptUpMs();
        scaledToZero = saved.scaledToZero();
        restarts = saved.restarts();
        commitsSteadily = saved.commitsSteadily();
    }

    SavedConsumer.Activity save() {
        return new SavedConsumer.Activity(
                moves,
                firstMoveMs,
                lastMoveMs,
                steadyMs,
                established,
                lastCycle,
                keptUpMs,
                firstKeptUpMs,
                scaledToZero,
                restarts,
                commitsSteadily);
    }

    /**
     * Records progress in at least one partition. Call {@link #ended} first for the gaps that this progress has ended.
     *
     * @param again whether one of these partitions has made progress before. The first commits of several partitions count as one,
     *     because they do not show the time between two commits
     */
    void moved(long nowMs, boolean again) {
        if (moves == 0) {
            firstMoveMs = nowMs;
        } else if (scaledToZero && nowMs - lastMoveMs > Limits.STEADY_GAP_MS) {
            restarts = Math.min(restarts + 1, MIN_RESTARTS);
        }
        moves = Math.min(moves + (moves == 0 || again || established ? 1 : 0), Limits.MIN_ADVANCES);
        lastMoveMs = nowMs;
        scaledToZero = false;
        established |= restarts >= MIN_RESTARTS;
        keptUp(nowMs);
        commitsSteadily |= isKnown() && (lastCycle.lengthMs() == 0 || steadyMs >= Limits.STEADY_MS);
    }

    /** Notes that the consumer has committed, or is a member without lag. Both count towards its steady time. */
    void keptUp(long nowMs) {
        steadyMs += keptUpMs == 0 ? 0 : Math.max(0, Math.min(nowMs - keptUpMs, Limits.STEADY_GAP_MS));
        firstKeptUpMs = keptUpMs == 0 ? nowMs : firstKeptUpMs;
        keptUpMs = nowMs;
        established |= steadyMs >= Limits.STEADY_MS;
    }

    /** Notes that the topic has no active consumer. If lag is later consumed promptly, something has restarted the group. */
    void scaledToZero() {
        scaledToZero = true;
    }

    /** Continues for a group that this one has replaced, as if the application had kept its group id. */
    void inherit(Activity predecessor) {
        moves = Math.max(moves, predecessor.moves);
        established |= predecessor.established;
        commitsSteadily |= predecessor.commitsSteadily;
    }

    /** Notes a gap that has ended. Two long gaps of similar length indicate a schedule. */
    void ended(long lengthMs, long startMs, long nowMs) {
        scaledToZero &= lengthMs <= PROMPT_START_MS;
        if (lengthMs > Limits.STEADY_GAP_MS) {
            long earlierMs = lastCycle.lengthMs();
            boolean overlaps = startMs < lastCycle.endMs();
            established |=
                    !overlaps && Math.max(earlierMs, lengthMs) <= Limits.LIMIT_FACTOR * Math.min(earlierMs, lengthMs);
            lastCycle = overlaps
                    ? new Interval(Math.max(earlierMs, lengthMs), lastCycle.endMs())
                    : new Interval(lengthMs, nowMs);
            steadyMs = 0;
        }
    }

    /** Returns whether the consumer has made progress often enough for its baseline to be meaningful. */
    boolean isKnown() {
        return moves >= Limits.MIN_ADVANCES;
    }

    /**
     * Returns whether the consumer has ever committed steadily: for its first commits, or for {@link Limits#STEADY_MS} after a long gap.
     * Its commits are then the only measure of its progress.
     */
    boolean commitsSteadily() {
        return commitsSteadily;
    }

    /** Returns whether the consumer is expected to continue. */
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

    /** Returns when the consumer first committed or was a member without lag, or 0 if that is unknown. */
    long firstKeptUpMs() {
        return firstKeptUpMs;
    }

    /** Returns when the consumer last committed or was a member without lag, or 0 if that is unknown. */
    long keptUpMs() {
        return keptUpMs;
    }

    long lastMoveMs() {
        return lastMoveMs;
    }
}
