/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.core.otlp.SeriesIdentity;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.metrics.SequenceRestart;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import org.jspecify.annotations.Nullable;

/**
 * Turns the deltas of one push into cumulative values. It follows OTLP's data model for sequences, which are the points
 * of a series with the same start time. The client's times only decide whether a delta continues its sequence; the
 * rules are in {@code design/series.md}. Not thread-safe.
 */
final class SumConverter {
    private final TelemetryMetrics metrics;
    private final ConversionState state;
    private final SeriesTable table;
    private final Push push;
    private final SeriesIdentity identity;
    private final PushTimes times;
    private final long minute;

    private long[] rows;
    /** Whether the state budget has rejected a series. After that, the budget is not asked again during this push. */
    private boolean stateFull;
    /** The latest time of a delta that was lost; 0 if there is none. */
    private long lostUntil;

    /** Creates the converter for one push. {@code minute} is never negative and never decreases. */
    SumConverter(
            ConversionState state,
            Push push,
            SeriesIdentity identity,
            PushTimes times,
            long minute,
            TelemetryMetrics metrics) {
        this.metrics = metrics;
        this.state = state;
        this.table = state.table;
        this.rows = table.rows;
        this.push = push;
        this.identity = identity;
        this.times = times;
        this.minute = minute;
        if (Long.compareUnsigned(push.earliestStart(), table.end) > 0) {
            table.unbrokenSince = push.earliestStart();
        }
    }

    /** Ends the push. */
    void finish() {
        if (Long.compareUnsigned(lostUntil, table.unbrokenSince) > 0) {
            table.unbrokenSince = lostUntil;
        }
        table.end = push.latestTime() == 0 ? SeriesTable.END_UNKNOWN : push.latestTime();
        state.finishPush(minute);
    }

    /** Records that a delta is lost, so that the next point of its series starts a new sequence. Returns the reason. */
    PointDropReason lose(PushedPoint point, PointDropReason reason) {
        if (Long.compareUnsigned(point.time(), lostUntil) > 0) {
            lostUntil = point.time();
        }
        return reason;
    }

    /** Returns whether a delta starts no later than the instance's previous push ended. */
    boolean followsPreviousPush(PushedPoint delta) {
        return Long.compareUnsigned(delta.startTime(), table.end) <= 0;
    }

    /** Makes a point cumulative, or returns why it must be dropped. */
    @Nullable
    PointDropReason convert(PushedPoint point, boolean monotonic) {
        if (!point.isFinite()) {
            return lose(point, PointDropReason.NON_FINITE);
        }
        identity.identify(point);
        int row = table.find(identity.high(), identity.low());
        boolean isNew = row < 0;
        if (isNew) {
            stateFull = stateFull || !state.reserveSeries();
            if (stateFull) {
                return PointDropReason.STATE_FULL;
            }
            row = table.add(identity.high(), identity.low());
            rows = table.rows;
        }
        setSeen(row);
        if (point.time() == rows[row + SeriesTable.LAST_TIME]) {
            return PointDropReason.REPEAT;
        }
        if (has(row, SeriesTable.IS_DOUBLE) && !Double.isFinite(doubleSum(row) + point.doubleValue())) {
            return lose(point, PointDropReason.NON_FINITE);
        }
        accumulate(row, point, monotonic && point.doubleValue() < 0, isNew);
        return null;
    }

    private void accumulate(int row, PushedPoint point, boolean negative, boolean isNew) {
        if (point.isDouble() && !has(row, SeriesTable.IS_DOUBLE)) {
            rows[row + SeriesTable.FLAGS] |= SeriesTable.IS_DOUBLE;
            rows[row + SeriesTable.SUM] = Double.doubleToRawLongBits((double) rows[row + SeriesTable.SUM]);
        }
        SequenceRestart restart = negative ? SequenceRestart.NEGATIVE_DELTA : null;
        if (!negative && !isNew) {
            restart = reasonToRestart(row, point);
        }
        if (isNew || restart != null) {
            // Zero has the same bits as an integer and as a double.
            rows[row + SeriesTable.SUM] = 0;
            rows[row + SeriesTable.FLAGS] &= ~SeriesTable.HAS_BASELINE;
            rows[row + SeriesTable.FLAGS] |= point.isBaseline() ? SeriesTable.HAS_BASELINE : 0;
            begin(row, point);
        } else if (rows[row + SeriesTable.SEQUENCE_START] + PushTimes.NANOS_PER_MS >= times.time()) {
            // The clock has stepped back, and the backend has rejected the points from the future, so the new sequence
            // carries their total over.
            restart = SequenceRestart.CLOCK_BACK;
            begin(row, point);
        }
        if (restart != null) {
            metrics.sequenceRestarts().increment(restart);
        }
        boolean isDouble = has(row, SeriesTable.IS_DOUBLE);
        if (!negative) {
            rows[row + SeriesTable.SUM] = isDouble
                    ? Double.doubleToRawLongBits(doubleSum(row) + point.doubleValue())
                    : rows[row + SeriesTable.SUM] + point.longValue();
        }
        rows[row + SeriesTable.LAST_TIME] = point.time();
        point.setTimes(rows[row + SeriesTable.SEQUENCE_START], times.time());
        point.setValue(rows[row + SeriesTable.SUM], isDouble);
    }

    /** Returns why a delta cannot be added to the sequence of a known series, or null if it can. */
    private @Nullable SequenceRestart reasonToRestart(int row, PushedPoint point) {
        long last = rows[row + SeriesTable.LAST_TIME];
        long start = point.startTime() == 0 ? last : point.startTime();
        if (Long.compareUnsigned(start, last) < 0) {
            return SequenceRestart.OVERLAP;
        }
        // A client may omit a series for as long as its delta is 0.
        boolean unchangedSinceLast = Long.compareUnsigned(last, table.unbrokenSince) >= 0 && followsPreviousPush(point);
        if (start != last && !unchangedSinceLast) {
            return SequenceRestart.GAP;
        }
        long before = rows[row + SeriesTable.SUM];
        long after = before + point.longValue();
        boolean overflows = !has(row, SeriesTable.IS_DOUBLE) && ((before ^ after) & (point.longValue() ^ after)) < 0;
        return overflows ? SequenceRestart.OVERFLOW : null;
    }

    /**
     * Begins a sequence with a zero point, because Prometheus does not count the first value of a series as an
     * increase.
     */
    private void begin(int row, PushedPoint point) {
        long start = times.sequenceStart(point);
        rows[row + SeriesTable.SEQUENCE_START] = start;
        if (!has(row, SeriesTable.HAS_BASELINE)) {
            point.precedeWithZero(start + PushTimes.NANOS_PER_MS);
        }
    }

    private boolean has(int row, long flag) {
        return (rows[row + SeriesTable.FLAGS] & flag) != 0;
    }

    private double doubleSum(int row) {
        return Double.longBitsToDouble(rows[row + SeriesTable.SUM]);
    }

    private void setSeen(int row) {
        long flags = rows[row + SeriesTable.FLAGS];
        rows[row + SeriesTable.FLAGS] =
                (flags & ~(SeriesTable.SEEN_MASK << SeriesTable.SEEN_SHIFT)) | minute << SeriesTable.SEEN_SHIFT;
    }
}
