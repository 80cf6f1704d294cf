/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.clienttelemetry.cli.ClientMetrics;
import dev.clienttelemetry.testing.backend.GrafanaDashboard;
import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.backend.PromqlAnswer;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.product.Recipe;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a console that sends metrics to VictoriaMetrics over HTTP, and log records to a Collector over gRPC. A second
 * VictoriaMetrics receives the same requests and translates the names as Prometheus does.
 */
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ExportIT {
    private static final String OTELCOL = System.getenv().getOrDefault("OTELCOL", "");
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("patience.seconds", 300));
    private static final Path PAGE = Path.of("../src/site/markdown/console.md");
    private static final int POISON_OFFSET = 137;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private volatile boolean skipsPoison;
    private VictoriaMetrics victoria;
    private VictoriaMetrics translating;
    private String otlpEndpoint;
    private int pluginScrapePort;
    private BrokerWithPlugin broker;
    private Admin admin;
    private JavaProcess collector;
    private JavaProcess console;
    private URI address;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        assumeTrue(VictoriaMetrics.binary() != null, "needs VictoriaMetrics: run .ci/run, or set VICTORIA_METRICS");
        victoria = closedAtEnd(VictoriaMetrics.start(VictoriaMetrics.binary(), directory));
        translating = closedAtEnd(VictoriaMetrics.start(
                VictoriaMetrics.binary(), directory.resolve("translating"), "-opentelemetry.usePrometheusNaming"));
        otlpEndpoint = startRelay();
        pluginScrapePort = FreePorts.next();
        broker = closedAtEnd(BrokerWithPlugin.builder()
                .interval(Duration.ofSeconds(2))
                .protocol("http/protobuf")
                .property("otel.exporter.otlp.endpoint", otlpEndpoint)
                .property("client.telemetry.exporters", "otlp,topic,prometheus")
                .property("client.telemetry.prometheus.port", Integer.toString(pluginScrapePort))
                .property("client.telemetry.topic.replication.factor", "1")
                .property("client.telemetry.applications.interval.ms", "2000")
                .start());
        admin = broker.admin();
        admin.createTopics(List.of(new NewTopic("payments", 3, (short) 1), new NewTopic("clicks", 1, (short) 1)))
                .all()
                .get();
        startConsole(directory);
        eventually(() -> assertThat(query("{'client_metrics.console.ready'}")).containsValue(1.0));
        startClients();
    }

    private <T extends AutoCloseable> T closedAtEnd(T resource) {
        resources.push(resource);
        return resource;
    }

    /** Returns an OTLP endpoint that passes each request on to both instances of VictoriaMetrics. */
    private String startRelay() throws IOException {
        HttpServer relay = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        relay.createContext("/", exchange -> {
            try (exchange) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                for (VictoriaMetrics backend : List.of(victoria, translating)) {
                    backend.store(exchange.getRequestURI().getPath(), "application/x-protobuf", body);
                }
                exchange.sendResponseHeaders(200, -1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        relay.start();
        resources.push(() -> relay.stop(0));
        return "http://127.0.0.1:" + relay.getAddress().getPort() + "/opentelemetry";
    }

    private void startConsole(Path directory) throws Exception {
        Map<String, String> environment = new HashMap<>(Map.of(
                "OTEL_EXPORTER_OTLP_METRICS_ENDPOINT", otlpEndpoint + "/v1/metrics",
                "OTEL_EXPORTER_OTLP_METRICS_PROTOCOL", "http/protobuf",
                "OTEL_METRIC_EXPORT_INTERVAL", "2000"));
        if (!OTELCOL.isEmpty()) {
            environment.put("OTEL_EXPORTER_OTLP_LOGS_ENDPOINT", startCollector(directory));
        }
        address = URI.create("http://localhost:" + FreePorts.next() + "/");
        List<String> command = JavaProcess.shortLived(
                "-cp",
                System.getProperty("java.class.path"),
                ClientMetrics.class.getName(),
                "console",
                "--bootstrap-server=" + broker.cluster().bootstrapServers(),
                "--port=" + address.getPort(),
                "--interval=2s",
                "--partition-lag",
                "--rules="
                        + Files.writeString(
                                directory.resolve("rules.yaml"), "overrides: [{group: invoicing, max-lag: 10s}]"));
        console = JavaProcess.start(directory, "console", command, environment);
        resources.push(console::kill);
    }

    private String startCollector(Path directory) throws Exception {
        String endpoint = "127.0.0.1:" + FreePorts.next();
        Path config = Files.writeString(directory.resolve("collector.yaml"), """
                receivers: {otlp: {protocols: {grpc: {endpoint: "%s"}}}}
                exporters: {debug: {verbosity: detailed}}
                service:
                  telemetry: {metrics: {level: none}}
                  pipelines: {logs: {receivers: [otlp], exporters: [debug]}}
                """.formatted(endpoint));
        collector = JavaProcess.start(directory, "collector", List.of(OTELCOL, "--config=" + config), Map.of());
        resources.push(collector::kill);
        eventually(() -> assertThat(collector.err()).contains("Everything is ready"));
        return "http://" + endpoint;
    }

    /** Only the topic of clicks gets further records, so that the lag in the other one can be compared. */
    private void startClients() throws Exception {
        KafkaProducer<String, String> producer = closedAtEnd(broker.producer("storefront"));
        for (int record = 0; record < 3 * 300; record++) {
            String value = record == 3 * POISON_OFFSET + 1 ? "not four bytes" : "1234";
            producer.send(new ProducerRecord<>("payments", record % 3, null, value));
        }
        producer.flush();
        Map<TopicPartition, OffsetAndMetadata> offsets = Map.of(
                new TopicPartition("payments", 0), new OffsetAndMetadata(0),
                new TopicPartition("payments", 2), new OffsetAndMetadata(299));
        admin.alterConsumerGroupOffsets("archive", offsets).all().get();
        KafkaConsumer<String, Integer> invoicing = consumer("invoicing", "payments");
        KafkaConsumer<String, Integer> analytics = consumer("analytics", "clicks");
        ScheduledExecutorService clients = Executors.newSingleThreadScheduledExecutor();
        resources.push(() -> {
            clients.shutdown();
            clients.awaitTermination(1, TimeUnit.MINUTES);
        });
        Runnable step = () -> {
            producer.send(new ProducerRecord<>("clicks", "1234"));
            poll(analytics);
            poll(invoicing);
        };
        clients.scheduleWithFixedDelay(step, 0, 100, TimeUnit.MILLISECONDS);
    }

    private KafkaConsumer<String, Integer> consumer(String name, String topic) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.cluster().bootstrapServers(),
                "client.id",
                name + "-service",
                "group.id",
                name,
                "auto.offset.reset",
                "earliest",
                "auto.commit.interval.ms",
                500);
        KafkaConsumer<String, Integer> consumer =
                closedAtEnd(new KafkaConsumer<>(settings, new StringDeserializer(), new IntegerDeserializer()));
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private void poll(KafkaConsumer<String, Integer> consumer) {
        try {
            consumer.poll(Duration.ofMillis(50));
        } catch (RecordDeserializationException e) {
            if (skipsPoison) {
                consumer.seek(e.topicPartition(), e.offset() + 1);
            }
        }
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    @Order(1)
    void theLagOfEachPartitionEqualsThatOfKafkasTool() throws Exception {
        eventually(() -> assertThat(query("{'client_metrics.findings', rule='partition-stuck', severity='critical'}"))
                .isNotEmpty());

        Map<String, Double> expected = lagOfKafkasTool();

        assertThat(expected).containsAllEntriesOf(Map.of("invoicing 1", 163.0, "archive 0", 300.0, "archive 2", 1.0));
        eventually(() -> {
            Map<String, Double> exported = new HashMap<>();
            query("{'kafka.consumer_group.lag', topic='payments', cluster_id='" + broker.clusterId() + "'}")
                    .forEach((labels, lag) -> exported.put(labels.get("group") + " " + labels.get("partition"), lag));
            assertThat(exported).isEqualTo(expected);
        });
    }

    private Map<String, Double> lagOfKafkasTool() throws Exception {
        String table = KafkaDistribution.ofDefaultVersion()
                .run(
                        "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
                        "--bootstrap-server=" + broker.cluster().bootstrapServers(),
                        "--timeout=60000",
                        "--describe",
                        "--all-groups")
                .output();
        Map<String, Double> lags = new HashMap<>();
        Pattern.compile("(?m)^(\\w+) +payments +(\\d+) +\\d+ +\\d+ +(\\d+)")
                .matcher(table)
                .results()
                .forEach(row -> lags.put(row.group(1) + " " + row.group(2), Double.valueOf(row.group(3))));
        return lags;
    }

    @Test
    @Order(2)
    void thePanelsHaveDataFromOtlpAndFromAScrape() throws Exception {
        for (String naming : List.of("victoriametrics", "prometheus")) {
            List<String> queries = new ArrayList<>();
            for (String name : List.of("overview", "application")) {
                queries.addAll(GrafanaDashboard.example(naming, name)
                        .set("cluster", broker.clusterId())
                        .set("application", "invoicing-service")
                        .queriesWithZeros());
            }
            assertThat(queries)
                    .filteredOn(query -> query.contains("client_metrics"))
                    // The console is running, so committed offsets replace the reported lag and rate.
                    // This broker has no rack, so TrafficIT checks the zones.
                    .filteredOn(query -> !query.matches(
                            ".*((records.lag|records.lead|consumed.total).* unless|is not running|zone!=).*"))
                    .isNotEmpty()
                    .allSatisfy(selecting -> {
                        eventually(() -> {
                            // A rate needs more than one scrape.
                            importScrape();
                            assertThat(query(selecting)).as(selecting).isNotEmpty();
                        });
                    });
        }
    }

    private void importScrape() throws Exception {
        try (InputStream scrape = address.resolve("metrics").toURL().openStream()) {
            victoria.store("/api/v1/import/prometheus", "text/plain", scrape.readAllBytes());
        }
    }

    @Test
    @Order(3)
    void theDocumentedQueriesJoinLagAndClientMetricsFromOtlp() throws Exception {
        List<String> joins = documentedJoins();

        eventually(() -> {
            assertThat(PromqlAnswer.of(translating.query(joins.get(0))).values())
                    .containsKey(analytics());
            assertThat(query(joins.get(1))).containsKey(analytics());
        });
    }

    @Test
    @Order(3)
    void theFirstDocumentedQueryJoinsLagAndClientMetricsFromScrapes(@TempDir Path directory) throws Exception {
        assumeTrue(Prometheus.binaries() != null, "needs PROMETHEUS, the directory of its binary; .ci/run sets it");
        List<String> targets = List.of(address.getAuthority(), "localhost:" + pluginScrapePort);

        try (Prometheus prometheus = Prometheus.start(Prometheus.binaries(), directory, targets)) {
            eventually(
                    () -> assertThat(prometheus.query(documentedJoins().get(0))).containsKey(analytics()));
        }
    }

    private static List<String> documentedJoins() throws IOException {
        return List.of(Recipe.read(PAGE, "join"), Recipe.read(PAGE, "join-utf8"));
    }

    private Map<String, String> analytics() throws IOException {
        return Map.of("cluster_id", broker.clusterId(), "client_application", "analytics-service");
    }

    @Test
    @Order(3)
    void theDocsHaveTheTranslatedNameOfEachMetricOfKafkaExporter() throws Exception {
        // The name in Prometheus is the last one in each row, because a row does not repeat a name that stays the same.
        List<String> documented = Pattern.compile("(?m)^(?=\\| `kafka_).*`(kafka_\\w+)`")
                .matcher(Files.readString(PAGE))
                .results()
                .map(row -> row.group(1))
                .toList();
        String ofConsole = "{__name__=~'kafka.+', service_name='client-metrics-console'}";

        eventually(() -> assertThat(
                        PromqlAnswer.of(translating.query(ofConsole)).values().keySet())
                .extracting(labels -> labels.get("__name__"))
                .hasSameElementsAs(documented));
    }

    @Test
    @Order(4)
    void aDeletedGroupGetsNoMorePoints() throws Exception {
        skipsPoison = true;
        String recent = "count(count_over_time({group='%1$s' or group_id='%1$s'}[10s]) keep_metric_names)";
        assertThat(query(recent.formatted("archive"))).isNotEmpty();

        admin.deleteConsumerGroups(List.of("archive")).all().get();

        eventually(() -> {
            assertThat(query(recent.formatted("archive"))).isEmpty();
            assertThat(query(recent.formatted("invoicing"))).isNotEmpty();
        });
    }

    @Test
    @Order(5)
    void theCollectorReceivesAPoisonPillFromFiringToResolved() throws Exception {
        assumeTrue(collector != null, "needs the OpenTelemetry Collector: set OTELCOL, see CONTRIBUTING.md");
        skipsPoison = true;

        eventually(() -> assertThat(records()).anyMatch(record -> record.contains("change: Str(resolved)")));

        List<String> records = records();
        assertThat(records.get(0)).contains("change: Str(firing)");
        assertThat(records)
                .anyMatch(record -> record.contains("rule: Str(partition-stuck)")
                        && record.contains("offset: Int(" + POISON_OFFSET + ")"));
        // If a sample falls between the skip and the end of the backlog, the last rule is lag-grows.
        assertThat(records.get(records.size() - 1))
                .contains("change: Str(resolved)", "severity: Str(critical)", "evidence: Str(", "remedy: Str(")
                .contains("cluster_id: Str(" + broker.clusterId() + ")", "client_application: Str(invoicing-service)")
                .contains("/findings?subject=group+invoicing)");
        assertThat(console.err()).doesNotContain("OTLP: ");
    }

    private List<String> records() {
        return Stream.of(collector.err().split("LogRecord #"))
                .filter(record -> record.contains("subject: Str(group invoicing)"))
                .toList();
    }

    private Map<Map<String, String>, Double> query(String expression) throws Exception {
        return PromqlAnswer.of(victoria.query(expression.replace('\'', '"'))).values();
    }

    private void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .dontCatchUncaughtExceptions()
                .untilAsserted(assertion);
    }
}
