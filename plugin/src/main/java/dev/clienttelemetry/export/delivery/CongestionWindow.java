/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import java.time.Duration;

/**
 * Limits the bytes in flight to what the backend can process before the requests time out. Without that limit, a slow
 * backend spends its capacity on abandoned requests and never recovers. Each accepted request measures the throughput
 * and can only widen the window, and a timeout narrows the window towards the latest measurement. Not thread-safe.
 */
final class CongestionWindow {
    /** The floor. It is added to each measurement, so that brokers that share a backend cannot starve each other. */
    private static final long MIN_BYTES = 16 * 1024;

    /** A window is not divided into smaller batches than this, because each request also has a fixed cost. */
    private static final long SMALL_BATCH_BYTES = 64 * 1024;

    /** A timeout leaves this part of the window, because a single measurement is noisy if response times vary. */
    private static final double DECREASE = 0.75;

    /** After a timeout, the window is at most this multiple of the latest measurement. */
    private static final double MAX_EXCESS = 3;

    /** The part of the timeout that the backend should need for a full window. */
    private static final double TARGET_FRACTION = 0.6;

    /** A hung request occupies the window until it times out, so one request must not fill the window. */
    private static final int REQUESTS_PER_WINDOW = 3;

    /** A request was queued if it used this part of the time between the fastest response and the timeout. */
    private static final double QUEUED_FRACTION = 0.25;

    /** The age of the fastest response, in timeouts, from which the next timeout discards it. */
    private static final int FASTEST_MAX_AGE_TIMEOUTS = 12;

    private final long timeoutNanos;
    private long bytes = MIN_BYTES;
    private long measuredBytes = MIN_BYTES;
    private long acceptedBytes;
    private long fastestResponseNanos;
    private long fastestAtNanos;

    /** Creates a window for the given request timeout. With a timeout of zero, the window is unlimited. */
    CongestionWindow(Duration timeout) {
        this.timeoutNanos = timeout.toNanos();
        this.fastestResponseNanos = timeoutNanos;
    }

    /** Returns the bytes in flight from which no further request is sent. */
    long bytes() {
        return timeoutNanos == 0 ? Long.MAX_VALUE : bytes;
    }

    long batchBytes() {
        return Math.max(Math.min(SMALL_BATCH_BYTES, bytes()), bytes() / REQUESTS_PER_WINDOW);
    }

    /** Returns the total size of all accepted requests. */
    long acceptedBytes() {
        return acceptedBytes;
    }

    /** Records an accepted request, given the value of {@link #acceptedBytes} when that request was sent. */
    void accepted(long size, long acceptedBytesBefore, long responseNanos, long now) {
        acceptedBytes += size;
        if (responseNanos <= fastestResponseNanos) {
            fastestResponseNanos = responseNanos;
            fastestAtNanos = now;
        }
        long processedBytes = acceptedBytes - acceptedBytesBefore;
        double bytesInTarget = TARGET_FRACTION * timeoutNanos * processedBytes / Math.max(1, responseNanos);
        // The load may double as long as it causes no queue, because some backends are slow under any load.
        boolean queued = responseNanos - fastestResponseNanos > QUEUED_FRACTION * (timeoutNanos - fastestResponseNanos);
        measuredBytes = (long) (MIN_BYTES + Math.max(bytesInTarget, queued ? 0 : 2.0 * processedBytes));
        bytes = Math.max(bytes, measuredBytes);
    }

    /** Records a failed request. A late failure counts as a timeout, because a proxy or a gRPC server may give up first. */
    void failed(long responseNanos, long now) {
        if (responseNanos < TARGET_FRACTION * timeoutNanos) {
            return;
        }
        bytes = Math.max(measuredBytes, (long) Math.min(DECREASE * bytes, MAX_EXCESS * measuredBytes));
        if (now - fastestAtNanos > FASTEST_MAX_AGE_TIMEOUTS * timeoutNanos) {
            fastestResponseNanos = timeoutNanos;
        }
    }

    /** Forgets all measurements, because a backend that was down may return with less capacity. */
    void reset() {
        bytes = MIN_BYTES;
        measuredBytes = MIN_BYTES;
        fastestResponseNanos = timeoutNanos;
    }
}
