/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.clienttelemetry.cli.ClientMetrics;
import dev.clienttelemetry.cli.command.CommandRun;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.testing.backend.GrafanaDashboard;
import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.broker.MavenArtifacts;
import dev.clienttelemetry.testing.client.NewPartitions;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.replica.RackAwareReplicaSelector;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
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

/** Runs real clients against three brokers in three racks, each behind a proxy that counts the bytes. */
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TrafficIT {
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("patience.seconds", 300));
    private static final String PROXIED = "PROXIED";
    private static final Pattern COUNTER =
            Pattern.compile("client_metrics_traffic_bytes_total\\{broker_zone=\"(\\w+)\","
                    + "client_application=\"(\\w+)\",client_zone=\"(\\w+)\",.*direction=\"(\\w+)\"} (\\S+)");

    /** The route of each application, without the broker's zone. */
    private static final List<String> MEASURED = List.of(
            "oldproducer produced unknown",
            "oldconsumer consumed az2",
            "newproducer produced az3",
            "newconsumer consumed unknown",
            "shareconsumer consumed az1",
            "copier produced az2",
            "copier consumed az2");

    private final Map<String, CountingProxy> proxies = new TreeMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Path directory;
    private KafkaCluster cluster;
    private String proxied;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        Path subscriptions = Files.writeString(
                directory.resolve("client-metrics.yaml"),
                Files.readString(Path.of("../examples/client-metrics.yaml")).replace("interval: 60s", "interval: 2s"));
        cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .combined(3)
                .jars(BrokerWithPlugin.pluginJar())
                .listener(KafkaCluster.DEFAULT_LISTENER, "PLAINTEXT")
                .listener(PROXIED, "PLAINTEXT")
                .property("metric.reporters", BrokerWithPlugin.REPORTER)
                .property("client.telemetry.exporters", "topic")
                .property("client.telemetry.subscriptions.path", subscriptions.toString())
                .property("share.coordinator.state.topic.num.partitions", "1")
                .build();
        for (KafkaNode broker : cluster.brokers()) {
            String address = broker.bootstrapServer(PROXIED);
            CountingProxy proxy =
                    new CountingProxy(URI.create("kafka://" + address).getPort());
            proxies.put("az" + broker.id(), proxy);
            proxied = "localhost:" + proxy.port();
            broker.properties().put("broker.rack", "az" + broker.id());
            broker.properties().compute("advertised.listeners", (key, value) -> value.replace(address, proxied));
        }
        cluster.start();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            Map<Integer, List<Integer>> replicas =
                    Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
            admin.createTopics(Stream.of("old", "new", "copies", "clicks")
                            .map(name -> new NewTopic(name, replicas))
                            .toList())
                    .all()
                    .get();
            AlterConfigOp earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "shareconsumer"), List.of(earliest)))
                    .all()
                    .get();
        }
        for (KafkaNode broker : cluster.brokers()) {
            eventually(() -> {
                String address = broker.bootstrapServer(KafkaCluster.DEFAULT_LISTENER);
                try (RawClient client = new RawClient(address, "asks", "apache-kafka-java", "4.4.0")) {
                    assertThat(client.subscribe().requestedMetrics()).isNotEmpty();
                }
            });
        }
    }

    @AfterAll
    void stop() throws IOException {
        threads.shutdownNow();
        for (CountingProxy proxy : proxies.values()) {
            proxy.close();
        }
        cluster.close();
    }

    @Test
    @Order(1)
    @SuppressWarnings("try")
    void theBytesOfEachApplicationAndZoneAreThoseThatTheProxiesCount() throws Exception {
        URI console = URI.create("http://localhost:" + FreePorts.next() + "/");
        try (AutoCloseable consoleProcess = startConsole(console);
                AutoCloseable java37 = startOldClients();
                KafkaProducer<byte[], byte[]> producer = ZonedClients.producer(settings("newproducer", "az3"));
                AutoCloseable consumer = startConsumer("newconsumer", "", "new");
                AutoCloseable shareConsumer = startShareConsumer();
                KafkaStreams streams = startStreams()) {
            for (int record = 0; record < 600; record++) {
                producer.send(ZonedClients.record("new", record < 300 ? 0 : record < 500 ? 1 : 2));
            }

            eventually(() -> {
                Map<String, Double> counted = countedByProxies();
                Map<String, Double> exported = new TreeMap<>();
                COUNTER.matcher(get(console.resolve("metrics")))
                        .results()
                        .forEach(line -> exported.put(
                                String.join(" ", line.group(2), line.group(4), line.group(3), line.group(1)),
                                Double.valueOf(line.group(5))));
                assertThat(counted.values()).allMatch(bytes -> bytes > 1e6);
                assertThat(exported).containsOnlyKeys(counted.keySet());
                counted.forEach((route, bytes) ->
                        assertThat(exported.get(route)).as(route).isCloseTo(bytes, withinPercentage(5)));
                counted.forEach((route, bytes) ->
                        System.out.printf("%s: proxy %.0f, console %.0f bytes%n", route, bytes, exported.get(route)));
            });
            eventually(() -> {
                CommandRun run =
                        CommandRun.of("traffic", "--bootstrap-server=" + cluster.bootstrapServers(), "--format=json");
                assertThat(Json.mapper().readTree(run.out()).get("unmeasured").toString())
                        .doesNotContain("copier");
            });
            if (Prometheus.binaries() != null) {
                assertThatThePanelShowsOnlyCrossZoneBytes(console);
            }
        }
    }

    private Map<String, Double> countedByProxies() {
        Map<String, Double> counted = new TreeMap<>();
        for (String route : MEASURED) {
            String application = route.substring(0, route.indexOf(' '));
            boolean produced = route.contains(" produced ");
            proxies.forEach((zone, proxy) -> counted.put(
                    route + " " + zone,
                    (produced ? proxy.sent() : proxy.received())
                            .entrySet().stream()
                                    .filter(each -> each.getKey().startsWith(application)
                                            && each.getKey().endsWith(produced ? "producer" : "consumer"))
                                    .mapToDouble(Map.Entry::getValue)
                                    .sum()));
        }
        return counted;
    }

    private void assertThatThePanelShowsOnlyCrossZoneBytes(URI console) throws Exception {

        // The clients are idle by now, so the query reads totals instead of rates.
        String query = GrafanaDashboard.example("prometheus", "overview")
                .query("Cross-zone traffic")
                .replace("rate(", "last_over_time(");
        try (Prometheus prometheus = Prometheus.start(Prometheus.binaries(), directory, console.getAuthority())) {
            eventually(() -> {
                Map<Map<String, String>, Double> shown = prometheus.query("sum without (cluster_id) (" + query + ")");
                Map<String, Double> counted = countedByProxies();
                assertThat(shown.keySet())
                        .extracting(labels -> labels.get("client_application"))
                        .containsOnly("oldconsumer", "newproducer", "shareconsumer", "copier");
                assertThat(shown.get(Map.of("client_application", "newproducer", "direction", "produced")))
                        .isCloseTo(
                                counted.get("newproducer produced az3 az1")
                                        + counted.get("newproducer produced az3 az2"),
                                withinPercentage(5));
            });
        }
    }

    @Test
    @Order(2)
    void followingTheAdviceEndsTheCrossZoneTraffic() throws Exception {
        Path zones = Files.writeString(directory.resolve("zones.txt"), "127.0.0.0/8 az1\n::1 az1\n");

        awaitAnalytics("", zones, 0.6, 0.73, "no-rack");
        awaitAnalytics("az1", zones, 0.6, 0.73, "fetches-from-other-zones");
        for (KafkaNode broker : cluster.brokers()) {
            broker.kill();
            broker.properties().put("replica.selector.class", RackAwareReplicaSelector.class.getName());
        }
        cluster.start();

        awaitAnalytics("az1", zones, 0, 0.05, null);
    }

    @SuppressWarnings("try")
    private void awaitAnalytics(String rack, Path zones, double minShare, double maxShare, String reason)
            throws Exception {
        try (AutoCloseable producer = startClicks();
                AutoCloseable consumer = startConsumer("analytics", rack, "clicks")) {
            eventually(() -> {
                CommandRun run = CommandRun.of(
                        "traffic",
                        "--bootstrap-server=" + cluster.bootstrapServers(),
                        "--zones=" + zones,
                        "--where=application=analytics and consumed_bytes_per_second>10000",
                        "--format=json");
                JsonNode row = Json.mapper().readTree(run.out()).at("/traffic/0");
                assertThat(row.path("cross_zone_share").asDouble(-1))
                        .as(run.toString())
                        .isBetween(minShare, maxShare);
                assertThat(row.path("reason").textValue()).isEqualTo(reason);
                System.out.println(row);
            });
        }
    }

    private Map<String, Object> settings(String name, String rack) {
        return ZonedClients.settings(proxied, name, rack);
    }

    private AutoCloseable startConsole(URI address) throws IOException {
        List<String> command = JavaProcess.shortLived(
                "-cp",
                System.getProperty("java.class.path"),
                ClientMetrics.class.getName(),
                "console",
                "--bootstrap-server=" + cluster.bootstrapServers(),
                "--port=" + address.getPort(),
                "--interval=1s");
        JavaProcess console = JavaProcess.start(directory, "console", command, Map.of());
        try {
            eventually(() -> get(address.resolve("readyz")));
        } catch (RuntimeException e) {
            console.kill();
            throw e;
        }
        return console::kill;
    }

    private AutoCloseable startOldClients() throws Exception {
        Path libs =
                MavenArtifacts.jar("org.apache.kafka", "kafka-clients", "3.7.2").getParent();
        Path classes = Path.of(ZonedClients.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<String> command = JavaProcess.shortLived(
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                libs.resolve("*") + File.pathSeparator + classes,
                ZonedClients.class.getName(),
                proxied,
                "old",
                "az2");
        return JavaProcess.start(directory, "old-clients", command, Map.of())::kill;
    }

    private AutoCloseable startConsumer(String name, String rack, String topic) {
        return start(running -> ZonedClients.consume(settings(name, rack), topic, running));
    }

    private AutoCloseable startShareConsumer() {
        Map<String, Object> settings = settings("shareconsumer", "az1");
        settings.put("group.id", "shareconsumer");
        return start(running -> {
            try (KafkaShareConsumer<byte[], byte[]> consumer =
                    new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                consumer.subscribe(List.of("new"));
                while (running.getAsBoolean()) {
                    consumer.poll(Duration.ofMillis(200));
                }
            }
        });
    }

    private KafkaStreams startStreams() {
        Properties settings = new Properties();
        settings.putAll(NewPartitions.safeFor(settings("copier", "az2")));
        settings.put("application.id", "copier");
        settings.put("state.dir", directory.resolve("streams").toString());
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream("new", Consumed.with(Serdes.ByteArray(), Serdes.ByteArray()))
                .selectKey((key, value) -> Uuid.randomUuid().toString().getBytes(StandardCharsets.UTF_8))
                .to("copies", Produced.with(Serdes.ByteArray(), Serdes.ByteArray()));
        KafkaStreams streams = new KafkaStreams(topology.build(), settings);
        streams.start();
        return streams;
    }

    /** Writes the same amount to each partition, at a steady rate. */
    private AutoCloseable startClicks() {
        KafkaProducer<byte[], byte[]> producer = ZonedClients.producer(settings("website", ""));
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        Runnable step = () -> IntStream.range(0, 3).forEach(each -> producer.send(ZonedClients.record("clicks", each)));
        timer.scheduleWithFixedDelay(step, 0, 100, TimeUnit.MILLISECONDS);
        return () -> {
            timer.shutdown();
            producer.close();
        };
    }

    private AutoCloseable start(Consumer<BooleanSupplier> client) {
        AtomicBoolean running = new AtomicBoolean(true);
        Future<?> end = threads.submit(() -> client.accept(running::get));
        return () -> {
            running.set(false);
            end.get();
        };
    }

    private static String get(URI address) throws IOException {
        try (InputStream in = address.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .dontCatchUncaughtExceptions()
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(assertion);
    }
}
