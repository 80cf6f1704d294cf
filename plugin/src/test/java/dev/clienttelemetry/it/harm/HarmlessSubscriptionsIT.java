/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it.harm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.core.subscription.SubscriptionFiles;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the same programs against a broker with the plugin and the recommended subscriptions, including the opt-in, and against a
 * control without the plugin. An application must not be able to tell the two apart. Releases that the subscriptions exclude run
 * too, which shows that the exclusion protects them.
 *
 * <p>The system property {@code clients} is a regular expression that selects the releases.
 */
@Tag("extended")
class HarmlessSubscriptionsIT {
    static final Duration DEADLINE = Duration.ofMinutes(4);

    /** These releases share a pair of brokers, and the wait for the first push. */
    private static final int CONCURRENT_RELEASES = 8;

    private static final Map<String, String> BROKER =
            Map.of("offsets.topic.num.partitions", "1", "share.coordinator.state.topic.num.partitions", "1");

    private final SoftAssertions softly = new SoftAssertions();

    @Test
    @EnabledIfSystemProperty(named = "clients", matches = ".+", disabledReason = "runs with -Dclients='.*'")
    void clientsBehaveAsWithoutThePlugin(@TempDir Path directory) throws Exception {
        Path subscriptions = Files.writeString(
                directory.resolve("client-metrics.yaml"),
                Files.readString(Path.of("../examples/client-metrics.yaml")).replaceAll("(?m)^  #(- |  )", "  $1"));
        List<ClientRelease> releases = ClientRelease.matching(System.getProperty("clients"));
        assertThat(releases).isNotEmpty();

        for (int i = 0; i < releases.size(); i += CONCURRENT_RELEASES) {
            List<ClientRelease> batch = releases.subList(i, Math.min(releases.size(), i + CONCURRENT_RELEASES));
            softly.assertThatCode(() -> compare(batch, subscriptions)).doesNotThrowAnyException();
        }

        softly.assertAll();
    }

    private void compare(List<ClientRelease> releases, Path subscriptions) throws Exception {
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                        .interval(null)
                        .property("client.telemetry.subscriptions.path", subscriptions.toString())
                        .cluster(cluster -> cluster.properties(BROKER))
                        .start();
                KafkaCluster plain = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                        .properties(BROKER)
                        .start();
                Side plugin = new Side("plugin", broker.cluster());
                Side control = new Side("control", plain)) {
            awaitSubscriptions(broker, subscriptions);
            List<String> pushing = new ArrayList<>();
            for (ClientRelease release : releases) {
                pushing.addAll(release.pushingRuns(broker.cluster().bootstrapServers()));
                plugin.start(release);
                control.start(release);
                plugin.awaitWork();
                control.awaitWork();
            }
            softly.assertThatCode(() -> awaitPushes(broker, pushing)).doesNotThrowAnyException();
            plugin.announcePushes();
            control.announcePushes();
            plugin.killBroker();
            control.killBroker();

            Map<String, Set<String>> outcomes = plugin.outcomes();
            control.outcomes().forEach((run, expected) -> {
                softly.assertThat(expected).as("the control of " + run).anyMatch(event -> event.startsWith("worked"));
                softly.assertThat(outcomes.get(run)).as(run).isEqualTo(expected);
            });
        }
    }

    private static void awaitSubscriptions(BrokerWithPlugin broker, Path file) throws Exception {
        int count =
                SubscriptionFiles.read(file, unterminated -> {}).subscriptions().size();
        try (Admin admin = broker.admin()) {
            await().until(() -> admin.listConfigResources(
                                    Set.of(ConfigResource.Type.CLIENT_METRICS), new ListConfigResourcesOptions())
                            .all()
                            .get()
                            .size()
                    == count);
        }
    }

    private static void awaitPushes(BrokerWithPlugin broker, List<String> runs) {
        await().atMost(DEADLINE).pollInterval(Duration.ofSeconds(3)).untilAsserted(() -> {
            Set<String> silent = new TreeSet<>(runs);
            // Kafka Streams appends a dash and a suffix to the client id.
            broker.points(point -> point.name().startsWith("org.apache.kafka."))
                    .forEach(point -> silent.remove(
                            String.valueOf(point.resource().get("client_id")).split("-")[0]));
            assertThat(silent).as("runs that have not pushed").isEmpty();
        });
    }
}
