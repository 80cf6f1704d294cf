/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.Data;
import io.opentelemetry.sdk.metrics.data.DoublePointData;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramData;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramPointData;
import io.opentelemetry.sdk.metrics.data.GaugeData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.metrics.data.SumData;
import io.opentelemetry.sdk.resources.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Converts published values to the data model of OpenTelemetry's SDK.
 *
 * @param delta whether sums and histograms have delta temporality
 */
record IntervalData(InstrumentationScopeInfo scope, Interval interval, boolean delta) {
    /** Returns the metrics for series of one application. */
    List<MetricData> of(List<SeriesValues> series) {
        List<MetricData> metrics = new ArrayList<>();
        series.stream().collect(Collectors.groupingBy(SeriesValues::metric)).forEach((metric, all) -> {
            for (Aggregate aggregate : metric.aggregates()) {
                List<SeriesValues> present =
                        all.stream().filter(values -> values.has(aggregate)).toList();
                if (!present.isEmpty()) {
                    metrics.add(metric(metric.name(aggregate), aggregate, present));
                }
            }
        });
        return metrics;
    }

    private MetricData metric(String name, Aggregate aggregate, List<SeriesValues> series) {
        AggregationTemporality temporality = delta ? AggregationTemporality.DELTA : AggregationTemporality.CUMULATIVE;
        MetricDataType type =
                switch (aggregate.kind) {
                    case COUNTER -> MetricDataType.DOUBLE_SUM;
                    case GAUGE -> MetricDataType.DOUBLE_GAUGE;
                    case HISTOGRAM -> MetricDataType.EXPONENTIAL_HISTOGRAM;
                };
        Data<?> data =
                switch (aggregate.kind) {
                    case COUNTER -> SumData.createDoubleSumData(true, temporality, numbers(aggregate, series));
                    case GAUGE -> GaugeData.createDoubleGaugeData(numbers(aggregate, series));
                    case HISTOGRAM -> ExponentialHistogramData.create(temporality, histograms(series));
                };
        return new Metric(series.get(0).resource(), scope, name, "", "", type, data);
    }

    private List<DoublePointData> numbers(Aggregate aggregate, List<SeriesValues> series) {
        List<DoublePointData> points = new ArrayList<>();
        for (SeriesValues values : series) {
            long start = aggregate == Aggregate.TOTAL ? start(values) : 0;
            if (aggregate == Aggregate.TOTAL && !delta && values.repeatsZero()) {
                points.add(DoublePointData.create(
                        start, interval.repeatedZeroEpochNanos(), values.attributes(), 0, List.of()));
            }
            points.add(DoublePointData.create(
                    start, interval.endEpochNanos(), values.attributes(), values.value(aggregate, delta), List.of()));
        }
        return points;
    }

    private List<ExponentialHistogramPointData> histograms(List<SeriesValues> series) {
        List<ExponentialHistogramPointData> points = new ArrayList<>();
        for (SeriesValues values : series) {
            if (!delta && values.repeatsZero()) {
                points.add(Buckets.EMPTY.point(start(values), interval.repeatedZeroEpochNanos(), values.attributes()));
            }
            Buckets buckets = delta ? values.histogram().since(values.previousHistogram()) : values.histogram();
            points.add(buckets.point(start(values), interval.endEpochNanos(), values.attributes()));
        }
        return points;
    }

    private long start(SeriesValues values) {
        return delta ? Math.max(values.startEpochNanos(), interval.startEpochNanos()) : values.startEpochNanos();
    }

    /** The SDK has no public implementation. The components are named after the methods that they implement. */
    private record Metric(
            Resource getResource,
            InstrumentationScopeInfo getInstrumentationScopeInfo,
            String getName,
            String getDescription,
            String getUnit,
            MetricDataType getType,
            Data<?> getData)
            implements MetricData {}
}
