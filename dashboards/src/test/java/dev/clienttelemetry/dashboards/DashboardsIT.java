/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.backend.PromqlAnswer;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the queries of dashboards and rules on the metrics of a real broker with the recommended subscriptions: over OTLP in both
 * namings of VictoriaMetrics, and scraped by Prometheus. {@code rules.test.yaml} tests how alerts behave over time.
 */
@Tag("extended")
class DashboardsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("patience.seconds", 300));
    private static final byte GZIP = 1;

    private interface QueryApi {
        Map<Map<String, String>, Double> query(String promql) throws Exception;
    }

    private record Backend(String name, Naming naming, boolean hasInstances, QueryApi api) {
        static Backend of(VictoriaMetrics server, Naming naming) {
            return new Backend("OTLP " + naming, naming, true, promql -> PromqlAnswer.of(server.query(promql))
                    .values());
        }

        /** Evaluates an expression with every variable set to "All". */
        Map<Map<String, String>, Double> query(String expression) throws Exception {
            return api.query(
                    naming.translate(expression).replace("$window", "5m").replaceAll("\"[$][a-z]+\"", "\".+\""));
        }
    }

    @Test
    void everyQueryFindsDataAndAlertsNameTheFaultyApplications(@TempDir Path directory) throws Exception {
        Path victoria = VictoriaMetrics.binary();
        assumeTrue(
                victoria != null && Prometheus.binaries() != null,
                "needs VictoriaMetrics and Prometheus: run .ci/run, or set VICTORIA_METRICS and PROMETHEUS as it does");
        Path subscriptions = Files.writeString(
                directory.resolve("client-metrics.yaml"),
                Files.readString(Path.of("../examples/client-metrics.yaml")).replace("interval: 60s", "interval: 1s"));
        int port = FreePorts.next();
        try (VictoriaMetrics dots = VictoriaMetrics.start(victoria, directory.resolve("dots"));
                VictoriaMetrics underscores = VictoriaMetrics.start(
                        victoria, directory.resolve("underscores"), "-opentelemetry.usePrometheusNaming");
                Prometheus prometheus = Prometheus.start(Prometheus.binaries(), directory, "127.0.0.1:" + port);
                BrokerWithPlugin broker = startBroker(subscriptions, port);
                FaultyClients clients = new FaultyClients(broker)) {
            broker.receiver().answerWith(request -> forward(request.message().toByteArray(), dots, underscores));
            eventually(() -> {
                try (RawClient client = javaClient(broker)) {
                    assertThat(client.subscribe().requestedMetrics()).isNotEmpty();
                }
            });
            clients.start(directory.resolve("streams"));
            pushTooMuch(broker);
            Files.writeString(subscriptions, "invalid\n");

            for (Backend backend : List.of(
                    Backend.of(dots, Naming.VICTORIAMETRICS),
                    Backend.of(underscores, Naming.PROMETHEUS),
                    new Backend("scrape", Naming.PROMETHEUS, false, prometheus::query))) {
                assertEveryQueryFindsData(backend);
                eventually(() -> assertAlerts(backend));
            }
            assertThat(broker.node().log()).contains("raise telemetry.max.bytes");
        }
    }

    private static BrokerWithPlugin startBroker(Path subscriptions, int scrapePort) throws Exception {
        return BrokerWithPlugin.builder()
                .interval(null)
                .protocol("http/protobuf")
                .property("client.telemetry.exporters", "otlp,prometheus")
                .property("client.telemetry.prometheus.port", Integer.toString(scrapePort))
                .property("otel.metric.export.interval", "2000")
                .property("client.telemetry.applications.interval.ms", "2000")
                .property("config.providers", "telemetry")
                .property(
                        "config.providers.telemetry.class",
                        "dev.clienttelemetry.subscription.ClientMetricsConfigProvider")
                .property("config.providers.telemetry.param.poll.ms", "200")
                .property("client.telemetry.subscriptions.provider", "telemetry")
                .property("client.telemetry.subscriptions.path", subscriptions.toString())
                .property("client.telemetry.subscriptions.refresh.ms", "500")
                .start();
    }

    private static Answer forward(byte[] request, VictoriaMetrics... backends) {
        try {
            for (VictoriaMetrics backend : backends) {
                backend.store("/opentelemetry/v1/metrics", "application/x-protobuf", request);
            }
            return Answer.ACCEPT;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static RawClient javaClient(BrokerWithPlugin broker) throws IOException {
        return new RawClient(broker.cluster().bootstrapServers(), "wide", "apache-kafka-java", "4.4.0");
    }

    private static void pushTooMuch(BrokerWithPlugin broker) throws IOException {
        try (RawClient client = javaClient(broker)) {
            byte[] payload = RawClient.gzip(new byte[client.subscribe().telemetryMaxBytes() + 1]);
            assertThat(client.push(payload, GZIP, false)).isEqualTo(Errors.INVALID_RECORD);
        }
    }

    private static void assertEveryQueryFindsData(Backend backend) {
        List<Dashboard> dashboards =
                new ArrayList<>(List.of(OverviewDashboard.dashboard(), PluginDashboard.dashboard()));
        if (backend.hasInstances()) {
            dashboards.add(InstancesDashboard.dashboard());
        }
        List<String> empty = new ArrayList<>();
        for (Dashboard dashboard : dashboards) {
            empty.addAll(dashboard.expressions());
            dashboard.variables().forEach(variable -> empty.add(variable.expression()));
        }
        // The command line's ExportIT runs the queries of the console's metrics.
        empty.removeIf(expression -> expression.contains("@client_metrics."));
        Rules.RECORDED.forEach(rule -> empty.add(rule.expression()));
        // An alert is empty while all is well, but its inputs must exist.
        alerts().flatMap(alert -> Naming.METRIC.matcher(alert.expression()).results())
                .forEach(metric -> empty.add("@" + metric.group(1)));
        eventually(() -> {
            for (String expression : List.copyOf(empty)) {
                if (!backend.query(expression).isEmpty()) {
                    empty.remove(expression);
                }
            }
            assertThat(empty).as("queries without data in %s", backend.name()).isEmpty();
        });
    }

    private static void assertAlerts(Backend backend) throws Exception {
        String node = backend.naming().legend("kafka.node.id");
        assertAlert(backend, "KafkaProducerRecordErrors", "client_application", "failing-writer", "full-writer");
        assertAlert(backend, "KafkaProducerBufferExhausted", "client_application", "full-writer");
        assertAlert(backend, "KafkaClientThrottled", "client_application", "throttled-writer");
        assertAlert(backend, "KafkaClientHarmfulVersion", "client_software_version", "4.0.1", "2.6.1");
        assertAlert(backend, "ClientTelemetryPushesRefused", node, "1");
        assertAlert(backend, "ClientTelemetrySubscriptionSourceFailing", node, "1");
        for (String quiet : List.of(
                "PushesDropped",
                "BackendUnreachable",
                "BrokerSilent",
                "BufferFull",
                "StateNearlyFull",
                "StateDropped")) {
            assertAlert(backend, "ClientTelemetry" + quiet, node);
        }
    }

    private static void assertAlert(Backend backend, String name, String label, String... values) throws Exception {
        Rule alert = alerts().filter(rule -> rule.name().equals(name)).findAny().orElseThrow();
        assertThat(backend.query(alert.expression()).keySet())
                .as("%s in %s", name, backend.name())
                .extracting(labels -> labels.get(label))
                .containsExactlyInAnyOrder(values);
    }

    private static Stream<Rule> alerts() {
        return Stream.concat(Rules.PLUGIN.stream(), Rules.CLIENTS.stream());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(assertion);
    }
}
