/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer.Interval;
import dev.clienttelemetry.cli.finding.HourlyPeaks;
import dev.clienttelemetry.cli.finding.Limits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Learns how long a short stall, such as a deployment, can be and still be normal at any time of day. That is the second longest
 * stall of the last 15 days. A stall within its limit counts twice, so it is normal at once, whereas an unusual stall must recur.
 */
final class ShortStalls {
    private static final int OCCURRENCES = 2;

    /** The stalls that are among the two longest, or will be when older ones expire. The longest is first. */
    private final List<Interval> stalls;

    /** Continues from the result of {@link #save()}, or starts without any stalls if the list is empty. */
    ShortStalls(List<Interval> saved) {
        stalls = new ArrayList<>(saved);
    }

    List<Interval> save() {
        return stalls;
    }

    /** Learns from a stall that has just ended, unless it was longer than {@link Limits#LONG_GAP_MS}. */
    void add(Interval stall, boolean unusual) {
        // The partitions of one outage may resume one after the other, and must not confirm each other.
        long startMs = stall.endMs() - stall.lengthMs();
        boolean sameOutage = unusual && stalls.stream().anyMatch(each -> startMs < each.endMs());
        if (sameOutage || stall.lengthMs() > Limits.LONG_GAP_MS) {
            return;
        }
        stalls.addAll(Collections.nCopies(unusual ? 1 : OCCURRENCES, stall));
        stalls.removeAll(stalls.stream()
                .filter(each -> hasExpired(each, stall.endMs()) || isSuperseded(each))
                .toList());
        stalls.sort(Comparator.comparingLong(Interval::lengthMs).reversed());
    }

    /** Returns whether two later stalls were as long. Comparing whole seconds bounds the size of the list. */
    private boolean isSuperseded(Interval stall) {
        return stalls.stream()
                        .filter(each -> each.endMs() > stall.endMs() && seconds(each) >= seconds(stall))
                        .count()
                >= OCCURRENCES;
    }

    private static long seconds(Interval stall) {
        return Math.round((double) stall.lengthMs() / Limits.SECOND_MS);
    }

    /** Returns the length of the longest normal stall, or 0 if there is none. */
    long normalMs(long nowMs) {
        int count = 0;
        for (Interval stall : stalls) {
            if (!hasExpired(stall, nowMs) && ++count == OCCURRENCES) {
                return stall.lengthMs();
            }
        }
        return 0;
    }

    private static boolean hasExpired(Interval stall, long nowMs) {
        return nowMs - stall.endMs() >= HourlyPeaks.HOURS * Limits.HOUR_MS;
    }
}
