/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.evidence;

import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Collection;
import java.util.Comparator;

/**
 * Evaluates series in ways that do not depend on the push interval. Like {@link Series}, these methods return NaN if
 * values are missing.
 */
public final class Trends {
    private Trends() {}

    /** Returns the shortest tail of a series that covers a period, or the whole series if it is shorter. */
    public static Series tail(Series series, long periodMs) {
        return series.isEmpty()
                ? series
                : series.last(series.since(lastMs(series) - periodMs + 1).size() + 1);
    }

    /** Returns the tail of an instance's metric that covers {@link Limits#RECENT_MS}. */
    public static Series recent(Instance instance, Signal signal) {
        return tail(instance.series(signal), Limits.RECENT_MS);
    }

    /** Returns the time of the last value of a series that is not empty. */
    public static long lastMs(Series series) {
        return series.timeMs(series.size() - 1);
    }

    /** Returns the last value at or before a time, or the first value if the series starts later. */
    public static double valueAt(Series series, long timeMs) {
        for (int i = series.size() - 1; i > 0; i--) {
            if (series.timeMs(i) <= timeMs) {
                return series.value(i);
            }
        }
        return series.first();
    }

    /** Returns the values that are higher than their predecessors. */
    public static Series rises(Series series) {
        Series rises = Series.EMPTY;
        for (int i = 1; i < series.size(); i++) {
            if (series.value(i) > series.value(i - 1)) {
                rises = rises.plus(series.timeMs(i), series.value(i));
            }
        }
        return rises;
    }

    /**
     * Returns whether a counter has been rising for the last {@link Limits#LASTING_MS}, without staying flat for
     * {@link Limits#RECENT_MS}.
     */
    public static boolean keepsRising(Series counter) {
        Series rises = rises(counter);
        int flatEnd = counter.size() - 1;
        for (int i = flatEnd; i > 0; i--) {
            if (counter.value(i) > counter.value(i - 1)) {
                if (lastMs(rises) - counter.timeMs(i) >= Limits.LASTING_MS) {
                    return true;
                }
                flatEnd = i - 1;
            } else if (counter.timeMs(flatEnd) - counter.timeMs(i - 1) >= Limits.RECENT_MS) {
                return false;
            }
        }
        return false;
    }

    /** Returns the start time that a client pushes, or else the time of its first push. */
    public static long startMs(Instance instance) {
        double pushed = instance.latest(Signal.START_TIME);
        return pushed > 0 && pushed < instance.firstMs() ? (long) pushed : instance.firstMs();
    }

    /** Returns the time from which all the series have values. The series must not be empty. */
    public static long commonStartMs(Collection<Series> parts) {
        return parts.stream().mapToLong(part -> part.timeMs(0)).max().orElse(0);
    }

    /** Returns the sum of several series, at the timestamps of the longest one. */
    public static Series sum(Collection<Series> parts) {
        Series longest =
                parts.stream().max(Comparator.comparingInt(Series::size)).orElse(Series.EMPTY);
        Series sum = Series.EMPTY;
        for (int i = 0; i < longest.size(); i++) {
            long timeMs = longest.timeMs(i);
            sum = sum.plus(
                    timeMs,
                    parts.stream()
                            .filter(part -> !part.isEmpty())
                            .mapToDouble(part -> valueAt(part, timeMs))
                            .sum());
        }
        return sum;
    }
}
