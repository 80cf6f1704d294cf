/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.testing.junit.CapturedLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Configures the plugin in processes that receive no pushes, where it must log one warning and do nothing else. */
class HostKindTest {
    /** These settings would fail a broker's startup, but they must have no effect in a host without telemetry. */
    private static final Map<String, String> INVALID_SETTINGS =
            Map.of("otel.exporter.otlp.protocol", "http/json", "client.telemetry.labels", "none_of_them");

    private final CapturedLog log = new CapturedLog();

    @AfterEach
    void stop() {
        log.close();
    }

    @Test
    void theHostKindIsDetectedFromTheConfiguration() {
        assertThat(HostKind.of(Map.of("process.roles", "broker"))).isEqualTo(HostKind.BROKER);
        assertThat(HostKind.of(Map.of("process.roles", List.of("broker", "controller"))))
                .isEqualTo(HostKind.BROKER);
        assertThat(HostKind.of(Map.of("process.roles", "controller"))).isEqualTo(HostKind.CONTROLLER);
        assertThat(HostKind.of(Map.of("zookeeper.connect", "zk:2181"))).isEqualTo(HostKind.ZOOKEEPER_BROKER);
        assertThat(HostKind.of(Map.of("process.roles", " ", "zookeeper.connect", "zk:2181")))
                .isEqualTo(HostKind.ZOOKEEPER_BROKER);
        assertThat(HostKind.of(Map.of("process.roles", List.of(), "zookeeper.connect", "zk:2181")))
                .as("the parsed values that a dynamically added reporter gets")
                .isEqualTo(HostKind.ZOOKEEPER_BROKER);
        assertThat(HostKind.of(Map.of("process.roles", "broker", "zookeeper.connect", "zk:2181")))
                .as("a KRaft node during the migration from ZooKeeper")
                .isEqualTo(HostKind.BROKER);
        assertThat(HostKind.of(Map.of("client.id", "producer-1"))).isEqualTo(HostKind.CLIENT);
        assertThat(HostKind.of(Map.of("client.id", "stray", "process.roles", "broker")))
                .isEqualTo(HostKind.BROKER);
        assertThat(HostKind.of(Map.of("otel.exporter.otlp.endpoint", "http://localhost:4317")))
                .as("the gateway")
                .isEqualTo(HostKind.BROKER);
    }

    @ParameterizedTest
    @ValueSource(classes = {ClientTelemetryReporter.class, ClientTelemetryReceiverReporter.class})
    void inAProducerTheReporterOnlyWarns(Class<?> reporter) {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(client(reporter), new StringSerializer(), new StringSerializer())) {
            assertThat(producer.metrics()).isNotEmpty();
            assertNothingButOneWarning(reporter, "a client or a Connect worker");
        }
        assertThat(log.lines("INFO")).noneMatch(line -> line.contains("Client telemetry has stopped"));
    }

    @ParameterizedTest
    @ValueSource(classes = {ClientTelemetryReporter.class, ClientTelemetryReceiverReporter.class})
    void inAConsumerTheReporterOnlyWarns(Class<?> reporter) {
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(client(reporter), new StringDeserializer(), new StringDeserializer())) {
            assertThat(consumer.metrics()).isNotEmpty();
            assertNothingButOneWarning(reporter, "a client or a Connect worker");
        }
    }

    @Test
    void inAnAdminClientTheReporterOnlyWarns() {
        try (Admin admin = Admin.create(client(ClientTelemetryReporter.class))) {
            assertThat(admin.metrics()).isNotEmpty();
            assertNothingButOneWarning(ClientTelemetryReporter.class, "a client or a Connect worker");
        }
    }

    /** Uses the required keys of a distributed worker, and the keys that Kafka adds for the reporter. */
    @Test
    void inAConnectWorkerTheReporterOnlyWarns() {
        Map<String, Object> worker = new HashMap<>(INVALID_SETTINGS);
        worker.put("bootstrap.servers", "localhost:9092");
        worker.put("group.id", "connect-cluster");
        worker.put("key.converter", "org.apache.kafka.connect.json.JsonConverter");
        worker.put("value.converter", "org.apache.kafka.connect.json.JsonConverter");
        worker.put("offset.storage.topic", "connect-offsets");
        worker.put("config.storage.topic", "connect-configs");
        worker.put("status.storage.topic", "connect-status");
        worker.put("client.id", "127.0.1.1:8083");

        assertOnlyWarns(worker, "a client or a Connect worker");
    }

    @Test
    void inABrokerInZooKeeperModeTheReporterOnlyWarns() {
        Map<String, Object> broker = new HashMap<>(INVALID_SETTINGS);
        broker.put("zookeeper.connect", "zk-1:2181,zk-2:2181/kafka");
        broker.put("broker.id", "1");
        broker.put("client.telemetry.subscriptions.provider", "subscriptions");

        assertOnlyWarns(broker, "ZooKeeper mode");
        assertThat(log.lines("only after the migration is finalized")).hasSize(1);
    }

    @Test
    void anUnexpectedFailureDisablesTheReporterAndLetsTheBrokerStart() {
        Object needsAMissingModule = new Object() {
            @Override
            public String toString() {
                throw new NoClassDefFoundError("java/util/logging/Handler");
            }
        };
        try (ClientTelemetryReporter reporter = new ClientTelemetryReporter()) {
            reporter.configure(Map.of("process.roles", "broker", "otel.resource.attributes", needsAMissingModule));
            reporter.init(List.of());
            reporter.clientTelemetryExporter().exportMetrics(null, Push.of(new Uuid(1, 2), new byte[] {1}));
        }

        assertThat(log.lines())
                .singleElement()
                .asString()
                .startsWith("ERROR Client telemetry is disabled")
                .contains("java/util/logging/Handler");
    }

    private void assertOnlyWarns(Map<String, Object> configs, String warning) {
        try (ClientTelemetryReporter reporter = new ClientTelemetryReporter()) {
            reporter.configure(configs);
            reporter.init(List.of());
            reporter.clientTelemetryExporter().exportMetrics(null, Push.of(new Uuid(1, 2), new byte[] {1}));

            assertNothingButOneWarning(ClientTelemetryReporter.class, warning);
            assertThatThrownBy(reporter::metrics).isInstanceOf(IllegalStateException.class);
        }
    }

    private void assertNothingButOneWarning(Class<?> reporter, String warning) {
        assertThat(log.lines().stream().filter(line -> line.contains(reporter.getName())))
                .singleElement()
                .asString()
                .startsWith("WARN " + reporter.getName())
                .contains(warning, "metric.reporters");
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("client-telemetry"));
    }

    private static Map<String, Object> client(Class<?> reporter) {
        Map<String, Object> client = new HashMap<>(INVALID_SETTINGS);
        client.put("bootstrap.servers", "127.0.0.1:1");
        client.put("metric.reporters", reporter.getName());
        client.put("group.id", "group");
        return client;
    }
}
