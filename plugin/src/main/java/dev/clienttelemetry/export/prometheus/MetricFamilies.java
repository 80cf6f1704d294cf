/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.prometheus;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.RateLimitedLog;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.metrics.data.DoublePointData;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramBuckets;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramPointData;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.PointData;
import io.opentelemetry.sdk.resources.Resource;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.NativeHistogramBuckets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Builds Prometheus' metric families from cumulative OpenTelemetry metrics of many resources. Each family exists once, with the
 * points of all resources. A family's type is that of its first metric; a metric of another type, and a second point with the
 * same labels, would make the whole scrape invalid and are left out with a warning. Not thread-safe.
 */
final class MetricFamilies {
    private enum Type {
        COUNTER,
        GAUGE,
        HISTOGRAM
    }

    private final RateLimitedLog log;
    private final Map<String, Family> families = new HashMap<>();
    private final List<InfoDataPointSnapshot> targets = new ArrayList<>();
    /** Labels of the resource that was converted last: the metrics of a resource follow one another. */
    private Resource resource;

    private Map<String, String> resourceLabels = Map.of();

    private static final class Family {
        private final String name;
        private final Type type;
        private final String help;
        private final Map<Labels, DataPointSnapshot> points = new LinkedHashMap<>();

        Family(String name, Type type, String help) {
            this.name = name;
            this.type = type;
            this.help = help;
        }

        @SuppressWarnings("unchecked")
        MetricSnapshot snapshot() {
            MetricMetadata metadata = new MetricMetadata(name, help.isEmpty() ? name : help);
            Collection<? extends DataPointSnapshot> all = points.values();
            return switch (type) {
                case COUNTER -> new CounterSnapshot(metadata, (Collection<CounterDataPointSnapshot>) all);
                case GAUGE -> new GaugeSnapshot(metadata, (Collection<GaugeDataPointSnapshot>) all);
                case HISTOGRAM -> new HistogramSnapshot(metadata, (Collection<HistogramDataPointSnapshot>) all);
            };
        }
    }

    MetricFamilies(RateLimitedLog log) {
        this.log = log;
    }

    /** Adds {@code target_info} with the attributes of a resource, as OpenTelemetry defines it. */
    void addTarget(Resource target) {
        targets.add(new InfoDataPointSnapshot(labels(labelsOf(target.getAttributes(), key -> false))));
    }

    /** Adds metrics whose resource is described by {@link #addTarget}. */
    void add(Collection<MetricData> metrics) {
        metrics.forEach(metric -> add(metric, Map.of()));
    }

    /** Adds metrics whose resource attributes, without {@code service.*}, become labels of each series. */
    void addWithResourceLabels(Collection<MetricData> metrics) {
        for (MetricData metric : metrics) {
            if (metric.getResource() != resource) {
                resource = metric.getResource();
                resourceLabels = labelsOf(resource.getAttributes(), MetricFamilies::isIdentity);
            }
            add(metric, resourceLabels);
        }
    }

    /** Who sends is known from the target: Prometheus has {@code job} and {@code instance} for it. */
    private static boolean isIdentity(String key) {
        return key.startsWith("service.") || key.startsWith("telemetry.");
    }

    private void add(MetricData metric, Map<String, String> labels) {
        try {
            switch (metric.getType()) {
                case LONG_GAUGE ->
                    add(metric, Type.GAUGE, metric.getLongGaugeData().getPoints(), labels);
                case DOUBLE_GAUGE ->
                    add(metric, Type.GAUGE, metric.getDoubleGaugeData().getPoints(), labels);
                case LONG_SUM ->
                    add(
                            metric,
                            metric.getLongSumData().isMonotonic() ? Type.COUNTER : Type.GAUGE,
                            metric.getLongSumData().getPoints(),
                            labels);
                case DOUBLE_SUM ->
                    add(
                            metric,
                            metric.getDoubleSumData().isMonotonic() ? Type.COUNTER : Type.GAUGE,
                            metric.getDoubleSumData().getPoints(),
                            labels);
                case HISTOGRAM ->
                    add(metric, Type.HISTOGRAM, metric.getHistogramData().getPoints(), labels);
                case EXPONENTIAL_HISTOGRAM ->
                    add(
                            metric,
                            Type.HISTOGRAM,
                            metric.getExponentialHistogramData().getPoints(),
                            labels);
                case SUMMARY -> {}
            }
        } catch (IllegalArgumentException invalid) {
            // One metric that the library refuses must not cost the scrape.
            log.error("A metric is left out of scrapes because it cannot be written for Prometheus", invalid);
        }
    }

