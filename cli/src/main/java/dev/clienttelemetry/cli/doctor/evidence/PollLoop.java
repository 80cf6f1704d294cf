/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.evidence;

import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Signal;

/** Determines from a consumer's pushed metrics when it last called {@code poll()}. */
public final class PollLoop {
    /** A poll is overdue after this many times the longest earlier interval between polls. */
    private static final double OVERDUE_FACTOR = 1.5;

    /** The remedy for a consumer that has stopped polling. */
    public static final String HUNG_REMEDY = "Take a thread dump to see where the polling thread is blocked, then "
            + "restart the process and add a timeout to the blocking call. If the thread is busy rather than "
            + "blocked, process fewer records per poll.";

    private PollLoop() {}

    /**
     * Returns the seconds between the last poll and the last push, or NaN if they are unknown. librdkafka does not push
     * this metric, so a lower bound is derived from its consecutive pushes that show neither a poll nor a commit.
     */
    public static double secondsSincePoll(Instance instance) {
        double pushed = instance.latest(instance.is(ClientKind.SHARE) ? Signal.SHARE_LAST_POLL : Signal.LAST_POLL);
        if (!Double.isNaN(pushed)
                || instance.latest(Signal.POLL_IDLE) != 0
                || instance.latest(Signal.COMMIT_LATENCY) != 0) {
            return pushed;
        }
        long sinceMs = Math.max(
                instance.series(Signal.POLL_IDLE).unchangedSinceMs(),
                instance.series(Signal.COMMIT_LATENCY).unchangedSinceMs());
        return (double) (instance.lastMs() - sinceMs + instance.pushIntervalMs()) / Limits.SECOND_MS;
    }

    /** Returns whether the time since the last poll is much longer than this consumer's normal poll interval. */
    public static boolean isOverdue(Instance instance) {
        double seconds = secondsSincePoll(instance);
        double normalMs = instance.series(
                        instance.is(ClientKind.SHARE) ? Signal.SHARE_POLL_INTERVAL_MAX : Signal.POLL_INTERVAL_MAX)
                .max();
        return seconds >= Limits.OVERDUE_SECONDS && !(Limits.SECOND_MS * seconds < OVERDUE_FACTOR * normalMs);
    }
}
