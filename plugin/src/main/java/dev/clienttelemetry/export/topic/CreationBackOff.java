/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.UnknownServerException;
import org.jspecify.annotations.Nullable;

/**
 * Delays the next attempt to create the topic by 1, 4, 16 and then 60 minutes while the attempts fail with
 * {@code UNKNOWN_SERVER_ERROR}. Before Kafka 4.2, the controller resigns whenever a {@code CreateTopicPolicy} throws an
 * unexpected exception (KAFKA-19350), and while that recurs every few seconds, no dead broker is fenced. Not thread-safe.
 */
final class CreationBackOff {
    private static final long FIRST_DELAY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long MAX_DELAY_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int GROWTH_FACTOR = 4;

    private final LongSupplier nanoClock;

    private @Nullable ControllerFailedException lastFailure;
    private long failedAtNanos;
    private long delayNanos;

    CreationBackOff(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Throws the last failure again until its delay has passed, so that the exporter keeps reporting it. */
    void requireElapsed() {
        if (lastFailure != null && nanoClock.getAsLong() - failedAtNanos < delayNanos) {
            throw lastFailure;
        }
    }

    /** Starts the next delay, and returns the exception to report. */
    ControllerFailedException failed(UnknownServerException cause) {
        delayNanos = lastFailure == null ? FIRST_DELAY_NANOS : Math.min(GROWTH_FACTOR * delayNanos, MAX_DELAY_NANOS);
        failedAtNanos = nanoClock.getAsLong();
        lastFailure = new ControllerFailedException(cause);
        return lastFailure;
    }

    void reset() {
        lastFailure = null;
    }

    /** Distinguishes a failed creation from the same error of a lookup or a write, after which the topic may exist. */
    static final class ControllerFailedException extends UnknownServerException {
        private static final long serialVersionUID = 1;

        ControllerFailedException(UnknownServerException cause) {
            super(cause.getMessage(), cause);
        }
    }
}
