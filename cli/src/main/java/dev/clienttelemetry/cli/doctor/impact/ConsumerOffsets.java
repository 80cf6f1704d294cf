/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Series;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds what one snapshot shows about a consumer in one partition, without anything that was learned from earlier
 * snapshots.
 *
 * @param ofGroup the group's offsets, or null for standalone consumers
 * @param current whether the offsets come from the latest sample
 */
record ConsumerOffsets(Partition log, @Nullable GroupPartition ofGroup, Optional<Position> pushed, boolean current) {
    /**
     * A history of offsets that is shorter than this, as in a single run of the doctor, is too short for the time lag
     * to confirm a trend.
     */
    private static final long BRIEF_WATCH_MS = 2 * Limits.MINUTE_MS;

    /** The minimum growth of a time lag that confirms an early warning: two sampling intervals of the console. */
    private static final long MIN_GROWTH_MS = 30 * Limits.SECOND_MS;

    /** The value of {@link #mark()} for a group that has no committed offset in the partition. */
    static final double NO_COMMIT = -1;

    long sampleMs() {
        return Trends.lastMs(log.end());
    }

    Optional<Member> owner() {
        return Optional.ofNullable(ofGroup).map(GroupPartition::owner);
    }

    String consumerId() {
        return owner().map(Member::id).orElse("");
    }

    Series committed() {
        return ofGroup == null ? Series.EMPTY : ofGroup.committed();
    }

    double position() {
        return log.start().latest() + pushed.map(each -> each.lead().latest()).orElse(Double.NaN);
    }

    /** Returns the pushed positions, or none if they cannot be trusted to show the consumer's progress. */
    Series positions() {
        Series lead =
                (ofGroup == null ? pushed : verified()).map(Position::lead).orElse(Series.EMPTY);
        Series positions = Series.EMPTY;
        for (int i = 0; i < lead.size(); i++) {
            positions = positions.plus(lead.timeMs(i), Trends.valueAt(log.start(), lead.timeMs(i)) + lead.value(i));
        }
        return positions;
    }

    /**
     * Returns a value that changes when the consumer makes progress, or NaN if the pushes of a standalone consumer are
     * no longer in the window.
     */
    double mark() {
        if (ofGroup == null) {
            return pushed.map(each -> each.lead().latest()).orElse(Double.NaN);
        }
        return committed().isEmpty() ? NO_COMMIT : committed().latest();
    }

    /** Returns the consumer's offset. A member without a commit is assumed to start at the end. */
    double sampledOffset() {
        if (ofGroup == null) {
            return position();
        }
        return !committed().isEmpty()
                ? committed().latest()
                : (ofGroup.lag().isEmpty() ? log.end() : log.start()).latest();
    }

    /** Returns the group's lag if it is known, and otherwise the distance from the given offset to the end offset. */
    double lag(double offset) {
        return ofGroup != null && !ofGroup.lag().isEmpty()
                ? Math.min(
                        ofGroup.lag().latest(), log.end().latest() - log.start().latest())
                : log.end().latest() - Math.max(offset, log.start().latest());
    }

    long recordAgeMs(double offset) {
        double seconds = log.ageSeconds(offset);
        return Double.isNaN(seconds)
                ? sampleMs() - (log.earlierEnds().isEmpty() ? log.end() : log.earlierEnds()).timeMs(0)
                : (long) (Limits.SECOND_MS * seconds);
    }

    /**
     * Returns whether the consumer's delay has grown within the window, or the window is too short to tell, as in a single run of the
     * doctor.
     */
    boolean mayHaveLostTime() {
        Series byCommits = Trends.rises(committed());
        Series progress = byCommits.size() < Limits.PACE_COMMITS ? Trends.rises(positions()) : byCommits;
        return log.end().spanMs() < BRIEF_WATCH_MS
                || progress.spanMs() - (recordAgeMs(progress.first() - 1) - recordAgeMs(progress.latest() - 1))
                        >= MIN_GROWTH_MS;
    }

    /** Returns whether a verified push shows the consumer at the end of the partition, and not only between two retries. */
    boolean isAtEnd() {
        return verified()
                        .filter(each -> each.lag().latest() == 0
                                && position() == log.end().latest())
                        .isPresent()
                && !isRetrying();
    }

    boolean isRetrying() {
        return verified()
                .filter(each -> each.repeated() == RepeatedRecords.CERTAIN)
                .isPresent();
    }

    /** Returns the pushed position if it comes from a verified member of the group. */
    Optional<Position> verified() {
        return pushed.filter(each -> ofGroup != null && each.instance().isVerified());
    }
}
