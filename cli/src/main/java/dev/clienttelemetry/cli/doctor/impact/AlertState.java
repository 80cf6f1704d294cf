/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.finding.Limits.LIMIT_FACTOR;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;

/** Holds whether a consumer is critical in one topic, and the worst time lag of that alert, from which its recovery is measured. */
final class AlertState {
    private boolean critical;

    /** The highest time lag of the current alert, and when it was reached. */
    private long worstMs;

    private long worstAtMs;
    private long stalledAtMs;

    /** The start of the last critical finding that {@link #adopt} has seen. */
    private long adoptedMs;

    AlertState() {}

    AlertState(SavedConsumer.Alert saved) {
        critical = saved.critical();
        worstMs = saved.worstMs();
        worstAtMs = saved.worstAtMs();
        adoptedMs = saved.adoptedMs();
    }

    /** Treats a critical finding as this alert, so that the finding lasts until the time lag has recovered, whatever raised it. */
    void adopt(long criticalSinceMs) {
        critical |= criticalSinceMs != adoptedMs;
        adoptedMs = criticalSinceMs;
    }

    /** Notes the time lag of a sample. */
    void observe(SignalSample sample) {
        if (!critical || sample.timeLagMs() > worstMs) {
            worstMs = sample.timeLagMs();
            worstAtMs = sample.timeMs();
        }
    }

    /** Notes that a sample has shown a critical stall. */
    void observeStall(long timeMs) {
        stalledAtMs = timeMs;
    }

    void raise() {
        critical = true;
    }

    void resolve() {
        critical = false;
    }

    boolean isCritical() {
        return critical;
    }

    /** Returns whether the time lag of a sample is at most half of the worst one. */
    boolean hasHalved(SignalSample sample) {
        return sample.timeLagMs() <= worstMs / LIMIT_FACTOR;
    }

    long worstMs() {
        return worstMs;
    }

    long worstAtMs() {
        return worstAtMs;
    }

    long stalledAtMs() {
        return stalledAtMs;
    }

    long adoptedMs() {
        return adoptedMs;
    }
}
