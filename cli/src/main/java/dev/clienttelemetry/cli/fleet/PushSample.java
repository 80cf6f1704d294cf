/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.Collections;
import java.util.List;

/** The signals of one push. Counters are totals, as {@link Instance} describes. Immutable. */
public final class PushSample {
    private final long timeMs;
    private final String memberId;
    private final boolean restarted;
    /** Sorted, and shared with the previous push if equal. */
    private final List<SeriesKey> keys;

    private final double[] values;

    /**
     * Creates a sample. It takes ownership of {@code values}, which the caller must not change afterwards.
     *
     * @param keys the sorted keys of the series in the push
     * @param values one value for each key
     */
    public PushSample(long timeMs, String memberId, boolean restarted, List<SeriesKey> keys, double[] values) {
        this.timeMs = timeMs;
        this.memberId = memberId;
        this.restarted = restarted;
        this.keys = List.copyOf(keys);
        this.values = values;
    }

    /** Returns when the broker received the push. */
    public long timeMs() {
        return timeMs;
    }

    /** Returns the group member id in the push, or an empty string if it has none. */
    public String memberId() {
        return memberId;
    }

    /** Returns whether a cumulative counter began a new sequence with this push. */
    public boolean restarted() {
        return restarted;
    }

    /** Returns a signal that has one value per instance. */
    public double value(Signal signal) {
        return value(SeriesKey.of(signal));
    }

    double value(SeriesKey key) {
        int index = indexOf(key);
        return index < 0 ? Double.NaN : values[index];
    }

    /** Returns the value of the series at an index of {@link #keys}. */
    public double valueAt(int index) {
        return values[index];
    }

    /** Returns the index of a series in {@link #keys}, or a negative number if the push does not have it. */
    public int indexOf(SeriesKey key) {
        return Collections.binarySearch(keys, key);
    }

    /** Returns the keys of all series in the push, in their natural order. */
    public List<SeriesKey> keys() {
        return keys;
    }
}
