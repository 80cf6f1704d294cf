/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.testing.backend.GrafanaDashboard;
import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.backend.PromqlAnswer;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.fleet.RealFleet;
import dev.clienttelemetry.testing.fleet.RealFleet.Program;
import dev.clienttelemetry.testing.product.ClientMetricsScript;
import dev.clienttelemetry.testing.proxy.KroxyliciousProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Installs the product by README's steps, with shorter intervals, in front of a healthy {@link RealFleet}.
 * The tests are steps of one scenario. The logs stay in {@code target/fleet-*}.
 */
@Tag("extended")
@EnabledIf(
        value = "hasExternalSoftware",
        disabledReason = "run .ci/run, or set CONFLUENT_KAFKA_PYTHON, VICTORIA_METRICS and PROMETHEUS as it does")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FleetIT {
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("patience.seconds", 400));
    private static final String INTERVAL_MS = "5000";
    /** The documented value for a consumer of 1,000 partitions. */
    private static final String TELEMETRY_MAX_BYTES = "8388608";

    private static final String APPLICATION = "kafka_application_org_apache_kafka_";
    private static final String SENT = "producer_topic_record_send_total";
    private static final String RETRIED = "producer_topic_record_retry_total";
    private static final String CONSUMED = "consumer_fetch_manager_records_consumed_total";
    private static final Set<String> NAMES = Set.of(
            "order-service",
            "fraud-check",
            "order-stats",
            "connect-cluster",
            "file-source",
            "file-sink",
            "mirrormaker",
            "ml-scoring",
            "archiver",
            "unnamed");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private Path directory;
    private KafkaCluster cluster;
    private RealFleet fleet;
    private Backend otlp;
    private Backend scrape;
    private Backend gateway;

    private interface Backend {
        Map<Map<String, String>, Double> query(String promql) throws Exception;

        static Backend of(VictoriaMetrics server) {
            return promql -> PromqlAnswer.of(server.query(promql)).values();
        }
    }

    static boolean hasExternalSoftware() {
        return System.getenv("CONFLUENT_KAFKA_PYTHON") != null
                && VictoriaMetrics.binary() != null
                && Prometheus.binaries() != null;
    }

    @BeforeAll
    void install() throws Exception {
        directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "fleet-");
        VictoriaMetrics victoria = startVictoriaMetrics("broker-backend");
        otlp = Backend.of(victoria);
        int scrapePort = FreePorts.next();
        cluster = own(KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .jvmOptions("-Xmx1g")
                .build());
        Operator.install(cluster.node(1), INTERVAL_MS + "ms");
        Map<String, String> settings = cluster.node(1).properties();
        settings.put("telemetry.max.bytes", TELEMETRY_MAX_BYTES);
        settings.put("client.telemetry.exporters", "otlp,topic,prometheus");
        settings.put("client.telemetry.prometheus.port", Integer.toString(scrapePort));
        settings.put("client.telemetry.applications.interval.ms", INTERVAL_MS);
        settings.put("otel.metric.export.interval", INTERVAL_MS);
        settings.put("otel.exporter.otlp.protocol", "http/protobuf");
        settings.put("otel.exporter.otlp.endpoint", victoria.otlpEndpoint());
        cluster.start();
        DistributionIT.awaitSubscription(cluster.node(1));
        Operator.run(
                directory,
                Operator.recipe(Operator.README, "console").lines().findFirst().orElseThrow());

        Admin admin = own(Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers())));
        fleet = own(new RealFleet(directory, Path.of(System.getenv("CONFLUENT_KAFKA_PYTHON")), admin));
        for (Program program : Program.values()) {
            fleet.start(program, cluster.bootstrapServers());
        }
        scrape = own(Prometheus.start(Prometheus.binaries(), directory, "127.0.0.1:" + scrapePort))::query;
        awaitProgress();
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    @Order(1)
    void eachCounterEqualsWhatTheApplicationCounted() throws Exception {
        settle(otlp);
        try {
            assertCounters(otlp, "org_apache_kafka_");
            assertCounters(otlp, APPLICATION);
            assertCounters(scrape, APPLICATION);
        } finally {
            fleet.resume();
        }
    }

    @Test
    @Order(2)
    void eachApplicationAppearsUnderItsName() {
        assertNames(otlp);
        assertNames(scrape);
    }

    @Test
    @Order(3)
    void theConsumerOfManyPartitionsAppearsInFull() throws Exception {
        // The window is short, because an early push can have underscore points without their dotted twins.
        eventually(() -> assertThat(otlp.query(
                                "count(last_over_time(org_apache_kafka_consumer_fetch_manager_records_lag{client_application='archiver'}[20s]))")
                        .values())
                .containsExactly((double) RealFleet.WIDE_PARTITIONS));
        assertThat(scrape.query("sum by (client_telemetry_exporter) (client_telemetry_push_dropped_total)")
                        .values())
                .containsExactly(0.0, 0.0);
    }

    @Test
    @Order(4)
    void noOverviewPanelIsEmpty() throws Exception {
        assertOverview(otlp);
        assertOverview(scrape);
    }

    @Test
    @Order(5)
    void theOldClientIsListedAsHarmfulAndNotPushing() {
        // A broker counts a new connection as unknown software until it has answered ApiVersions, so the test waits for
        // a report that was taken while no client was connecting.
        eventually(() -> assertThat(clientMetrics("clients").get("software"))
                .filteredOn(software -> software.hasNonNull("not_pushing_reason"))
                .singleElement()
                .asString()
                .contains("3.6.2", "too old", "KAFKA-19012"));
    }

    @Test
    @Order(6)
    void theDoctorHasNoWarning() throws Exception {
        assertHealthy();
    }

    @Test
    @Order(7)
    void theDoctorWarnsOnlyOfSendErrorsWhileClientsRecoverFromABrokerRestart() throws Exception {
        cluster.node(1).restart();

        // Until the broker has loaded its groups and transactions, the doctor cannot read them and exits with 3.
        assertOnlyWarnsOfSendErrors(0, 3);
        awaitProgress();
    }

    @Test
    @Order(8)
    void theDoctorAddsNoWarningDuringARollingRestartOntoTheGateway() throws Exception {
        String servers = startGateway();

        for (Program program : Program.values()) {
            fleet.start(program, servers);
        }

        assertOnlyWarnsOfSendErrors(0);
        awaitProgress();
        assertOnlyWarnsOfSendErrors(0);
    }

    @Test
    @Order(9)
    void theGatewayHasTheSameNamesAndExactCountersWithoutExportingInstances() throws Exception {
        awaitProgress();
        settle(gateway);

        assertCounters(gateway, APPLICATION);
        assertNames(gateway);
        assertOverview(gateway);
        assertThat(gateway.query("org_apache_kafka_" + SENT)).isEmpty();
    }

    @Test
    @Order(10)
    void theRestartsAddedNoApplication() throws Exception {
        JsonNode applications = clientMetrics("top", "--once").get("applications");

        // A broker knows the principal. This version of the proxy does not, and neither does the Admin API.
        assertThat(names(applications, "User:ANONYMOUS")).containsExactlyInAnyOrderElementsOf(NAMES);
        assertThat(names(applications, ""))
                .containsAll(NAMES)
                .contains("legacy-erp")
                .hasSize(NAMES.size() + 1);
    }

    private static List<String> names(JsonNode applications, String principal) {
        return applications.findParents("principal").stream()
                .filter(application -> application.get("principal").asText().equals(principal))
                .map(application -> application.get("application").asText())
                .toList();
    }

    private String startGateway() throws Exception {
        VictoriaMetrics victoria = startVictoriaMetrics("gateway-backend");
        gateway = Backend.of(victoria);
        String servers = "localhost:" + FreePorts.next();
        String configuration = """
                virtualClusters:
                - name: cluster
                  targetCluster: {bootstrapServers: "%1$s"}
                  gateways:
                  - name: clients
                    portIdentifiesNode:
                      bootstrapAddress: %2$s
                      nodeStartPort: %3$d
                      nodeIdRanges: [{name: brokers, start: 1, end: 1}]
                filterDefinitions:
                - name: telemetry
                  type: ClientTelemetryGateway
                  config:
                    clusterId: fleet
                    telemetryMaxBytes: %4$s
                    subscriptions: {path: client-metrics-%7$s/config/client-metrics.yaml}
                    exporterConfig:
                      client.telemetry.exporters: otlp,topic
                      client.telemetry.instances.export: none
                      client.telemetry.applications.interval.ms: "%5$s"
                      client.telemetry.producer.bootstrap.servers: %1$s
                      client.telemetry.producer.security.protocol: PLAINTEXT
                      otel.exporter.otlp.protocol: http/protobuf
                      otel.exporter.otlp.endpoint: %6$s
                defaultFilters: [telemetry]
                """.formatted(
                        cluster.bootstrapServers(),
                        servers,
                        FreePorts.next(),
                        TELEMETRY_MAX_BYTES,
                        INTERVAL_MS,
                        victoria.otlpEndpoint(),
                        Operator.VERSION);
        own(KroxyliciousProxy.start(
                directory,
                configuration,
                List.of(Path.of(System.getProperty("gateway.jar"))),
                List.of("-Xmx1g"),
                jar -> {}));
        return servers;
    }

    private VictoriaMetrics startVictoriaMetrics(String name) throws Exception {
        return own(VictoriaMetrics.start(
                VictoriaMetrics.binary(), directory.resolve(name), "-opentelemetry.usePrometheusNaming"));
    }

    private <T extends AutoCloseable> T own(T resource) {
        resources.push(resource);
        return resource;
    }

    /** Waits until each program has processed another record. Connect gets its records only when it starts. */
    private void awaitProgress() throws Exception {
        Map<Program, Long> before = new TreeMap<>();
        for (Program program : Program.values()) {
            before.put(program, program == Program.CONNECT ? 0 : fleet.consumed(program));
        }
        before.forEach((program, count) -> eventually(() ->
                assertThat(fleet.consumed(program)).as("records of %s", program).isGreaterThan(count)));
    }

    /** Creates the last records. MirrorMaker's consumer appears in a backend only when its task has the current settings. */
    private void settle(Backend backend) throws IOException {
        eventually(() -> assertThat(totals(backend, APPLICATION + CONSUMED)).containsKey("mirrormaker orders.v1"));
        fleet.feedMirrorMaker(cluster.bootstrapServers());
        fleet.pause();
    }

    private void assertCounters(Backend backend, String prefix) {
        eventually(() -> {
            // Kafka counts each attempt as a sent record.
            Map<String, Long> sent = totals(backend, prefix + SENT);
            totals(backend, prefix + RETRIED).forEach((key, retries) -> sent.merge(key, -retries, Long::sum));
            assertThat(sent).as(prefix + SENT).containsAllEntriesOf(fleet.sent());
            assertThat(totals(backend, prefix + CONSUMED)).as(prefix + CONSUMED).containsAllEntriesOf(fleet.consumed());
        });
    }

    /** Adds the underscore twin of a topic to its dotted name, so that a twin that was not dropped doubles the total. */
    private static Map<String, Long> totals(Backend backend, String counter) throws Exception {
        Map<String, Long> totals = new TreeMap<>();
        backend.query("last_over_time(" + counter + "{topic!=''}[1h])")
                .forEach((labels, value) -> totals.merge(
                        labels.get("client_application") + " "
                                + labels.get("topic").replace('_', '.'),
                        Math.round(value),
                        Long::sum));
        return totals;
    }

    private static void assertNames(Backend backend) {
        eventually(() -> assertThat(backend.query(
                                "count by (client_application, principal) (last_over_time(kafka_application_instances[1h]))")
                        .keySet())
                .extracting(labels -> labels.get("client_application"))
                .containsExactlyInAnyOrderElementsOf(NAMES));
    }

    private static void assertOverview(Backend backend) throws IOException {
        List<String> queries =
                GrafanaDashboard.example("prometheus", "overview").queriesWithZeros();
        // This fleet has neither a console nor quotas.
        queries.removeIf(query -> !query.contains("kafka_application_"));
        assertThat(queries).isNotEmpty();
        for (String query : queries) {
            eventually(() -> assertThat(backend.query(query)).as(query).isNotEmpty());
        }
    }

    private void assertHealthy() throws Exception {
        // The fleet has harmful versions, so a report without advice has examined nothing.
        assertThat(clientMetrics("doctor").get("findings").findValuesAsText("severity"))
                .containsOnly("advice");
    }

    /** Sends do fail while the only broker is down, because the status producers of Connect do not retry. */
    private void assertOnlyWarnsOfSendErrors(Integer... exitCodes) throws Exception {
        JsonNode report = clientMetrics(List.of(exitCodes), "doctor", "--fail-on", "critical");
        assertThat(report.get("findings"))
                .isNotEmpty()
                .filteredOn(finding -> !finding.get("severity").asText().equals("advice"))
                .allMatch(finding -> finding.get("rule").asText().equals("send-errors"));
    }

    /** Runs a command that must succeed, and keeps its output beside the logs. */
    private JsonNode clientMetrics(String... command) throws Exception {
        return clientMetrics(List.of(0), command);
    }

    private JsonNode clientMetrics(List<Integer> exitCodes, String... command) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(command));
        Path patient = Files.writeString(directory.resolve("client.properties"), "default.api.timeout.ms=60000\n");
        arguments.addAll(List.of(
                "--bootstrap-server",
                cluster.bootstrapServers(),
                "--command-config",
                patient.toString(),
                "--format",
                "json"));
        ClientMetricsScript.Run run = ClientMetricsScript.in(directory).run(arguments.toArray(String[]::new));
        Files.writeString(Files.createTempFile(directory, command[0] + "-", ".json"), run.out());
        assertThat(run.exitCode()).as("%s%s", run.err(), run.out()).isIn(exitCodes);
        return JSON.readTree(run.out());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertion);
    }
}
