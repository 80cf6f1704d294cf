/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

/**
 * Tracks the maximum or the minimum of the values that have not expired, in constant memory. If the push interval is
 * longer than the export interval, each export interval contains the pushes of only some instances, so its own maximum
 * or minimum would miss the other instances. Not thread-safe.
 */
final class RecentExtreme {
    /** Large enough for exact results with a push interval of five minutes and an export interval of one minute. */
    private static final int CAPACITY = 8;

    /** The heap size of this object and its arrays. */
    static final int BYTES = 32 + 2 * (16 + CAPACITY * Long.BYTES);

    /** 1 for a maximum, and -1 for a minimum, which is the maximum of the negated values. */
    private final int sign;

    /** The values that are or may become the maximum. Each is lower than its predecessor, and expires no earlier. */
    private final double[] candidates = new double[CAPACITY];

    private final long[] expiresAtNanos = new long[CAPACITY];
    private int size;

    private RecentExtreme(int sign) {
        this.sign = sign;
    }

    static RecentExtreme maximum() {
        return new RecentExtreme(1);
    }

    static RecentExtreme minimum() {
        return new RecentExtreme(-1);
    }

    /**
     * Forgets the expired values, adds a value, and returns the extreme. If the capacity is exhausted, the last candidate
     * is kept longer in place of the new value, so that the result errs towards the extreme.
     *
     * @param untilNanos when the value expires; not earlier than in the previous call
     */
    double update(double value, long untilNanos, long nowNanos) {
        while (size > 0 && expiresAtNanos[0] < nowNanos) {
            size--;
            System.arraycopy(candidates, 1, candidates, 0, size);
            System.arraycopy(expiresAtNanos, 1, expiresAtNanos, 0, size);
        }
        while (size > 0 && candidates[size - 1] <= sign * value) {
            size--;
        }
        if (size < CAPACITY) {
            candidates[size++] = sign * value;
        }
        expiresAtNanos[size - 1] = untilNanos;
        return sign * candidates[0];
    }
}
