/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static dev.clienttelemetry.pipeline.StallingPipeline.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.export.queue.MetricsSnapshot;
import dev.clienttelemetry.memory.Heap;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.metrics.Instrument;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** G1 gives an array of slightly more than 512 KiB a whole region of 1 MiB. The budgets must count that region. */
@Tag("extended")
class LargeArraysTest {
    private static final int INSTANCES = 16;
    private static final int WORKING_BYTES = 2 << 20;

    private final StallingPipeline pipeline = new StallingPipeline(
            Map.of(
                    "client.telemetry.state.max.bytes", String.valueOf(64 << 20),
                    "client.telemetry.buffer.max.bytes", String.valueOf(64 << 20)),
            delivered -> {});
    private long idleHeap;

    @BeforeEach
    void measureTheIdlePipeline() {
        push(0, counters(1));
        pipeline.drain();
        idleHeap = Heap.retainedBytes();
    }

    @AfterEach
    void close() {
        pipeline.close();
    }

    @Test
    void unconvertedPushesAreCounted() {
        pipeline.stallWorkers();

        pushFromEachInstance(gaugesAboveHalfARegion());

        assertRetainsAtMostTheCountedBytes();
    }

    @Test
    void convertedPushesAreCountedWhileTheBackendIsDown() {
        pipeline.stallBackend();

        pushFromEachInstance(gaugesAboveHalfARegion());
        // An instance's pushes are converted in order, so these empty pushes are counted last.
        pushFromEachInstance(counters(0));
        await().pollInterval(Duration.ofMillis(2))
                .until(() -> pipeline.shown.value(Instrument.PUSHES_EMPTY) == INSTANCES);

        assertRetainsAtMostTheCountedBytes();
    }

    /** The numbers of series are close enough that one of the tables is wasteful, whatever the size of a row. */
    @ParameterizedTest
    @ValueSource(ints = {6_000, 8_200, 11_000})
    void seriesTablesAreCounted(int series) {
        pushFromEachInstance(counters(series));
        pipeline.drain();

        assertRetainsAtMostTheCountedBytes();
    }

    @Test
    void applicationMetricsAreCounted() {
        Owner owner = new Owner("User:mallory", "");
        List<MetricsSnapshot> snapshots = IntStream.range(0, INSTANCES)
                .mapToObj(i ->
                        new MetricsSnapshot(ExportItem.Kind.APPLICATION_METRICS, i, owner, new byte[530_000], 1, 0, 0))
                .toList();

        assertThat(Heap.retainedBytes() - idleHeap)
                .isLessThan(snapshots.stream().mapToLong(ExportItem::cost).sum() + WORKING_BYTES);
    }

    private void assertRetainsAtMostTheCountedBytes() {
        long retained = Heap.retainedBytes() - idleHeap;
        long counted = pipeline.shown.value(Instrument.BUFFER_BYTES) + pipeline.shown.value(Instrument.STATE_BYTES);

        assertThat(counted).isGreaterThan(2 * WORKING_BYTES);
        assertThat(retained).isLessThan(counted + WORKING_BYTES);
    }

    private void pushFromEachInstance(Metric.Builder metric) {
        IntStream.rangeClosed(1, INSTANCES).forEach(instance -> push(instance, metric));
    }

    private void push(int instance, Metric.Builder metric) {
        MetricsData.Builder data = MetricsData.newBuilder();
        data.addResourceMetricsBuilder().addScopeMetricsBuilder().addMetrics(metric.setName("org.apache.kafka.large"));
        pipeline.push(
                new Uuid(1, instance),
                client("mallory", "192.0.2.1", "app"),
                false,
                data.build().toByteArray());
    }

    private static Metric.Builder gaugesAboveHalfARegion() {
        Metric.Builder metric = Metric.newBuilder();
        metric.getGaugeBuilder().addAllDataPoints(points(540, "x".repeat(960)));
        return metric;
    }

    private static Metric.Builder counters(int series) {
        Metric.Builder metric = Metric.newBuilder();
        metric.getSumBuilder()
                .setIsMonotonic(true)
                .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
                .addAllDataPoints(points(series, ""));
        return metric;
    }

    private static List<NumberDataPoint> points(int count, String padding) {
        long now = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        return IntStream.range(0, count)
                .mapToObj(i -> {
                    NumberDataPoint.Builder point = NumberDataPoint.newBuilder()
                            .setStartTimeUnixNano(now - TimeUnit.MINUTES.toNanos(1))
                            .setTimeUnixNano(now)
                            .setAsInt(1);
                    point.addAttributesBuilder()
                            .setKey("k")
                            .setValue(AnyValue.newBuilder().setStringValue(i + padding));
                    return point.build();
                })
                .toList();
    }
}
