/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.prometheus;

import io.opentelemetry.sdk.metrics.data.ExponentialHistogramBuckets;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramPointData;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;

/**
 * Converts an exponential histogram to classic buckets for text-format scrapes, which would otherwise show only the
 * {@code +Inf} bucket.
 *
 * <p>The bounds are the powers of two in a fixed range, which are also bucket bounds of an exponential histogram at any
 * non-negative scale. They are the same for all series and at all times, because queries sum the buckets of several
 * series by their bounds. Zero and negative values fall into the bucket with the bound 0.
 */
final class ClassicBuckets {
    /** The lowest bound above 0 is two to the power of this. */
    private static final int MIN_EXPONENT = -10;

    /** The highest finite bound is two to the power of this. */
    private static final int MAX_EXPONENT = 40;

    private static final double[] BOUNDS = bounds();

    private ClassicBuckets() {}

    private static double[] bounds() {
        double[] bounds = new double[MAX_EXPONENT - MIN_EXPONENT + 3];
        for (int exponent = MIN_EXPONENT; exponent <= MAX_EXPONENT; exponent++) {
            bounds[exponent - MIN_EXPONENT + 1] = Math.scalb(1.0, exponent);
        }
        bounds[bounds.length - 1] = Double.POSITIVE_INFINITY;
        return bounds;
    }

    /**
     * Merges the buckets of an exponential histogram into classic buckets.
     *
     * @throws IllegalArgumentException if the scale is negative, because its buckets then span several powers of two
     */
    static ClassicHistogramBuckets of(ExponentialHistogramPointData histogram) {
        int scale = histogram.getScale();
        if (scale < 0) {
            throw new IllegalArgumentException("the scale must be at least 0, not " + scale);
        }
        long[] counts = new long[BOUNDS.length];
        counts[0] = histogram.getZeroCount() + histogram.getNegativeBuckets().getTotalCount();
        ExponentialHistogramBuckets positive = histogram.getPositiveBuckets();
        int index = positive.getOffset();
        for (long count : positive.getBucketCounts()) {
            // The bucket ends at base to the power of (index + 1), and the base is the (2^scale)-th root of two.
            int exponent = (index >> scale) + 1;
            counts[Math.min(Math.max(exponent - MIN_EXPONENT, 0), counts.length - 2) + 1] += count;
            index++;
        }
        return ClassicHistogramBuckets.of(BOUNDS, counts);
    }
}
