/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedLag;
import dev.clienttelemetry.cli.finding.Limits;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds the baseline of a consumer's time lag in one partition, and its current backlog if it has one. */
final class LagMemory {
    private final LagBaseline baseline;
    private @Nullable Backlog backlog;
    private long lastCommitMs;

    LagMemory() {
        baseline = new LagBaseline();
    }

    LagMemory(SavedLag saved) {
        baseline = new LagBaseline(saved.baseline());
        backlog = saved.backlog() == null ? null : new Backlog(saved.backlog());
    }

    SavedLag save() {
        return new SavedLag(baseline.save(), backlog == null ? null : backlog.save());
    }

    /**
     * Adds a commit, unless it has been added already.
     *
     * @param lagMs the threshold {@code lag-seconds}
     * @param criticalMs the threshold {@code critical-lag-seconds}
     * @param critical whether a critical finding is open
     */
    void add(LagAtCommit commit, long lagMs, long criticalMs, boolean critical) {
        if (commit.timeMs() == lastCommitMs) {
            return;
        }
        lastCommitMs = commit.timeMs();
        baseline.add(commit);
        if (commit.timeLagMs() <= Math.max(lagMs, Limits.LAG_TOLERANCE * baseline.levelMs())) {
            if (backlog != null && backlog.isCausedByLoad() && Limits.LAG_FACTOR * backlog.peakMs() > criticalMs) {
                baseline.addPeak(backlog.peakMs(), commit.timeMs());
            }
            backlog = null;
        } else if (backlog == null || commit.isBefore(backlog.last())) {
            backlog = new Backlog(commit);
        } else {
            backlog.add(commit, critical);
        }
    }

    LagBaseline baseline() {
        return baseline;
    }

    /** Returns the backlog if the time lag at the last commit was above normal. */
    Optional<Backlog> abnormalBacklog() {
        return Optional.ofNullable(backlog)
                .filter(each -> each.last().timeLagMs() > Limits.LAG_TOLERANCE * baseline.normalMs());
    }
}
