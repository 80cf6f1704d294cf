/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.common.Clock;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.metrics.data.Data;
import io.opentelemetry.sdk.metrics.data.DoublePointData;
import io.opentelemetry.sdk.metrics.data.GaugeData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.metrics.export.MetricProducer;
import io.opentelemetry.sdk.resources.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands the console's gauges to the SDK as finished points. An instrument of the SDK keeps an aggregator for each series,
 * and those of a large cluster's partitions would fill the heap. Thread-safe.
 */
final class GaugeProducer implements MetricProducer {
    private final InstrumentationScopeInfo scope;
    private final Function<Point, Attributes> attributes;
    private volatile @Nullable Supplier<MetricPoints> currentPoints;

    GaugeProducer(String scopeName, Function<Point, Attributes> attributes) {
        this.scope = InstrumentationScopeInfo.create(scopeName);
        this.attributes = attributes;
    }

    /** Sets the source of the points. Until then, there are none. */
    void observe(Supplier<MetricPoints> source) {
        currentPoints = source;
    }

    @Override
    public Collection<MetricData> produce(Resource resource) {
        Supplier<MetricPoints> source = currentPoints;
        if (source == null) {
            return List.of();
        }
        MetricPoints metricPoints = source.get();
        long nowNanos = Clock.getDefault().now();
        List<MetricData> gauges = new ArrayList<>();
        for (Metric metric : Metric.ALL) {
            List<DoublePointData> points = metric.counter() ? List.of() : points(metric, metricPoints, nowNanos);
            if (!points.isEmpty()) {
                gauges.add(new Gauge(resource, scope, metric, GaugeData.createDoubleGaugeData(points)));
            }
        }
        return gauges;
    }

    private List<DoublePointData> points(Metric metric, MetricPoints metricPoints, long nowNanos) {
        // A gauge needs no start time.
        return metric.points(metricPoints)
                .map(point -> DoublePointData.create(0, nowNanos, attributes.apply(point), point.value(), List.of()))
                .toList();
    }

    private record Gauge(Resource resource, InstrumentationScopeInfo scope, Metric metric, Data<?> data)
            implements MetricData {
        @Override
        public Resource getResource() {
            return resource;
        }

        @Override
        public InstrumentationScopeInfo getInstrumentationScopeInfo() {
            return scope;
        }

        @Override
        public String getName() {
            return metric.name();
        }

        @Override
        public String getDescription() {
            return metric.help();
        }

        @Override
        public String getUnit() {
            return metric.unit();
        }

        @Override
        public MetricDataType getType() {
            return MetricDataType.DOUBLE_GAUGE;
        }

        @Override
        public Data<?> getData() {
            return data;
        }
    }
}
