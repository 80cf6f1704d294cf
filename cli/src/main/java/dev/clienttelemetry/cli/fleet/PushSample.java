/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.Arrays;

/** The signals of one push. Counters are totals, as {@link Instance} describes. Immutable. */
public final class PushSample {
    private final long timeMs;
    private final String memberId;
    private final boolean restarted;
    /** Sorted, and shared with the previous push if equal. */
    private final SeriesKey[] keys;

    private final double[] values;

    public PushSample(long timeMs, String memberId, boolean restarted, SeriesKey[] keys, double[] values) {
        this.timeMs = timeMs;
        this.memberId = memberId;
        this.restarted = restarted;
        this.keys = keys;
        this.values = values;
    }

    /** Returns when the broker received the push. */
    public long timeMs() {
        return timeMs;
    }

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

    public double valueAt(int index) {
        return values[index];
    }

    public int indexOf(SeriesKey key) {
        return Arrays.binarySearch(keys, key);
    }

    public SeriesKey[] keys() {
        return keys;
    }
}
