/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the recipe for privacy in {@code data.md} with authenticated Java clients that have their default client ids. */
@Tag("extended")
class PrivacyIT {
    private static final String OPEN = "OPEN";
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String USER = "secret-user";
    private static final String GROUP = "secret-group";
    private static final String ADDRESS = "127.0.0.1";

    @Test
    void onlyClientIdsAndTheTopicsHeadersRevealHiddenValues() throws Exception {
        int port = FreePorts.next();
        try (BrokerWithPlugin broker = withRecipe(port).start()) {
            broker.subscribe(Duration.ofSeconds(1), OPEN);
            limitUser(broker);

            runClients(broker);

            Set<String> exported = new TreeSet<>();
            for (ReceivedPoint point : broker.points(any -> true)) {
                point.resource().forEach((key, value) -> exported.add(key + "=" + value));
                point.attributes().forEach((key, value) -> exported.add(key + "=" + value));
            }
            Pattern.compile("\\w+=\"[^\"]*")
                    .matcher(scrape(port))
                    .results()
                    .forEach(label -> exported.add(label.group().replace("\"", "")));
            assertThat(exported)
                    .filteredOn(text -> text.contains("secret") || text.contains(ADDRESS))
                    .filteredOn(text -> !text.matches("server[._]address=.*"))
                    .singleElement()
                    .asString()
                    .startsWith("client_id=consumer-" + GROUP);
            assertEverySeriesHasTheStaticLabel(broker, port);
            awaitHeaders(
                    broker,
                    "principal=User:" + USER,
                    "client_source_address=" + ADDRESS,
                    "client_application=" + USER,
                    "client_application=" + GROUP);
        }
    }

    /** This broker exports instance metrics, application metrics and its own metrics, over OTLP and in scrapes. */
    private static void assertEverySeriesHasTheStaticLabel(BrokerWithPlugin broker, int port) throws IOException {
        assertThat(broker.points(any -> true))
                .allMatch(point -> "prod".equals(point.resource().get("env")));
        assertThat(scrape(port).lines().filter(line -> !line.startsWith("#")))
                .allMatch(line -> line.contains("env=\"prod\""));
    }

    private static BrokerWithPlugin.Builder withRecipe(int port) throws IOException {
        return BrokerWithPlugin.builder()
                .interval(null)
                .cluster(cluster -> cluster.listener(OPEN, "PLAINTEXT").listener("CLIENTS", "SASL_PLAINTEXT"))
                .property("sasl.enabled.mechanisms", "PLAIN")
                .property("listener.name.clients.plain.sasl.jaas.config", LOGIN + " user_" + USER + "=\"p\";")
                .property("otel.metric.export.interval", "1000")
                .property("client.telemetry.applications.interval.ms", "1000")
                .property("client.telemetry.exporters", "otlp,topic,prometheus")
                .property("client.telemetry.static.labels", "env=prod")
                .property("client.telemetry.prometheus.port", String.valueOf(port))
                .property("client.telemetry.topic.partitions", "1")
                .property("client.telemetry.topic.replication.factor", "1")
                .recipe("data.md", "privacy");
    }

    private static void limitUser(BrokerWithPlugin broker) throws Exception {
        try (Admin admin = Admin.create(
                Map.of("bootstrap.servers", broker.cluster().bootstrapServers(OPEN), "enable.metrics.push", false))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, USER)),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1000.0)))))
                    .all()
                    .get();
        }
    }

    /** Runs until the clients, their applications and the exceeded quota have arrived. */
    private static void runClients(BrokerWithPlugin broker) {
        Map<String, String> login = new HashMap<>(Map.of(
                "bootstrap.servers",
                broker.cluster().bootstrapServers("CLIENTS"),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                LOGIN + " username=\"" + USER + "\" password=\"p\";"));
        try (KafkaProducer<String, String> producer = broker.producer("", login)) {
            login.put("group.id", GROUP);
            try (KafkaConsumer<String, String> consumer = broker.consumer("", login)) {
                consumer.subscribe(List.of("orders"));
                await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
                    producer.send(new ProducerRecord<>("orders", "x".repeat(2000)))
                            .get();
                    consumer.poll(Duration.ofMillis(500));
                    assertThat(broker.points(any -> true).stream()
                                    .map(ReceivedPoint::name)
                                    .distinct())
                            .contains(
                                    "org.apache.kafka.consumer.fetch.manager.records.lag",
                                    "kafka.application.org.apache.kafka.consumer.fetch.manager.records.lag.max",
                                    "kafka.application.org.apache.kafka.producer.record.send.total",
                                    "client_telemetry.broker.throttle.time");
                });
            }
        }
    }

    private static String scrape(int port) throws IOException {
        try (InputStream in =
                URI.create("http://localhost:" + port + "/metrics").toURL().openStream()) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(text).contains("kafka_application_instances{");
            return text;
        }
    }

    private static void awaitHeaders(BrokerWithPlugin broker, String... expected) {
        Set<String> headers = new HashSet<>();
        try (KafkaConsumer<String, String> reader = broker.consumer(
                "reader", Map.of("bootstrap.servers", broker.cluster().bootstrapServers(OPEN)))) {
            reader.assign(List.of(new TopicPartition("client-telemetry", 0)));
            await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
                reader.poll(Duration.ofMillis(100)).forEach(record -> record.headers()
                        .forEach(header ->
                                headers.add(header.key() + "=" + new String(header.value(), StandardCharsets.UTF_8))));
                assertThat(headers).contains(expected);
            });
        }
    }
}
