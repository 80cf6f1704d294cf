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
    private static final double TARGET_FRACTION = 0.55;

    /** A hung request occupies the window until it times out, so one request must not fill the window. */
    private static final int REQUESTS_PER_WINDOW = 3;

    /** A request was queued if it used this part of the time between the fastest response and the timeout. */
    private static final double QUEUED_FRACTION = 0.25;

    /** The age of the fastest response, in timeouts, from which the next timeout discards it. */
    private static final int FASTEST_MAX_AGE_TIMEOUTS = 12;

    private final long timeoutNanos;
    private long bytes = MIN_BYTES;
    private long measuredBytes = MIN_BYTES;
    private long inFlightBytes;
    private long acceptedBytes;
    private long resets;
    private long fastestResponseNanos;
    private long fastestAtNanos;

    record Request(int size, long sentNanos, long acceptedBytesBefore, long resetsBefore) {}

    /** Creates a window for the given request timeout. With a timeout of zero, the window is unlimited. */
    CongestionWindow(Duration timeout) {
        this.timeoutNanos = timeout.toNanos();
        this.fastestResponseNanos = timeoutNanos;
    }

    boolean isFull() {
        return timeoutNanos > 0 && inFlightBytes >= bytes;
    }

    long batchBytes() {
        return timeoutNanos == 0
                ? Long.MAX_VALUE
                : Math.max(Math.min(SMALL_BATCH_BYTES, bytes), bytes / REQUESTS_PER_WINDOW);
    }

    /** Describes a request that is about to be sent. */
    Request request(int size, long now) {
        return new Request(size, now, acceptedBytes, resets);
    }

    void sent(Request request) {
        inFlightBytes += request.size();
    }

    /** Frees the room of a request, whatever its result. */
    void ended(Request request) {
        if (request.resetsBefore() == resets) {
            inFlightBytes -= request.size();
        }
    }

    void accepted(Request request, long now) {
        long responseNanos = now - request.sentNanos();
        acceptedBytes += request.size();
        if (responseNanos <= fastestResponseNanos) {
            fastestResponseNanos = responseNanos;
            fastestAtNanos = now;
        }
        long processedBytes = acceptedBytes - request.acceptedBytesBefore();
        double bytesInTarget = TARGET_FRACTION * timeoutNanos * processedBytes / Math.max(1, responseNanos);
        // The load may double as long as it causes no queue, because some backends are slow under any load.
        boolean queued = responseNanos - fastestResponseNanos > QUEUED_FRACTION * (timeoutNanos - fastestResponseNanos);
        measuredBytes = (long) (MIN_BYTES + Math.max(bytesInTarget, queued ? 0 : 2.0 * processedBytes));
        bytes = Math.max(bytes, measuredBytes);
    }

    /** Records a failed request. A late failure counts as a timeout, because a proxy or a gRPC server may give up first. */
    void failed(Request request, long now) {
        if (now - request.sentNanos() < TARGET_FRACTION * timeoutNanos) {
            return;
        }
        bytes = Math.max(measuredBytes, (long) Math.min(DECREASE * bytes, MAX_EXCESS * measuredBytes));
        if (now - fastestAtNanos > FASTEST_MAX_AGE_TIMEOUTS * timeoutNanos) {
            fastestResponseNanos = timeoutNanos;
        }
    }

    /** Forgets all measurements, because a backend that was down may return with less capacity. */
    void reset() {
        // The requests in flight are probably lost, and must not hold up the probes.
        resets++;
        inFlightBytes = 0;
        bytes = MIN_BYTES;
        measuredBytes = MIN_BYTES;
        fastestResponseNanos = timeoutNanos;
    }
}
