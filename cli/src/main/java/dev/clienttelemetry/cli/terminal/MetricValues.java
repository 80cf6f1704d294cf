/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import dev.clienttelemetry.cli.fleet.TopicRecord;
import dev.clienttelemetry.otlp.AttributeReader;
import dev.clienttelemetry.otlp.MalformedPushException;
import dev.clienttelemetry.otlp.MetricKind;
import dev.clienttelemetry.otlp.PointReader;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The latest value and rate of each metric of one client instance. For one thread. */
public final class MetricValues {
    private final PointReader reader = new PointReader();
    private Map<Series, Metric> metrics = new HashMap<>();
    private long lastMs;

    private record Series(String name, SortedMap<String, String> attributes) {}

    /**
     * A series of a metric.
     *
     * @param name the metric's name
     * @param attributes the attributes of the point
     * @param value the latest value: of a sum as pushed, cumulative or delta; of a histogram its count
     * @param rate the increase of a monotonic sum a second, NaN if unknown
     * @param startTimeNanos the start time of a cumulative sum
     * @param timeNanos the time of the value
     */
    public record Metric(
            String name,
            SortedMap<String, String> attributes,
            double value,
            double rate,
            long startTimeNanos,
            long timeNanos) {}

    /** Creates values of no metric. */
    public MetricValues() {}

    /** Adds a record of the instance. One that is repeated, malformed or has no push changes nothing. */
    public void add(TopicRecord record) {
        if (record.isEnd() || record.receivedMs() <= lastMs) {
            return;
        }
        try {
            reader.read(record.value());
        } catch (MalformedPushException e) {
            return;
        }
        lastMs = record.receivedMs();
        Map<Series, Metric> latest = new HashMap<>();
        while (reader.nextMetric()) {
            String name = reader.name().toString();
            while (reader.nextPoint()) {
                if (!reader.hasNoRecordedValue()) {
                    Series series = new Series(name, attributes());
                    latest.put(series, metric(series, metrics.get(series)));
                }
            }
        }
        metrics = latest;
    }

    private SortedMap<String, String> attributes() {
        SortedMap<String, String> attributes = new TreeMap<>();
        AttributeReader reading = reader.pointAttributes();
        while (reading.next()) {
            attributes.put(reading.key().toString(), reading.valueText());
        }
        return attributes;
    }

    private Metric metric(Series series, Metric previous) {
        boolean isNumber = reader.kind() == MetricKind.GAUGE || reader.kind() == MetricKind.SUM;
        double value = isNumber ? reader.doubleValue() : reader.count();
        long start = reader.startTime();
        long time = reader.time();
        double rate = Double.NaN;
        if (reader.isMonotonic() && reader.isDelta()) {
            rate = value / seconds(start, time);
        } else if (reader.isMonotonic() && previous != null) {
            boolean startsAnew = value < previous.value() || start != previous.startTimeNanos();
            rate = startsAnew
                    ? value / seconds(start, time)
                    : (value - previous.value()) / seconds(previous.timeNanos(), time);
        }
        return new Metric(series.name(), series.attributes(), value, rate, start, time);
    }

    /** Returns NaN if a time is unknown or the period is empty. */
    private static double seconds(long fromNanos, long toNanos) {
        return fromNanos == 0 || toNanos <= fromNanos ? Double.NaN : (toNanos - fromNanos) / 1e9;
    }

    /** Returns the metrics of the last push, in the order of their names and attributes. */
    public List<Metric> all() {
        return metrics.values().stream()
                .sorted(Comparator.comparing(Metric::name)
                        .thenComparing(metric -> metric.attributes().toString()))
                .toList();
    }
}
