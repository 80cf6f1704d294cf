/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramPointData;
import io.opentelemetry.sdk.resources.Resource;
import org.jspecify.annotations.Nullable;

/**
 * The cumulative application metrics at the end of an interval, by metric family. Any number of threads may iterate it
 * without locks or copies.
 *
 * <p>A slow scrape does not keep outdated values in memory. It skips any series that has been dropped in the meantime,
 * and sees a series' newer value if another interval has ended.
 */
public interface ApplicationSnapshot {
    /** Returns each family once. */
    Iterable<Family> families();

    /** The type of a family. */
    enum Kind {
        COUNTER,
        GAUGE,
        HISTOGRAM
    }

    /**
     * The series that share a metric name, across all applications.
     *
     * @param name ASCII letters and digits, separated by single dots. It collides with no other family, even after a
     *     Prometheus exposition format adds or removes its suffixes
     * @param kind the type of all points
     * @param points each combination of resource and attributes once; may be empty
     */
    record Family(String name, Kind kind, Iterable<Point> points) {}

    /**
     * The value of one series.
     *
     * @param resource the application
     * @param attributes strings that are not empty
     * @param startEpochNanos when a counter or histogram began, in Unix nanoseconds
     * @param value the finite value of a counter or gauge
     * @param histogram the value of a histogram
     */
    record Point(
            Resource resource,
            Attributes attributes,
            long startEpochNanos,
            double value,
            @Nullable ExponentialHistogramPointData histogram) {}
}
