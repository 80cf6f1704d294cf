/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.it;

import static dev.clienttelemetry.testing.broker.KafkaDistribution.DEFAULT_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.gateway.it.RunningGateway.TrafficResult;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The runs are concurrent, because they mostly wait. */
@Execution(ExecutionMode.CONCURRENT)
class ClientsThroughTheGatewayIT {
    private static final String SENT = "org.apache.kafka.producer.record.send.total";
    private static final String CONSUMED = "org.apache.kafka.consumer.fetch.manager.records.consumed.total";
    private static final String APPLICATION = "kafka.application.";
    private static final int PAUSE_MICROS = 25_000;

    private static final AtomicInteger TESTS = new AtomicInteger();

    /** Names the clients, the group and the topic of a test. */
    private final String app = "app" + TESTS.incrementAndGet();

    @Test
    void clientMetricsArriveWithTheNewestVersions(@TempDir Path directory) throws Exception {
        clientMetricsArriveAndTrafficIsUnaffected(DEFAULT_VERSION, DEFAULT_VERSION, true, directory);
    }

    static List<Arguments> clientMetricsArriveAndTrafficIsUnaffected() {
        return List.of(Arguments.of("3.6.2", DEFAULT_VERSION, false), Arguments.of("3.6.2", "3.7.2", true));
    }

    @ParameterizedTest(name = "upstream {0}, clients {1}, header rule {2}")
    @MethodSource
    @Tag("extended")
    void clientMetricsArriveAndTrafficIsUnaffected(
            String upstreamVersion, String clientVersion, boolean headerRule, @TempDir Path directory)
            throws Exception {
        KafkaCluster upstream = SharedUpstreams.of(upstreamVersion);
        try (RunningGateway gateway = RunningGateway.startWithTopic(directory, upstream, "headerRule: " + headerRule)) {

            TrafficResult result =
                    gateway.traffic(clientVersion, app, app, PAUSE_MICROS, () -> awaitMetrics(gateway, app));

            assertThat(result.produceErrors()).as(result.output()).isZero();
            assertThat(result.consumeErrors()).as(result.output()).isZero();
            assertThat(result.produced()).isPositive();
            assertThat(result.consumed()).isEqualTo(result.produced());
            assertThat(gateway.points())
                    .filteredOn(point -> point.name().startsWith(APPLICATION))
                    .allSatisfy(point -> assertThat(point.resource())
                            .containsEntry("cluster_id", "upstream-1")
                            .containsKey("client_application")
                            .doesNotContainKey("client_instance_id"));
            assertThat(gateway.points())
                    .filteredOn(point -> point.name().startsWith("org.apache.kafka."))
                    .allSatisfy(point -> assertThat(point.resource())
                            .containsEntry("client_software_name", "apache-kafka-java")
                            .containsEntry("client_software_version", clientVersion)
                            .containsEntry("cluster_id", "upstream-1")
                            .containsKeys("client_instance_id", "client_application")
                            .doesNotContainKeys(
                                    "principal",
                                    "client_source_address",
                                    "client_source_port",
                                    "listener_name",
                                    "security_protocol",
                                    "broker_id"));
            assertKip714Metrics(gateway);
            assertThat(gateway.points())
                    .allSatisfy(point -> assertThat(point.resource()).containsEntry("env", "prod"));
            assertThat(gateway.prometheus().lines().filter(line -> line.startsWith("client_telemetry_")))
                    .isNotEmpty()
                    .allMatch(line -> line.contains("env=\"prod\""));
            awaitInTheTopic(upstream, app);

            gateway.setToken("rotated");
            await().until(() -> "rotated".equals(gateway.lastToken));
        }
    }

    @Test
    @Tag("extended")
    void aVersionThatFailsWithoutZstdPushesWithoutATemporaryDirectory(@TempDir Path directory) throws Exception {
        KafkaCluster upstream = SharedUpstreams.of(DEFAULT_VERSION);
        try (RunningGateway gateway = RunningGateway.startWithTopic(directory, upstream, "")) {
            gateway.clientsTemporaryDirectory = directory.resolve("missing");

            TrafficResult result = gateway.traffic("3.9.1", app, app, PAUSE_MICROS, () -> awaitMetrics(gateway, app));

            assertThat(result.produceErrors()).as(result.output()).isZero();
            assertThat(result.consumeErrors()).as(result.output()).isZero();
            assertThat(result.consumed()).isPositive().isEqualTo(result.produced());
        }
    }

