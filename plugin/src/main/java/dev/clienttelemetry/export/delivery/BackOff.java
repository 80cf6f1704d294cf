/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/**
 * Paces the requests to a failing backend with a token bucket, like gRPC's retry throttling. A failure takes one token
 * and a success returns four, so requests slow down only if most of them fail. Not thread-safe.
 */
final class BackOff {
    private static final int MAX_TOKENS = 16;
    private static final int TOKENS_PER_SUCCESS = 4;

    /** With this many tokens or more, requests are not paced. */
    private static final int UNPACED_TOKENS = 8;

    /** The time between requests if the bucket is empty. Each token halves it. */
    private static final long MAX_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long FIRST_RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(30);

    // The multiplier and the jitter are those of OpenTelemetry's exporters.
    private static final double MULTIPLIER = 1.5;
    private static final double JITTER = 0.2;

    /** The number of failures after the bucket has run empty from which the backend counts as down. */
    private static final int DOWN_FAILURES = 2;

    /** Limits {@link #usualFailures}, which also delays the search for sources that always fail. */
    private static final int MAX_USUAL_FAILURES = 5;

    private final DoubleSupplier random;

    /** Negative while failures continue with an empty bucket. */
    private int tokens = MAX_TOKENS;

    private boolean rejecting;
    private int failuresInARow;
    private int usualFailures;
    private long sentNanos;
    private long intervalNanos;
    private long requestedResumeNanos;

    BackOff(DoubleSupplier random, long now) {
        this.random = random;
        this.requestedResumeNanos = now;
    }

    /** Returns the nanoseconds for which nothing may be sent. */
    long remainingNanos(long now) {
        long paced = tokens >= UNPACED_TOKENS ? 0 : sentNanos + (intervalNanos >> Math.max(0, tokens)) - now;
        return Math.max(0, Math.max(paced, requestedResumeNanos - now));
    }

    /** Returns whether the endpoint rejects requests, or has failed them at the longest interval for longer than is usual. */
    boolean isBackendDown() {
        return rejecting || (tokens == -DOWN_FAILURES && failuresInARow > 2 * usualFailures);
    }

    /**
     * Returns how many failures preceded the last success. A tight rate limit fails this many requests
     * whatever they contain, so only further failures say something about a batch or the backend.
     */
    int usualFailures() {
        return usualFailures;
    }

    void sent(long now) {
        sentNanos = now;
        intervalNanos = withJitter((double) MAX_INTERVAL_NANOS);
    }

    /** Records that the backend has processed a request, even if it rejected the content. */
    void succeeded() {
        usualFailures = Math.min(MAX_USUAL_FAILURES, failuresInARow);
        failuresInARow = 0;
        rejecting = false;
        tokens = Math.min(MAX_TOKENS, Math.max(0, tokens) + TOKENS_PER_SUCCESS);
    }

    /** Records a retryable failure, and the delay that the backend has requested, if any. */
    void failed(long requestedNanos, long now) {
        failuresInARow++;
        tokens = Math.max(-DOWN_FAILURES, tokens - 1);
        requestedResumeNanos = now + Math.max(requestedResumeNanos - now, requestedNanos);
    }

    /** Records that the endpoint has rejected a request. Its content is lost, so only probes follow until one succeeds. */
    void rejected(long now) {
        failed(0, now);
        rejecting = true;
    }

    /** Ends the back-off, except for a delay that the backend has requested. */
    void skip() {
        tokens = MAX_TOKENS;
    }

    /** Returns how long a batch waits after it has failed the given number of times. */
    long retryDelayNanos(int failures) {
        return withJitter(
                Math.min((double) MAX_RETRY_DELAY_NANOS, FIRST_RETRY_DELAY_NANOS * Math.pow(MULTIPLIER, failures - 1)));
    }

    private long withJitter(double nanos) {
        return (long) (nanos * (1 - JITTER + 2 * JITTER * random.getAsDouble()));
    }
}
