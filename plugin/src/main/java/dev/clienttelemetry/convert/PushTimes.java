/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.PreviousPush;
import java.util.concurrent.TimeUnit;

/**
 * Computes the exported timestamps for the points of one push. They are nanoseconds since the epoch according to the
 * host's clock, in whole milliseconds because that is the resolution of backends. Used only by the instance's worker.
 */
final class PushTimes {
    static final long NANOS_PER_MS = 1_000_000;

    private static final long MAX_ZERO_AGE_NANOS = TimeUnit.MINUTES.toNanos(5);
    /**
     * The length assumed for a delta that has no valid start time. It is short, because the client may have pushed to
     * another broker just before.
     */
    private static final long ASSUMED_LENGTH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final PreviousPush previous;
    private final long pushIntervalNanos;
    private final boolean omitsStarts;
    private final long taken;
    private final long time;

    /**
     * Creates the times for one push.
     *
     * @param takenMillis a time that is no earlier than the plugin's start and all exported points of the instance
     * @param timeMillis the timestamp of the push, at least {@link Timestamps#MIN_DISTANCE_MS} later
     */
    PushTimes(ClientInstance instance, long takenMillis, long timeMillis) {
        this.previous = instance.previousPush();
        this.pushIntervalNanos = instance.pushIntervalNanos();
        this.omitsStarts = previous.startsInFuture();
        this.taken = takenMillis * NANOS_PER_MS;
        this.time = timeMillis * NANOS_PER_MS;
    }

    /** Returns the timestamp of all points of the push. */
    long time() {
        return time;
    }

    /** Returns the start time of a sequence that begins with this delta. The initial zero is one millisecond later. */
    long sequenceStart(PushedPoint delta) {
        long age = Math.min(Math.min(length(delta), pushIntervalNanos) / 2, MAX_ZERO_AGE_NANOS);
        return Math.max(before(Math.max(age, 2 * NANOS_PER_MS)), taken + NANOS_PER_MS);
    }

    /**
     * Returns the start time of a delta that is exported as a delta.
     *
     * @param followsPreviousPush whether no push is missing between the previous push and this delta
     */
    long deltaStart(PushedPoint delta, boolean followsPreviousPush) {
        long previousTime = previous.exportedEpochMillis() * NANOS_PER_MS;
        return followsPreviousPush && previousTime != 0 && previousTime < time
                ? previousTime
                : Math.max(before(Math.max(length(delta), NANOS_PER_MS)), taken);
    }

    /**
     * Returns the start time of a value that the client has accumulated itself. The client's start time is kept,
     * because it identifies the sequence on every broker. A start time in the future is exported as 0, which means
     * unknown. The same then applies to all later pushes, because the start time must not change once the host's clock
     * catches up with it.
     */
    long cumulativeStart(PushedPoint point) {
        if (Long.compareUnsigned(point.startTime(), time) > 0) {
            previous.markStartsInFuture();
            return 0;
        }
        return omitsStarts ? 0 : point.startTime();
    }

    /** Records that the push was exported. */
    void exported() {
        previous.setExportedEpochMillis(time / NANOS_PER_MS);
    }

    private long before(long nanos) {
        return time - nanos / NANOS_PER_MS * NANOS_PER_MS;
    }

    private static long length(PushedPoint delta) {
        long length = delta.time() - delta.startTime();
        return delta.startTime() == 0 || length < 0 ? ASSUMED_LENGTH_NANOS : length;
    }
}
