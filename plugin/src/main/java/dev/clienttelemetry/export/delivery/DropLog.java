/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.core.message.StateLog;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Logs when drops begin, and again when nothing has been dropped for a minute. It polls a counter about once a second,
 * so that the request threads that drop pushes never have to log. Not thread-safe.
 */
public final class DropLog {
    private static final long CALM_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String subject;
    private final Supplier<String> cause;
    private final LongSupplier dropped;
    private final LongSupplier nanoClock;
    private final StateLog log;
    private long seen;
    private boolean dropping;
    private long before;
    private long lastNanos;

    /**
     * Creates a log that ignores earlier drops.
     *
     * @param subject what is dropped, in the plural
     * @param cause why the drops happen and what to do, for the log
     * @param dropped returns the total number of drops
     * @param nanoClock the monotonic clock
     * @param log receives the lines
     */
    public DropLog(String subject, Supplier<String> cause, LongSupplier dropped, LongSupplier nanoClock, Logger log) {
        this.subject = subject;
        this.cause = cause;
        this.dropped = dropped;
        this.nanoClock = nanoClock;
        this.log = new StateLog(log, nanoClock);
        this.seen = dropped.getAsLong();
    }

    /** Polls the counter, and logs if drops have started or stopped. */
    public void tick() {
        long nanos = nanoClock.getAsLong();
        long total = dropped.getAsLong();
        if (total != seen) {
            if (!dropping) {
                dropping = true;
                before = seen;
                log.failed(
                        "dropping", subject + " are being dropped (" + (total - before) + " so far): " + cause.get());
            }
            seen = total;
            lastNanos = nanos;
        } else if (dropping && nanos - lastNanos >= CALM_NANOS) {
            dropping = false;
            log.recovered(subject + " have not been dropped for a minute; " + (seen - before)
                    + " were dropped in total: " + cause.get());
        }
        log.tick();
    }
}
