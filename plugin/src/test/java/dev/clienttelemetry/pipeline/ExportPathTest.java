/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.export.otlp.OtlpExporter;
import dev.clienttelemetry.export.topic.MockTopic;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.Answer;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the export of pushes, application metrics and the plugin's own metrics to a real OTLP receiver and to the
 * topic.
 */
@Tag("extended")
class ExportPathTest {
    private static final String COUNTER = "org.apache.kafka.producer.record.send.total";
    private static final String GAUGE = "org.apache.kafka.producer.request.latency.avg";
    private static final String APPLICATION = "kafka.application.";
    private static final String OWN = "client_telemetry.push.received";
    private static final Answer UNAVAILABLE = new Answer.Http(503, Map.of(), "");

    private final Map<String, String> settings = new HashMap<>();
    private final Queue<ReceivedPoint> accepted = new ConcurrentLinkedQueue<>();
    private final Set<ReceivedPoint> failedOnce = ConcurrentHashMap.newKeySet();
    private volatile Function<List<ReceivedPoint>, Answer> backend = points -> Answer.ACCEPT;
    private OtlpReceiver receiver;
    private MockTopic topic;
    private Pipeline pipeline;
    private long millis = System.currentTimeMillis();

    @BeforeEach
    void startReceiver() throws IOException {
        receiver = OtlpReceiver.start(request -> {});
        receiver.answerWith(request -> {
            Answer answer = backend.apply(request.points());
            if (answer == Answer.ACCEPT) {
                accepted.addAll(request.points());
            }
            return answer;
        });
        settings.put("otel.exporter.otlp.protocol", "http/protobuf");
        settings.put("otel.exporter.otlp.endpoint", receiver.httpEndpoint().toString());
        settings.put("otel.exporter.otlp.timeout", "1h");
        settings.put("otel.metric.export.interval", "500");
        settings.put("client.telemetry.applications.interval.ms", "500");
        settings.put("client.telemetry.batch.linger.ms", "10");
    }

    @AfterEach
    void stop() {
        backend = points -> Answer.ACCEPT;
        pipeline.close();
        receiver.close();
    }

    @Test
    void noApplicationLosesItsGaugesToA503() {
        failOnce(point -> point.name().equals(APPLICATION + GAUGE + ".max"));
        start("7", "cluster");

        for (int application = 0; application < 100; application++) {
            push(application, 1);
        }

        await().until(() -> points(APPLICATION + GAUGE + ".max")
                        .map(ReceivedPoint::resource)
                        .distinct()
                        .count()
                == 100);
    }

    @Test
    void deltasOfAnApplicationSurviveA503InOrder() {
        settings.put("otel.exporter.otlp.metrics.temporality.preference", "delta");
        receiver.acceptDeltas();
        failOnce(point -> point.name().equals(APPLICATION + COUNTER) && point.value() == 100);
        start("7", "cluster");

        push(1, 100);
        await().until(() -> !failedOnce.isEmpty());
        push(1, 1);

        await().until(() -> points(APPLICATION + COUNTER).anyMatch(point -> point.value() == 1));
        assertThat(points(APPLICATION + COUNTER).map(ReceivedPoint::value).filter(value -> value > 0))
                .containsExactly(100.0, 1.0);
    }

    @Test
    void deltasOfOwnMetricsSurviveA503() {
        settings.put("otel.exporter.otlp.metrics.temporality.preference", "delta");
        receiver.acceptDeltas();
        failOnce(point -> point.name().equals(OWN) && point.value() > 0);
        start("7", "cluster");

        push(1, 1);

        await().until(() -> points(OWN).mapToDouble(ReceivedPoint::value).sum() == 1);
    }

    @Test
    void rejectedApplicationMetricsAreCountedAndLogged() {
        backend = points -> points.stream().anyMatch(point -> point.name().startsWith(APPLICATION))
                ? new Answer.Http(400, Map.of(), "no thanks")
                : Answer.ACCEPT;
        try (CapturedLog log = new CapturedLog()) {
            start("7", "cluster");

            push(1, 1);

            await().until(() -> points("client_telemetry.snapshot.dropped").anyMatch(point -> point.value() > 0));
            await().untilAsserted(() -> assertThat(log.lines("metrics of application"))
                    .first()
                    .asString()
                    .contains("app1x", "no thanks")
                    .containsOnlyOnce("application "));
        }
    }

    @Test
    void ownMetricsBypassAFullBufferAndHungRequests() {
        settings.put("client.telemetry.buffer.max.bytes", "1048576");
        settings.put("client.telemetry.batch.max.bytes", "65536");
        settings.put("client.telemetry.requests.in.flight.max", "1");
        backend = points ->
                points.stream().anyMatch(point -> point.name().equals(OWN)) ? Answer.ACCEPT : new Answer.Stall(false);
        start("7", "cluster");

        await().until(() -> {
            IntStream.range(0, 100).forEach(application -> push(application, 1));
            return points("client_telemetry.push.dropped")
                    .anyMatch(point -> point.value() > 0 && point.attributes().containsValue("buffer_full"));
        });
    }

