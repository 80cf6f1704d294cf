/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.finding.Limits.LIMIT_FACTOR;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.finding.Limits;

/**
 * Decides whether a consumer is critical in one topic. An alert begins when the consumer is stalled, or is above its limit and falling
 * further behind. It lasts until the time lag has recovered. The three components are mutable.
 */
record TopicAlert(LearnedLimits limits, LagGrowth growth, AlertState state) {
    /** A time lag has peaked if it has not reached a new maximum for this time. */
    private static final long PEAK_MS = 10 * Limits.MINUTE_MS;

    TopicAlert() {
        this(new LearnedLimits(), new LagGrowth(), new AlertState());
    }

    TopicAlert(SavedConsumer.Alert saved) {
        this(new LearnedLimits(saved), new LagGrowth(saved), new AlertState(saved));
    }

    SavedConsumer.Alert save() {
        return new SavedConsumer.Alert(
                limits.stalls().save(),
                limits.timeLags().save(),
                limits.shortStalls().save(),
                limits.incident(),
                limits.firstMs(),
                growth.sampledMs(),
                growth.timeLagMs(),
                limits.stallMs(),
                growth.startDelayMs(),
                growth.highestLag(),
                state.isCritical(),
                state.isCritical() ? state.worstMs() : 0,
                state.isCritical() ? state.worstAtMs() : 0,
                state.adoptedMs(),
                limits.heldUp());
    }

    /** Raises or resolves the alert, given the limit for the time lag. Call {@link LearnedLimits#learn} first with the same sample. */
    void judge(SignalSample sample, long limitMs) {
        growth.update(sample, limitMs);
        state.observe(sample);
        boolean fallingBehind = sample.timeLagMs() > limitMs && growth.isGrowing();
        if (sample.stalled() || fallingBehind) {
            state.raise();
        } else if (sample.complete() && hasRecovered(sample, limitMs)) {
            state.resolve();
        }
    }

    private boolean hasRecovered(SignalSample sample, long limitMs) {
        boolean normal = sample.timeLagMs() <= limits.timeLags().normalMs();
        boolean farBelowLimit = sample.timeLagMs() <= limitMs / LIMIT_FACTOR;
        // A consumer that resumes too slowly has not recovered, even if its time lag is still low.
        boolean pastTheWorst = state.hasHalved(sample) || hasPeaked();
        return normal || (farBelowLimit && pastTheWorst);
    }

    /** Returns whether the time lag has stayed below the highest value of this alert for longer than the usual time between commits. */
    private boolean hasPeaked() {
        return growth.sampledMs() - state.worstAtMs()
                >= PEAK_MS + limits.stalls().normalMs();
    }

    /** Returns whether a stall has ended so recently that the consume rate may not be known yet. */
    boolean hasJustResumed() {
        return growth.sampledMs() - state.stalledAtMs() <= Limits.PACE_MS;
    }
}
