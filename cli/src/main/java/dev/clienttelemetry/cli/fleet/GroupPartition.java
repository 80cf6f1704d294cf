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
 * @param committedSinceMs the time of the first sample since the last outage that had the current committed offset, or
 *     that had no commit if there is still none. It may be before the window
 * @param lag the end offset minus the committed offset, or the lag that the broker reports for a share group. It is
 *     empty without a commit, except if a stable group consumes the topic and has not assigned this partition. In that
 *     case, all records of the partition count as lag
 * @param lagSeconds the time lag, which is the estimated age of the oldest uncommitted record. It is 0 for a lag of 1,
 *     which may be a transaction marker, and NaN if the offsets are not current
 * @param current whether the group and the partition were read when they were last due
 * @param hidden whether the partition is known only from earlier samples, because an ACL may be hiding its committed
 *     offset and no member is assigned its topic
 * @param retired whether a deployment has dropped this topic, or the group has consumed only other topics for a long
 *     time, which is five minutes if the partition is hidden. A retired topic is left out of all totals
 */
public record GroupPartition(
        Partition log,
        @Nullable Member owner,
        Series committed,
        long committedSinceMs,
        Series lag,
        double lagSeconds,
        boolean current,
        boolean hidden,
        boolean retired) {
    /** Kafka's default of {@code max.poll.records}. */
    private static final int POLL_RECORDS = 500;

    public TopicPartition id() {
        return log.id();
    }

    /** Returns the latest lag, or NaN if the offsets are not current. */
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

    /**
     * Returns by how many offsets per second the committed offset advances. Returns NaN after a reset to an earlier
     * offset, or if the offsets are not current.
     */
    public double commitRate() {
        double rate = committed.currentRate();
        return rate < 0 || !current ? Double.NaN : rate;
    }
}
