/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.export.ApplicationSnapshot;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The published series of an interval. Families and points are created lazily during iteration.
 *
 * @param byMetric for each metric, its series in all applications
 */
record IntervalSnapshot(Interval interval, List<List<ApplicationSeries.Cell>> byMetric) implements ApplicationSnapshot {
    @Override
    public Iterable<Family> families() {
        return () -> byMetric.stream().flatMap(this::families).iterator();
    }

    private Stream<Family> families(List<ApplicationSeries.Cell> cells) {
        ApplicationMetric metric =
                values(cells).findFirst().map(SeriesValues::metric).orElse(ApplicationMetric.NONE);
        return metric.aggregates().stream()
                .map(aggregate -> new Family(metric.name(aggregate), aggregate.kind, () -> points(cells, aggregate)));
    }

    private Iterator<Point> points(List<ApplicationSeries.Cell> cells, Aggregate aggregate) {
        return values(cells)
                .filter(values -> values.has(aggregate))
                .map(values -> new Point(
                        values.resource(),
                        values.attributes(),
                        values.startEpochNanos(),
                        values.value(aggregate, false),
                        aggregate == Aggregate.HISTOGRAM
                                ? values.histogram()
                                        .point(values.startEpochNanos(), interval.endEpochNanos(), values.attributes())
                                : null))
                .iterator();
    }

    private static Stream<SeriesValues> values(List<ApplicationSeries.Cell> cells) {
        return cells.stream().map(cell -> cell.values).filter(Objects::nonNull);
    }
}
