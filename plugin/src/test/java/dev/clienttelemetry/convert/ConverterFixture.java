/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.otlp.PushCheck;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A converter for one client with a manual clock. The official classes encode its input and decode its output. */
final class ConverterFixture {
    static final long MS = 1_000_000;
    /** The initial time of the clock in milliseconds, and so the timestamp of the first push. */
    static final long NOW = 77_000;

    final TelemetryMetrics metrics = new TelemetryMetrics();
    final ClientInstances instances = Unrestricted.instances(() -> this.nanos);
    final Client client = new Client(
            "orders", "apache-kafka-java", "4.4.0", "192.0.2.7", "41234", "User:alice", "EXTERNAL", "SASL_SSL");
    ClientInstance instance = instances.pushed(1, 2, client, 0, false);

    Set<Label> labels = EnumSet.noneOf(Label.class);
    String serviceName = "client_id";
    Temporality temporality = Temporality.CUMULATIVE;
    boolean dropNanGauges = true;
    Exclusion exclusion = Unrestricted.EXCLUSION;
    long nanos = NOW * MS;
    /** How far the broker's wall clock is ahead of {@link #nanos}. */
    long clockErrorNanos;

    private Timestamps timestamps;
    private PayloadConverter converter;
    private ConvertedPush previous;
    private byte[] previousBytes;

    /** Starts the plugin at the time 0. */
    ConverterFixture() {
        long now = nanos;
        nanos = 0;
        timestamps = timestamps(() -> nanos + clockErrorNanos, () -> nanos);
        nanos = now;
    }

    PayloadConverter converter() {
        if (converter == null) {
            converter = new PayloadConverter(
                    new ConversionSettings(
                            labels,
                            Map.of(),
                            serviceName,
                            "3",
                            "cluster-1",
                            temporality,
                            dropNanGauges,
                            exclusion,
                            ApplicationRules.BUILT_IN),
                    metrics,
                    timestamps);
        }
        return converter;
    }

    /** Returns timestamps with a fixed hash, so that the instances of a test share a slot either always or never. */
    static Timestamps timestamps(LongSupplier epochNanos, LongSupplier nanoClock) {
        return new Timestamps(new HostClock(() -> epochNanos.getAsLong() / MS, nanoClock), new Random(1));
    }

    long series() {
        return PushConverter.series(instances);
    }

    /** Restarts the plugin, which loses all state. */
    void restart() {
        instances.forEach(converter()::forget);
        instances.forEach(known -> known.previousPush().setExportedEpochMillis(0));
        timestamps = timestamps(() -> nanos + clockErrorNanos, () -> nanos);
        converter = null;
    }

    /** Continues as another client instance, which may repeat earlier times. */
    void newInstance() {
        instance = instances.pushed(1, instance.idLeastSignificantBits() + 1, client, 0, false);
    }

    void pass(long time, TimeUnit unit) {
        nanos += unit.toNanos(time);
    }

    MetricsData convert(byte[] payload) {
        return convert(instance, client, payload);
    }

    MetricsData convert(MetricsData push) {
        return convert(instance, client, push.toByteArray());
    }

    MetricsData convert(ClientInstance from, Client client, byte[] payload) {
        try {
            PushCheck.check(payload, payload.length);
            ConvertedPush push = converter().convert(from, client, payload.clone(), nanos);
            if (previous != null && !java.util.Arrays.equals(previousBytes, previous.bytes())) {
                throw new AssertionError("What waits to be sent was changed");
            }
            previous = push;
            previousBytes = push.bytes();
            PushCheck.check(push.bytes(), push.bytes().length);
            MetricsData data = MetricsData.parseFrom(push.bytes());
            if (points(data) != push.points()) {
                throw new AssertionError("Has " + points(data) + " points, not " + push.points());
            }
            return data;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static int points(MetricsData data) {
        int points = 0;
        for (Metric metric : metrics(data)) {
            points += metric.getGauge().getDataPointsCount()
                    + metric.getSum().getDataPointsCount()
                    + metric.getHistogram().getDataPointsCount()
                    + metric.getExponentialHistogram().getDataPointsCount()
                    + metric.getSummary().getDataPointsCount();
        }
        return points;
    }

    static List<Metric> metrics(MetricsData data) {
        List<Metric> metrics = new ArrayList<>();
        for (ResourceMetrics resource : data.getResourceMetricsList()) {
            for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                metrics.addAll(scope.getMetricsList());
            }
        }
        return metrics;
    }

    /** Returns the number points of all metrics as "start-time:value", times in milliseconds. */
    static List<String> sums(MetricsData data) {
        List<String> points = new ArrayList<>();
        for (Metric metric : metrics(data)) {
            for (NumberDataPoint point : metric.getSum().getDataPointsList()) {
                points.add(text(point));
            }
        }
        return points;
    }

    /** Returns the values of the points of all sums. A new sequence shows as a zero before its total. */
    static List<String> totals(MetricsData data) {
        return sums(data).stream()
                .map(point -> point.substring(point.indexOf(':') + 1))
                .toList();
    }

    private static String text(NumberDataPoint point) {
        String value = point.hasAsDouble() ? String.valueOf(point.getAsDouble()) : String.valueOf(point.getAsInt());
        return point.getStartTimeUnixNano() / MS + "-" + point.getTimeUnixNano() / MS + ":" + value;
    }

    /** A point of the interval between two times in milliseconds. */
    static NumberDataPoint.Builder point(long startMs, long timeMs) {
        return NumberDataPoint.newBuilder().setStartTimeUnixNano(startMs * MS).setTimeUnixNano(timeMs * MS);
    }

    static NumberDataPoint delta(long startMs, long timeMs, double value) {
        return point(startMs, timeMs).setAsDouble(value).build();
    }

    static NumberDataPoint delta(long startMs, long timeMs, long value) {
        return point(startMs, timeMs).setAsInt(value).build();
    }

    static KeyValue attribute(String key, String value) {
        return KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setStringValue(value))
                .build();
    }

    static Metric counter(String name, NumberDataPoint... points) {
        return sum(name, true, AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA, points);
    }

    static Metric sum(String name, boolean monotonic, AggregationTemporality temporality, NumberDataPoint... points) {
        return Metric.newBuilder()
                .setName(name)
                .setSum(Sum.newBuilder()
                        .addAllDataPoints(List.of(points))
                        .setAggregationTemporality(temporality)
                        .setIsMonotonic(monotonic))
                .build();
    }

    static Metric gauge(String name, NumberDataPoint... points) {
        return Metric.newBuilder()
                .setName(name)
                .setGauge(Gauge.newBuilder().addAllDataPoints(List.of(points)))
                .build();
    }

    static MetricsData push(Metric... metrics) {
        return push(resource(), metrics);
    }

    static Resource resource(KeyValue... attributes) {
        return Resource.newBuilder().addAllAttributes(List.of(attributes)).build();
    }

    static MetricsData push(Resource resource, Metric... metrics) {
        return MetricsData.newBuilder()
                .addResourceMetrics(ResourceMetrics.newBuilder()
                        .setResource(resource)
                        .addScopeMetrics(ScopeMetrics.newBuilder().addAllMetrics(List.of(metrics))))
                .build();
    }
}
