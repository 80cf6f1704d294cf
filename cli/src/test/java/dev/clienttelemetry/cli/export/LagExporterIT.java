/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.NewPartitions;
import dev.clienttelemetry.testing.product.ClientMetricsScript;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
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
 * Runs the packaged console in place of kafka_exporter. The cluster has no plugin and requires client certificates, and the
 * second of its two brokers is stopped at the start of the tests.
 */
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LagExporterIT {
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("patience.seconds", 300));
    /** The labels that Prometheus and the console add to those of kafka_exporter. */
    private static final Set<String> ADDED_LABELS = Set.of("job", "instance", "cluster_id", "client_application");

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private int port;
    private Path directory;
    private Certificates oldAuthority;
    private Certificates newAuthority;
    private KafkaDistribution kafka;
    private KafkaCluster cluster;
    private JavaProcess console;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        port = FreePorts.next();
        oldAuthority = new Certificates(Files.createDirectory(directory.resolve("old")));
        newAuthority = new Certificates(Files.createDirectory(directory.resolve("new")));
        Path trusted = Files.writeString(
                directory.resolve("trusted.pem"),
                Files.readString(oldAuthority.authorityPem()) + Files.readString(newAuthority.authorityPem()));
        kafka = KafkaDistribution.ofDefaultVersion();
        cluster = KafkaCluster.builder(kafka)
                .separate(2, 1)
                .listener("PLAINTEXT", "PLAINTEXT")
                .listener("SECURE", "SSL")
                .properties(Map.of(
                        "ssl.client.auth", "required",
                        "ssl.keystore.type", "PKCS12",
                        "ssl.keystore.location",
                                newAuthority.issue("broker").keyStore().toString(),
                        "ssl.keystore.password", new String(newAuthority.password()),
                        "ssl.truststore.type", "PEM",
                        "ssl.truststore.location", trusted.toString(),
                        "auto.leader.rebalance.enable", "false"))
                .start();
        resources.push(cluster);
        populate();
        startConsole();
        eventually(() -> assertThat(scrape()).contains("consumergroup=\"audit\",partition"));
        cluster.node(2).stop();
    }

    private void populate() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (Admin admin = Admin.create(settings);
                KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                        NewPartitions.safeFor(settings), new ByteArraySerializer(), new ByteArraySerializer())) {
            admin.createTopics(List.of(
                            new NewTopic("client-telemetry", Map.of(0, List.of(1), 1, List.of(2))),
                            new NewTopic("orders", Map.of(0, List.of(1, 2), 1, List.of(2, 1))),
                            new NewTopic("on-first", Map.of(0, List.of(1))),
                            new NewTopic("on-second", Map.of(0, List.of(2)))))
                    .all()
                    .get();
            for (int i = 0; i < 30; i++) {
                producer.send(new ProducerRecord<>("orders", i < 10 ? 0 : 1, null, new byte[1]));
                producer.send(new ProducerRecord<>("on-second", new byte[1]));
            }
            producer.flush();
            TopicPartition second = new TopicPartition("orders", 1);
            admin.deleteRecords(Map.of(second, RecordsToDelete.beforeOffset(4)))
                    .all()
                    .get();
            NewPartitions.commit(admin, "billing", "orders", 3);
            admin.alterConsumerGroupOffsets("billing", Map.of(second, new OffsetAndMetadata(15)))
                    .all()
                    .get();
            NewPartitions.commit(admin, "audit", "on-second", 8);
        }
    }

    private void startConsole() throws IOException {
        Path keyStore = Files.copy(oldAuthority.issue("console").keyStore(), directory.resolve("console.p12"));
        Path settings = Files.writeString(directory.resolve("client.properties"), """
                security.protocol=SSL
                ssl.keystore.type=PKCS12
                ssl.keystore.location=%s
                ssl.keystore.password=%s
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                """.formatted(
                        keyStore, new String(oldAuthority.password()), newAuthority.authorityPem()));
        console = JavaProcess.start(
                directory,
                "console",
                List.of(
                        ClientMetricsScript.SCRIPT.toString(),
                        "console",
                        "--bootstrap-server=" + cluster.bootstrapServers("SECURE"),
                        "--command-config=" + settings,
                        "--port=" + port,
                        "--interval=1s",
                        "--partition-lag"),
                Map.of("JAVA_HOME", System.getProperty("java.home")));
        resources.push(console::kill);
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    @Order(1)
    void prometheusHasTheLabelsOfKafkaExporterAndTheValuesOfKafkasTools() throws Exception {
        assumeTrue(Prometheus.binaries() != null, "needs PROMETHEUS, the directory of its binary; .ci/run sets it");
        try (Prometheus prometheus = Prometheus.start(Prometheus.binaries(), directory, "localhost:" + port)) {
            eventually(() -> assertThat(prometheus.query("kafka_brokers")).containsValue(1.0));

            Map<String, Double> expected = new TreeMap<>();
            addBrokers(expected);
            addReplicas(expected);
            addOffsets(expected, "earliest", "oldest_offset");
            addOffsets(expected, "latest", "current_offset");
            addGroup(expected);

            assertThat(expected)
                    .containsEntry(ofPartition("under_replicated_partition", "orders", "1"), 1.0)
                    .containsEntry(ofPartition("under_replicated_partition", "on-first", "0"), 0.0)
                    .containsEntry(ofPartition("under_replicated_partition", "__consumer_offsets", "0"), 1.0)
                    .containsEntry(ofPartition("leader_is_preferred", "orders", "1"), 0.0)
                    .containsEntry(ofPartition("oldest_offset", "orders", "1"), 4.0)
                    .doesNotContainKey(ofPartition("leader", "on-second", "0"));
            assertThat(expected.keySet().stream().map(series -> series.substring(0, series.indexOf('{'))))
                    .hasSameElementsAs(Metric.ALL.stream()
                            .map(Metric::scrapedName)
                            .filter(name -> name.startsWith("kafka_"))
                            .toList());
            eventually(() -> assertThat(series(prometheus, "{__name__=~'kafka_.+', consumergroup!='audit'}"))
                    .containsExactlyInAnyOrderEntriesOf(expected));
        }
    }

    private void addBrokers(Map<String, Double> expected) throws IOException {
        // The tool lists the addresses of the listener through which it connects.
        List<MatchResult> brokers = rows(
                "^(\\d+) +(\\S+) +(\\d+) .*unfenced",
                kafka.run(
                        "org.apache.kafka.tools.ClusterTool",
                        "list-endpoints",
                        "--bootstrap-server=" + cluster.node(1).bootstrapServer("SECURE"),
                        "--command-config=" + directory.resolve("client.properties")));
        expected.put("kafka_brokers{}", (double) brokers.size());
        brokers.forEach(row -> expected.put(
                "kafka_broker_info{address=" + row.group(2) + ":" + row.group(3) + ",id=" + row.group(1) + "}", 1.0));
    }

    private void addReplicas(Map<String, Double> expected) throws IOException {
        String partition = "Topic: (\\S+)\\s+Partition: (\\d+)\\s+Leader: (\\S+)\\s+Replicas: (\\S+)\\s+Isr: ([\\d,]*)";
        KafkaDistribution.ToolRun topics = tool("TopicCommand", "--describe");
        for (MatchResult row : rows("^Topic: (\\S+).*PartitionCount: (\\d+)", topics)) {
            expected.put("kafka_topic_partitions{topic=" + row.group(1) + "}", Double.valueOf(row.group(2)));
        }
        for (MatchResult row : rows(partition, topics)) {
            String leader = row.group(3);
            String[] replicas = row.group(4).split(",");
            int inSync = row.group(5).isEmpty() ? 0 : row.group(5).split(",").length;
            if (!leader.equals("none")) {
                expected.put(ofPartition("leader", row), Double.valueOf(leader));
            }
            expected.put(ofPartition("leader_is_preferred", row), leader.equals(replicas[0]) ? 1.0 : 0.0);
            expected.put(ofPartition("replicas", row), (double) replicas.length);
            expected.put(ofPartition("in_sync_replica", row), (double) inSync);
            expected.put(ofPartition("under_replicated_partition", row), 0.0);
        }
        for (MatchResult row : rows(partition, tool("TopicCommand", "--describe", "--under-replicated-partitions"))) {
            expected.put(ofPartition("under_replicated_partition", row), 1.0);
        }
    }

    private void addOffsets(Map<String, Double> expected, String time, String metric) throws IOException {
        // The tool would wait for the partitions without a leader.
        String online = "--topic-partitions=orders,on-first,client-telemetry:0,__consumer_offsets";
        for (MatchResult row : rows("^(\\S+):(\\d+):(\\d+)$", tool("GetOffsetShell", online, "--time=" + time))) {
            expected.put(ofPartition(metric, row), Double.valueOf(row.group(3)));
        }
    }

    private void addGroup(Map<String, Double> expected) throws IOException {
        KafkaDistribution.ToolRun group =
                tool("consumer.group.ConsumerGroupCommand", "--describe", "--group=billing", "--timeout=60000");
        assertThat(group.output()).contains("has no active members");
        expected.put("kafka_consumergroup_members{consumergroup=billing}", 0.0);
        for (MatchResult row : rows("^billing +(\\S+) +(\\d+) +(\\d+) +\\d+ +(\\d+)", group)) {
            String partition = "{consumergroup=billing,partition=" + row.group(2) + ",topic=" + row.group(1) + "}";
            String topic = "_sum{consumergroup=billing,topic=" + row.group(1) + "}";
            for (String labels : List.of(partition, topic)) {
                expected.merge(
                        "kafka_consumergroup_current_offset" + labels, Double.valueOf(row.group(3)), Double::sum);
                expected.merge("kafka_consumergroup_lag" + labels, Double.valueOf(row.group(4)), Double::sum);
            }
        }
    }

    private KafkaDistribution.ToolRun tool(String name, String... arguments) throws IOException {
        String bootstrap = "--bootstrap-server=" + cluster.node(1).bootstrapServer("PLAINTEXT");
        return kafka.run(
                "org.apache.kafka.tools." + name,
                Stream.concat(Stream.of(bootstrap), Stream.of(arguments)).toArray(String[]::new));
    }

    private static List<MatchResult> rows(String pattern, KafkaDistribution.ToolRun run) {
        List<MatchResult> rows = Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(run.output())
                .results()
                .toList();
        assertThat(rows).as(run.output()).isNotEmpty();
        return rows;
    }

    private static String ofPartition(String metric, MatchResult row) {
        return ofPartition(metric, row.group(1), row.group(2));
    }

    private static String ofPartition(String metric, String topic, String partition) {
        return "kafka_topic_partition_" + metric + "{partition=" + partition + ",topic=" + topic + "}";
    }

    private static Map<String, Double> series(Prometheus prometheus, String selector) throws Exception {
        Map<String, Double> series = new TreeMap<>();
        prometheus.query(selector).forEach((labels, value) -> {
            Map<String, String> own = new TreeMap<>(labels);
            own.keySet().removeAll(ADDED_LABELS);
            String name = own.remove("__name__");
            series.put(
                    own.entrySet().stream().map(String::valueOf).collect(Collectors.joining(",", name + "{", "}")),
                    value);
        });
        return series;
    }

    /** The second broker stops trusting the old authority, which has the effect of an expiry without a wait. */
    @Test
    @Order(2)
    void aRenewedCertificateIsUsedOnceOneBrokerRejectsTheOldOne() throws Exception {
        eventually(() -> assertThat(scrape()).containsPattern("kafka_brokers\\{.*} 1.0"));
        Files.copy(
                newAuthority.issue("console").keyStore(),
                directory.resolve("console.p12"),
                StandardCopyOption.REPLACE_EXISTING);
        Files.copy(newAuthority.authorityPem(), directory.resolve("trusted.pem"), StandardCopyOption.REPLACE_EXISTING);

        cluster.node(2).start();

        eventually(() -> assertThat(scrape())
                .as(console.err())
                .containsPattern("kafka_consumergroup_lag_sum\\{.*\"audit\".*} 22.0")
                .containsPattern("kafka_consumergroup_lag_sum\\{.*\"billing\".*} 12.0")
                .doesNotContain("kind=\"unavailable\""));
        assertThat(cluster.node(2).log()).contains("Failed authentication");
    }

    private String scrape() throws IOException {
        try (InputStream in =
                URI.create("http://localhost:" + port + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(assertion);
    }
}
