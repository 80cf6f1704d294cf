/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.luben.zstd.Zstd;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A broker starts in an environment that hinders the plugin, and the log names each cause once. */
@Tag("extended")
class BrokerEnvironmentIT {
    private static final byte GZIP = 1;
    private static final byte ZSTD = 4;
    private static final byte[] PUSH = new RecordedPush("java-4.4.0-producer-1").push(0);
    /** This path is below a regular file, so it cannot be created. */
    private static final String MISSING = "server.properties/tmp";

    private static BrokerWithPlugin broker;

    @BeforeAll
    static void start() throws Exception {
        broker = BrokerWithPlugin.builder()
                .cluster(cluster -> cluster.jvmOptions(
                        "-Djava.io.tmpdir=" + MISSING, "--limit-modules=java.se,jdk.unsupported,jdk.management"))
                // Kafka's images derive these settings from the variables of a Service named kafka-client-telemetry.
                .property("client.telemetry.port", "tcp://10.0.0.7:9464")
                .property("client.telemetry.port.9464.tcp.addr", "10.0.0.7")
                .property("client.telemetry.service.host", "10.0.0.7")
                .property("client.telemetry.exporters", "otlp,topic,prometheus")
                .property("client.telemetry.topic.partitions", "1")
                .property("client.telemetry.topic.replication.factor", "1")
                .property("otel.metric.export.interval", "200")
                .start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void anUnknownKeyIsAWarningWithTheNearestKnownKey() {
        assertThat(warnings("client.telemetry.port:"))
                .singleElement()
                .asString()
                .contains("client.telemetry.prometheus.port");
    }

    @Test
    void aRuntimeWithoutAnHttpServerOnlyDisablesScraping() {
        assertThat(warnings("jdk.httpserver")).singleElement().asString().contains("Prometheus cannot scrape");
    }

    @Test
    void kafkasBundledSnappyCausesAWarningWithTheRemedy() throws IOException {
        boolean bundled =
                Files.exists(KafkaDistribution.ofDefaultVersion().libs().resolve("snappy-java-1.1.10.7.jar"));

        assertThat(warnings("snappy-java 1.1.10.7")).hasSize(bundled ? 1 : 0).allSatisfy(warning -> assertThat(warning)
                .contains("1.1.10.13", "SECURITY.md"));
    }

    @Test
    void zstdFailuresAreAttributedToTheTemporaryDirectory() throws IOException {
        try (RawClient client = subscribed()) {
            assertThat(client.push(Zstd.compress(PUSH), ZSTD, false)).isEqualTo(Errors.INVALID_RECORD);
        }
        broker.awaitPoint(point -> point.name().equals("client_telemetry.broker.push.errors") && point.value() == 1);

        assertThat(warnings("zstd")).singleElement().asString().contains("java.io.tmpdir", MISSING);
        assertThat(warnings("telemetry.max.bytes")).isEmpty();
    }

    @Test
    void theTopicGetsPushesWithoutZstd() throws IOException {
        try (RawClient client = subscribed();
                KafkaConsumer<String, String> reader = broker.consumer(
                        "reader", Map.of("enable.metrics.push", "false", "allow.auto.create.topics", "false"))) {
            assertThat(client.push(RawClient.gzip(PUSH), GZIP, false)).isEqualTo(Errors.NONE);

            reader.assign(List.of(new TopicPartition("client-telemetry", 0)));
            Set<String> keys = new HashSet<>();
            await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> {
                reader.poll(Duration.ofMillis(100)).forEach(record -> keys.add(record.key()));
                return keys.contains(client.clientInstanceId().toString());
            });
        }
    }

    private static RawClient subscribed() throws IOException {
        RawClient client = new RawClient(broker.cluster().bootstrapServers(), "raw");
        client.subscribe();
        return client;
    }

    private static List<String> warnings(String text) {
        return broker.node()
                .log()
                .lines()
                .filter(line -> line.contains(" WARN ") && line.contains("dev.clienttelemetry") && line.contains(text))
                .toList();
    }
}
