/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import java.util.List;
import java.util.stream.Stream;

/**
 * Derives the exported names for the aggregates of a client metric.
 *
 * <p>Although clients choose their metric names, two exported names never collide in OTLP or in a scrape, because a
 * name contains only letters, digits and single dots, and its last segment determines its type. The prefix keeps
 * queries for per-instance metrics from also matching application metrics.
 *
 * @param stem the exported name without the aggregate's suffix
 * @param aggregates empty if the metric is not aggregated
 */
record ApplicationMetric(String stem, List<Aggregate> aggregates) implements Comparable<ApplicationMetric> {
    private static final String PREFIX = "kafka.application";

    /** The number of series that a histogram has in a scrape: its classic buckets, its count and its sum. */
    private static final int HISTOGRAM_SERIES = 55;

    static final ApplicationMetric INSTANCES = new ApplicationMetric(PREFIX, List.of(Aggregate.INSTANCES));
    static final ApplicationMetric NONE = new ApplicationMetric(PREFIX, List.of());

    /**
     * The suffixes that a counter's stem must not end with. OpenMetrics names a counter's family after the stem, which
     * would otherwise collide with another exported name.
     */
    private static final List<String> RESERVED_ENDINGS = Stream.concat(
                    Stream.of(Aggregate.values()).map(aggregate -> aggregate.suffix),
                    Stream.of(".created", ".histogram.count", ".histogram.sum", ".bucket", ".info"))
            .toList();

    /** Returns the counter for a normalized name. */
    static ApplicationMetric counter(String name) {
        String total = Aggregate.TOTAL.suffix;
        String stem = PREFIX + "." + (name.endsWith(total) ? name.substring(0, name.length() - total.length()) : name);
        boolean reserved = RESERVED_ENDINGS.stream().anyMatch(stem::endsWith);
        return new ApplicationMetric(reserved ? stem + ".counter" : stem, List.of(Aggregate.TOTAL));
    }

    /** Returns the gauge for a normalized name. */
    static ApplicationMetric gauge(String name, List<Aggregate> aggregates) {
        return new ApplicationMetric(PREFIX + "." + name, List.copyOf(aggregates));
    }

    /** Returns the runs of ASCII letters and digits in a name, joined by dots. */
    static String normalize(String name) {
        StringBuilder normalized = new StringBuilder(name.length());
        boolean separated = false;
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean valid = c < 128 && Character.isLetterOrDigit(c);
            if (valid) {
                normalized.append(separated && !normalized.isEmpty() ? "." : "").append(c);
            }
            separated = !valid;
        }
        return normalized.toString();
    }

    String name(Aggregate aggregate) {
        return stem + aggregate.suffix;
    }

    boolean has(Aggregate aggregate) {
        return aggregates.contains(aggregate);
    }

    /** Returns how many series a backend stores for one series of this metric. */
    int exportedSeries() {
        return aggregates.size() + (has(Aggregate.HISTOGRAM) ? HISTOGRAM_SERIES - 1 : 0);
    }

    /** Orders by stem. A stem has at most one counter and one gauge. */
    @Override
    public int compareTo(ApplicationMetric other) {
        int byStem = stem.compareTo(other.stem);
        return byStem != 0 ? byStem : Boolean.compare(has(Aggregate.TOTAL), other.has(Aggregate.TOTAL));
    }
}
