/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.memory.HeapSize;
import java.util.Arrays;

/**
 * Holds the cumulative state of the series of one client instance. A series is a row of six longs, less than half the size
 * of an object in a map. Rows are in the order in which the client sends its series, so most lookups need no index.
 *
 * <p>The fields of a row are for {@link SumConverter}; times are unix nanoseconds, unsigned as in OTLP.
 */
final class SeriesTable {
    static final int ROW = 6;

    /** Identity, 128 bits. */
    static final int HASH_HIGH = 0;

    static final int HASH_LOW = 1;
    /** The exported start time of the sequence, by the host's clock. */
    static final int SEQUENCE_START = 2;
    /** The end of the last interval that was added, by the client's clock. */
    static final int LAST_TIME = 3;
    /** The total of the sequence. */
    static final int SUM = 4;
    /** Bits, see the constants below. */
    static final int FLAGS = 5;

    /** {@link #SUM} holds the bits of a double, not an integer. */
    static final long IS_DOUBLE = 1;
    /** {@link #SUM} includes a baseline, so the sequence must not get a zero. */
    static final long HAS_BASELINE = 2;
    /** When a point of the series last came: 21 bits of minutes of the converter's clock. */
    static final int SEEN_SHIFT = 43;

    static final long SEEN_MASK = (1L << 21) - 1;

    private static final int MIN_GROWTH = 4;
    private static final long EXPIRY_MINUTES = 60;

    /** This object and the headers of its arrays. */
    private static final int OBJECT_BYTES = 80;

    /** {@link #end} if the last push had no point: no start is later than this. */
    static final long END_UNKNOWN = -1;

    /**
     * The latest time of any point of the instance's last converted push, also of points that were dropped; 0 before
     * the first push. Not the latest ever, because clocks step back.
     */
    long end;

    /** Since this time no push of the instance is missing. */
    long unbrokenSince;

    long[] rows = {};

    /** Row numbers plus 1, 0 if a slot is free; its length is a power of two. */
    private int[] index = new int[slots(0)];

    private int size;
    /** The position in {@link #rows} after the row found last. */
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

    /** Removes the series without a point for an hour. A consumer abandons all its series if its member id changes. */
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
