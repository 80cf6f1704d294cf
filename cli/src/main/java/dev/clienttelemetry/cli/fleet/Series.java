/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;

/** A sequence of values over time, oldest first. Methods return NaN if there are too few values. Immutable. */
public final class Series {
    public static final Series EMPTY = new Series(new long[0], new double[0]);

    private final long[] timesMs;
    /** One value for each time, or a single value for all times. */
    private final double[] values;

    Series(long[] timesMs, double[] values) {
        this.timesMs = timesMs;
        this.values = values;
    }

    /** Returns a series with one more value. Ignores a value that is not finite or not later than the last one. */
    public Series plus(long timeMs, double value) {
        if (!Double.isFinite(value) || (!isEmpty() && timeMs <= timeMs(size() - 1))) {
            return this;
        }
        Series longer = new Series(Arrays.copyOf(timesMs, size() + 1), Arrays.copyOf(allValues(), size() + 1));
        longer.timesMs[size()] = timeMs;
        longer.values[size()] = value;
        return longer;
    }

    public int size() {
        return timesMs.length;
    }

    public boolean isEmpty() {
        return timesMs.length == 0;
    }

    public long timeMs(int index) {
        return timesMs[index];
    }

    public double value(int index) {
        return values[values.length == size() ? index : 0];
    }

    public DoubleStream values() {
        return Arrays.stream(allValues());
    }

    private double[] allValues() {
        if (values.length == size()) {
            return values;
        }
        double[] all = new double[size()];
        Arrays.fill(all, values[0]);
        return all;
    }

    public double first() {
        return isEmpty() ? Double.NaN : values[0];
    }

    public double latest() {
        return isEmpty() ? Double.NaN : values[values.length - 1];
    }

    public double min() {
        double min = first();
        for (double value : values) {
            min = Math.min(min, value);
        }
        return min;
    }

    public double max() {
        double max = first();
        for (double value : values) {
            max = Math.max(max, value);
        }
        return max;
    }

    /** Returns the latest value minus the first. */
    public double increase() {
        return size() < 2 ? Double.NaN : latest() - first();
    }

    /** Returns the time from the first value to the latest, 0 if there are fewer than two. */
    public long spanMs() {
        return isEmpty() ? 0 : timesMs[size() - 1] - timesMs[0];
    }

    /** Returns the increase per second. */
    public double rate() {
        return increase() * 1000 / spanMs();
    }

    /** Returns the increase per second over the last minute, or between the last two values if that is longer. */
    public double currentRate() {
        return current().rate();
    }

    /** Returns the values of the last minute, or the last two values if they span more time. */
    public Series current() {
        return isEmpty()
                ? this
                : last(Math.max(2, since(timeMs(size() - 1) - 60_000).size()));
    }

    /** Returns the last {@code count} values, or all if there are fewer. */
    public Series last(int count) {
        return from(Math.max(0, size() - count));
    }

    /** Returns the values at or after a time. */
    public Series since(long timeMs) {
        return from(countBefore(timeMs));
    }

    /** Returns the time since which the value has not changed. The series must not be empty. */
    public long unchangedSinceMs() {
        int index = size() - 1;
        while (index > 0 && value(index - 1) == value(index)) {
            index--;
        }
        return timesMs[index];
    }

    /** Returns this series, preceded by the earlier values of another series. This series must not be empty. */
    public Series precededBy(Series other) {
        Series before = other.range(0, other.countBefore(timesMs[0]));
        if (before.isEmpty()) {
            return this;
        }
        int size = before.size() + size();
        Series joined = new Series(Arrays.copyOf(before.timesMs, size), Arrays.copyOf(before.allValues(), size));
        System.arraycopy(timesMs, 0, joined.timesMs, before.size(), size());
        System.arraycopy(allValues(), 0, joined.values, before.size(), size());
        return joined;
    }

    /** Returns the values whose index passes a test. */
    public Series filter(IntPredicate keepsIndex) {
        long[] keptTimes = new long[size()];
        double[] keptValues = new double[size()];
        int kept = 0;
        for (int i = 0; i < size(); i++) {
            if (keepsIndex.test(i)) {
                keptTimes[kept] = timesMs[i];
                keptValues[kept++] = value(i);
            }
        }
        return kept == size() ? this : new Series(Arrays.copyOf(keptTimes, kept), Arrays.copyOf(keptValues, kept));
    }

    /** Returns the values from an index to the end. */
    public Series from(int index) {
        return range(index, size());
    }

    /** Returns a series without the value at an index. */
    public Series without(int index) {
        double[] all = allValues();
        Series shorter = new Series(Arrays.copyOf(timesMs, size() - 1), Arrays.copyOf(all, size() - 1));
        System.arraycopy(timesMs, index + 1, shorter.timesMs, index, shorter.size() - index);
        System.arraycopy(all, index + 1, shorter.values, index, shorter.size() - index);
        return shorter;
    }

    private Series range(int from, int to) {
        return to - from == size()
                ? this
                : new Series(Arrays.copyOfRange(timesMs, from, to), Arrays.copyOfRange(allValues(), from, to));
    }

    private int countBefore(long timeMs) {
        int index = Arrays.binarySearch(timesMs, timeMs);
        return index < 0 ? -index - 1 : index;
    }

    /**
     * Returns an equivalent series that shares its timestamps with other series, and stores a constant value only once.
     */
    public Series compact(SharedTimes times) {
        long[] shared = times.share(timesMs);
        double[] kept = values.length > 1 && unchangedSinceMs() == timesMs[0] ? new double[] {values[0]} : values;
        return shared == timesMs && kept == values ? this : new Series(shared, kept);
    }

    /** Returns whether both series have the same values in the same order, regardless of their timestamps. */
    public boolean hasSameValues(Series other) {
        return Arrays.equals(allValues(), other.allValues());
    }

    /** Returns the estimated heap size in bytes. */
    public long bytes() {
        return 56 + 8L * (timesMs.length + values.length);
    }

    /** Returns the estimated heap size in bytes, without the timestamps if {@code times} has already counted them. */
    public long bytes(SharedTimes times) {
        return 40 + 8L * values.length + times.count(timesMs);
    }

    @Override
    public String toString() {
        return Arrays.toString(allValues());
    }
}
