/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.topic;

/**
 * Spaces out the attempts to read a topic that the principal is denied, because each attempt authenticates again and
 * adds a line to the authorizer's log. The first delays are short, for an ACL that is created together with the
 * console. Not thread-safe.
 */
final class DenialBackOff {
    private static final long FIRST_DELAY_MS = 2_000;
    /** Leaves time for the console's next evaluation, so that a grant shows within a minute. */
    private static final long MAX_DELAY_MS = 40_000;
    /**
     * The delays start again after this time without a denial. A successful request does not prove a grant, because
     * DESCRIBE allows every request except the fetch.
     */
    private static final long RESET_AFTER_MS = 2 * MAX_DELAY_MS;

    private long deniedMs;
    private long delayMs;

    /** Records a denial, which doubles the delay if it follows another denial. */
    void denied(long nowMs) {
        boolean repeated = delayMs > 0 && nowMs - deniedMs < RESET_AFTER_MS;
        delayMs = repeated ? Math.min(2 * delayMs, MAX_DELAY_MS) : FIRST_DELAY_MS;
        deniedMs = nowMs;
    }

    /** Returns whether it is too early for the next attempt. The wait ends if the clock steps back past the denial. */
    boolean isWaiting(long nowMs) {
        return nowMs >= deniedMs && nowMs < deniedMs + delayMs;
    }
}
