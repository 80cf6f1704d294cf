/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a group in a partition. The series of {@code log} are never empty. Immutable.
 *
 * @param log the offsets of the partition itself
 * @param owner the member to which the partition is assigned
 * @param committed the committed offsets, or the start offsets of a share group; empty if the group has none
 * @param committedSinceMs the first sample with the current committed offset, or without any, since the last outage. May be before the window
 * @param lag the end offset minus the committed offset, or the lag that the broker reports for a share group. Without a commit it is
 *     empty, unless a stable group reads the topic and no member has this partition: then all its records count
 * @param lagSeconds the estimated age of the oldest uncommitted record; 0 for a lag of 1, which may be a transaction marker; NaN unless current
 * @param current whether the group and the partition were read when they were last due
 * @param retired whether a deployment has dropped this topic, or the group has long consumed only other topics. A retired topic is
 *     left out of all totals
 */
public record GroupPartition(
        Partition log,
        @Nullable Member owner,
        Series committed,
        long committedSinceMs,
        Series lag,
        double lagSeconds,
        boolean current,
        boolean retired) {
    /** Kafka's default of {@code max.poll.records}. */
    private static final int POLL_RECORDS = 500;

    public TopicPartition id() {
        return log.id();
    }

    /** Returns the latest lag; NaN unless it is current. */
    public double currentLag() {
        return current ? lag.latest() : Double.NaN;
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

    /** Returns the offsets committed per second; NaN after a reset to an earlier offset, or unless it is current. */
    public double commitRate() {
        double rate = committed.currentRate();
        return rate < 0 || !current ? Double.NaN : rate;
    }
}
