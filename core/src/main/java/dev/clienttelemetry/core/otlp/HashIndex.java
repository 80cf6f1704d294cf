/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.util.Arrays;

/** Maps keyed hashes to list positions without boxing, by linear probing. Not thread-safe. */
public final class HashIndex {
    private static final int INITIAL_ENTRIES = 32;
    private static final int RETAINED_ENTRIES = 1024;

    /** An entry is the hash and the position plus 1, so that 0 marks a free entry. */
    private static final int ENTRY = 2;

    private long[] entries = new long[INITIAL_ENTRIES * ENTRY];
    private int size;

    /** Returns the position for a hash, or -1. */
    public int get(long hash) {
        return (int) entries[slot(hash) + 1] - 1;
    }

    /** Sets the position for a hash, and returns the previous position or -1. The position must not be negative. */
    public int put(long hash, int position) {
        int slot = slot(hash);
        int previous = (int) entries[slot + 1] - 1;
        entries[slot] = hash;
        entries[slot + 1] = position + 1L;
        if (previous < 0 && ++size * 2 * ENTRY > entries.length) {
            grow();
        }
        return previous;
    }

    /** Removes all entries, and releases memory that only a large push needs. */
    public void clear() {
        if (entries.length > RETAINED_ENTRIES * ENTRY) {
            entries = new long[INITIAL_ENTRIES * ENTRY];
        } else if (size > 0) {
            Arrays.fill(entries, 0);
        }
        size = 0;
    }

    private int slot(long hash) {
        int mask = entries.length - 1;
        int slot = ((int) hash * ENTRY) & mask;
        while (entries[slot + 1] != 0 && entries[slot] != hash) {
            slot = (slot + ENTRY) & mask;
        }
        return slot;
    }

    private void grow() {
        long[] previous = entries;
        entries = new long[previous.length * 2];
        for (int at = 0; at < previous.length; at += ENTRY) {
            if (previous[at + 1] != 0) {
                System.arraycopy(previous, at, entries, slot(previous[at]), ENTRY);
            }
        }
    }
}
