/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.testing.client.RecordedPush;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Converts recorded pushes of real clients. */
class RealPushesTest {
    private final long now = System.nanoTime();
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final Client client = new Client(
            "demo-consumer",
            "apache-kafka-java",
            "4.4.0",
            "127.0.0.1",
            "41234",
            "User:ANONYMOUS",
            "PLAIN",
            "PLAINTEXT");
    private final ClientInstance instance = Unrestricted.instances(() -> 0).pushed(1, 2, client, 0, false);
    private final PayloadConverter converter = new PayloadConverter(
            new ConversionSettings(
                    EnumSet.range(Label.CLIENT_INSTANCE_ID, Label.BROKER_ID),
                    Map.of(),
                    "client_id",
                    "1",
                    null,
                    Temporality.CUMULATIVE,
                    true,
                    Unrestricted.EXCLUSION,
                    ApplicationRules.BUILT_IN),
            metrics,
            new Timestamps(HostClock.system()));

    @Test
    void aConsumersSteadyPushShrinksToLittleMoreThanAThird() throws Exception {
        List<byte[]> pushes = RecordedPush.current("java-4.4.0-consumer-1", "java-4.4.0-consumer-2");
        converter.convert(instance, client, pushes.get(0), now);
        byte[] payload = pushes.get(1);
        ConvertedPush push = converter.convert(instance, client, payload, now);

        assertThat(push.bytes().length).isLessThanOrEqualTo(payload.length * 36 / 100);
        assertThat(push.points()).isEqualTo(140 - 12);
        assertThat(PushConverter.series(instance)).isEqualTo(41);
        assertThat(metrics.sequenceRestarts().total()).isZero();
        assertSumsAreCumulative(push);
    }

    @Test
    void aProducersSteadyPushShrinksByAQuarter() throws Exception {
        List<byte[]> pushes = RecordedPush.current("java-4.4.0-producer-1", "java-4.4.0-producer-2");
        converter.convert(instance, client, pushes.get(0), now);
        byte[] payload = pushes.get(1);
        ConvertedPush push = converter.convert(instance, client, payload, now);

        assertThat(push.bytes().length).isLessThanOrEqualTo(payload.length * 72 / 100);
        assertThat(metrics.sequenceRestarts().total()).isZero();
        assertSumsAreCumulative(push);
    }

    @Test
    void aPushWithNothingToMergeBecomesCumulativeWithoutModifyingThePayload() throws Exception {
        // Some points of this push are dropped, which does not affect later pushes.
        ClientInstance other = Unrestricted.instances(() -> 0).pushed(1, 3, client, 0, false);
        converter.convert(
                other, client, RecordedPush.current("java-4.4.0-consumer-1").get(0), now);
        MetricsData first = MetricsData.parseFrom(
                RecordedPush.current("librdkafka-2.15-producer-1").get(0));
        converter.convert(instance, client, first.toByteArray(), now);
        byte[] payload = later(first).toByteArray();
        ConvertedPush push = converter.convert(instance, client, payload, now);

        assertThat(payload).isEqualTo(later(first).toByteArray());
        assertThat(push.points()).isEqualTo(10);
        assertSumsAreCumulative(push);
        assertThat(sums(MetricsData.parseFrom(push.bytes()))).isEqualTo(sums(twoIntervals(first)));
    }

    @Test
    void franzGosCountersIncreaseByWhatTheClientCounted() throws Exception {
        Increase orders = new Increase("my.app.orders.total");
        Increase connections = new Increase("org.apache.kafka.producer.connection.creation.total");
        for (byte[] payload : RecordedPush.current("franz-go-user-1", "franz-go-user-2", "franz-go-user-3")) {
            ConvertedPush push = converter.convert(instance, client, payload, now);
            MetricsData data = MetricsData.parseFrom(push.bytes());
            orders.add(data);
            connections.add(data);
        }

        assertThat(orders.total()).isEqualTo(40 + 54 + 26);
        assertThat(connections.total()).isEqualTo(1);
        assertThat(metrics.sequenceRestarts().total()).isZero();
    }

    private static List<Sum> sums(MetricsData push) {
        return push.getResourceMetrics(0).getScopeMetricsList().stream()
                .flatMap(scope -> scope.getMetricsList().stream())
                .filter(Metric::hasSum)
                .map(Metric::getSum)
                .map(RealPushesTest::withoutTimes)
                .toList();
    }

    private static Sum withoutTimes(Sum sum) {
        Sum.Builder result = sum.toBuilder();
        result.getDataPointsBuilderList()
                .forEach(point -> point.clearStartTimeUnixNano().clearTimeUnixNano());
        return result.build();
    }

    /** Returns the combination of a push and {@link #later}, which has twice the delta. */
    private static MetricsData twoIntervals(MetricsData push) {
        MetricsData.Builder both = push.toBuilder();
        for (ScopeMetrics.Builder scope : both.getResourceMetricsBuilder(0).getScopeMetricsBuilderList()) {
            for (Metric.Builder metric : scope.getMetricsBuilderList()) {
                if (metric.hasSum()) {
                    metric.getSumBuilder()
                            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
                    for (NumberDataPoint.Builder point : metric.getSumBuilder().getDataPointsBuilderList()) {
                        if (point.hasAsInt()) {
                            point.setAsInt(2 * point.getAsInt());
                        } else {
                            point.setAsDouble(2 * point.getAsDouble());
                        }
                    }
                }
            }
        }
        return both.build();
    }

    /** Returns the push of the next interval. */
    private static MetricsData later(MetricsData push) {
        MetricsData.Builder later = push.toBuilder();
        for (ScopeMetrics.Builder scope : later.getResourceMetricsBuilder(0).getScopeMetricsBuilderList()) {
            for (Metric.Builder metric : scope.getMetricsBuilderList()) {
                for (NumberDataPoint.Builder point : metric.hasSum()
                        ? metric.getSumBuilder().getDataPointsBuilderList()
                        : metric.getGaugeBuilder().getDataPointsBuilderList()) {
                    long end = point.getTimeUnixNano();
                    point.setStartTimeUnixNano(end).setTimeUnixNano(end + 1_000_000_000);
                }
            }
        }
        return later.build();
    }

    private static void assertSumsAreCumulative(ConvertedPush push) throws Exception {
        MetricsData data = MetricsData.parseFrom(push.bytes());
        assertThat(data.getResourceMetricsCount()).isEqualTo(1);
        assertThat(data.getResourceMetrics(0).getScopeMetricsCount()).isEqualTo(1);
        assertThat(data.getResourceMetrics(0).getScopeMetrics(0).getMetricsList())
                .filteredOn(Metric::hasSum)
                .isNotEmpty()
                .allSatisfy(metric -> assertThat(metric.getSum().getAggregationTemporality())
                        .isEqualTo(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE));
    }
}
