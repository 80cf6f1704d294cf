/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

/**
 * Detects steps of this machine's clock in a sequence of times that are normally at most minutes apart. A process that
 * was suspended for a long time looks the same, and is treated in the same way. Not thread-safe.
 */
public final class ClockSteps {
    /** After a smaller step back, samples are simply ignored until the clock has caught up. */
    public static final long MAX_BACKWARD_MS = 60_000;

    /** A smaller step forward cannot be distinguished from a slow sample. */
    public static final long MAX_FORWARD_MS = 3_600_000;

    /**
     * A step forward must also exceed this multiple of the previous interval, so that a long sampling interval is not
     * mistaken for a step every time.
     */
    private static final int INTERVALS = 10;

    private long lastMs;
    private long intervalMs = Long.MAX_VALUE;

    /**
     * Records the next time, in milliseconds since the epoch. Returns the size of the step in milliseconds, which is
     * negative for a step back, or 0 if the clock has not stepped.
     */
    public long stepTo(long nowMs) {
        long elapsedMs = nowMs - lastMs;
        boolean forward = elapsedMs > MAX_FORWARD_MS && elapsedMs / INTERVALS > intervalMs;
        intervalMs = lastMs == 0 ? intervalMs : elapsedMs;
        lastMs = nowMs;
        return forward || elapsedMs < -MAX_BACKWARD_MS ? elapsedMs : 0;
    }
}
