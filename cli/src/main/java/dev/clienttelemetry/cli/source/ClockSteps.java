/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

/**
 * Detects steps of this machine's clock in a sequence of times that are normally at most minutes apart. A process that was
 * suspended for long looks the same, and is treated the same. For one thread.
 */
public final class ClockSteps {
    /** After a smaller step back, samples are only ignored until the clock has caught up. */
    public static final long MAX_BACKWARD_MS = 60_000;

    /** A smaller step forward cannot be told from a slow sample. */
    public static final long MAX_FORWARD_MS = 3_600_000;

    /** A step forward is also this many times the previous interval, so that a long interval does not count each time. */
    private static final int INTERVALS = 10;

    private long lastMs;
    private long intervalMs = Long.MAX_VALUE;

    /** Takes the next time since the epoch. Returns the step in milliseconds, negative if it went back, or 0 if there was none. */
    public long stepTo(long nowMs) {
        long elapsedMs = nowMs - lastMs;
        boolean forward = elapsedMs > MAX_FORWARD_MS && elapsedMs / INTERVALS > intervalMs;
        intervalMs = lastMs == 0 ? intervalMs : elapsedMs;
        lastMs = nowMs;
        return forward || elapsedMs < -MAX_BACKWARD_MS ? elapsedMs : 0;
    }
}
