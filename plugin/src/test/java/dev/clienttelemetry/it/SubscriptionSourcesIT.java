/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.core.connection.ClientDescription;
import dev.clienttelemetry.core.connection.ConnectionFailure;
import dev.clienttelemetry.core.connection.ListenerProbe;
import dev.clienttelemetry.core.connection.Probes;
import dev.clienttelemetry.core.subscription.AdminClusterSubscriptions;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the sources of subscriptions. {@link SecuredClusterIT} tests how the plugin applies them on a secured cluster. */
class SubscriptionSourcesIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String OURS = "dev.clienttelemetry.subscription.ClientMetricsConfigProvider";
    private static final String FILE = "org.apache.kafka.common.config.provider.FileConfigProvider";
    private static final String DIRECTORY = "org.apache.kafka.common.config.provider.DirectoryConfigProvider";

    @TempDir
    private Path dir;

    /** Uses OTLP over HTTP and KIP-714's reporter class, so that the default build also covers them with a real broker. */
    @Test
    void anEditReachesTheClusterAndRunningClients() throws Exception {
        Path file = Files.writeString(
                dir.resolve("s.yaml"),
                "subscriptions: [{name: all, metrics: [org.apache.kafka.producer.record.], interval: 1s}]");
        try (BrokerWithPlugin broker = builder(KafkaDistribution.DEFAULT_VERSION, OURS, file)
                        .protocol("http/protobuf")
                        .reporter(BrokerWithPlugin.RECEIVER_REPORTER)
                        .cluster(cluster -> cluster.jvmOptions("-Dorg.apache.kafka.automatic.config.providers=" + OURS))
                        .property("config.providers.telemetry.param.poll.ms", "500")
                        .start();
                Admin admin = broker.admin()) {
            awaitSubscriptions(
                    admin,
                    Map.of("all", Map.of("metrics", "org.apache.kafka.producer.record.", "interval.ms", "1000")));
            broker.awaitRequestedMetrics(KafkaCluster.DEFAULT_LISTENER, List.of("org.apache.kafka.producer.record."));
            try (KafkaProducer<String, String> producer = broker.producer("edited")) {
                producer.send(new ProducerRecord<>("edited", "x")).get();
                Uuid id = producer.clientInstanceId(SOON);
                broker.awaitPoint(id, "org.apache.kafka.producer.record.send.total");
                assertThat(broker.points(id))
                        .allSatisfy(point -> assertThat(point.name()).startsWith("org.apache.kafka.producer.record."));

                Files.writeString(
                        file,
                        "subscriptions: [{name: all, metrics: [org.apache.kafka.producer.batch.], interval: 2s}]");

                awaitSubscriptions(
                        admin,
                        Map.of("all", Map.of("metrics", "org.apache.kafka.producer.batch.", "interval.ms", "2000")));
                // This uses a counter, because an average has no value if no batch was sent for a minute.
                broker.awaitPoint(id, "org.apache.kafka.producer.batch.split.total");
                KafkaDistribution.ToolRun described = KafkaDistribution.ofDefaultVersion()
                        .run(
                                "org.apache.kafka.tools.ClientMetricsCommand",
                                "--bootstrap-server",
                                broker.cluster().bootstrapServers(),
                                "--describe");
                assertThat(described.output())
                        .contains("org.apache.kafka.producer.batch.")
                        .contains("interval.ms=2000")
                        .doesNotContain("org.apache.kafka.producer.record.");
            }
            assertThatARemoteCallerCannotReadOtherFiles(broker, admin);
        }
    }

    /**
     * The file arrives as with git-sync, behind a link that is missing when the broker starts and moves with each change.
     * The pushes of the other producer show that enough intervals have passed.
     */
    @Test
    void aClientStopsPushingAfterItsSubscriptionHasLeftTheFile() throws Exception {
        String sent = "org.apache.kafka.producer.topic.record.send.total";
        String subscription = "  - {name: %1$s, metrics: [" + sent + "], interval: 1s, match: {client_id: %1$s}}\n";
        String remaining = "subscriptions:\n" + subscription.formatted("kept");
        Path link = dir.resolve("current");
        try (BrokerWithPlugin broker = builder(KafkaDistribution.DEFAULT_VERSION, OURS, link.resolve("s.yaml"))
                .property("config.providers.telemetry.param.poll.ms", "500")
                .property("config.providers.telemetry.param.allowed.paths", link.toString())
                .start()) {
            await().atMost(SOON)
                    .until(() -> broker.node().log().contains("No subscriptions are applied: The path " + link));
            assertThatADynamicRetentionTakesEffect(broker);

            publish(link, remaining + subscription.formatted("removed"));
            await().atMost(SOON).until(() -> isSubscribed(broker, "kept") && isSubscribed(broker, "removed"));
            try (KafkaProducer<String, String> kept = broker.producer("kept");
                    KafkaProducer<String, String> removed = broker.producer("removed")) {
                removed.send(new ProducerRecord<>("before", "x")).get();
                Uuid removedId = removed.clientInstanceId(SOON);
                broker.awaitPoint(removedId, sent);

                publish(link, remaining);

                await().atMost(SOON).until(() -> !isSubscribed(broker, "removed"));
                removed.send(new ProducerRecord<>("after", "x")).get();
                kept.send(new ProducerRecord<>("after", "x")).get();
                Uuid keptId = kept.clientInstanceId(SOON);
                for (int push = 0; push < 4; push++) {
                    broker.awaitNextPush(keptId);
                }
                assertThat(broker.points(removedId))
                        .extracting(point -> point.attributes().get("topic"))
                        .containsOnly("before");
            }
        }
    }

    /** Writes the file to a new directory, and moves the link there. */
    private void publish(Path link, String yaml) throws IOException {
        Path checkout = Files.createTempDirectory(dir, "checkout");
        Files.writeString(checkout.resolve("s.yaml"), yaml);
        Files.move(Files.createSymbolicLink(dir.resolve("next"), checkout), link, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Kafka configures every declared provider when it validates a dynamic setting, and again when it applies it. */
    private static void assertThatADynamicRetentionTakesEffect(BrokerWithPlugin broker) throws Exception {
        String month = Long.toString(Duration.ofDays(30).toMillis());
        AlterConfigOp raise = new AlterConfigOp(new ConfigEntry("log.retention.ms", month), AlterConfigOp.OpType.SET);
        ConfigResource allBrokers = new ConfigResource(ConfigResource.Type.BROKER, "");
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "retained");
        try (Admin admin = broker.admin()) {
            admin.createTopics(List.of(new NewTopic(topic.name(), 1, (short) 1)))
                    .all()
                    .get();

            admin.incrementalAlterConfigs(Map.of(allBrokers, List.of(raise)))
                    .all()
                    .get();

            await().atMost(SOON).ignoreException(ExecutionException.class).untilAsserted(() -> {
                Config effective =
                        admin.describeConfigs(List.of(topic)).all().get().get(topic);
                assertThat(effective.get("retention.ms").value()).isEqualTo(month);
            });
        }
    }

    private static boolean isSubscribed(BrokerWithPlugin broker, String clientId) throws IOException {
        try (RawClient client = new RawClient(broker.cluster().bootstrapServers(), clientId)) {
            return !client.subscribe().requestedMetrics().isEmpty();
        }
    }

    /** The caller declares its own instance of the provider, to which the operator's {@code allowed.paths} does not apply. */
    private void assertThatARemoteCallerCannotReadOtherFiles(BrokerWithPlugin broker, Admin admin) throws Exception {
        Path jaas = Files.writeString(dir.resolve("jaas.conf"), "KafkaServer { password=\"s3cr3t\"; };\n");
        Path secrets = Files.createDirectory(dir.resolve("secrets"));
        Files.writeString(secrets.resolve("s3cr3t.yaml"), "s3cr3t: s3cr3t");
        for (Path path : List.of(jaas, secrets)) {
            List<AlterConfigOp> changes = Stream.of(
                            new ConfigEntry("config.providers", "x"),
                            new ConfigEntry("config.providers.x.class", OURS),
                            new ConfigEntry("num.io.threads", "${x:" + path + ":names}"))
                    .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                    .toList();

            assertThatThrownBy(() -> admin.incrementalAlterConfigs(
                                    Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), changes),
                                    new AlterConfigsOptions().validateOnly(true))
                            .all()
                            .get())
                    .hasMessageContaining("Cannot read subscriptions from " + path)
                    .hasMessageNotContaining("s3cr3t");
        }
        assertThat(broker.node().log()).doesNotContain("s3cr3t");
    }

    static List<Arguments> kafkasBuiltInProvidersSupplySubscriptions() {
        return List.of(Arguments.of("3.7.2", FILE), Arguments.of(KafkaDistribution.DEFAULT_VERSION, DIRECTORY));
    }

    /** Uses Kafka's built-in providers on the oldest version with client telemetry and on the newest. */
    @ParameterizedTest
    @MethodSource
    @Tag("extended")
    void kafkasBuiltInProvidersSupplySubscriptions(String version, String provider) throws Exception {
        Path path = dir;
        if (provider.equals(FILE)) {
            path = Files.writeString(
                    dir.resolve("s.properties"), "names=one\none.metrics=org.apache.kafka.producer.\n");
        } else {
            Files.writeString(dir.resolve("names"), "one\n");
            Files.writeString(dir.resolve("one.metrics"), "org.apache.kafka.producer.\n");
        }
        try (BrokerWithPlugin broker = builder(version, provider, path)
                        .cluster(cluster ->
                                cluster.jvmOptions("-Dorg.apache.kafka.automatic.config.providers=" + provider))
                        .start();
                Admin admin = broker.admin()) {
            awaitSubscriptions(admin, Map.of("one", Map.of("metrics", "org.apache.kafka.producer.")));
            assertThat(broker.node().log().lines().filter(line -> line.contains("client-telemetry-subscriptions")))
                    .as("attempts to connect before the broker listened")
                    .noneMatch(line -> line.contains("could not be established"));
            if (provider.equals(FILE)) {
                Files.writeString(path, "names=one\none.metrics=org.apache.kafka.consumer.\none.interval.ms=5000\n");
            } else {
                Files.writeString(dir.resolve("one.metrics"), "org.apache.kafka.consumer.\n");
                Files.writeString(dir.resolve("one.interval.ms"), "5000\n");
            }
            awaitSubscriptions(
                    admin, Map.of("one", Map.of("metrics", "org.apache.kafka.consumer.", "interval.ms", "5000")));
        }
    }

    /** In this case Kafka passes parsed values instead of the strings from server.properties. */
    @Test
    @Tag("extended")
    void aReporterAddedToARunningBrokerAppliesSubscriptions() throws Exception {
        Path file = Files.writeString(
                dir.resolve("s.yaml"), "subscriptions: [{name: one, metrics: [org.apache.kafka.producer.]}]");
        String jmx = "org.apache.kafka.common.metrics.JmxReporter";
        try (BrokerWithPlugin broker = builder(KafkaDistribution.DEFAULT_VERSION, OURS, file)
                        .property("metric.reporters", jmx)
                        .start();
                Admin admin = broker.admin()) {
            assertThat(subscriptions(admin)).isEmpty();
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, "1"),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("metric.reporters", jmx + "," + BrokerWithPlugin.REPORTER),
                                    AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            awaitSubscriptions(admin, Map.of("one", Map.of("metrics", "org.apache.kafka.producer.")));
        }
    }

    private static BrokerWithPlugin.Builder builder(String version, String provider, Path path) {
        return BrokerWithPlugin.builder()
                .version(version)
                .interval(null)
                .property("config.providers", "telemetry")
                .property("config.providers.telemetry.class", provider)
                .property("client.telemetry.subscriptions.provider", "telemetry")
                .property("client.telemetry.subscriptions.path", path.toString())
                .property("client.telemetry.subscriptions.refresh.ms", "500");
    }

    private static Map<String, Map<String, String>> subscriptions(Admin admin) throws Exception {
        return new AdminClusterSubscriptions(
                        admin,
                        new ConnectionFailure(
                                new ClientDescription("b", "PLAINTEXT", key -> key, "all"),
                                Probes.of(new ListenerProbe(Duration.ofSeconds(1)))),
                        BrokerWithPlugin.ARRIVAL)
                .read();
    }

    private static void awaitSubscriptions(Admin admin, Map<String, Map<String, String>> expected) {
        await().atMost(SOON)
                .ignoreException(ClusterException.class)
                .untilAsserted(() -> assertThat(subscriptions(admin)).isEqualTo(expected));
    }
}
