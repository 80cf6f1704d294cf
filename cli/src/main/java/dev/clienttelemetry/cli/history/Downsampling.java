/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Series;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;

/**
 * Thins out a history. It keeps the {@code recent} newest entries, and the first entry of each {@code stepMs} within
 * the window. Histories that receive the same timestamps therefore also retain the same timestamps.
 */
record Downsampling(long windowMs, long stepMs, int recent) {
    Series append(Series series, long timeMs, double value) {
        Series longer = series.plus(timeMs, value);
        int expired = expired(longer.size(), longer::timeMs);
        int surplus = surplus(longer.size(), longer::timeMs);
        return surplus < expired
                ? longer.from(expired)
                : longer.without(surplus).from(expired);
    }

    <T> List<T> append(List<T> entries, T entry, ToLongFunction<T> timeMs) {
        List<T> kept = new ArrayList<>(entries.size() + 1);
        kept.addAll(entries);
        kept.add(entry);
        IntToLongFunction times = index -> timeMs.applyAsLong(kept.get(index));
        int expired = expired(kept.size(), times);
        int surplus = surplus(kept.size(), times);
        if (surplus >= expired) {
            kept.remove(surplus);
        }
        kept.subList(0, expired).clear();
        return Collections.unmodifiableList(kept);
    }

    /** Returns the number of entries before the window. */
    private int expired(int size, IntToLongFunction timesMs) {
        int count = 0;
        while (count < size && timesMs.applyAsLong(size - 1) - timesMs.applyAsLong(count) > windowMs) {
            count++;
        }
        return count;
    }

    /** Returns the index of the entry that is no longer recent, or -1 if it is the first of its step. */
    private int surplus(int size, IntToLongFunction timesMs) {
        int index = size - recent - 1;
        return index > 0 && timesMs.applyAsLong(index) / stepMs == timesMs.applyAsLong(index - 1) / stepMs ? index : -1;
    }
}
