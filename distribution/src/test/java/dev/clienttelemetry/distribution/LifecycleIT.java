/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.broker.StoredRetention;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.client.SimulatedClient;
import dev.clienttelemetry.testing.product.Recipe;
import dev.clienttelemetry.testing.receiver.Answer;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the documentation through the plugin's whole life on one broker. */
@Tag("extended")
class LifecycleIT {
    private static final String JMX_REPORTER = "org.apache.kafka.common.metrics.JmxReporter";
    private static final String PROVIDER = "dev.clienttelemetry.subscription.ClientMetricsConfigProvider";

    private final Set<String> validTokens = ConcurrentHashMap.newKeySet();
    /** The token with which each push was delivered, by the time of the push. */
    private final Map<Long, String> delivered = new ConcurrentHashMap<>();

    private int pushes;
    private KafkaNode broker;
    private String servers;

    @Test
    void rotatingTheTokenLosesNoPushAndUninstallingLosesNoRecord() throws Exception {
        KafkaDistribution kafka = KafkaDistribution.ofDefaultVersion();
        try (OtlpReceiver backend = OtlpReceiver.builder().start();
                KafkaCluster cluster = KafkaCluster.builder(kafka)
                        .properties(StoredRetention.PROMPT_DELETION)
                        .property("metadata.log.max.snapshot.interval.ms", "1000")
                        .property("metadata.max.idle.interval.ms", "500")
                        .build()) {
            broker = cluster.node(1);
            servers = cluster.bootstrapServers();
            backend.answerWith(this::authenticate);
            Operator.addScript(broker.directory(), "kafka-configs.sh", "org.apache.kafka.tools.ConfigCommand");
            Operator.addScript(
                    broker.directory(), "kafka-client-metrics.sh", "org.apache.kafka.tools.ClientMetricsCommand");

            install(backend);
            rotateTheToken();
            StoredRetention retention = StoredRetention.store(servers);
            retention.produceOldRecords();
            storeTheReporter();
            removeTheDynamicReporter();
            storeAndRemoveTheProvider();
            uninstall();
            broker.restart();

            retention.assertKeeps(0);
            assertThat(broker.log()).doesNotContain("could not be applied", "Kafka Client Telemetry");
        }
    }

    private void install(OtlpReceiver backend) throws Exception {
        Operator.install(broker, "100ms");
        Operator.configure(broker, Recipe.read("configuration.md", "headers-path"));
        broker.properties()
                .put("otel.exporter.otlp.endpoint", backend.grpcEndpoint().toString());
        broker.start();
        DistributionIT.awaitSubscription(broker);
        assertThat(broker.log()).doesNotContain("dynamic metric.reporters");
    }

    /** The first push arrives before the file exists, and the client keeps pushing during the rotation. */
    private void rotateTheToken() throws Exception {
        RawClient connection = new RawClient(servers, "shop", "apache-kafka-java", "4.4.0");
        try (SimulatedClient client = new SimulatedClient(connection, new RecordedPush("java-4.4.0-producer-2"))) {
            pushUntil(client, () -> pushes >= 10);
            for (String token : List.of("first-secret", "second-secret", "third-secret")) {
                String header = "Bearer " + token;
                validTokens.add(header);
                run(Recipe.read("configuration.md", "write-headers").replace("TOKEN", token));
                pushUntil(client, () -> delivered.containsValue(header));
                validTokens.retainAll(Set.of(header));
            }
            await().untilAsserted(() -> assertThat(delivered).hasSize(pushes));
        }
        assertThat(broker.log())
                .containsOnlyOnce("nothing is sent, because the file")
                .doesNotContain("-secret");
    }

    private void pushUntil(SimulatedClient client, BooleanSupplier done) {
        await().pollInterval(Duration.ofMillis(client.pushIntervalMillis())).until(() -> {
            if (client.push() == Errors.NONE) {
                pushes++;
            }
            return done.getAsBoolean();
        });
    }

    private Answer authenticate(ReceivedRequest request) {
        String token = request.headers().getOrDefault("authorization", "");
        if (!validTokens.contains(token)) {
            return new Answer.Grpc(Status.UNAUTHENTICATED, null);
        }
        request.points().stream()
                .filter(point -> "shop".equals(point.resource().get("client_id"))
                        && point.name().equals("org.apache.kafka.producer.connection.count"))
                .forEach(point -> delivered.put(point.timeUnixNano(), token));
        return Answer.ACCEPT;
    }

    private void storeTheReporter() throws Exception {
        AlterConfigOp reporters = set("metric.reporters", broker.properties().get("metric.reporters"));
        try (Admin admin = admin()) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(reporters),
                            new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(reporters)))
                    .all()
                    .get();
            await().untilAsserted(() -> assertThat(checkSnapshot()).matches("[1-9]"));
        }
    }

    private void removeTheDynamicReporter() throws Exception {
        await().untilAsserted(() ->
                assertThat(dynamicReporters()).isNotEmpty().allMatch(value -> value.contains("dev.clienttelemetry")));
        follow("delete-dynamic");
        follow("replace-dynamic");
        await().untilAsserted(() -> assertThat(dynamicReporters()).containsExactly(JMX_REPORTER));
        await().untilAsserted(() -> assertThat(checkSnapshot()).isEqualTo("0"));
    }

    /** The operator's own provider stays, and so does the list that names both providers. */
    private void storeAndRemoveTheProvider() throws Exception {
        List<AlterConfigOp> providers = List.of(
                set("config.providers", "file,telemetry"),
                set("config.providers.file.class", FileConfigProvider.class.getName()),
                set("config.providers.telemetry.class", PROVIDER));
        try (Admin admin = admin()) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), providers))
                    .all()
                    .get();
        }
        await().untilAsserted(() -> assertThat(checkSnapshot()).matches("[1-9]"));
        await().untilAsserted(() -> assertThat(follow("describe-dynamic"))
                .contains("config.providers.telemetry.class=null sensitive=true"));
        assertThat(follow("find-provider").lines()).containsExactly("config.providers.telemetry.class=" + PROVIDER);

        follow("delete-provider");
        await().untilAsserted(() -> assertThat(checkSnapshot()).isEqualTo("0"));
    }

    private void uninstall() throws Exception {
        broker.properties().put("metric.reporters", JMX_REPORTER);
        broker.restart();
        follow("delete-jar");
        assertThat(follow("delete-subscription").lines()).contains("java");
    }

    private List<String> dynamicReporters() throws Exception {
        return Pattern.compile("DYNAMIC_\\w+:metric\\.reporters=(\\S*)[,}]")
                .matcher(follow("describe-dynamic"))
                .results()
                .map(setting -> setting.group(1))
                .toList();
    }

    private String checkSnapshot() throws Exception {
        // grep exits with 1 if it counts no match.
        return run(Recipe.read("upgrading.md", "check-snapshot").strip() + " || true")
                .strip();
    }

    private String follow(String recipe) throws Exception {
        return run(Recipe.read("upgrading.md", recipe));
    }

    private String run(String commands) throws Exception {
        return Operator.run(
                broker.directory(),
                commands.replace("localhost:9092", servers)
                        .replace("/var/lib/kafka", broker.properties().get("log.dirs"))
                        .replace(Operator.KAFKA, broker.directory().toString()));
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", servers));
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }
}
