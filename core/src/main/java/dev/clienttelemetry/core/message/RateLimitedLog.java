/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Logs each condition when it first occurs and then at most once a minute, with the number of suppressed lines.
 * Exceptions from the logging system are swallowed, because there is nowhere to report them. Thread-safe; never blocks
 * and never throws.
 *
 * <p>Use it for conditions that can occur with every push or request, and use {@link StateLog} for conditions that
 * persist.
 */
public final class RateLimitedLog {
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** Limits memory use when the conditions come from a library. */
    private static final int MAX_CONDITIONS = 64;

    private final Logger log;
    private final LongSupplier nanoClock;
    private final Map<String, Limit> limits = new ConcurrentHashMap<>();

    private static final class Limit {
        final AtomicLong suppressed = new AtomicLong();
        final AtomicLong nextNanos;

        Limit(long nowNanos) {
            nextNanos = new AtomicLong(nowNanos);
        }
    }

    /**
     * Creates a log in which no condition has occurred.
     *
     * @param log receives the lines
     * @param nanoClock a monotonic clock in nanoseconds
     */
    public RateLimitedLog(Logger log, LongSupplier nanoClock) {
        this.log = log;
        this.nanoClock = nanoClock;
    }

    /**
     * Logs a warning unless the condition was logged within the last minute.
     *
     * @param condition the name under which lines are limited; one of a few constants
     * @param message the line
     */
    public void warn(String condition, String message) {
        warn(condition, () -> message);
    }

    /**
     * Logs a warning unless the condition was logged within the last minute.
     *
     * @param condition the name under which lines are limited; one of a few constants
     * @param message called only if the line is logged
     */
    public void warn(String condition, Supplier<String> message) {
        try {
            long suppressed = admit(condition);
            if (suppressed >= 0) {
                log.warn("{}", line(message.get(), suppressed));
            }
        } catch (Throwable logging) {
            // See the class comment.
        }
    }

    /**
     * Logs an unexpected failure with its stack trace unless the same message was logged within the last minute.
     *
     * @param message what failed and what the consequence is; it also serves as the condition
     * @param cause the failure
     */
    public void error(String message, Throwable cause) {
        try {
            long suppressed = admit(message);
            if (suppressed >= 0) {
                log.error(line(message, suppressed), cause);
            }
        } catch (Throwable logging) {
            // See the class comment.
        }
    }

    /**
     * Returns a line for another logger if it may be logged now, with the number of suppressed lines appended.
     *
     * @param condition the name under which lines are limited
     * @param message the line
     * @return the line, or null if the condition was logged within the last minute
     */
    public @Nullable String admitted(String condition, String message) {
        long suppressed = admit(condition);
        return suppressed < 0 ? null : line(message, suppressed);
    }

    private static String line(String message, long suppressed) {
        return suppressed == 0 ? message : message + " (" + suppressed + " more since it was last logged)";
    }

    /** Returns how many lines were suppressed since the last one, or -1 if this one must be suppressed too. */
    private long admit(String condition) {
        long now = nanoClock.getAsLong();
        Limit limit = limits.get(condition);
        if (limit == null) {
            if (limits.size() >= MAX_CONDITIONS) {
                limits.clear();
            }
            limit = limits.computeIfAbsent(condition, first -> new Limit(now));
        }
        long next = limit.nextNanos.get();
        if (now - next >= 0 && limit.nextNanos.compareAndSet(next, now + INTERVAL_NANOS)) {
            return limit.suppressed.getAndSet(0);
        }
        limit.suppressed.incrementAndGet();
        return -1;
    }
}
