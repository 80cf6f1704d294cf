/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.exporter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.gateway.protocol.PushedMetrics;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** The gateway has application metrics by the same configuration as a broker. */
class ApplicationMetricsTest {
    @Test
    void instancesOfAnApplicationAreAddedUp() throws Exception {
        Queue<ReceivedPoint> points = new ConcurrentLinkedQueue<>();
        try (OtlpReceiver receiver = OtlpReceiver.start(request -> points.addAll(request.points()))) {
            try (TelemetryPlugin plugin = TelemetryPlugin.start(
                    Map.of(
                            "otel.exporter.otlp.endpoint",
                                    receiver.grpcEndpoint().toString(),
                            "client.telemetry.applications.interval.ms", "100",
                            "client.telemetry.applications.metrics", "c",
                            "client.telemetry.instances.export", "none"),
                    "7",
                    "cluster")) {
                for (int instance = 1; instance <= 3; instance++) {
                    plugin.export(new PushedMetrics(
                            Uuid.randomUuid(), Client.of("orders", "librdkafka", "2.15.0"), false, push()));
                }
                await().atMost(Duration.ofMinutes(1)).until(() -> points.stream()
                        .anyMatch(point -> point.name().equals("kafka.application.c.total") && point.value() == 15));
            }
        }

        assertThat(points)
                .filteredOn(point -> point.name().startsWith("kafka.application."))
                .allSatisfy(point -> assertThat(point.resource())
                        .containsOnly(
                                Map.entry("client_application", "orders"),
                                Map.entry("cluster_id", "cluster"),
                                Map.entry("broker_id", "7"),
                                Map.entry("service.name", "orders"),
                                Map.entry("service.instance.id", "orders//cluster/7")));
        assertThat(points).noneMatch(point -> point.name().equals("c"));
    }

    private static byte[] push() {
        Sum sum = Sum.newBuilder()
                .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
                .setIsMonotonic(true)
                .addDataPoints(
                        NumberDataPoint.newBuilder().setTimeUnixNano(2_000_000).setAsInt(5))
                .build();
        return MetricsData.newBuilder()
                .addResourceMetrics(ResourceMetrics.newBuilder()
                        .addScopeMetrics(ScopeMetrics.newBuilder()
                                .addMetrics(Metric.newBuilder().setName("c").setSum(sum))))
                .build()
                .toByteArray();
    }
}
