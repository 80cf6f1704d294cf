/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.resources.Resource;
import java.util.DoubleSummaryStatistics;

/**
 * The values of a series at the end of an interval. Immutable.
 *
 * @param startEpochNanos when the total and the histogram were zero
 * @param repeatsZero whether an export must repeat the zero before these values. Scrapes do not need it
 * @param total the sum of all deltas, or the number of instances
 * @param samples the points of the latest interval that had any; empty if they are outdated
 * @param min the lowest point of the interval and of the last 1.5 push intervals
 * @param max the highest point of the same period
 * @param histogram all samples since the start
 * @param previousHistogram the histogram one interval earlier
 */
record SeriesValues(
        ApplicationMetric metric,
        Resource resource,
        Attributes attributes,
        long startEpochNanos,
        boolean repeatsZero,
        double total,
        DoubleSummaryStatistics samples,
        double min,
        double max,
        Buckets histogram,
        Buckets previousHistogram) {

    /** Returns whether an aggregate has a value. A gauge without recent samples has none. */
    boolean has(Aggregate aggregate) {
        return switch (aggregate) {
            case MIN, MAX, AVG, SAMPLES -> samples.getCount() > 0;
            case TOTAL, HISTOGRAM, INSTANCES -> true;
        };
    }

    /**
     * Returns the value of a counter or a gauge. If {@code delta} is set, a counter's value is its increase in the
     * interval.
     */
    double value(Aggregate aggregate, boolean delta) {
        return switch (aggregate) {
            case TOTAL -> delta ? samples.getSum() : total;
            case MIN -> min;
            case MAX -> max;
            case AVG -> samples.getAverage();
            case SAMPLES -> (double) samples.getCount();
            case HISTOGRAM, INSTANCES -> total;
        };
    }
}
