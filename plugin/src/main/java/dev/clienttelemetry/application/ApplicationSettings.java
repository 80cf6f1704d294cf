/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.name.MetricPrefixes;
import java.util.List;
import java.util.Set;

/**
 * The validated settings of application metrics.
 *
 * @param labels the labels that identify an application, together with the principal; empty to disable application
 *     metrics
 * @param metrics {@linkplain MetricPrefixes prefixes} of the metrics to aggregate, or {@link #DEFAULT_METRICS}
 * @param attributes the attributes of resources and points that series keep
 * @param histograms prefixes of the gauges that get a histogram
 * @param intervalMs the export interval in milliseconds
 * @param maxSeries the maximum number of series that the applications of one owner may export; one application may use
 *     half of them
 */
public record ApplicationSettings(
        Set<Label> labels,
        List<String> metrics,
        List<String> attributes,
        List<String> histograms,
        long intervalMs,
        int maxSeries) {
    /** The key of {@link #maxSeries}. */
    public static final String MAX_SERIES_KEY = "client.telemetry.applications.series.max";

    /** Selects the metrics that the shipped dashboards and alerts need. */
    public static final String DEFAULT_METRICS = "default";

    /** Returns whether application metrics are enabled. */
    public boolean isEnabled() {
        return !labels.isEmpty();
    }
}
