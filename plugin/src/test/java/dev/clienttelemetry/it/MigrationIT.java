/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static dev.clienttelemetry.it.MigratingCluster.CONTROLLER;
import static dev.clienttelemetry.it.MigratingCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Migrates a cluster from ZooKeeper to KRaft, with the plugin installed from the start. */
@Tag("extended")
class MigrationIT {
    private static final String WAITING = "until the migration from ZooKeeper is finalized";
    private static final String CREATED = "Subscription producers: created";
    private static final String TOPIC = "orders";

    @Test
    @EnabledIfSystemProperty(named = "migration", matches = ".+", disabledReason = "runs with -Dmigration=3.9.2")
    void subscriptionsWaitUntilTheMigrationIsFinalized(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(
                directory.resolve("client-metrics.yaml"),
                "subscriptions: [{name: producers, metrics: [org.apache.kafka.producer.]}]\n");
        try (MigratingCluster cluster = new MigratingCluster(
                System.getProperty("migration"),
                directory,
                "metric.reporters=" + BrokerWithPlugin.RECEIVER_REPORTER,
                "otel.exporter.otlp.endpoint=http://localhost:1",
                "client.telemetry.subscriptions.path=" + file,
                "client.telemetry.subscriptions.refresh.ms=1000")) {
            cluster.beginMigration();
            cluster.restartInKRaftMode(1);
            awaitDecision(cluster);
            electController(cluster);
            failOverToTheBrokerInZooKeeperMode(cluster);

            cluster.restartInKRaftMode(1);
            cluster.restartInKRaftMode(2);
            awaitDecision(cluster);
            electController(cluster);
            assertThat(subscriptions(cluster)).isEmpty();

            cluster.finalizeMigration();
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(subscriptions(cluster)).containsExactly("producers"));
        }
    }

    /** Without this wait, the test would also pass for a plugin that is merely slow. */
    private static void awaitDecision(MigratingCluster cluster) {
        await().atMost(TIMEOUT).until(() -> cluster.log(1), log -> log.contains(WAITING) || log.contains(CREATED));
    }

    private static void electController(MigratingCluster cluster) throws Exception {
        String stuck = "Unknown config resource type";
        cluster.restartController();
        await().atMost(TIMEOUT)
                .until(() -> cluster.log(CONTROLLER), log -> log.contains("to DUAL_WRITE") || log.contains(stuck));
        assertThat(cluster.log(CONTROLLER).lines().filter(line -> line.contains(stuck)))
                .isEmpty();
    }

    private static void failOverToTheBrokerInZooKeeperMode(MigratingCluster cluster) throws Exception {
        try (Admin admin = Admin.create(client(cluster, 1))) {
            NewTopic topic = new NewTopic(TOPIC, Map.of(0, List.of(1, 2))).configs(Map.of("retention.ms", "-1"));
            admin.createTopics(List.of(topic)).all().get();
        }
        cluster.awaitLog(2, "Created log for partition " + TOPIC);
        cluster.stop(1);

        try (KafkaProducer<String, String> producer =
                        new KafkaProducer<>(client(cluster, 2), new StringSerializer(), new StringSerializer());
                Admin admin = Admin.create(client(cluster, 2))) {
            for (int offset = 0; offset < 100; offset++) {
                assertThat(producer.send(new ProducerRecord<>(TOPIC, "value"))
                                .get()
                                .offset())
                        .isEqualTo(offset);
            }
            // The only live broker reads this value from ZooKeeper, as all brokers would after a rollback.
            ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
            assertThat(admin.describeConfigs(List.of(topic))
                            .all()
                            .get()
                            .get(topic)
                            .get("retention.ms")
                            .value())
                    .isEqualTo("-1");
        }
    }

    private static List<String> subscriptions(MigratingCluster cluster) throws Exception {
        try (Admin admin = Admin.create(client(cluster, 1))) {
            return admin
                    .listConfigResources(Set.of(ConfigResource.Type.CLIENT_METRICS), new ListConfigResourcesOptions())
                    .all()
                    .get()
                    .stream()
                    .map(ConfigResource::name)
                    .toList();
        }
    }

    private static Map<String, Object> client(MigratingCluster cluster, int broker) {
        return Map.of("bootstrap.servers", cluster.address(broker));
    }
}
