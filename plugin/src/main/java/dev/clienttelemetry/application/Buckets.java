/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramBuckets;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramPointData;
import java.util.Arrays;
import java.util.List;

/**
 * A distribution stored in the buckets of an OTLP exponential histogram. The scale and the range are fixed, so buckets
 * can be added up across distributions and across time. A fixed scale also matters because backends that derive an
 * increase from buckets get it wrong after the scale changes.
 *
 * <p>A bucket's upper bound is 2^(1/8) times its lower bound, or 9% higher. Positive values below 2^-10 fall into the
 * first bucket, and values above 2^36 into the last. Zero and negative values are recorded as zero, in the zero bucket,
 * because backends ignore negative buckets or handle them inconsistently, and clients push -1 to mean "none".
 */
final class Buckets {
    /** Eight buckets for each power of two. */
    static final int SCALE = 3;

    private static final int PER_OCTAVE = 1 << SCALE;
    private static final int MIN_EXPONENT = -10;
    private static final int MAX_EXPONENT = 36;

    /** The index of the first bucket in OTLP: the bucket from 2^(index/8), exclusive, to 2^((index+1)/8), inclusive. */
    static final int FIRST_INDEX = MIN_EXPONENT * PER_OCTAVE;

    static final int COUNT = (MAX_EXPONENT - MIN_EXPONENT) * PER_OCTAVE;

    /** The maximum heap size of one distribution. */
    static final int MAX_BYTES = 64 + Long.BYTES * COUNT;

    /** Never modified. */
    static final Buckets EMPTY = new Buckets();

    /** The upper bounds of an octave's buckets, from 2^(1/8) to 2. */
    private static final double[] BOUNDS = new double[PER_OCTAVE];

    static {
        for (int i = 0; i < PER_OCTAVE; i++) {
            BOUNDS[i] = Math.pow(2, (i + 1.0) / PER_OCTAVE);
        }
    }

    /** The bucket counts, from the first non-empty bucket to the last. */
    private long[] counts = {};

    private int first;
    private long zeros;
    private double sum;

    /** Adds a finite value. */
    void add(double value) {
        if (value <= 0) {
            zeros++;
            return;
        }
        sum += value;
        int bucket = bucketOf(value);
        if (counts.length == 0) {
            first = bucket;
        }
        if (bucket < first || bucket >= first + counts.length) {
            int newFirst = Math.min(first, bucket);
            long[] wider = new long[Math.max(first + counts.length, bucket + 1) - newFirst];
            System.arraycopy(counts, 0, wider, first - newFirst, counts.length);
            counts = wider;
            first = newFirst;
        }
        counts[bucket - first]++;
    }

    /** Returns the zero-based index of the bucket for a positive value. */
    static int bucketOf(double value) {
        int exponent = Math.getExponent(value);
        if (exponent < MIN_EXPONENT) {
            return 0;
        }
        if (exponent >= MAX_EXPONENT) {
            return COUNT - 1;
        }
        double fraction = Math.scalb(value, -exponent);
        int first = (exponent - MIN_EXPONENT) * PER_OCTAVE;
        if (fraction == 1) {
            // A power of two is the upper bound of the previous bucket.
            return Math.max(0, first - 1);
        }
        int bucket = 0;
        while (fraction > BOUNDS[bucket]) {
            bucket++;
        }
        return first + bucket;
    }

    /** Returns the difference between this distribution and an earlier state of it. */
    Buckets since(Buckets earlier) {
        Buckets difference = new Buckets();
        difference.counts = counts.clone();
        difference.first = first;
        for (int i = 0; i < earlier.counts.length; i++) {
            difference.counts[earlier.first - first + i] -= earlier.counts[i];
        }
        difference.zeros = zeros - earlier.zeros;
        difference.sum = sum - earlier.sum;
        return difference;
    }

    /** Returns the distribution as a point without minimum and maximum. */
    ExponentialHistogramPointData point(long startEpochNanos, long epochNanos, Attributes attributes) {
        int offset = counts.length == 0 ? 0 : FIRST_INDEX + first;
        return ExponentialHistogramPointData.create(
                SCALE,
                sum,
                zeros,
                false,
                0,
                false,
                0,
                ExponentialHistogramBuckets.create(
                        SCALE, offset, Arrays.stream(counts).boxed().toList()),
                ExponentialHistogramBuckets.create(SCALE, 0, List.of()),
                startEpochNanos,
                epochNanos,
                attributes,
                List.of());
    }
}