    @Test
    void anIntervalThatIsLargerThanTheBufferWaitsForTheBackend() {
        settings.put("client.telemetry.buffer.max.bytes", "1048576");
        settings.put("client.telemetry.batch.max.bytes", "65536");
        settings.put("client.telemetry.requests.in.flight.max", "1");
        settings.put("client.telemetry.instances.export", "none");
        start("7", "cluster");
        for (int application = 1; application <= 1_000; application++) {
            accept(new Uuid(1, application), application + "x".repeat(200), payload(1));
            int pushed = application;
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> pipeline.metrics()
                                    .exporter("topic")
                                    .counter(Instrument.PUSHES_DELIVERED)
                                    .total()
                            > pushed - 50);
        }

        await().until(() -> points(APPLICATION + COUNTER)
                        .map(ReceivedPoint::resource)
                        .distinct()
                        .count()
                == 1_000);
        accepted.clear();
        await().until(() -> points(OWN).count() > 1);
        assertThat(points("client_telemetry.snapshot.dropped")).isNotEmpty().allMatch(point -> point.value() == 0);
    }

    @Test
    void instancesExportAppliesToOtlpOnly() {
        settings.put("client.telemetry.instances.export", "none");
        start("7", "cluster");

        push(1, 1);

        await().until(() -> pipeline.metrics()
                        .exporter("topic")
                        .counter(Instrument.PUSHES_DELIVERED)
                        .total()
                == 1);
        await().until(() -> points(APPLICATION + COUNTER).anyMatch(point -> point.value() == 1));
        await().until(() -> points("client_telemetry.push.skipped").anyMatch(point -> point.value() == 1));
        assertThat(points(COUNTER)).isEmpty();
        assertThat(topic.last().history())
                .noneMatch(record -> new String(record.value(), StandardCharsets.ISO_8859_1).contains(APPLICATION));
    }

    @Test
    void twoClustersNeverWriteTheSameSeries() {
        assertThat(resources("east", 1)).doesNotContainAnyElementsOf(resources("west", 1));
    }

    /** Prometheus identifies a resource by its service alone. Client instance ids are random, so they differ. */
    @ParameterizedTest
    @CsvSource({"east, west", ","})
    void twoClustersNeverHaveTheSameServiceInstance(String first, String second) {
        Set<Map<String, String>> both = new HashSet<>(resources(first, 1));
        both.addAll(resources(second, 2));

        assertThat(both.stream().map(resource -> resource.get("service.instance.id")))
                .hasSize(6)
                .doesNotHaveDuplicates();
    }

    /** Runs node 7 of a cluster with one client, and returns all resources that it exported. */
    private Set<Map<String, String>> resources(String cluster, long instance) {
        accepted.clear();
        start("7", cluster);
        accept(new Uuid(1, instance), "orders", payload(1));
        await().until(() -> Stream.of(COUNTER, APPLICATION + COUNTER, OWN)
                .allMatch(name -> points(name).findAny().isPresent()));
        pipeline.close();
        return accepted.stream().map(ReceivedPoint::resource).collect(Collectors.toSet());
    }

    /** Answers 503 to the first request with each matching point. */
    private void failOnce(Predicate<ReceivedPoint> matching) {
        backend = points -> failedOnce.addAll(points.stream().filter(matching).toList()) ? UNAVAILABLE : Answer.ACCEPT;
    }

    private Stream<ReceivedPoint> points(String name) {
        return accepted.stream().filter(point -> point.name().equals(name));
    }

    private void start(String nodeId, String clusterId) {
        topic = new MockTopic(true);
        pipeline = Pipeline.create(
                new ClientTelemetryConfig(settings),
                false,
                (config, otel) -> List.of(OtlpExporter.open(otel), topic.exporter));
        pipeline.start(nodeId, clusterId);
    }

    private void push(int application, long increment) {
        accept(new Uuid(1, application), "app" + application + "x", payload(increment));
    }

    private void accept(Uuid id, String clientId, byte[] payload) {
        pipeline.accept(TestPush.of(id, clientId, false, payload));
    }

    private byte[] payload(long increment) {
        millis += 10;
        NumberDataPoint.Builder point = NumberDataPoint.newBuilder()
                .setStartTimeUnixNano(TimeUnit.MILLISECONDS.toNanos(millis - 10))
                .setTimeUnixNano(TimeUnit.MILLISECONDS.toNanos(millis))
                .setAsInt(increment);
        Sum.Builder sum = Sum.newBuilder()
                .setIsMonotonic(true)
                .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
                .addDataPoints(point);
        ScopeMetrics.Builder scope = ScopeMetrics.newBuilder()
                .addMetrics(Metric.newBuilder().setName(COUNTER).setSum(sum))
                .addMetrics(Metric.newBuilder()
                        .setName(GAUGE)
                        .setGauge(Gauge.newBuilder().addDataPoints(point)));
        return MetricsData.newBuilder()
                .addResourceMetrics(ResourceMetrics.newBuilder().addScopeMetrics(scope))
                .build()
                .toByteArray();
    }
}
