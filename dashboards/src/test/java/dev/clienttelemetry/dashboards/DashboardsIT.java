/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.testing.backend.GrafanaDashboard;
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
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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
    private static final String ERRORS = "Delivery and authentication errors";

    private interface QueryApi {
        Map<Map<String, String>, Double> query(String promql) throws Exception;
    }

    private record Backend(String name, Naming naming, boolean hasInstances, QueryApi api) {
        static Backend of(VictoriaMetrics server, Naming naming) {
            return new Backend("OTLP " + naming, naming, true, promql -> PromqlAnswer.of(server.query(promql))
                    .values());
        }

        Map<Map<String, String>, Double> query(String expression) throws Exception {
            return api.query(naming.translate(expression));
        }

        GrafanaDashboard dashboard(String name) throws IOException {
            return GrafanaDashboard.example(naming.directory(), name)
                    .set("__range", "1h")
                    .set("__rate_interval", "1h");
        }

        /** Returns a column of the overview's table by application. */
        Map<String, Double> column(String heading) throws Exception {
            return api.query(dashboard("overview").query("Applications, worst first", heading)).entrySet().stream()
                    .collect(Collectors.toMap(row -> row.getKey().get("client_application"), Map.Entry::getValue));
        }

        /** Returns the values of a query on the dashboard of one application. */
        Collection<Double> panel(String application, String title, String legend) throws Exception {
            return api.query(dashboard("application")
                            .set("application", application)
                            .query(title, legend))
                    .values();
        }
    }

    @Test
    void theDashboardsAndAlertsShowTheFaultyApplications(@TempDir Path directory) throws Exception {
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

            List<Backend> backends = List.of(
                    Backend.of(dots, Naming.VICTORIAMETRICS),
                    Backend.of(underscores, Naming.PROMETHEUS),
                    new Backend("scrape", Naming.PROMETHEUS, false, prometheus::query));
            for (Backend backend : backends) {
                eventually(() -> assertThat(backend.panel("oversized-writer", "Failed records in range", ""))
                        .containsExactly(0.0));
            }
            clients.sendOversizedRecords();
            for (Backend backend : backends) {
                assertEveryQueryFindsData(backend);
                eventually(() -> assertAlerts(backend));
                eventually(() -> assertOverview(backend));
                eventually(() -> assertOversizedRecords(backend));
                eventually(() -> assertFirstScreen(backend));
                assertHungConsumer(backend, clients);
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
                .property("share.coordinator.state.topic.replication.factor", "1")
                .property("share.coordinator.state.topic.min.isr", "1")
                .property("share.coordinator.state.topic.num.partitions", "1")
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

    private static void assertOverview(Backend backend) throws Exception {
        assertThat(backend.column("Status"))
                .as(backend.name())
                .containsEntry("oversized-writer", (double) Status.UNKNOWN.rank())
                .containsEntry("orders-reader", (double) Status.UNKNOWN.rank())
                .doesNotContainValue((double) Status.NO_FINDINGS.rank());
        assertThat(backend.api().query(backend.dashboard("overview").query("Rejected writes")))
                .containsOnlyKeys(Map.of(backend.naming().legend("error.type"), "MESSAGE_TOO_LARGE"));
        assertThat(backend.column("Instances")).containsEntry("old-writer", 2.0).containsEntry("share-reader", 1.0);
        assertThat(backend.column("Throttling")).containsKey("throttled-writer").doesNotContainKey("orders-writer");
        assertThat(backend.column("Consumed").get("share-reader")).isPositive();
    }

    private static void assertOversizedRecords(Backend backend) throws Exception {
        double sent = FaultyClients.OVERSIZED_RECORDS;
        assertThat(backend.column("Failed")).doesNotContainKey("orders-writer");
        // Prometheus extrapolates an increase.
        assertThat(backend.column("Failed").get("oversized-writer")).isBetween(sent, 1.5 * sent);
        assertThat(backend.panel("oversized-writer", ERRORS, "too large")).hasSize(1);
        assertThat(backend.panel("oversized-writer", ERRORS, "{{topic}}")).isEmpty();
        assertThat(backend.panel("failing-writer", ERRORS, "{{topic}}")).hasSize(1);
        assertThat(backend.panel("orders-writer", ERRORS, "too large")).isEmpty();
    }

    private static void assertFirstScreen(Backend backend) throws Exception {
        for (String application : List.of("orders-writer", "orders-reader", "share-reader")) {
            for (Panel panel : ApplicationDashboard.dashboard().firstScreen().stream()
                    .flatMap(row -> row.panels().stream())
                    .filter(Graph.class::isInstance)
                    .toList()) {
                String title = panel.json().get("title").asText();
                List<Double> lines = new ArrayList<>();
                for (Panel.Query query : panel.queries()) {
                    lines.addAll(
                            backend.panel(application, title, backend.naming().legend(query.legend())));
                }
                assertThat(lines)
                        .as("%s of %s in %s", title, application, backend.name())
                        .isNotEmpty();
            }
        }
    }

    private static void assertHungConsumer(Backend backend, FaultyClients clients) {
        double before = clients.secondsSinceLastPoll();
        eventually(() -> {
            assertThat(backend.column("Last poll").get("hung-reader"))
                    .isBetween(before, clients.secondsSinceLastPoll());
            assertThat(backend.panel("hung-reader", "Time since last poll", ""))
                    .singleElement()
                    .matches(seconds -> seconds >= before);
        });
    }

    private static void assertEveryQueryFindsData(Backend backend) throws IOException {
        List<Dashboard> dashboards = new ArrayList<>(
                List.of(OverviewDashboard.dashboard(), ApplicationDashboard.dashboard(), PluginDashboard.dashboard()));
        if (backend.hasInstances()) {
            dashboards.add(InstancesDashboard.dashboard());
        }
        Set<String> empty = new TreeSet<>();
        for (Dashboard dashboard : dashboards) {
            GrafanaDashboard file = backend.dashboard(dashboard.name());
            empty.addAll(file.queriesWithZeros());
            dashboard.expressions().forEach(query -> empty.addAll(metrics(backend, query)));
            dashboard.filters().forEach(filter -> empty.add(file.values(filter.name())));
        }
        // ComposeIT and ExportIT run the queries that read only the console's metrics.
        empty.removeIf(query -> !query.matches(".*(kafka.application|org.apache|client_telemetry).*"));
        Rules.RECORDED.forEach(rule -> empty.add(backend.naming().translate(rule.expression())));
        // An alert is empty while all is well, but its inputs must exist.
        alerts().forEach(alert -> empty.addAll(metrics(backend, alert.expression())));
        eventually(() -> {
            for (String expression : List.copyOf(empty)) {
                if (!backend.api().query(expression).isEmpty()) {
                    empty.remove(expression);
                }
            }
            assertThat(empty).as("queries without data in %s", backend.name()).isEmpty();
        });
    }

    /** Returns each metric of a query. The query as a whole has data even if one operand of an {@code or} is misspelled. */
    private static List<String> metrics(Backend backend, String query) {
        return Naming.METRIC
                .matcher(query)
                .results()
                .map(metric -> backend.naming().translate(metric.group().replaceAll("[{].*", "")))
                .toList();
    }

    private static void assertAlerts(Backend backend) throws Exception {
        String node = backend.naming().legend("kafka.node.id");
        assertAlert(
                backend,
                "KafkaProducerRecordErrors",
                "client_application",
                "failing-writer",
                "full-writer",
                "oversized-writer");
        assertAlert(backend, "KafkaWritesRejected", backend.naming().legend("error.type"), "MESSAGE_TOO_LARGE");
        assertAlert(backend, "KafkaProducerBufferExhausted", "client_application", "full-writer");
        assertAlert(backend, "KafkaClientThrottled", "client_application", "throttled-writer");
        assertAlert(backend, "KafkaClientHarmfulVersion", "client_software_version", "4.0.1", "2.6.1");
        assertAlert(backend, "ClientTelemetryPushesRejected", node, "1");
        assertAlert(backend, "ClientTelemetrySubscriptionSourceFailing", node, "1");
        for (String quiet : List.of(
                "PushesDropped",
                "BackendUnreachable",
                "BackendRejectingPoints",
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
