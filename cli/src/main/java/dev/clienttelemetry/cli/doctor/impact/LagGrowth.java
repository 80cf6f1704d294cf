/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.finding.Limits.LIMIT_FACTOR;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.finding.Limits;

/** Follows whether the backlog of a consumer in one topic is growing, both in time and in records. */
final class LagGrowth {
    private long sampledMs;
    private long timeLagMs;

    /** The delay from which growth is measured. */
    private long startDelayMs;

    /** The highest lag in records since the measurement started. */
    private double highestLag;

    private boolean growing;

    LagGrowth() {}

    LagGrowth(SavedConsumer.Alert saved) {
        sampledMs = saved.sampledMs();
        timeLagMs = saved.timeLagMs();
        startDelayMs = saved.startDelayMs();
        highestLag = saved.highestLag();
    }

    /** Processes a sample, given the limit for the time lag. */
    void update(SignalSample sample, long limitMs) {
        long stepMs = Math.min(sample.timeMs() - sampledMs, Limits.MAX_STEP_MS);
        boolean farBelowLimit = sample.timeLagMs() <= limitMs / LIMIT_FACTOR;
        boolean delayHasHalved = sample.delayMs() <= startDelayMs / LIMIT_FACTOR;
        if (sampledMs == 0 || farBelowLimit || delayHasHalved) {
            startDelayMs = sample.delayMs();
            highestLag = sample.lag();
        } else if (sample.timeLagMs() - timeLagMs > stepMs) {
            // A time lag cannot grow faster than the clock. The excess is a corrected estimate, an offset reset or an
            // unobserved period.
            startDelayMs = Math.min(sample.delayMs(), startDelayMs + sample.timeLagMs() - timeLagMs - stepMs);
        }
        if (stepMs > 0) {
            // The high fades, so that a lag that would need more than a day to drain does not count as draining.
            highestLag -= sample.complete() ? highestLag * stepMs / Limits.DAY_MS : 0;
            growing = sample.delayMs() > startDelayMs + Baseline.toleranceMs(startDelayMs) && sample.lag() > highestLag;
        }
        highestLag = Math.max(highestLag, sample.lag());
        sampledMs = sample.timeMs();
        timeLagMs = sample.timeLagMs();
    }

    /** Returns whether the time lag has clearly grown, and the lag in records is at a new high. */
    boolean isGrowing() {
        return growing;
    }

    long sampledMs() {
        return sampledMs;
    }

    long timeLagMs() {
        return timeLagMs;
    }

    long startDelayMs() {
        return startDelayMs;
    }

    double highestLag() {
        return highestLag;
    }
}
