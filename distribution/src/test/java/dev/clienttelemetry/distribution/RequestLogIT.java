/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static dev.clienttelemetry.distribution.Operator.recipe;
import static dev.clienttelemetry.distribution.Operator.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the recipe that finds producers with {@code acks=0} in Kafka's request log. The recipe needs jq. */
@Tag("extended")
class RequestLogIT {
    private static final Path TROUBLESHOOTING = Path.of("../src/site/markdown/troubleshooting.md");
    private static final String TOPIC = "clicks";

    @Test
    void theRecipeListsOnlyProducersWithoutAcknowledgementsAndCleansUp() throws Exception {
        try (KafkaCluster cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            Path home = cluster.node(1).directory();
            Operator.addScript(home, "kafka-configs.sh", "org.apache.kafka.tools.ConfigCommand");
            Uuid topicId = admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1)))
                    .topicId(TOPIC)
                    .get();
            String[] enableAndDisable = recipe(TROUBLESHOOTING, "log-requests")
                    .replace("localhost:9092", cluster.bootstrapServers())
                    .split("sleep 60", -1);

            run(home, enableAndDisable[0]);
            produceUntilLogged(cluster, "checkout", "-1");
            produceUntilLogged(cluster, "billing", "1");
            produceUntilLogged(cluster, "clicks, \"web\"", "0");
            run(home, enableAndDisable[1]);
            // The tests' brokers log to standard output. Store that log as if Kafka had rotated it.
            Path logs = Files.createDirectories(home.resolve("logs"));
            Path rotated = Files.writeString(
                    logs.resolve("kafka-request.log.2026-01-01-00"),
                    cluster.node(1).log());
            Path current = Files.writeString(logs.resolve("kafka-request.log"), "a later request\n");
            String producers = run(home, recipe(TROUBLESHOOTING, "list-producers"));
            run(home, recipe(TROUBLESHOOTING, "delete-request-log"));

            assertThat(producers)
                    .hasLineCount(1)
                    .startsWith("[\"clicks, \\\"web\\\"\",\"apache-kafka-java\",")
                    .endsWith("\"User:ANONYMOUS\",\"127.0.0.1\",\"" + topicId + "\"]\n");
            assertThat(loggers(admin).get("kafka.request.logger").value()).isEqualTo("WARN");
            assertThat(current).isEmptyFile();
            assertThat(rotated).doesNotExist();
        }
    }

    private static void produceUntilLogged(KafkaCluster cluster, String clientId, String acks) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id", clientId, "acks", acks);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            await().until(() -> {
                producer.send(new ProducerRecord<>(TOPIC, "click")).get();
                return cluster.node(1).log().contains("\"acks\":" + acks + ",");
            });
        }
    }

    private static Config loggers(Admin admin) throws Exception {
        ConfigResource loggers = new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1");
        return admin.describeConfigs(List.of(loggers)).values().get(loggers).get();
    }
}
