/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.memory.HeapSize;
import java.util.Arrays;

/**
 * Holds the cumulative state of the series of one client instance. A series is a row of six longs, less than half the
 * size of an object in a map. Rows are in the order in which the client sends its series, so most lookups need no
 * index.
 *
 * <p>The fields of a row are read and written by {@link SumConverter}. Times are Unix nanoseconds, unsigned as in OTLP.
 */
final class SeriesTable {
    static final int ROW = 6;

    /** The upper half of the 128-bit hash that identifies the series. */
    static final int HASH_HIGH = 0;

    static final int HASH_LOW = 1;
    /** The exported start time of the sequence, by the host's clock. */
    static final int SEQUENCE_START = 2;
    /** The end of the last interval that was added, by the client's clock. */
    static final int LAST_TIME = 3;
    /** The total of the sequence. */
    static final int SUM = 4;
    /** A bit field, described by the constants below. */
    static final int FLAGS = 5;

    /** {@link #SUM} holds the bits of a double, not an integer. */
    static final long IS_DOUBLE = 1;
    /** {@link #SUM} includes a baseline, so the sequence must not start with a zero point. */
    static final long HAS_BASELINE = 2;
    /** The position of the 21 bits that record when the series was last seen, in minutes of the converter's clock. */
    static final int SEEN_SHIFT = 43;

    static final long SEEN_MASK = (1L << 21) - 1;

    private static final int MIN_GROWTH = 4;
    private static final long EXPIRY_MINUTES = 60;

    /** The heap size of this object and its array headers. */
    private static final int OBJECT_BYTES = 80;

    /** The value of {@link #end} if the last push had no points. No start time is later than this. */
    static final long END_UNKNOWN = -1;

    /**
     * The latest timestamp in the instance's last converted push, including dropped points, or 0 before the first push.
     * This is not the latest timestamp ever seen, because clocks can step back.
     */
    long end;

    /** The time since which no push of the instance has been missed. */
    long unbrokenSince;

    long[] rows = {};

    /** A hash index of row numbers plus 1, where 0 marks a free slot. Its length is a power of two. */
    private int[] index = new int[slots(0)];

    private int size;
    /** The position in {@link #rows} that follows the most recently found row. */
    private int expected;

    int size() {
        return size;
    }

    /** Returns the position of a series' row in {@link #rows}, -1 if the series is new. */
    int find(long hashHigh, long hashLow) {
        int at = expected;
        if (at < size * ROW && rows[at + HASH_HIGH] == hashHigh && rows[at + HASH_LOW] == hashLow) {
            expected = at + ROW;
            return at;
        }
        int mask = index.length - 1;
        for (int slot = (int) hashLow & mask; index[slot] != 0; slot = (slot + 1) & mask) {
            at = (index[slot] - 1) * ROW;
            if (rows[at + HASH_HIGH] == hashHigh && rows[at + HASH_LOW] == hashLow) {
                expected = at + ROW;
                return at;
            }
        }
        return -1;
    }

    /** Returns the heap that the table retains. */
    long bytes() {
        return bytesFor(rows.length / ROW);
    }

    /** Returns whether {@link #add} would grow the table to {@link #bytesAfterGrowth}. */
    boolean isFull() {
        return size * ROW == rows.length;
    }

    long bytesAfterGrowth() {
        return bytesFor(grownCapacity());
    }

    /** Adds a row of zeros for a new series, and returns its position in {@link #rows}. */
    int add(long hashHigh, long hashLow) {
        if (isFull()) {
            resize(grownCapacity());
        }
        int at = size * ROW;
        rows[at + HASH_HIGH] = hashHigh;
        rows[at + HASH_LOW] = hashLow;
        insert(size++);
        expected = at + ROW;
        return at;
    }

    /**
     * Removes the series that have had no point for an hour. This happens to all series of a consumer when its member
     * id changes.
     */
    void expire(long minute) {
        int live = 0;
        for (int at = 0; at < size * ROW; at += ROW) {
            long seen = rows[at + FLAGS] >>> SEEN_SHIFT;
            if (((minute - seen) & SEEN_MASK) <= EXPIRY_MINUTES) {
                System.arraycopy(rows, at, rows, live++ * ROW, ROW);
            }
        }
        if (live < size) {
            size = live;
            resize(live);
        }
    }

    /** Grows by only a fifth, because unused rows count in the budget. */
    private int grownCapacity() {
        return size + Math.max(MIN_GROWTH, size / 5);
    }

    private static long bytesFor(int capacity) {
        return OBJECT_BYTES
                + HeapSize.ofArray((long) Long.BYTES * ROW * capacity)
                + HeapSize.ofArray((long) Integer.BYTES * slots(capacity));
    }

    /** Returns the length of an index that is at most three quarters full. */
    private static int slots(int capacity) {
        return 2 * Integer.highestOneBit(Math.max(1, capacity + capacity / 3));
    }

    private void resize(int capacity) {
        rows = Arrays.copyOf(rows, capacity * ROW);
        index = new int[slots(capacity)];
        for (int row = 0; row < size; row++) {
            insert(row);
        }
    }

    private void insert(int row) {
        int mask = index.length - 1;
        int slot = (int) rows[row * ROW + HASH_LOW] & mask;
        while (index[slot] != 0) {
            slot = (slot + 1) & mask;
        }
        index[slot] = row + 1;
    }
}
