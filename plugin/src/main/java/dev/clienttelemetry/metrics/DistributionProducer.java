/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.common.Clock;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.Data;
import io.opentelemetry.sdk.metrics.data.HistogramData;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.metrics.export.MetricProducer;
import io.opentelemetry.sdk.resources.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Exposes the plugin's distributions to the OpenTelemetry SDK as histograms. The SDK has no asynchronous histogram, and
 * its synchronous one would take a lock on every call of {@code exportMetrics}. Thread-safe.
 */
final class DistributionProducer implements MetricProducer {
    private final InstrumentationScopeInfo scope;
    private final AggregationTemporality temporality;
    private final Clock clock = Clock.getDefault();

    @GuardedBy("this")
    private final List<Source> sources = new ArrayList<>();

    /** A distribution and, for delta temporality, the part that was already exported. */
    private static final class Source {
        private final InstrumentSeries series;
        private final Distribution distribution;
        private final Attributes attributes;
        private final List<Double> boundsSeconds;
        private long startEpochNanos;
        private long[] exportedCounts;
        private long exportedNanos;

        Source(InstrumentSeries series, Attributes attributes, long startEpochNanos) {
            this.series = series;
            this.distribution = Objects.requireNonNull(series.distribution());
            this.attributes = attributes;
            this.startEpochNanos = startEpochNanos;
            long[] boundsNanos = distribution.boundsNanos();
            this.boundsSeconds =
                    Arrays.stream(boundsNanos).mapToObj(bound -> bound / 1e9).toList();
            this.exportedCounts = new long[boundsNanos.length + 1];
        }

        HistogramPointData read(AggregationTemporality temporality, long nowEpochNanos) {
            long[] counts = distribution.counts();
            long nanos = distribution.totalNanos();
            List<Long> newCounts = new ArrayList<>(counts.length);
            for (int i = 0; i < counts.length; i++) {
                newCounts.add(counts[i] - exportedCounts[i]);
            }
            HistogramPointData point = HistogramPointData.create(
                    startEpochNanos,
                    nowEpochNanos,
                    attributes,
                    (nanos - exportedNanos) / 1e9,
                    false,
                    0,
                    false,
                    0,
                    boundsSeconds,
                    newCounts);
            if (temporality == AggregationTemporality.DELTA) {
                exportedCounts = counts;
                exportedNanos = nanos;
                startEpochNanos = nowEpochNanos;
            }
            return point;
        }
    }

    DistributionProducer(InstrumentationScopeInfo scope, AggregationTemporality temporality) {
        this.scope = scope;
        this.temporality = temporality;
    }

    synchronized void add(InstrumentSeries series, Attributes attributes) {
        sources.add(new Source(series, attributes, clock.now()));
    }

    @Override
    public synchronized Collection<MetricData> produce(Resource resource) {
        long now = clock.now();
        Map<Instrument, List<HistogramPointData>> points = new LinkedHashMap<>();
        for (Source source : sources) {
            points.computeIfAbsent(source.series.instrument(), absent -> new ArrayList<>())
                    .add(source.read(temporality, now));
        }
        List<MetricData> produced = new ArrayList<>();
        points.forEach((instrument, read) ->
                produced.add(new Histogram(resource, scope, instrument, HistogramData.create(temporality, read))));
        return produced;
    }

    private record Histogram(
            Resource resource, InstrumentationScopeInfo scope, Instrument instrument, HistogramData data)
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
            return Objects.requireNonNull(instrument.otelName());
        }

        @Override
        public String getDescription() {
            return instrument.description();
        }

        @Override
        public String getUnit() {
            return instrument.unit();
        }

        @Override
        public MetricDataType getType() {
            return MetricDataType.HISTOGRAM;
        }

        @Override
        public Data<?> getData() {
            return data;
        }
    }
}
