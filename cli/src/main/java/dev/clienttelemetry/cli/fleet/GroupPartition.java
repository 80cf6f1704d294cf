/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a group in a partition. Immutable.
 *
 * @param log the offsets of the partition itself
 * @param owner the member to which the partition is assigned
 * @param committed the committed offsets; empty if the group has none
 * @param committedSinceMs the first sample with the current committed offset, or without any, since the last outage. May be before the window
 * @param lag the end offset minus the committed offset, at the times of {@code committed}
 * @param lagSeconds the estimated age of the oldest uncommitted record, at most an hour
 */
public record GroupPartition(
        Partition log, @Nullable Member owner, Series committed, long committedSinceMs, Series lag, double lagSeconds) {
    /** Kafka's default of {@code max.poll.records}. */
    private static final int POLL_RECORDS = 500;

    public TopicPartition id() {
        return log.id();
    }

    boolean lagsMoreThanOnePoll() {
        return lag.latest() > POLL_RECORDS;
    }

    /** Returns whether the group committed repeatedly within the last minute, but never caught up. */
    boolean hasSteadyBacklog() {
        if (!lagsMoreThanOnePoll()) {
            return false;
        }
        long fromMs = lag.timeMs(lag.size() - 1) - 60_000;
        return lag.since(fromMs).min() > POLL_RECORDS
                && committed.since(fromMs).values().distinct().count() > 2;
    }

    /** Returns the offsets committed per second; NaN after a reset to an earlier offset. */
    public double commitRate() {
        double rate = committed.currentRate();
        return rate < 0 ? Double.NaN : rate;
    }
}
