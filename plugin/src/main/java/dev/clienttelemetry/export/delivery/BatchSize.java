/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Learns how large a request may be. Some backends reject a large request as such, while others time out or answer that
 * a rate limit is exceeded. Such a failure counts against a size only if the backend has not recently accepted that
 * size, so random failures do not shrink the batches. Sizes are in bytes. Not thread-safe.
 */
final class BatchSize {
    /** The largest accepted size is halved if only smaller requests are accepted for this long. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Failures without a stated cause reduce a batch to no less than this fraction of the configured size. */
    private static final int MIN_FRACTION = 32;

    /** How many larger requests must fail before the limit is lowered, because a single failure is often chance. */
    private static final int SHRINK_FAILURES = 3;

    private final long configured;

    /** Grows slowly, because a backend's explicit limit rarely changes. */
    private final Bound afterRejection = new Bound(Duration.ofMinutes(10));

    /** Grows quickly, because the size may not have been the cause. */
    private final Bound afterFailure = new Bound(Duration.ofSeconds(30));

    private long largestAccepted;
    private long largestAcceptedNanos;
    private int largerFailures;

    BatchSize(long configured) {
        this.configured = configured;
    }

    long max(long now) {
        return Math.min(afterRejection.bytes(now), afterFailure.bytes(now));
    }

    void accepted(long size, long now) {
        if (size >= largestAccepted || now - largestAcceptedNanos >= RECENT_NANOS) {
            largestAccepted = Math.max(size, largestAccepted / 2);
            largestAcceptedNanos = now;
            largerFailures = 0;
        }
    }

    /** Records a retryable failure. */
    void failed(long size, long now) {
        long floor = Math.max(largestAccepted, Math.max(1, configured / MIN_FRACTION));
        if (size > floor && ++largerFailures >= SHRINK_FAILURES) {
            largerFailures = 0;
            afterFailure.lower(size, Math.max(floor, max(now) / 2), now);
        }
    }

    /** Records that the backend has rejected a request as too large, and returns whether that lowered the limit. */
    boolean rejected(long size, long now) {
        return afterRejection.lower(size, Math.max(1, size / 2), now);
    }

    /** A limit that grows by half in each period, until it has reached the configured size again. */
    private final class Bound {
        private final long periodNanos;
        private long bytes = Long.MAX_VALUE;
        private long changedNanos;

        Bound(Duration period) {
            this.periodNanos = period.toNanos();
        }

        long bytes(long now) {
            while (bytes < configured && now - changedNanos >= periodNanos) {
                bytes += bytes / 2 + 1;
                changedNanos += periodNanos;
            }
            return Math.min(bytes, configured);
        }

        /** Lowers the limit, unless the failed request exceeds it because it was sent before an earlier reduction. */
        boolean lower(long failedSize, long lowered, long now) {
            if (failedSize > bytes(now)) {
                return false;
            }
            bytes = lowered;
            changedNanos = now;
            return true;
        }
    }
}
