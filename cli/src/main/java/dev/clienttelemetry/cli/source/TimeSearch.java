/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;

/**
 * Estimates when some offsets of one partition were written, by looking up offsets by timestamp. The search goes back
 * in growing steps until it has passed all offsets, and then bisects. All times use the cluster's clock. Not
 * thread-safe.
 */
final class TimeSearch {
    private static final long FIRST_AGE_MS = 15_000;
    private static final int GROWTH = 4;
    /** Two years. Older timestamps are more likely event times, or wrong. */
    private static final long MAX_AGE_MS = 730 * 86_400_000L;

    private static final double PRECISION = 0.2;
    private static final long PRECISION_MS = 60_000;
    /** How far the clock of a producer may be ahead. */
    private static final long MAX_AHEAD_MS = 15_000;

    private final long nowMs;
    private final List<Long> offsets = new ArrayList<>();
    private final NavigableMap<Long, ListOffsetsResultInfo> byAgeMs = new TreeMap<>();
    private long lowest = Long.MAX_VALUE;

    TimeSearch(long nowMs) {
        this.nowMs = nowMs;
    }

    /** Adds an offset to find. Offsets that were added earlier are bisected first. */
    void find(long offset) {
        offsets.add(offset);
        lowest = Math.min(lowest, offset);
    }

    long lowest() {
        return lowest;
    }

    /** Returns the next time to look up, unless the search has ended. */
    OptionalLong nextMs() {
        if (byAgeMs.isEmpty()) {
            return OptionalLong.of(nowMs - FIRST_AGE_MS);
        }
        if (!hasPassed(byAgeMs.lastEntry().getValue(), lowest) && byAgeMs.lastKey() < MAX_AGE_MS) {
            return OptionalLong.of(nowMs - Math.min(MAX_AGE_MS, GROWTH * byAgeMs.lastKey()));
        }
        for (long offset : offsets) {
            long youngerMs = 0;
            for (Map.Entry<Long, ListOffsetsResultInfo> lookup : byAgeMs.entrySet()) {
                ListOffsetsResultInfo first = lookup.getValue();
                if (hasPassed(first, offset)) {
                    long olderMs = Math.min(lookup.getKey(), nowMs - first.timestamp());
                    if (first.offset() < offset
                            && olderMs - youngerMs > Math.max(PRECISION_MS, PRECISION * youngerMs)) {
                        return OptionalLong.of(nowMs - (youngerMs + olderMs) / 2);
                    }
                    break;
                }
                youngerMs = lookup.getKey();
            }
        }
        return OptionalLong.empty();
    }

    private static boolean hasPassed(ListOffsetsResultInfo first, long offset) {
        return first.offset() >= 0 && first.offset() <= offset;
    }

    /** Adds the result of a lookup. */
    void found(long timeMs, ListOffsetsResultInfo first) {
        byAgeMs.put(nowMs - timeMs, first);
    }

    /**
     * Returns end offsets by time. The map is empty if no lookup found a record, or if a record has a future timestamp,
     * because such a record matches every lookup.
     *
     * @param shiftMs is added to all times
     */
    Map<Long, Long> ends(long start, long end, long shiftMs) {
        if (byAgeMs.values().stream().allMatch(first -> first.offset() < 0)
                || byAgeMs.values().stream().anyMatch(first -> first.timestamp() > nowMs + MAX_AHEAD_MS)) {
            return Map.of();
        }
        Map<Long, Long> ends = new TreeMap<>();
        byAgeMs.descendingMap().forEach((ageMs, first) -> {
            long timeMs = nowMs - ageMs + shiftMs;
            if (first.offset() < 0 || first.offset() >= end) {
                ends.put(timeMs, end);
            } else {
                // Retention may have deleted records that were written after this time.
                if (start == 0 || first.offset() > start) {
                    ends.put(timeMs, first.offset());
                }
                ends.put(first.timestamp() + shiftMs, first.offset());
                ends.put(first.timestamp() + shiftMs + 1, first.offset() + 1);
            }
        });
        return ends;
    }
}
