/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.MavenArtifacts;
import dev.clienttelemetry.testing.client.HostilePushes;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.product.Recipe;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Prometheus scrapes a running broker. Needs the directory with Debian's {@code prometheus} and
 * {@code promtool} 3 in the environment variable PROMETHEUS ({@code src/build/fetch-prometheus.sh} fetches them).
 */
@Tag("extended")
class PrometheusIT {
    private static final String LATENCY = "org.apache.kafka.producer.request.latency.avg";

    @Test
    void prometheusScrapesABrokerThatAlsoRunsJmxExporter(@TempDir Path directory) throws Exception {
        Path binaries = Prometheus.binaries();
        assumeTrue(binaries != null, "skipped: PROMETHEUS names no directory with prometheus and promtool");
        int port = FreePorts.next();
        int agentPort = FreePorts.next();
        String agent = jmxExporter(directory, agentPort);
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                        .property("client.telemetry.exporters", "prometheus")
                        .property("client.telemetry.prometheus.port", String.valueOf(port))
                        .property("client.telemetry.applications.interval.ms", "1000")
                        .property("client.telemetry.applications.histograms", LATENCY)
                        .property("metrics.jmx.exclude", "kafka.server:type=client-metrics,client_instance_id=.*")
                        .cluster(cluster -> cluster.jvmOptions(agent, "-Djdk.httpserver.maxConnections=100"))
                        .start();
                Prometheus prometheus = Prometheus.start(binaries, directory, "localhost:" + port);
                KafkaProducer<String, String> producer = broker.producer("shop")) {
            producer.send(new ProducerRecord<>("orders", "an order")).get();

            await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> assertThat(prometheus
                            .query("client_telemetry_push_received_total{kafka_node_id=\"1\"} > 1")
                            .values())
                    .hasSize(1));
            assertThat(prometheus.target()).isEqualTo("up");
            assertThat(prometheus.query("target_info{kafka_node_id=\"1\"}").keySet())
                    .singleElement()
                    .satisfies(labels -> assertThat(labels)
                            .containsEntry("service_name", "kafka-client-telemetry")
                            .containsEntry("kafka_cluster_id", broker.clusterId()));
            // The created timestamps make counters start at zero.
            await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> assertThat(prometheus
                            .query("min_over_time(client_telemetry_push_received_total[1h])")
                            .values())
                    .containsExactly(0.0));
            await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
                assertThat(prometheus
                                .query("increase(kafka_application_org_apache_kafka_producer_record_send_total"
                                        + "{client_application=\"shop\"}[1h]) > 0")
                                .values())
                        .hasSize(1);
                assertThat(prometheus
                                .query(
                                        "histogram_count(kafka_application_org_apache_kafka_producer_request_latency_avg_histogram"
                                                + "{client_application=\"shop\"}) > 0")
                                .values())
                        .hasSize(1);
            });
            String produceRate = Recipe.read(Path.of("../README.md"), "produce-rate");
            await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> assertThat(prometheus.query(produceRate))
                    .containsKey(Map.of("client_application", "shop", "topic", "orders")));
            String percentile = documentedPercentileQuery();
            await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> assertThat(
                            prometheus.query(percentile + " >= 0").values())
                    .hasSize(1));
            // These are only style warnings. Kafka's names have units such as "ns", and the suffix of histograms
            // prevents collisions.
            assertThat(promtoolFinds(binaries, directory, port).lines())
                    .allMatch(line -> line.startsWith("kafka_application_org_apache_kafka_")
                            && (line.endsWith("abbreviated units") || line.endsWith("include type 'histogram'")));
            assertLargeFamilyArrives(broker, prometheus);
            try (InputStream jmx = URI.create("http://localhost:" + agentPort + "/metrics")
                    .toURL()
                    .openStream()) {
                assertThat(new String(jmx.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("ClientMetricsPluginExportCount", "kafka_server_client_metrics_instance_count")
                        .doesNotContain("client_instance_id");
            }
            // The pushes are accepted but not sent anywhere.
            assertThat(broker.requests()).isEmpty();

            assertAbandonedScrapesFreeTheirConnections(port);
            assertScrapersTakeFewConnections(port);
            producer.send(new ProducerRecord<>("orders", "another order")).get();
            broker.node().stop();

            try (ServerSocket again = new ServerSocket()) {
                again.setReuseAddress(true);
                again.bind(new InetSocketAddress(InetAddress.getByName("localhost"), port));
            }
        }
    }

    /** Returns the page's query for Prometheus, for the histogram of this test. */
    private static String documentedPercentileQuery() throws IOException {
        return Recipe.read("applications.md", "prometheus-percentile")
                .strip()
                .replace("org_apache_kafka_consumer_fetch_manager_fetch_latency_avg", LATENCY.replace('.', '_'));
    }

    /** Returns the JVM option for the real agent, whose HTTP server starts before the plugin's. */
    private static String jmxExporter(Path directory, int port) throws IOException {
        String pom = """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>dev.clienttelemetry</groupId><artifactId>jmx-exporter</artifactId><version>1</version>
                  <dependencies><dependency>
                    <groupId>io.prometheus.jmx</groupId><artifactId>jmx_prometheus_javaagent</artifactId><version>1.0.1</version>
                    <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
                  </dependency></dependencies>
                  <build><plugins><plugin>
                    <artifactId>maven-dependency-plugin</artifactId><version>3.9.0</version>
                  </plugin></plugins></build>
                </project>
                """;
        Path jar = MavenArtifacts.install("jmx-exporter", pom, "jmx_exporter", List.of(), name -> {})
                .resolve("libs/jmx_prometheus_javaagent-1.0.1.jar");
        Path config =
                Files.writeString(directory.resolve("jmx.yaml"), "includeObjectNames: ['kafka.server:type=?lient*,*']");
        return "-javaagent:" + jar + "=localhost:" + port + ":" + config;
    }

    /** A large family is split into several protobuf messages. */
    private static void assertLargeFamilyArrives(BrokerWithPlugin broker, Prometheus prometheus) throws IOException {
        try (RawClient client = new RawClient(broker.cluster().bootstrapServers(), "wide")) {
            client.subscribe();
            client.push(HostilePushes.LONG_TOPICS.payload(0));
        }
        String query = "sum(kafka_application_org_apache_kafka_consumer_fetch_manager_records_consumed_total)";
        await().atMost(BrokerWithPlugin.ARRIVAL)
                .untilAsserted(
                        () -> assertThat(prometheus.query(query).values()).containsExactly(900.0));
    }

    private static void assertAbandonedScrapesFreeTheirConnections(int port) throws IOException {
        for (int i = 0; i < 150; i++) {
            try (Socket scraper = new Socket("localhost", port)) {
                scraper.setSoLinger(true, 0);
                scraper.getOutputStream()
                        .write("GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                assertThat(scraper.getInputStream().read()).as("scrape %d", i).isEqualTo('H');
            }
        }
    }

    /** Opens many connections with unfinished requests, of which the broker closes most. */
    private static void assertScrapersTakeFewConnections(int port) throws IOException {
        List<SocketChannel> connections = new ArrayList<>();
        try {
            for (int i = 0; i < 300; i++) {
                SocketChannel connection = SocketChannel.open(new InetSocketAddress("localhost", port));
                connections.add(connection);
                connection.configureBlocking(false);
            }
            await().until(() ->
                    connections.stream().filter(PrometheusIT::isOpen).count() <= 100);
        } finally {
            for (SocketChannel connection : connections) {
                connection.close();
            }
        }
    }

    private static boolean isOpen(SocketChannel connection) {
        try {
            return connection.read(ByteBuffer.allocate(1)) >= 0;
        } catch (IOException closed) {
            return false;
        }
    }

    /** Returns the complaints of {@code promtool check metrics} about a scrape. */
    private static String promtoolFinds(Path binaries, Path directory, int port)
            throws IOException, InterruptedException {
        HttpResponse<Path> scrape = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/metrics"))
                                .timeout(Duration.ofSeconds(30))
                                .build(),
                        HttpResponse.BodyHandlers.ofFile(directory.resolve("metrics.txt")));
        assertThat(scrape.statusCode()).isEqualTo(200);
        Path output = directory.resolve("promtool.txt");
        Process promtool = new ProcessBuilder(binaries.resolve("promtool").toString(), "check", "metrics")
                .redirectInput(scrape.body().toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(promtool.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return Files.readString(output);
    }
}
