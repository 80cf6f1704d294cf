/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.metrics.ApplicationDropReason;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.telemetry.ClientTelemetryContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends the pushes of an unusual client and a healthy client through the whole reporter to a strict backend. */
@Tag("extended")
class UnusualClientsTest {
    private static final RecordedPush PRODUCER = new RecordedPush("java-4.4.0-producer-1");
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();
    private static final String SENT = "org.apache.kafka.producer.record.send.total";

    private final long now = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    private final Queue<ReceivedPoint> points = new ConcurrentLinkedQueue<>();
    private final ClientTelemetryReporter reporter = new ClientTelemetryReporter();
    private OtlpReceiver receiver;

    private record Context(AuthorizableRequestContext authorizableRequestContext, int pushIntervalMs)
            implements ClientTelemetryContext {}

    @BeforeEach
    void start() throws IOException {
        receiver = OtlpReceiver.start(request -> points.addAll(request.points()));
        reporter.configure(Map.of(
                "otel.exporter.otlp.protocol", "http/protobuf",
                "otel.exporter.otlp.endpoint", receiver.httpEndpoint().toString(),
                "client.telemetry.applications.interval.ms", "1000",
                "client.telemetry.batch.linger.ms", "0"));
        reporter.contextChange(
                new KafkaMetricsContext("kafka.server", Map.of("kafka.cluster.id", "c", "kafka.node.id", "1")));
    }

    @AfterEach
    void stop() {
        reporter.close();
        receiver.close();
    }

    @Test
    void aProducerThatIsTwoDaysOldStartsWithABaseline() {
        sendBesideAHealthyClient(PRODUCER.push(now - 48 * 60 * MINUTE, now));

        assertThat(values("odd", SENT)).hasSize(1).doesNotContain(0.0);
        assertThat(values("odd", "kafka.application." + SENT)).allMatch(value -> value == 0);
        assertThat(reporter.metrics().applicationPointsDropped().total(ApplicationDropReason.BASELINE))
                .isPositive();
    }

    @Test
    void theFirstDeltaAfterAnOutageOfTwelveMinutesIsCounted() {
        sendBesideAHealthyClient(PRODUCER.push(now - 12 * MINUTE, now));

        assertThat(values("odd", SENT)).isEqualTo(values("healthy", SENT));
        await().until(() -> values("odd", "kafka.application." + SENT).containsAll(values("healthy", SENT)));
    }

    @Test
    void aClockThatIsFifteenMinutesAheadDoesNotMatter() {
        sendBesideAHealthyClient(PRODUCER.push(now + 14 * MINUTE, now + 15 * MINUTE));

        assertThat(values("odd", SENT)).isEqualTo(values("healthy", SENT));
    }

    @Test
    void aKeyWithoutALetterOrDigitDropsOnlyItsPoint() throws IOException {
        Metric.Builder metric = Metric.newBuilder().setName("org.apache.kafka.orders");
        metric.getGaugeBuilder()
                .addDataPointsBuilder()
                .setTimeUnixNano(now)
                .setAsInt(1)
                .addAttributesBuilder()
                .setKey("地区");

        sendBesideAHealthyClient(producerWith(metric));

        assertThat(values("odd", SENT)).isEqualTo(values("healthy", SENT));
    }

    @Test
    void aDuplicateKeyDropsOnlyItsPoint() throws IOException {
        Metric.Builder metric = Metric.newBuilder().setName("org.apache.kafka.orders");
        metric.getGaugeBuilder()
                .addDataPointsBuilder()
                .setTimeUnixNano(now)
                .setAsInt(1)
                .addAttributes(KeyValue.newBuilder().setKey("shop"))
                .addAttributes(KeyValue.newBuilder().setKey("shop"));

        sendBesideAHealthyClient(producerWith(metric));

        assertThat(values("odd", SENT)).isEqualTo(values("healthy", SENT));
    }

    @Test
    void aDeltaHistogramDropsOnlyItsPoint() throws IOException {
        Metric.Builder metric = Metric.newBuilder().setName("org.apache.kafka.latency");
        metric.getHistogramBuilder()
                .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
                .addDataPointsBuilder()
                .setTimeUnixNano(now)
                .setCount(1);

        sendBesideAHealthyClient(producerWith(metric));

        assertThat(values("odd", SENT)).isEqualTo(values("healthy", SENT));
    }

    private byte[] producerWith(Metric.Builder metric) throws IOException {
        MetricsData.Builder data = MetricsData.parseFrom(PRODUCER.push(now - MINUTE, now)).toBuilder();
        data.addResourceMetricsBuilder().addScopeMetricsBuilder().addMetrics(metric);
        return data.build().toByteArray();
    }

    private void sendBesideAHealthyClient(byte[] payload) {
        send("odd", payload);
        send("healthy", PRODUCER.push(now - MINUTE, now));
        await().until(() -> receiver.firstRejection().isPresent()
                || (!values("odd", SENT).isEmpty()
                        && values("healthy", "kafka.application." + SENT).stream()
                                .anyMatch(value -> value > 0)));
        assertThat(receiver.firstRejection()).isEmpty();
        assertThat(values("healthy", SENT)).hasSize(2);
    }

    private void send(String clientId, byte[] payload) {
        Context context =
                new Context(RequestClientTest.context(clientId, "192.0.2.1", 5000, "alice", "java", "4.4.0"), 60_000);
        reporter.clientTelemetryExporter().exportMetrics(context, Push.of(Uuid.randomUuid(), payload));
    }

    private List<Double> values(String application, String name) {
        return points.stream()
                .filter(point -> point.name().equals(name))
                .filter(point -> application.equals(point.resource().get("client_application")))
                .map(ReceivedPoint::value)
                .toList();
    }
}
