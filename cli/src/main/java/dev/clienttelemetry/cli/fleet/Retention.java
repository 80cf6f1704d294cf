/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;

/**
 * Thins out a history. It keeps the most recent entries, and the first entry of each step within the window. Histories
 * with the same times therefore keep the same times.
 */
record Retention(long windowMs, long stepMs, int recent) {
    Series append(Series series, long timeMs, double value) {
        Series longer = series.plus(timeMs, value);
        return longer.filter(index -> keeps(index, longer.size(), longer::timeMs));
    }

    <T> List<T> append(List<T> entries, T entry, ToLongFunction<T> timeMs) {
        IntToLongFunction times = index -> timeMs.applyAsLong(index < entries.size() ? entries.get(index) : entry);
        List<T> kept = new ArrayList<>(entries.size() + 1);
        for (int i = 0; i < entries.size(); i++) {
            if (keeps(i, entries.size() + 1, times)) {
                kept.add(entries.get(i));
            }
        }
        kept.add(entry);
        return Collections.unmodifiableList(kept);
    }

    private boolean keeps(int index, int size, IntToLongFunction timesMs) {
        long timeMs = timesMs.applyAsLong(index);
        return timesMs.applyAsLong(size - 1) - timeMs <= windowMs
                && (index == 0 || index >= size - recent || timeMs / stepMs != timesMs.applyAsLong(index - 1) / stepMs);
    }
}
