/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer.Interval;
import dev.clienttelemetry.cli.finding.HourlyPeaks;
import dev.clienttelemetry.cli.finding.Limits;
import java.util.List;
import java.util.stream.Stream;

/**
 * Learns how long a short stall, such as a deployment, can be and still be normal at any time of day. A stall that raised no alert is
 * confirmed as normal at once. A stall that raised an alert is confirmed only by a second stall, up to the length of the shorter one.
 */
final class ShortStalls {
    private Interval longest;
    private Interval longestConfirmed;

    /** Continues from the result of {@link #save()}, or starts without any stalls if the list is empty. */
    ShortStalls(List<Interval> saved) {
        longest = saved.isEmpty() ? Interval.NONE : saved.get(0);
        longestConfirmed = saved.size() < 2 ? Interval.NONE : saved.get(1);
    }

    List<Interval> save() {
        return Stream.of(longest, longestConfirmed)
                .filter(stall -> stall.lengthMs() > 0)
                .toList();
    }

    /** Learns from a stall that has ended, unless it was longer than {@link Limits#LONG_GAP_MS}. */
    void add(Interval stall, boolean alerted, long nowMs) {
        // The partitions of one outage may resume one after the other, and must not confirm each other.
        long startMs = stall.endMs() - stall.lengthMs();
        boolean sameOutage = alerted && startMs < Math.max(longest.endMs(), longestConfirmed.endMs());
        if (sameOutage || stall.lengthMs() > Limits.LONG_GAP_MS) {
            return;
        }
        forgetExpired(nowMs);
        if (stall.lengthMs() >= longest.lengthMs()) {
            longestConfirmed = alerted ? longest : stall;
            longest = stall;
        } else if (stall.lengthMs() >= longestConfirmed.lengthMs()) {
            longestConfirmed = stall;
        }
    }

    private void forgetExpired(long nowMs) {
        if (hasExpired(longestConfirmed, nowMs)) {
            longestConfirmed = Interval.NONE;
        }
        if (hasExpired(longest, nowMs)) {
            longest = longestConfirmed;
            longestConfirmed = Interval.NONE;
        }
    }

    /** Returns the length of the longest confirmed stall of the last 15 days, or 0 if there is none. */
    long normalMs(long nowMs) {
        return hasExpired(longest, nowMs) || hasExpired(longestConfirmed, nowMs) ? 0 : longestConfirmed.lengthMs();
    }

    private static boolean hasExpired(Interval stall, long nowMs) {
        return nowMs - stall.endMs() >= HourlyPeaks.HOURS * Limits.HOUR_MS;
    }
}
