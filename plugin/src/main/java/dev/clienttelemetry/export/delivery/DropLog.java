/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.core.message.StateLog;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.ReasonCounter;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Logs when pushes begin to be dropped because memory is full, and when none was dropped for a minute. Reads a counter
 * about once a second, so that request threads, which drop, do not log. For one thread.
 */
public final class DropLog {
    private static final long CALM_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final PushDropReason reason;
    private final String cause;
    private final ReasonCounter<PushDropReason> dropped;
    private final LongSupplier nanoClock;
    private final StateLog log;
    private long seen;
    private boolean dropping;
    private long before;
    private long lastNanos;

    /**
     * Creates a log that knows the drops so far.
     *
     * @param reason which drops
     * @param cause why they happen and what to do, for the log
     * @param dropped counts them
     * @param nanoClock the monotonic clock
     * @param log receives the lines
     */
    public DropLog(
            PushDropReason reason,
            String cause,
            ReasonCounter<PushDropReason> dropped,
            LongSupplier nanoClock,
            Logger log) {
        this.reason = reason;
        this.cause = cause;
        this.dropped = dropped;
        this.nanoClock = nanoClock;
        this.log = new StateLog(log, nanoClock);
        this.seen = dropped.total(reason);
    }

    /** Logs a change. */
    public void tick() {
        long nanos = nanoClock.getAsLong();
        long total = dropped.total(reason);
        if (total != seen) {
            if (!dropping) {
                dropping = true;
                before = seen;
                log.failed("dropping", "Pushes are being dropped, " + (total - before) + " until now: " + cause);
            }
            seen = total;
            lastNanos = nanos;
        } else if (dropping && nanos - lastNanos >= CALM_NANOS) {
            dropping = false;
            log.recovered(
                    "No push has been dropped for a minute; " + (seen - before) + " were dropped before: " + cause);
        }
        log.tick();
    }
}
