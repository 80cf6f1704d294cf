/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.Arrays;
import java.util.List;

/**
 * The retained pushes of one instance. Immutable, so that snapshots can share it with the thread that builds the model.
 */
public final class RetainedPushes {
    /** Kafka's default, and the longest interval that takes effect. */
    private static final long MAX_INTERVAL_MS = 300_000;

    private final Identity identity;
    private final long firstMs;
    private final List<PushSample> pushes;
    private final Payloads payloads;
    /** The raw values of the last push, in the order of its keys. */
    private final double[] pushedValues;

    private final long[] startTimes;

    /**
     * Creates a history. It takes ownership of the arrays, which have one entry for each key of the last push.
     *
     * @param pushes an unmodifiable list of at least one push, oldest first
     */
    public RetainedPushes(
            Identity identity,
            long firstMs,
            List<PushSample> pushes,
            Payloads payloads,
            double[] pushedValues,
            long[] startTimes) {
        this.identity = identity;
        this.firstMs = firstMs;
        this.pushes = pushes;
        this.payloads = payloads;
        this.pushedValues = pushedValues;
        this.startTimes = startTimes;
    }

    /** Returns the raw value of the series at an index of the last push's keys. */
    public double pushedValueAt(int index) {
        return pushedValues[index];
    }

    /** Returns the start time of the series at an index of the last push's keys, in nanoseconds since the epoch. */
    public long startTimeAt(int index) {
        return startTimes[index];
    }

    public Identity identity() {
        return identity;
    }

    /** Returns the time of the first push that was read, which may no longer be retained. */
    public long firstMs() {
        return firstMs;
    }

    /** Returns the retained pushes, oldest first. There is at least one. */
    public List<PushSample> pushes() {
        return pushes;
    }

    public PushSample last() {
        return pushes.get(pushes.size() - 1);
    }

    public Payloads payloads() {
        return payloads;
    }

    List<String> memberIds() {
        return pushes.stream()
                .map(PushSample::memberId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * Returns the push interval in milliseconds, at most five minutes. If the broker does not report it, the time
     * between the last two pushes is used.
     */
    public long intervalMs() {
        long intervalMs = identity.pushIntervalMs();
        if (intervalMs <= 0 && pushes.size() > 1) {
            intervalMs = last().timeMs() - pushes.get(pushes.size() - 2).timeMs();
        }
        return intervalMs <= 0 ? MAX_INTERVAL_MS : Math.min(intervalMs, MAX_INTERVAL_MS);
    }

    double pushed(SeriesKey key) {
        int index = last().indexOf(key);
        return index < 0 ? Double.NaN : pushedValues[index];
    }

    /**
     * Returns how much the last push added to one of its counters.
     *
     * @param newSinceMs the first value of a counter is an increase only if its sequence started at or after this time
     */
    public double lastIncrease(SeriesKey key, long newSinceMs) {
        Series totals = series(key);
        if (totals.size() > 1) {
            return last().value(key) - totals.value(totals.size() - 2);
        }
        return startTimes[last().indexOf(key)] / 1_000_000 >= newSinceMs ? pushed(key) : 0;
    }

    /** Returns the finite values of one series in the retained pushes. */
    public Series series(SeriesKey key) {
        long[] timesMs = new long[pushes.size()];
        double[] values = new double[pushes.size()];
        List<SeriesKey> searched = null;
        int index = -1;
        int size = 0;
        for (PushSample push : pushes) {
            if (push.keys() != searched) {
                searched = push.keys();
                index = push.indexOf(key);
            }
            if (index >= 0 && Double.isFinite(push.valueAt(index))) {
                timesMs[size] = push.timeMs();
                values[size++] = push.valueAt(index);
            }
        }
        return size == 0 ? Series.EMPTY : new Series(Arrays.copyOf(timesMs, size), Arrays.copyOf(values, size));
    }

    /** Returns the load between the last two pushes. */
    Load load() {
        return load(pushes.size() - 1);
    }

    /** Returns the load between a push and the one before it. */
    Load load(int index) {
        PushSample push = pushes.get(index);
        return new Load(
                push.timeMs(),
                1,
                rate(index, Signal.RECORDS_SENT),
                rate(index, Signal.RECORDS_CONSUMED, Signal.SHARE_RECORDS),
                rate(index, Signal.PRODUCER_BYTES, Signal.BYTES_CONSUMED, Signal.SHARE_BYTES),
                rate(index, Signal.RECORD_ERRORS, Signal.SHARE_ACK_ERRORS),
                rate(index, Signal.RECORD_RETRIES),
                push.value(Signal.PRODUCER_LATENCY),
                Load.max(
                        push.value(Signal.PRODUCE_THROTTLE),
                        Load.max(push.value(Signal.FETCH_THROTTLE), push.value(Signal.SHARE_THROTTLE))),
                Double.NaN,
                Double.NaN);
    }

    private double rate(int index, Signal... counters) {
        if (index == 0) {
            return Double.NaN;
        }
        PushSample from = pushes.get(index - 1);
        PushSample to = pushes.get(index);
        double increase = Double.NaN;
        for (Signal counter : counters) {
            increase = Load.sum(increase, to.value(counter) - from.value(counter));
        }
        return increase * 1000 / (to.timeMs() - from.timeMs());
    }

    /** Returns the estimated heap size in bytes. */
    public long bytes() {
        long bytes = 384 + identity.bytes() + payloads.bytes() + 16L * pushedValues.length;
        List<SeriesKey> counted = null;
        for (PushSample push : pushes) {
            bytes += 64 + 8L * push.keys().size() + ClientStrings.bytes(push.memberId());
            if (push.keys() != counted) {
                counted = push.keys();
                for (SeriesKey key : counted) {
                    bytes += key.bytes();
                }
            }
        }
        return bytes;
    }
}
