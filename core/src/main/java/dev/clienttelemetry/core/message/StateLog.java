/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Logs a persistent condition when it begins, when its cause changes and when it ends. If it changes more than four
 * times within a minute, further changes are counted and {@link #tick} logs the current state later, so the last line
 * always describes the current state. Exceptions from the logging system are swallowed. Thread-safe.
 */
public final class StateLog {
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** A failure and its end count as two changes. */
    private static final int CHANGES_PER_MINUTE = 4;

    private final Logger log;
    private final LongSupplier nanoClock;

    /** The cause of the current failure; null if there is none. */
    @GuardedBy("this")
    private @Nullable String cause;
    /** The line that describes the current state. */
    @GuardedBy("this")
    private String line = "";

    @GuardedBy("this")
    private long failingSinceNanos;

    @GuardedBy("this")
    private long changesNotLogged;

    @GuardedBy("this")
    private long minuteBeganNanos;

    @GuardedBy("this")
    private int changesInMinute;

    /**
     * Creates a log without a failure.
     *
     * @param log receives the lines
     * @param nanoClock a monotonic clock in nanoseconds
     */
    public StateLog(Logger log, LongSupplier nanoClock) {
        this.log = log;
        this.nanoClock = nanoClock;
        this.minuteBeganNanos = nanoClock.getAsLong();
    }

    /**
     * Records a failure, and logs a warning if it is the first failure or its message has changed.
     *
     * @param message what failed and what to do
     */
    public void failed(String message) {
        failed(message, message);
    }

    /**
     * Records a failure, and logs a warning if it is the first failure or its cause has changed.
     *
     * @param cause the part of the message that does not vary while the state is the same
     * @param message what failed and what to do
     */
    public synchronized void failed(String cause, String message) {
        long now = nanoClock.getAsLong();
        if (this.cause == null) {
            failingSinceNanos = now;
        }
        line = message;
        if (!cause.equals(this.cause)) {
            this.cause = cause;
            changesNotLogged++;
            logChange(now);
        }
    }

    /**
     * Records a success. If it ends a failure, it is logged together with the failure's duration.
     *
     * @param message what works again
     */
    public synchronized void recovered(String message) {
        if (cause != null) {
            long now = nanoClock.getAsLong();
            cause = null;
            line = message + " (after " + TimeUnit.NANOSECONDS.toSeconds(now - failingSinceNanos) + " s)";
            changesNotLogged++;
            logChange(now);
        }
    }

    /**
     * Logs the current state if its last change was suppressed and may be logged now. Call this about once a second.
     */
    public synchronized void tick() {
        if (changesNotLogged > 0) {
            logChange(nanoClock.getAsLong());
        }
    }

    @GuardedBy("this")
    private void logChange(long now) {
        if (now - minuteBeganNanos >= MINUTE_NANOS) {
            minuteBeganNanos = now;
            changesInMinute = 0;
        }
        if (changesInMinute >= CHANGES_PER_MINUTE) {
            return;
        }
        changesInMinute++;
        long more = changesNotLogged - 1;
        changesNotLogged = 0;
        String text = more == 0 ? line : line + " (the state changed " + more + " more times since it was last logged)";
        try {
            if (cause != null) {
                log.warn("{}", text);
            } else {
                log.info("{}", text);
            }
        } catch (Throwable logging) {
            // There is nowhere to report it.
        }
    }
}
