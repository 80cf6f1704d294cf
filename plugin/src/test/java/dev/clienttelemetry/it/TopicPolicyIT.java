/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests the topic exporter on a cluster whose policy and defaults do not suit the telemetry topic. */
@Tag("extended")
class TopicPolicyIT {
    private static final String TOPIC = "client-telemetry";
    private static final String REACHABLE =
            "kafka.server:type=ClientMetrics,name=ClientMetricsBackendReachable,exporter=topic";
    /** Kafka logs this when an Admin client is closed, and each lookup of the topic has a client of its own. */
    private static final String END_OF_LOOKUP = "App info kafka.admin.client for";

    /** Rejects the telemetry topic in the way that Kafka expects. */
    public static final class OnePartition implements CreateTopicPolicy {
        @Override
        public void validate(RequestMetadata topic) {
            if (topic.numPartitions() > 1) {
                throw new PolicyViolationException("Ask the platform team for more than one partition.");
            }
        }

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void close() {}
    }

    /** Throws a {@link NumberFormatException} for a topic without {@code min.insync.replicas}. */
    public static final class Careless implements CreateTopicPolicy {
        @Override
        public void validate(RequestMetadata topic) {
            LoggerFactory.getLogger("policy").info("The policy is checking {}", topic.topic());
            if (Integer.parseInt(topic.configs().get("min.insync.replicas")) > topic.replicationFactor()) {
                throw new PolicyViolationException("The topic could never be written.");
            }
        }

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void close() {}
    }

    @Test
    void aPolicyThatMakesTheControllerResignIsNotAskedAtEachLookup(@TempDir Path directory) throws Exception {
        Path policy = ClassJar.write(directory, Careless.class);
        long startNanos = System.nanoTime();
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                        .version("3.9.2")
                        .cluster(cluster -> cluster.jars(policy).jmx())
                        .property("create.topic.policy.class.name", Careless.class.getName())
                        .property("client.telemetry.exporters", "otlp,topic")
                        .start();
                Admin admin = broker.admin();
                BrokerJmx jmx = BrokerJmx.of(broker.node())) {
            await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> countLines(broker, "Renouncing leadership") > 0);
            long lookups = countLines(broker, END_OF_LOOKUP);
            Uuid id = pushTwice(broker);
            await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> countLines(broker, END_OF_LOOKUP) >= lookups + 3);

            long attempts = countLines(broker, "The policy is checking " + TOPIC);
            // On a slow machine, the first delay may have passed by now.
            long minutes = Duration.ofNanos(System.nanoTime() - startNanos).toMinutes();
            assertThat(attempts).isBetween(1L, 1 + minutes);
            assertThat(awaitLine(broker, "the controller's log"))
                    .contains("WARN", "UNKNOWN_SERVER_ERROR", "CreateTopicPolicy", "create the topic by hand");
            assertThat(jmx.value(REACHABLE, "Value")).isEqualTo(0L);

            NewTopic topic = new NewTopic(TOPIC, 1, (short) 1).configs(Map.of("min.insync.replicas", "1"));
            admin.createTopics(List.of(topic)).all().get();

            awaitLine(broker, "Topic client-telemetry is reachable again");
            awaitAllPushesInTheTopic(broker, id);
            assertThat(jmx.value(REACHABLE, "Value")).isEqualTo(1L);
        }
    }

    @Test
    void pushesWaitUntilTheOperatorHasCreatedTheTopic(@TempDir Path directory) throws Exception {
        Path policy = ClassJar.write(directory, OnePartition.class);
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                        .cluster(cluster -> cluster.jars(policy))
                        .property("create.topic.policy.class.name", OnePartition.class.getName())
                        .property("log.message.timestamp.type", "LogAppendTime")
                        .property("client.telemetry.exporters", "otlp,topic")
                        .start();
                Admin admin = broker.admin()) {
            assertThat(awaitLine(broker, "Ask the platform team"))
                    .contains("WARN", "POLICY_VIOLATION", "Create the topic by hand", "Pushes are kept");
            Uuid id = pushTwice(broker);
            assertThat(broker.node().log()).doesNotContain("Topic client-telemetry is reachable");

            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();

            assertThat(awaitLine(broker, "message.timestamp.type=LogAppendTime, so"))
                    .contains("WARN", "message.timestamp.type=CreateTime");
            awaitAllPushesInTheTopic(broker, id);
        }
    }

    private static Uuid pushTwice(BrokerWithPlugin broker) {
        try (KafkaProducer<String, String> producer = broker.producer("early")) {
            Uuid id = producer.clientInstanceId(BrokerWithPlugin.ARRIVAL);
            broker.awaitNextPush(id);
            broker.awaitNextPush(id);
            return id;
        }
    }

    private static long countLines(BrokerWithPlugin broker, String text) {
        return broker.node().log().lines().filter(line -> line.contains(text)).count();
    }

    private static void awaitAllPushesInTheTopic(BrokerWithPlugin broker, Uuid id) {
        try (KafkaConsumer<String, String> consumer =
                broker.consumer("reader", Map.of("enable.metrics.push", "false", "enable.auto.commit", "false"))) {
            TopicPartition partition = new TopicPartition(TOPIC, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            List<String> pushes = new ArrayList<>();
            await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> {
                    if (record.key().equals(id.toString()) && !record.value().isEmpty()) {
                        pushes.add(record.key());
                    }
                });
                assertThat(pushes)
                        .hasSizeGreaterThan(1)
                        .hasSameSizeAs(broker.points(id).stream()
                                .filter(point -> point.name().endsWith("producer.connection.count"))
                                .toList());
            });
        }
    }

    private static String awaitLine(BrokerWithPlugin broker, String text) {
        return await().atMost(BrokerWithPlugin.ARRIVAL)
                .until(
                        () -> broker.node()
                                .log()
                                .lines()
                                .filter(line -> line.contains("dev.clienttelemetry") && line.contains(text))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }
}