    @Test
    @Tag("extended")
    void clientsPushToAProxyThatCannotLoadZstd(@TempDir Path directory) throws Exception {
        // The path is below a regular file, because Netty would create a missing directory.
        Path impossible = Files.createFile(directory.resolve("file")).resolve("tmp");
        KafkaCluster upstream = SharedUpstreams.of(DEFAULT_VERSION);
        try (RunningGateway gateway =
                RunningGateway.startWithTopic(directory, upstream, "", "-Djava.io.tmpdir=" + impossible)) {

            gateway.traffic(DEFAULT_VERSION, app, app, PAUSE_MICROS, () -> {
                assertThat(gateway.proxy.log()).containsOnlyOnce("zstd cannot be loaded");
                awaitMetrics(gateway, app);
            });

            awaitInTheTopic(upstream, app);
        }
    }

    private static void awaitMetrics(RunningGateway gateway, String app) {
        await().atMost(Duration.ofMinutes(4)).untilAsserted(() -> {
            assertThat(names(gateway, app + "-producer")).contains(SENT);
            assertThat(names(gateway, app + "-consumer")).contains(CONSUMED);
            assertThat(gateway.points().stream()
                            .filter(point -> point.value() > 0)
                            .map(ReceivedPoint::name)
                            .distinct())
                    .contains(APPLICATION + SENT, APPLICATION + CONSUMED);
        });
    }

    /** Reads the telemetry topic until it has records of both clients of an application. */
    private static void awaitInTheTopic(KafkaCluster upstream, String app) throws Exception {
        String kafkasId;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", upstream.bootstrapServers()))) {
            kafkasId = admin.describeCluster().clusterId().get();
        }

        Set<String> clients = new HashSet<>();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        upstream.bootstrapServers(),
                        "auto.offset.reset",
                        "earliest",
                        "group.id",
                        app + "-reader"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.subscribe(List.of("client-telemetry"));
            await().until(() -> {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                    assertThat(record.headers().lastHeader("origin_cluster_id").value())
                            .asString(StandardCharsets.UTF_8)
                            .as("the origin, whatever the gateway's clusterId is")
                            .isEqualTo(kafkasId);
                    Header client = record.headers().lastHeader("client_id");
                    if (client != null) {
                        clients.add(new String(client.value(), StandardCharsets.UTF_8));
                    }
                }
                return clients.containsAll(List.of(app + "-producer", app + "-consumer"));
            });
        }
    }

    private static void assertKip714Metrics(RunningGateway gateway) throws Exception {
        // The clients have ended; ClientTelemetryFilterTest checks the counts of live instances.
        assertThat(gateway.prometheus("client_telemetry_instances")).isNotNegative();
        assertThat(gateway.prometheus("client_telemetry_active_instances")).isNotNegative();
        assertThat(gateway.prometheus("client_telemetry_new_instance_requests_total"))
                .isGreaterThanOrEqualTo(2);
        assertThat(gateway.prometheus("client_telemetry_unknown_instance_requests_total"))
                .isZero();
        assertThat(gateway.prometheus("client_telemetry_throttled_requests_total"))
                .isNotNegative();
        assertThat(gateway.prometheus("client_telemetry_plugin_exports_total")).isGreaterThanOrEqualTo(2);
        assertThat(gateway.prometheus("client_telemetry_plugin_export_duration_seconds_sum"))
                .isPositive();
        assertThat(gateway.prometheus("client_telemetry_plugin_errors_total")).isZero();
        await().untilAsserted(() -> assertThat(gateway.points().stream()
                        .filter(point -> point.scope().equals("dev.clienttelemetry"))
                        .map(ReceivedPoint::name))
                .contains(
                        "client_telemetry.instances",
                        "client_telemetry.active_instances",
                        "client_telemetry.new_instance.requests",
                        "client_telemetry.unknown_instance.requests",
                        "client_telemetry.throttled.requests"));
    }

    private static Set<String> names(RunningGateway gateway, String clientId) {
        return gateway.points().stream()
                .filter(point -> clientId.equals(point.resource().get("client_id")))
                .map(ReceivedPoint::name)
                .collect(Collectors.toSet());
    }
}
