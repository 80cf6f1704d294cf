/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static dev.clienttelemetry.distribution.Operator.README;
import static dev.clienttelemetry.distribution.Operator.recipe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.backend.PromqlAnswer;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the README's installation from the archive, without the command line, until the query of the backends page
 * returns data from VictoriaMetrics.
 */
@Tag("extended")
@EnabledIf(value = "hasVictoriaMetrics", disabledReason = "VictoriaMetrics is not installed: see CONTRIBUTING.md")
class ReadmeIT {
    private static final Path SECURED = Path.of("../src/site/markdown/subscriptions.md");
    private static final Path INSTALLATION = Path.of("../src/site/markdown/installation.md");
    private static final Path BACKENDS = Path.of("../src/site/markdown/backends.md");
    private static final String SASL = "SASL";

    private VictoriaMetrics victoria;

    static boolean hasVictoriaMetrics() {
        return VictoriaMetrics.binary() != null;
    }

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        victoria = VictoriaMetrics.start(VictoriaMetrics.binary(), directory);
    }

    @AfterEach
    void stop() {
        victoria.close();
    }

    @Test
    void theReadmeStepsMakeClientAndPluginMetricsQueryable() throws Exception {
        try (KafkaCluster cluster =
                KafkaCluster.builder(KafkaDistribution.ofDefaultVersion()).build()) {
            install(cluster.node(1));
            cluster.start();
            DistributionIT.awaitSubscription(cluster.node(1));

            awaitQueryShowsProducer(Map.of("bootstrap.servers", cluster.bootstrapServers()));

            awaitPositive("{\"client_telemetry.plugin.exports\"}");
            awaitPositive("{\"client_telemetry.plugin.export.duration_sum\"}");
            assertThat(values("sum({\"client_telemetry.plugin.errors\"})").values())
                    .containsExactly(0.0);
        }
    }

    /**
     * The brokers and the application authenticate with SASL. The test uses the plaintext listener for administration.
     */
    @Test
    void onASecuredClusterTheLogNamesEachMissingStepOfTheLinkedDocs() throws Exception {
        try (KafkaCluster cluster = securedCluster()) {
            KafkaNode broker = cluster.node(1);
            String open = cluster.bootstrapServers(KafkaCluster.DEFAULT_LISTENER);
            install(broker);
            Operator.configure(broker, recipe(README, "topic-exporter"));
            cluster.start();
            prepare(open);
            for (String key : List.of("admin.sasl.jaas.config", "producer.sasl.jaas.config")) {
                await().untilAsserted(() -> assertThat(broker.log()).containsOnlyOnce("client.telemetry." + key));
            }

            broker.properties().remove("client.telemetry.exporters");
            Operator.configure(broker, recipe(SECURED, "sasl-scram"));
            broker.restart();
            await().untilAsserted(() -> assertThat(broker.log()).contains("The principal needs DESCRIBE_CONFIGS"));

            addAcls(open, recipe(SECURED, "acls").replaceFirst("kafka-acls.sh --bootstrap-server \\S+ ", ""));
            DistributionIT.awaitSubscription(broker);

            awaitQueryShowsProducer(Map.of(
                    "bootstrap.servers",
                    cluster.bootstrapServers(SASL),
                    "security.protocol",
                    "SASL_PLAINTEXT",
                    "sasl.mechanism",
                    "PLAIN",
                    "sasl.jaas.config",
                    plainLogin("shop") + ";"));
            awaitPositive("{\"org.apache.kafka.producer.record.send.total\", principal=\"User:shop\"}");
        }
    }

    /** Also follows the installation page's advice for VictoriaMetrics, and shortens the intervals. */
    private void install(KafkaNode broker) throws Exception {
        Operator.install(broker, "1s");
        String endpoint = recipe(INSTALLATION, "victoria-endpoint");
        Operator.configure(
                broker,
                String.join(
                        "\n",
                        "otel.exporter.otlp.endpoint="
                                + endpoint.replace("http://victoria:8428/opentelemetry", victoria.otlpEndpoint()),
                        recipe(INSTALLATION, "victoria-protocol"),
                        "otel.metric.export.interval=1000",
                        "client.telemetry.subscriptions.refresh.ms=1000"));
    }

    private static KafkaCluster securedCluster() throws Exception {
        return KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .listener(SASL, "SASL_PLAINTEXT")
                .listener(KafkaCluster.DEFAULT_LISTENER, "PLAINTEXT")
                .property("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512")
                .property("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .property(
                        "listener.name.sasl.plain.sasl.jaas.config",
                        plainLogin("broker") + " user_broker=\"secret\" user_shop=\"secret\";")
                .property(
                        "listener.name.sasl.scram-sha-512.sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required;")
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("super.users", "User:broker;User:ANONYMOUS")
                .build();
    }

    private static String plainLogin(String user) {
        return PlainLoginModule.class.getName() + " required username=\"" + user + "\" password=\"secret\"";
    }

    /** Creates the page's user, and the application's topic and ACL. */
    private static void prepare(String servers) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("telemetry", scram, "secret")))
                    .all()
                    .get();
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
        }
        addAcls(servers, "--add --allow-principal User:shop --operation Write --topic orders");
    }

    private static void addAcls(String servers, String arguments) throws Exception {
        KafkaDistribution.ToolRun run = KafkaDistribution.ofDefaultVersion()
                .run(
                        "org.apache.kafka.tools.AclCommand",
                        ("--bootstrap-server " + servers + " " + arguments).split("[\\s\\\\]+"));
        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    private void awaitQueryShowsProducer(Map<String, String> connection) throws Exception {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.put("client.id", "storefront-1");
        String query = recipe(BACKENDS, "produce-rate");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            await().untilAsserted(() -> {
                producer.send(new ProducerRecord<>("orders", "value")).get();
                assertThat(values(query).get(Map.of("client_application", "storefront", "topic", "orders")))
                        .isPositive();
            });
        }
    }

    private void awaitPositive(String query) {
        await().untilAsserted(() -> assertThat(values(query).values()).anyMatch(value -> value > 0));
    }

    private Map<Map<String, String>, Double> values(String query) throws Exception {
        return PromqlAnswer.of(victoria.query(query)).values();
    }
}
