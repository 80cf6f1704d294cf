/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedLag;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Series;

/**
 * Holds a consumer's lag in one partition at a commit. Lag follows a sawtooth pattern between commits, so only the
 * values at commits are compared.
 *
 * @param records the lag in records
 * @param timeLagMs the age of the oldest unconsumed record
 * @param delayMs the age of the last consumed record. Unlike the time lag, it reveals a fixed delay even if records are
 *     rare
 */
record LagAtCommit(long timeMs, double endOffset, double records, long timeLagMs, long delayMs) {
    /**
     * Returns whether the history is long enough to estimate the time lag. It is too short just after startup if no
     * record timestamps are available.
     */
    static boolean isMeasurable(ConsumerOffsets offsets) {
        double offset = offsets.sampledOffset();
        return offsets.lag(offset) <= Limits.MARKER_LAG
                || !Double.isNaN(offsets.log().ageSeconds(offset))
                || offsets.ageMs(offset) >= Limits.RECENT_MS;
    }

    static LagAtCommit of(ConsumerOffsets offsets) {
        double offset = offsets.sampledOffset();
        double records = offsets.lag(offset);
        return new LagAtCommit(
                offsets.sampleMs(),
                offsets.log().end().latest(),
                records,
                records <= Limits.MARKER_LAG ? 0 : ageMs(offsets, offset),
                ageMs(offsets, offset - 1));
    }

    /**
     * Extrapolates the age of a record that is older than the history, from the average produce rate. The length of the history
     * would be a lower bound, but it grows with the clock whatever the consumer does.
     */
    private static long ageMs(ConsumerOffsets offsets, double offset) {
        Partition log = offsets.log();
        Series oldest = log.earlierEnds().isEmpty() ? log.end() : log.earlierEnds();
        double produced = log.end().latest() - oldest.first();
        double behind = log.end().latest() - Math.max(offset, log.start().latest());
        return (long) (offsets.ageMs(offset) * (produced > 0 ? Math.max(1, behind / produced) : 1));
    }

    static LagAtCommit of(SavedLag.Commit saved) {
        return new LagAtCommit(saved.timeMs(), saved.endOffset(), saved.records(), saved.timeLagMs(), saved.delayMs());
    }

    SavedLag.Commit save() {
        return new SavedLag.Commit(timeMs, endOffset, records, timeLagMs, delayMs);
    }

    /** Returns the committed offset. */
    double offset() {
        return endOffset - records;
    }

    /** Returns whether the clock has stepped back since an earlier commit, so that no trend can be measured from that commit. */
    boolean isBefore(LagAtCommit earlier) {
        return timeMs < earlier.timeMs;
    }

    /**
     * Returns whether the lag in records and the delay have both grown over at least {@link Limits#TREND_MS}, by more
     * than random arrivals can explain.
     */
    boolean hasGrownSince(LagAtCommit earlier, double minGrowthMs) {
        return timeMs - earlier.timeMs >= Limits.TREND_MS
                && delayMs - earlier.delayMs > minGrowthMs
                && records - earlier.records > Limits.LAG_NOISE * Math.sqrt(endOffset - earlier.endOffset);
    }
}
