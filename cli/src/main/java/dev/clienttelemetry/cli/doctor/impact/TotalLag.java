/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.Limits;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.jspecify.annotations.Nullable;

/**
 * Follows the sum of a consumer's lag over the lagging partitions of one topic. A consumer drains a fetch from one
 * partition before it turns to the next, and commits in a partition only during its turn. The lag of each partition
 * therefore falls from commit to commit, even while the consumer is falling behind. The trend is not saved, because it
 * is measured again within minutes.
 */
final class TotalLag {
    /** Null unless the time lag of some partition is above normal. */
    private @Nullable Backlog backlog;

    /** Forgets the trend, because the time lag of all partitions is normal. */
    void clear() {
        backlog = null;
    }

    /**
     * Adds the current lag of all partitions of the topic.
     *
     * @param lagMs the threshold {@code lag-seconds}. Partitions within it are left out, because they only add noise
     * @param critical whether a critical finding is open
     */
    void add(List<LagAtCommit> partitions, long lagMs, boolean critical) {
        LagAtCommit commit = sum(partitions, lagMs);
        if (backlog == null || commit.isBefore(backlog.last())) {
            backlog = new Backlog(commit);
        } else if (backlog.last().isBefore(commit)) {
            backlog.add(commit, critical);
        }
    }

    private static LagAtCommit sum(List<LagAtCommit> partitions, long lagMs) {
        double endOffsets = 0;
        double records = 0;
        LongSummaryStatistics agesMs = new LongSummaryStatistics();
        for (LagAtCommit partition : partitions) {
            endOffsets += partition.endOffset();
            if (partition.timeLagMs() > lagMs) {
                records += partition.records();
                agesMs.accept(partition.timeLagMs());
            }
        }
        // The highest time lag drops at the start of each turn, while the average is smooth.
        long timeLagMs = (long) agesMs.getAverage();
        return new LagAtCommit(partitions.get(0).timeMs(), endOffsets, records, timeLagMs, timeLagMs);
    }

    /** Returns whether both lags have been growing for {@link Limits#TREND_MS}, and still are. */
    boolean isGrowing() {
        return backlog != null && backlog.isGrowing();
    }

    /** Returns whether the lag was at its high less than {@link Limits#TREND_MS} ago. */
    boolean hasRecentHigh() {
        return backlog != null && backlog.msSinceHigh() < Limits.TREND_MS;
    }

    /** Returns whether the lag is past its high. That is assumed while the trend is unknown. */
    boolean hasPeaked() {
        return backlog == null || backlog.hasPeaked();
    }

    /** Returns whether the lag has fallen far enough to rule out a fluctuation. That is assumed while the trend is unknown. */
    boolean hasDrained() {
        return backlog == null || backlog.hasDrained();
    }
}
