/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.convert.FuzzCorpus;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.ShownValues;
import dev.clienttelemetry.testing.backend.OtelCollector;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.client.HostilePushes;
import dev.clienttelemetry.testing.product.Recipe;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import io.opentelemetry.proto.metrics.v1.Metric;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.telemetry.ClientTelemetryContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the fuzzers' inputs through the reporter and a real Collector, with the recipe of backends.md, to a strict backend. */
@Tag("extended")
class CollectorTest {
    private static final int RANDOM_PUSHES = 50;

    private final LongAdder arrived = new LongAdder();
    private final ShownValues shown = new ShownValues();

    private record Context(AuthorizableRequestContext authorizableRequestContext, int pushIntervalMs)
            implements ClientTelemetryContext {}

    @Test
    void everyExportedPointOfTheFuzzCorpusArrives(@TempDir Path directory) throws IOException {
        assumeTrue(OtelCollector.binary() != null, "skipped: OTELCOL names no binary of a Collector");
        String address = "127.0.0.1:" + FreePorts.next();
        try (OtlpReceiver backend = OtlpReceiver.start(this::count);
                OtelCollector collector =
                        OtelCollector.start(OtelCollector.binary(), directory, recipe(address, backend))) {
            ExporterMetrics otlp = send(clients(), address);

            assertThat(otlp.pushesDropped().total()).as("dropped pushes").isZero();
            assertThat(otlp.counter(Instrument.POINTS_REJECTED).total()).isZero();
            long sent = otlp.counter(Instrument.POINTS_SENT).total();
            await().until(() ->
                    arrived.sum() >= sent || backend.firstRejection().isPresent());
            assertThat(backend.firstRejection()).isEmpty();
            assertThat(arrived.sum()).isEqualTo(sent).isGreaterThan(10_000);
            assertThat(collector.log()).doesNotContain("\terror\t", "deprecated");
        }
    }

    private static String recipe(String address, OtlpReceiver backend) throws IOException {
        return Recipe.read("backends.md", "collector")
                .replace("0.0.0.0:4317", address)
                .replace("http://backend:4318", backend.httpEndpoint().toString());
    }

    /** Returns the payloads of each client instance. */
    private static List<List<byte[]>> clients() throws IOException {
        List<List<byte[]>> clients = new ArrayList<>(FuzzCorpus.pushesOfSequences());
        FuzzCorpus.pushes().forEach(payload -> clients.add(List.of(payload)));
        Stream.of(HostilePushes.values()).forEach(attack -> clients.add(List.of(attack.payload(0))));
        clients.add(Stream.generate(new RandomPushes(new Random(1))::next)
                .limit(RANDOM_PUSHES)
                .toList());
        return clients;
    }

    /** Sends the pushes through a reporter, closes it, and returns its counts. */
    private ExporterMetrics send(List<List<byte[]>> clients, String address) {
        try (ClientTelemetryReporter reporter = new ClientTelemetryReporter()) {
            Map<String, String> settings = new HashMap<>(HostilePushes.SETTINGS);
            settings.put("otel.exporter.otlp.endpoint", "http://" + address);
            settings.put("client.telemetry.applications.interval.ms", "10000");
            settings.put("client.telemetry.batch.linger.ms", "0");
            reporter.configure(settings);
            reporter.contextChange(
                    new KafkaMetricsContext("kafka.server", Map.of("kafka.cluster.id", "c", "kafka.node.id", "1")));
            reporter.metrics().show(shown);
            for (List<byte[]> payloads : clients) {
                Uuid id = Uuid.randomUuid();
                payloads.forEach(payload -> push(reporter, id, payload));
                await().pollInterval(Duration.ofMillis(1))
                        .until(() -> shown.value(Instrument.PUSHES_PENDING, "otlp") == 0);
            }
            ExporterMetrics otlp = reporter.metrics().exporter("otlp");
            await().until(() -> otlp.counter(Instrument.SNAPSHOTS_DELIVERED).total() > 0);
            return otlp;
        }
    }

    private static void push(ClientTelemetryReporter reporter, Uuid id, byte[] payload) {
        Context context =
                new Context(RequestClientTest.context("fuzz", "192.0.2.1", 5000, "alice", "java", "4.4.0"), 60_000);
        try {
            reporter.clientTelemetryExporter().exportMetrics(context, Push.of(id, payload));
        } catch (InvalidRecordException malformed) {
            // Many inputs are malformed, and have no output.
        }
    }

    /** Counts the points of pushes and of applications, as the reporter does. */
    private void count(ReceivedRequest request) {
        request.message().getResourceMetricsList().stream()
                .filter(resource -> resource.getResource().getAttributesList().stream()
                        .anyMatch(attribute -> attribute.getKey().equals("principal")))
                .flatMap(resource -> resource.getScopeMetricsList().stream())
                .flatMap(scope -> scope.getMetricsList().stream())
                .forEach(metric -> arrived.add(points(metric)));
    }

    private static int points(Metric metric) {
        return metric.getGauge().getDataPointsCount()
                + metric.getSum().getDataPointsCount()
                + metric.getHistogram().getDataPointsCount()
                + metric.getExponentialHistogram().getDataPointsCount()
                + metric.getSummary().getDataPointsCount();
    }
}
