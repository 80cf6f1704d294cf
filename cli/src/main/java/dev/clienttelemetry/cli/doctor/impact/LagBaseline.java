/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedLag;
import dev.clienttelemetry.cli.doctor.state.SavedLag.Peak;
import dev.clienttelemetry.cli.finding.Limits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Learns the time lag that is normal for a consumer in one partition. The baseline consists of the steady level that
 * the consumer held when it was first observed, and of peaks from which it has recovered at least twice.
 */
final class LagBaseline {
    private static final long UNKNOWN = -1;
    private static final long MEMORY_MS = Limits.MEMORY_WEEKS * 7 * Limits.DAY_MS;

    /** The highest recent peaks, in descending order. */
    private final List<Peak> peaks = new ArrayList<>();

    private long levelMs = UNKNOWN;

    /** The commit with the lowest delay so far, from which growth is measured until the level is confirmed. */
    private @Nullable LagAtCommit lowest;

    /** The start of the period in which the consumer may be holding a level. */
    private @Nullable LagAtCommit periodStart;

    LagBaseline() {}

    LagBaseline(SavedLag.Baseline saved) {
        levelMs = saved.levelMs();
        lowest = saved.lowest() == null ? null : LagAtCommit.of(saved.lowest());
        peaks.addAll(saved.peaks());
    }

    SavedLag.Baseline save() {
        return new SavedLag.Baseline(levelMs, lowest == null ? null : lowest.save(), peaks);
    }

    void add(LagAtCommit commit) {
        peaks.removeIf(peak -> commit.timeMs() - peak.endMs() > MEMORY_MS);
        if (!isKnown() && (lowest == null || commit.isBefore(lowest) || commit.delayMs() < lowest.delayMs())) {
            lowest = commit;
        }
        if (periodStart == null || commit.isBefore(periodStart)) {
            periodStart = commit;
        } else if (commit.timeMs() - periodStart.timeMs() >= Limits.TREND_MS) {
            long heldMs = Math.max(periodStart.delayMs(), commit.delayMs());
            // A much lower level replaces one that was learned during an incident or a slow backfill.
            if (isSteady(periodStart, commit)
                    && (isKnown() ? Limits.LAG_FACTOR * heldMs < levelMs : !hasGrown(commit))) {
                lowest = isKnown() ? null : lowest;
                levelMs = heldMs;
            }
            periodStart = commit;
        }
        // Slow growth can hide in the noise of one period, so a new level is confirmed or discarded after a longer
        // time.
        if (isKnown() && lowest != null && commit.timeMs() - lowest.timeMs() >= Limits.MAX_TREND_MS) {
            if (!commit.hasGrownSince(lowest, Limits.LEVEL_DRIFT_MS)) {
                lowest = null;
            } else if (hasGrown(commit)) {
                levelMs = UNKNOWN;
            }
        }
    }

    /**
     * Returns whether the delay has stayed level. The tolerance is wider if the lag in records did not change in the
     * same direction, because the change is then probably an estimation error.
     */
    private static boolean isSteady(LagAtCommit from, LagAtCommit to) {
        long changeMs = to.delayMs() - from.delayMs();
        boolean confirmed = changeMs * (to.records() - from.records()) > 0;
        return Math.abs(changeMs) <= (confirmed ? Limits.COMMIT_JITTER_MS : Limits.TIME_LAG_ERROR_MS);
    }

    /** Notes a peak of the time lag from which the consumer has recovered. */
    void addPeak(long timeLagMs, long nowMs) {
        peaks.add(0, new Peak(timeLagMs, nowMs));
        peaks.sort(Comparator.comparingLong(Peak::timeLagMs).reversed());
        peaks.subList(Math.min(peaks.size(), Limits.MAX_LAG_PEAKS), peaks.size())
                .clear();
    }

    boolean isKnown() {
        return levelMs != UNKNOWN;
    }

    /**
     * Returns whether the level is not confirmed yet, and the lag in records and the delay have both grown by more than
     * their estimation error.
     */
    boolean hasGrown(LagAtCommit commit) {
        if (lowest == null) {
            return false;
        }
        double errorMs = Math.min(
                Limits.TIME_LAG_ERROR_SHARE * lowest.delayMs(),
                Limits.TIME_LAG_DRIFT * (commit.timeMs() - lowest.timeMs()));
        return commit.hasGrownSince(lowest, Math.max(Limits.CLEAR_GROWTH_MS, errorMs));
    }

    /** Returns the level that the consumer holds outside its peaks, or 0 if it is unknown. */
    long levelMs() {
        return Math.max(0, levelMs);
    }

    /** Returns the level or, until there is one, the lowest delay so far, which may become the level. */
    long presumedLevelMs() {
        return Math.max(levelMs(), lowest == null ? 0 : lowest.delayMs());
    }

    /** Returns the level or, if it is higher, the highest peak that a similar one has confirmed. */
    long normalMs() {
        for (int i = 1; i < peaks.size(); i++) {
            if (peaks.get(i - 1).timeLagMs() <= Limits.LAG_FACTOR * peaks.get(i).timeLagMs()) {
                return Math.max(levelMs, peaks.get(i).timeLagMs());
            }
        }
        return levelMs();
    }

    /** Returns whether a time lag is clearly above what is normal, and above the lowest delay, which may become the level. */
    boolean isExceededBy(long timeLagMs) {
        long presumedMs = Math.max(normalMs(), presumedLevelMs());
        double errorMs = Math.min(Limits.CLEAR_GROWTH_MS, (Limits.LAG_TOLERANCE - 1) * presumedMs);
        return timeLagMs - presumedMs >= Math.max(Limits.MIN_GROWTH_MS, errorMs);
    }
}
