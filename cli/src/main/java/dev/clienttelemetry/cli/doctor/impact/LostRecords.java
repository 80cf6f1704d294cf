/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.state.SavedConsumer.Loss;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.fleet.Series;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts the records of one topic that were deleted before a group had committed them. The count is a lower bound,
 * because no loss is visible if retention overtakes a consumer and the consumer resets its offset between two samples.
 *
 * <p>An application that deletes the records it has processed also moves the log start offset past its committed
 * offset, until its next auto-commit. A sample is therefore judged only after a later sample has shown how fast the
 * group was consuming.
 */
final class LostRecords {
    /** Kafka's default {@code auto.commit.interval.ms}. An application may delete a record this long before it commits it. */
    private static final long AUTO_COMMIT_MS = 5 * Limits.SECOND_MS;

    /** A loss of records is reported for this time, and further losses within it are added up. */
    private static final long LOSS_MS = 10 * Limits.MINUTE_MS;

    /** Two auto-commit intervals, so that the later sample has a commit that was made after the earlier one. */
    private static final long CONFIRMATION_MS = 2 * AUTO_COMMIT_MS;

    private final Map<Integer, Loss> losses;

    LostRecords(Map<Integer, Loss> saved) {
        losses = new TreeMap<>(saved);
    }

    Map<Integer, Loss> save() {
        return losses;
    }

    /**
     * Returns the number of records that a partition has lost since the losses began, or 0 if there was no recent loss.
     */
    double count(ConsumerOffsets partition) {
        Loss loss = losses.get(partition.log().id().partition());
        return loss == null || isOver(loss.seenMs(), partition) ? 0 : loss.records();
    }

    private static boolean isOver(long timeMs, ConsumerOffsets partition) {
        return partition.sampleMs() - timeMs > LOSS_MS;
    }

    /** Processes the latest samples of a partition in which the group has a committed offset. */
    void update(ConsumerOffsets partition) {
        losses.values().removeIf(loss -> isOver(loss.seenMs(), partition));
        Series committed = partition.committed();
        if (partition.log().start().latest() <= committed.min()) {
            return;
        }
        int number = partition.log().id().partition();
        // Older samples have already been judged, and the history around them may have been downsampled since.
        int recent = committed.since(partition.sampleMs() - CONFIRMATION_MS + 1).size() + 2;
        for (int i = Math.max(0, committed.size() - recent); i < committed.size(); i++) {
            long timeMs = committed.timeMs(i);
            double offset = committed.value(i);
            double start = Trends.valueAt(partition.log().start(), timeMs);
            Loss before = losses.get(number);
            // In a partition that retention has emptied, an old commit may be followed only by markers and aborted
            // records.
            boolean empty = Trends.valueAt(partition.log().end(), timeMs) - start <= Limits.MARKER_LAG;
            if (start - offset <= Limits.MARKER_LAG || empty || (before != null && timeMs <= before.seenMs())) {
                continue;
            }
            if (before != null && offset < before.upTo()) {
                losses.put(number, new Loss(before.records() + Math.max(0, start - before.upTo()), start, timeMs));
            } else if (isNew(partition, i) && start - offset > Limits.MARKER_LAG + mayBeProcessed(partition, i)) {
                losses.put(number, new Loss((before == null ? 0 : before.records()) + start - offset, start, timeMs));
            }
        }
    }

    /** Returns whether a sample differs from the previous one. An application may stop between a deletion and its commit. */
    private static boolean isNew(ConsumerOffsets partition, int sample) {
        Series committed = partition.committed();
        Series start = partition.log().start();
        return sample == 0
                || committed.value(sample) != committed.value(sample - 1)
                || Trends.valueAt(start, committed.timeMs(sample))
                        != Trends.valueAt(start, committed.timeMs(sample - 1));
    }

    /**
     * Returns how many records beyond its committed offset the group may have processed at the time of a sample, or
     * infinity if that is not known yet.
     */
    private static double mayBeProcessed(ConsumerOffsets partition, int sample) {
        Series committed = partition.committed();
        long timeMs = committed.timeMs(sample);
        Series later = committed.since(timeMs + CONFIRMATION_MS);
        if (later.isEmpty()) {
            return committed.spanMs() < CONFIRMATION_MS
                    ? mayBeProcessedWithoutRate(partition)
                    : Double.POSITIVE_INFINITY;
        }
        long laterMs = later.timeMs(0);
        double end = Trends.valueAt(partition.log().end(), timeMs);
        boolean caughtUp = later.first() >= end;
        // Retention does not delete new records within seconds, but an application that has just processed a burst
        // does.
        if (caughtUp && Trends.valueAt(partition.log().start(), laterMs) >= end) {
            return Double.POSITIVE_INFINITY;
        }
        // A consumer that retention has overtaken may have reset its offset to the end, which says nothing about its
        // consume rate.
        double perMs = (later.first() - (caughtUp ? end : committed.value(sample))) / (laterMs - timeMs);
        for (int i = 0; i < sample; i++) {
            perMs = Math.max(perMs, (committed.value(sample) - committed.value(i)) / (timeMs - committed.timeMs(i)));
        }
        return Math.max(0, Math.round(perMs * AUTO_COMMIT_MS));
    }

    /**
     * Assumes that a member whose rate is not known yet has processed one minute's worth of records, so that a single
     * sample can still reveal a large loss.
     */
    private static double mayBeProcessedWithoutRate(ConsumerOffsets partition) {
        if (partition.owner().isEmpty()) {
            return 0;
        }
        double start = partition.log().start().latest();
        long ageMs = partition.recordAgeMs(start);
        return ageMs <= 0 ? Double.POSITIVE_INFINITY : partition.lag(start) / ageMs * Limits.MINUTE_MS;
    }
}