    private void add(MetricData metric, Type type, Collection<? extends PointData> points, Map<String, String> labels) {
        String name = PrometheusNames.metric(
                metric.getName(), metric.getUnit(), type == Type.COUNTER, type == Type.GAUGE && isGauge(metric));
        // A counter's name ends with _total in text and does not in OpenMetrics' metadata.
        String unique = name.endsWith("_total") ? name.substring(0, name.length() - "_total".length()) : name;
        Family family = families.computeIfAbsent(unique, absent -> new Family(name, type, metric.getDescription()));
        if (family.type != type || !family.name.equals(name)) {
            log.warn(
                    "type",
                    () -> "The metric " + Quoted.text(metric.getName()) + " is left out of scrapes: it is a " + type
                            + ", and there is the " + family.type + ' ' + family.name);
            return;
        }
        for (PointData point : points) {
            Labels all = labels(labels, point.getAttributes());
            if (family.points.putIfAbsent(all, point(point, type, all)) != null) {
                log.warn(
                        "duplicate",
                        () -> "A point of the metric " + Quoted.text(metric.getName())
                                + " is left out of scrapes: there is another one with the same labels");
            }
        }
    }

    private static boolean isGauge(MetricData metric) {
        return switch (metric.getType()) {
            case LONG_GAUGE, DOUBLE_GAUGE -> true;
            default -> false;
        };
    }

    private static DataPointSnapshot point(PointData point, Type type, Labels labels) {
        long createdMillis = TimeUnit.NANOSECONDS.toMillis(point.getStartEpochNanos());
        if (point instanceof HistogramPointData histogram) {
            return histogram(histogram, labels, createdMillis);
        }
        if (point instanceof ExponentialHistogramPointData histogram) {
            return exponentialHistogram(histogram, labels, createdMillis);
        }
        double value = point instanceof LongPointData number ? number.getValue() : ((DoublePointData) point).getValue();
        return type == Type.COUNTER
                ? new CounterDataPointSnapshot(value, labels, null, createdMillis)
                : new GaugeDataPointSnapshot(value, labels, null);
    }

    private static DataPointSnapshot histogram(HistogramPointData histogram, Labels labels, long createdMillis) {
        List<Double> bounds = new ArrayList<>(histogram.getBoundaries());
        bounds.add(Double.POSITIVE_INFINITY);
        return new HistogramDataPointSnapshot(
                ClassicHistogramBuckets.of(bounds, histogram.getCounts()),
                histogram.getSum(),
                labels,
                Exemplars.EMPTY,
                createdMillis);
    }

    private static DataPointSnapshot exponentialHistogram(
            ExponentialHistogramPointData histogram, Labels labels, long createdMillis) {
        return new HistogramDataPointSnapshot(
                ClassicBuckets.of(histogram),
                histogram.getScale(),
                histogram.getZeroCount(),
                0,
                nativeBuckets(histogram.getPositiveBuckets()),
                nativeBuckets(histogram.getNegativeBuckets()),
                histogram.getSum(),
                labels,
                Exemplars.EMPTY,
                createdMillis);
    }

    /** Prometheus numbers a bucket by its upper bound, OpenTelemetry by its lower one. */
    private static NativeHistogramBuckets nativeBuckets(ExponentialHistogramBuckets buckets) {
        NativeHistogramBuckets.Builder numbered = NativeHistogramBuckets.builder();
        int index = buckets.getOffset() + 1;
        for (long count : buckets.getBucketCounts()) {
            if (count != 0) {
                numbered.bucket(index, count);
            }
            index++;
        }
        return numbered.build();
    }

    /** Returns labels by their names; the values of keys that become one name are joined in the order of the keys. */
    private static Map<String, String> labelsOf(Attributes attributes, Predicate<String> excluded) {
        Map<String, String> byKey = new TreeMap<>();
        attributes.forEach((key, value) -> {
            if (!key.getKey().isEmpty() && !excluded.test(key.getKey())) {
                byKey.put(key.getKey(), value.toString());
            }
        });
        Map<String, String> labels = new TreeMap<>();
        byKey.forEach((key, value) ->
                labels.merge(PrometheusNames.label(key), value, (first, second) -> first + ';' + second));
        return labels;
    }

    private static Labels labels(Map<String, String> named) {
        return Labels.of(named.keySet().toArray(new String[0]), named.values().toArray(new String[0]));
    }

    /** Labels of the resource win over attributes of a point, which may be a client's. */
    private static Labels labels(Map<String, String> resourceLabels, Attributes attributes) {
        Map<String, String> named = labelsOf(attributes, key -> false);
        named.putAll(resourceLabels);
        return labels(named);
    }

    /** Returns everything that was added. */
    MetricSnapshots snapshots() {
        List<MetricSnapshot> snapshots = new ArrayList<>(families.size() + 1);
        families.values().forEach(family -> snapshots.add(family.snapshot()));
        if (!targets.isEmpty()) {
            snapshots.add(new InfoSnapshot(new MetricMetadata("target", "Target metadata"), targets));
        }
        return new MetricSnapshots(snapshots);
    }
}
