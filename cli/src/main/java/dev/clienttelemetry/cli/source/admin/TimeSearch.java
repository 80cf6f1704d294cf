/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;

/**
 * Estimates when some offsets of one partition were written, by looking up offsets by timestamp. The search goes back
 * in growing steps until it has passed all offsets, and then bisects. An offset whose record has been removed gets the
 * time of the next record. All times are in milliseconds since the epoch, by the cluster's clock. Thread-safe.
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

    private static final int MAX_LOOKUPS = 24;
    /** Finding the last record before a hole can take a bisection down to one millisecond. */
    private static final int MAX_COMPACTED_LOOKUPS = 64;

    private static final ListOffsetsResultInfo NONE = new ListOffsetsResultInfo(-1, -1, Optional.empty());

    private final long nowMs;
    private final long start;
    private final long end;
    private final boolean compacted;

    @GuardedBy("this")
    private final List<Long> offsets = new ArrayList<>();

    /** The first record at or after each time that was looked up. */
    @GuardedBy("this")
    private final NavigableMap<Long, ListOffsetsResultInfo> firstByTimeMs = new TreeMap<>();

    @GuardedBy("this")
    private long lowest = Long.MAX_VALUE;

    @GuardedBy("this")
    private int lookups;

    /**
     * Starts a search.
     *
     * @param start the log start offset at {@code nowMs}
     * @param end the end offset at {@code nowMs}. Later records are ignored
     * @param compacted whether the topic is known to be compacted. Lookups cannot tell a hole between two records from
     *     records that have the same timestamp, so such holes are assumed only in a compacted topic
     */
    TimeSearch(long nowMs, long start, long end, boolean compacted) {
        this.nowMs = nowMs;
        this.start = start;
        this.end = end;
        this.compacted = compacted;
    }

    /** Adds an offset to find. Offsets that were added earlier are bisected first. */
    synchronized void find(long offset) {
        offsets.add(offset);
        lowest = Math.min(lowest, offset);
    }

    synchronized long lowest() {
        return lowest;
    }

    /** Returns the next time to look up, unless the search has ended. */
    synchronized OptionalLong nextMs() {
        if (lookups >= (compacted ? MAX_COMPACTED_LOOKUPS : MAX_LOOKUPS)) {
            return OptionalLong.empty();
        }
        if (firstByTimeMs.isEmpty()) {
            return OptionalLong.of(nowMs - FIRST_AGE_MS);
        }
        long oldestMs = firstByTimeMs.firstKey();
        if (oldestMs > 0 && !hasPassed(firstByTimeMs.firstEntry().getValue(), lowest)) {
            // The time 0 gives the first record of the log, which shows whether the offset is ancient or removed.
            long ageMs = nowMs - oldestMs;
            return OptionalLong.of(ageMs < MAX_AGE_MS ? nowMs - Math.min(MAX_AGE_MS, GROWTH * ageMs) : 0);
        }
        return offsets.stream().flatMapToLong(offset -> bisect(offset).stream()).findFirst();
    }

    /** Returns a time between the lookups on both sides of an offset, unless its age is precise enough. */
    private synchronized OptionalLong bisect(long offset) {
        long laterMs = nowMs;
        ListOffsetsResultInfo later = NONE;
        for (Map.Entry<Long, ListOffsetsResultInfo> lookup :
                firstByTimeMs.descendingMap().entrySet()) {
            ListOffsetsResultInfo first = lookup.getValue();
            if (hasPassed(first, offset)) {
                long earliestMs = first.timestamp();
                // If the offset is in a hole, the record that the later lookup has found may be the next one.
                long latestMs = compacted && later.offset() >= 0 ? later.timestamp() : laterMs;
                boolean precise = latestMs - earliestMs <= Math.max(PRECISION_MS, PRECISION * (nowMs - latestMs));
                return first.offset() == offset || precise || laterMs - earliestMs <= 1 || isAncient(latestMs - 1)
                        ? OptionalLong.empty()
                        : OptionalLong.of((earliestMs + laterMs) / 2);
            }
            laterMs = lookup.getKey();
            later = first;
        }
        return OptionalLong.empty();
    }

    private static boolean hasPassed(ListOffsetsResultInfo first, long offset) {
        return first.offset() >= 0 && first.offset() <= offset;
    }

    private boolean isAncient(long timeMs) {
        return nowMs - timeMs > MAX_AGE_MS;
    }

    /** Adds the result of a lookup. */
    synchronized void found(long timeMs, ListOffsetsResultInfo first) {
        lookups++;
        firstByTimeMs.put(timeMs, first.offset() < end ? first : NONE);
    }

    /** Counts a failed lookup, so that a search whose lookups keep failing ends with the results so far. */
    synchronized void failed() {
        lookups++;
    }

    /**
     * Returns end offsets by time. The map is empty if no lookup found a record of the last two years, or if a record
     * has a future timestamp, because such a record matches every lookup.
     *
     * @param shiftMs is added to all times
     */
    synchronized Map<Long, Long> ends(long shiftMs) {
        if (firstByTimeMs.values().stream().allMatch(first -> first.offset() < 0 || isAncient(first.timestamp()))
                || firstByTimeMs.values().stream().anyMatch(first -> first.timestamp() > nowMs + MAX_AHEAD_MS)) {
            return Map.of();
        }
        NavigableMap<Long, Long> ends = new TreeMap<>();
        long previous = start - 1;
        long previousMs = -1;
        for (Map.Entry<Long, ListOffsetsResultInfo> lookup : firstByTimeMs.entrySet()) {
            long timeMs = lookup.getKey();
            ListOffsetsResultInfo first = lookup.getValue();
            if (first.offset() < 0) {
                ends.put(timeMs + shiftMs, end);
            } else if (first.offset() > previous) {
                boolean isNextRecord = timeMs == 0 || (compacted && timeMs == previousMs + 1);
                long endBefore = isNextRecord ? previous + 1 : first.offset();
                // Retention may have deleted records that were written after this time.
                if (start == 0 || endBefore > start) {
                    ends.put(timeMs + shiftMs, endBefore);
                }
                ends.put(first.timestamp() + shiftMs, endBefore);
                ends.put(first.timestamp() + shiftMs + 1, first.offset() + 1);
                previous = first.offset();
                previousMs = first.timestamp();
            }
        }
        ends.headMap(nowMs - MAX_AGE_MS + shiftMs).clear();
        return ends;
    }
}
