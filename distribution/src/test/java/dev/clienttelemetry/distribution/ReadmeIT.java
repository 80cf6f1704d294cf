/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static dev.clienttelemetry.distribution.Operator.README;
import static dev.clienttelemetry.distribution.Operator.recipe;
import static dev.clienttelemetry.distribution.Operator.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.testing.backend.PromqlAnswer;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the README's installation and the recipe for a secured cluster from the archives, until the query of the backends
 * page returns data from VictoriaMetrics.
 */
@Tag("extended")
@EnabledIf(value = "hasVictoriaMetrics", disabledReason = "VictoriaMetrics is not installed: see CONTRIBUTING.md")
class ReadmeIT {
    private static final Path INSTALLATION = Path.of("../src/site/markdown/installation.md");
    private static final Path UPGRADING = Path.of("../src/site/markdown/upgrading.md");
    private static final Path BACKENDS = Path.of("../src/site/markdown/backends.md");
    private static final String SASL = "SASL";
    private static final String CLIENT_METRICS = "client-metrics-" + Operator.VERSION + "/bin/client-metrics";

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
            Operator.install(cluster.node(1), "1s");
            useVictoriaMetrics(cluster.node(1));
            cluster.start();
            DistributionIT.awaitSubscription(cluster.node(1));

            try (KafkaProducer<String, String> producer =
                    storefront(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                awaitQueryShows(producer);
            }

            awaitPositive("{\"client_telemetry.plugin.exports\"}");
            awaitPositive("{\"client_telemetry.plugin.export.duration_sum\"}");
            assertThat(values("sum({\"client_telemetry.plugin.errors\"})").values())
                    .containsExactly(0.0);
        }
    }

    /**
     * Runs the installation page's blocks in a shell, with Kafka's own tools. The page's two users get only
     * the page's ACLs. The test uses the plaintext listener only to prepare the application, and to wait for the subscription.
     */
    @Test
    void theRecipeForASecuredClusterLeadsToTheFirstPushAndTheConsole(@TempDir Path directory) throws Exception {
        Certificates certificates = new Certificates(directory);
        try (KafkaCluster cluster = securedCluster(certificates).build()) {
            KafkaNode broker = cluster.node(1);
            Path home = broker.directory();
            prepareKafkaDirectory(broker, certificates);
            run(home, step(broker, "copy-files"));
            Operator.setInterval(home, "1s");
            // A user who follows only the README learns from the log what a secured cluster needs.
            Operator.configure(broker, recipe(README, "broker-settings") + recipe(README, "topic-exporter"));
            useVictoriaMetrics(broker);
            cluster.start();
            prepareApplication(cluster.bootstrapServers(KafkaCluster.DEFAULT_LISTENER));
            for (String key : List.of("admin.sasl.jaas.config", "producer.sasl.jaas.config")) {
                await().untilAsserted(() -> assertThat(broker.log()).containsOnlyOnce("client.telemetry." + key));
            }

            run(home, step(broker, "users") + step(broker, "plugin-acls"));
            broker.properties().keySet().removeIf(key -> key.matches("metric.reporters|otel.*|client.telemetry.*"));
            Operator.configure(broker, step(broker, "secured-broker"));
            useVictoriaMetrics(broker);
            broker.restart();
            DistributionIT.awaitSubscription(broker);

            int port = FreePorts.next();
            JavaProcess console = startConsole(broker, directory, port);
            try {
                // The console starts before it has its ACLs, so that the test sees its hint.
                await().untilAsserted(() -> assertThat(console.err())
                        .contains(
                                "READ on the topic",
                                "DESCRIBE on topics.",
                                "DESCRIBE on groups and transactional ids",
                                "DescribeConfigs")
                        .doesNotContain("succeed again", "Without --state"));
                // The printed grant covers only the telemetry topic, so the next message must lead to the others.
                runPrintedCommands(broker, port, "kafka-acls.sh");
                await().untilAsserted(() -> assertThat(fetch(port, "/api/v1/applications"))
                        .doesNotContain("READ on the topic")
                        .contains("DESCRIBE on topics.", "installation.md"));
                run(home, step(broker, "console-acls"));

                awaitApplicationEverywhere(broker, certificates, port);
                assertThat(console.err()).contains("succeed again").doesNotContain("-secret");
                assertThat(home.resolve("console.state")).exists();
            } finally {
                console.kill();
            }
        }
    }

    /**
     * On this cluster, the first ACL on a resource closes it to everyone else. The application {@code shop} has no ACLs, and the node is
     * not a super user on its controller listener. Another team has closed the topics that begin with {@code payments.}.
     */
    @Test
    void neitherTheGuideNorTheConsoleLocksAnyoneOutIfResourcesWithoutAclsAreOpen(@TempDir Path directory)
            throws Exception {
        Certificates certificates = new Certificates(directory);
        try (KafkaCluster cluster = securedCluster(certificates)
                .property("super.users", "User:admin")
                .property("allow.everyone.if.no.acl.found", "true")
                .build()) {
            KafkaNode broker = cluster.node(1);
            Path home = broker.directory();
            prepareKafkaDirectory(broker, certificates);
            cluster.start();
            try (Admin admin = Admin.create(new HashMap<>(plainClient("admin", broker, certificates)))) {
                admin.createTopics(List.of(
                                new NewTopic("orders", 1, (short) 1), new NewTopic("payments.eu", 1, (short) 1)))
                        .all()
                        .get();
                allow(
                        admin,
                        "User:payments",
                        new ResourcePattern(ResourceType.TOPIC, "payments.", PatternType.PREFIXED));
                installWithPushesStopped(broker);

                int port = FreePorts.next();
                JavaProcess console = startConsole(broker, directory, port);
                try {
                    runPrintedCommands(broker, port, "kafka-acls.sh");
                    assertApplicationWorks(broker, certificates);
                    assertThat(runPrintedCommands(broker, port, "client-metrics"))
                            .contains("subscriptions: []");

                    run(home, step(broker, "open-cluster-acls") + step(broker, "closed-prefix-acl"));
                    await().untilAsserted(() ->
                            assertThat(fetch(port, "/api/v1/topics")).contains("payments.eu"));
                    closeClusterAndStartPilot(broker, admin);

                    assertApplicationWorks(broker, certificates);
                    awaitPilot(broker, certificates, port);
                } finally {
                    console.kill();
                }
                uninstallWithoutASuperUser(broker, certificates, admin);
            }
        }
    }

    /** Leaves out the console's ACL, so that the console prints its own advice. */
    private void installWithPushesStopped(KafkaNode broker) throws Exception {
        String acls = step(broker, "open-cluster-acls");
        run(
                broker.directory(),
                step(broker, "users") + acls.substring(0, acls.lastIndexOf("bin/")) + step(broker, "copy-files"));
        Operator.setInterval(broker.directory(), "1s");
        run(
                broker.directory(),
                "mv config/client-metrics.yaml . && echo 'subscriptions: []' > config/client-metrics.yaml");
        Operator.configure(broker, step(broker, "secured-broker"));
        useVictoriaMetrics(broker);
        broker.restart();
        await().until(() -> broker.log().contains("Created the topic client-telemetry"));
    }

    /** The plugin needs no ACL on an open cluster resource, and needs the first command of step 2 on a closed one. */
    private static void closeClusterAndStartPilot(KafkaNode broker, Admin admin) throws Exception {
        String selector =
                "sed 's/^    match:$/&\\n      client_id: %s/' client-metrics.yaml > new && mv new config/client-metrics.yaml";
        run(broker.directory(), selector.formatted("nobody"));
        await().until(() -> broker.log().contains("client_id=nobody"));

        allow(admin, "User:ANONYMOUS", new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL));
        await().until(() -> broker.log().contains("The principal needs DESCRIBE_CONFIGS"));
        String acls = step(broker, "plugin-acls");
        run(broker.directory(), acls.substring(0, acls.lastIndexOf("bin/")) + selector.formatted("storefront.*"));
        await().until(() -> broker.log().contains("client_id=storefront.*"));
    }

    /** The pilot selects the producer, but not the consumer. */
    private void awaitPilot(KafkaNode broker, Certificates certificates, int consolePort) throws Exception {
        Map<String, String> shop = plainClient("shop", broker, certificates);
        try (KafkaProducer<String, String> producer = storefront(shop);
                KafkaConsumer<String, String> consumer = billing(shop)) {
            awaitQueryShows(producer);
            consumer.subscribe(List.of("orders"));
            await().pollInSameThread().untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(100));
                assertThat(consumer.assignment()).isNotEmpty();
                JsonNode answer = new ObjectMapper().readTree(fetch(consolePort, "/api/v1/applications"));
                assertThat(answer.path("not_checked").toString()).doesNotContain("Cannot");
                assertThat(answer.findValuesAsText("application")).contains("storefront", "billing");
            });

            // A pipe can be read only once, although the command connects a second time for the subscriptions.
            String clients = CLIENT_METRICS + " clients --bootstrap-server " + broker.bootstrapServer(SASL)
                    + " --command-config <(cat %s.properties) | tr -s ' \\n' ' '";
            assertThat(run(broker.directory(), clients.formatted("admin")))
                    .contains(
                            "do not push: billing.",
                            "billing-1 does not match the client_id selector storefront.* of every subscription");
            assertThat(run(broker.directory(), clients.formatted("console")))
                    .contains("do not push: billing. Likely reason: first push still due");
        }
    }

    /** The administrator {@code ops} may change the cluster and its ACLs, but has no ACL on a topic. */
    private static void uninstallWithoutASuperUser(KafkaNode broker, Certificates certificates, Admin admin)
            throws Exception {
        ResourcePattern cluster = new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
        allow(admin, "User:ops", cluster, AclOperation.ALTER);
        allow(admin, "User:ops", cluster, AclOperation.ALTER_CONFIGS);
        Path home = broker.directory();
        run(home, "sed 's/username=\"admin\"/username=\"ops\"/' admin.properties > ops.properties");
        Operator.addScript(home, "kafka-client-metrics.sh", "org.apache.kafka.tools.ClientMetricsCommand");
        Operator.addScript(home, "kafka-topics.sh", "org.apache.kafka.tools.TopicCommand");

        broker.properties().remove("metric.reporters");
        broker.restart();
        run(home, uninstallStep(broker, "delete-jar") + uninstallStep(broker, "delete-subscription"));
        try (Admin ops = Admin.create(new HashMap<>(plainClient("ops", broker, certificates)))) {
            assertThat(ops.listTopics().names().get()).containsExactly("orders");
        }
        assertThat(admin.listTopics().names().get()).contains("client-telemetry");
        run(home, uninstallStep(broker, "delete-topic") + uninstallStep(broker, "delete-topic-acls"));

        await().untilAsserted(() -> assertThat(
                        admin.describeAcls(AclBindingFilter.ANY).values().get())
                .extracting(acl -> acl.pattern().name())
                .containsOnly("payments.", "kafka-cluster"));
        assertThat(admin.listTopics().names().get()).containsExactlyInAnyOrder("orders", "payments.eu");
    }

    private static String uninstallStep(KafkaNode broker, String name) throws IOException {
        return recipe(UPGRADING, name)
                .replace("localhost:9092", broker.bootstrapServer(SASL) + " --command-config ops.properties")
                .replace("User:ADMIN", "User:ops");
    }

    /** Writes a record and reads it in a group, as a principal without ACLs, which must not read the telemetry topic. */
    private static void assertApplicationWorks(KafkaNode broker, Certificates certificates) throws Exception {
        Map<String, String> shop = plainClient("shop", broker, certificates);
        try (KafkaProducer<String, String> producer = storefront(shop);
                KafkaConsumer<String, String> consumer = billing(shop)) {
            long offset =
                    producer.send(new ProducerRecord<>("orders", "value")).get().offset();
            consumer.subscribe(List.of("orders"));
            await().pollInSameThread().untilAsserted(() -> assertThat(consumer.poll(Duration.ofMillis(100)))
                    .anyMatch(record -> record.offset() == offset));
            consumer.commitSync();

            assertThatThrownBy(() -> consumer.partitionsFor("client-telemetry"))
                    .isInstanceOf(TopicAuthorizationException.class);
        }
    }

    private static JavaProcess startConsole(KafkaNode broker, Path directory, int port) throws IOException {
        Files.writeString(broker.directory().resolve("console.properties"), step(broker, "console-properties"));
        String command = "cd '" + broker.directory() + "'\n"
                + step(broker, "console").strip().replaceFirst("\n", "\nexec ");
        return JavaProcess.start(
                directory, "console", List.of("bash", "-ec", command + " --interval 1s --port " + port), Map.of());
    }

    /** Waits until the console's setup step is a command of the tool, runs all its commands as an administrator, and returns their output. */
    private static String runPrintedCommands(KafkaNode broker, int consolePort, String tool) throws Exception {
        Pattern block = Pattern.compile("<pre>(" + Pattern.quote(tool) + " [^<]*)</pre>");
        String printed = await().ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> block.matcher(fetch(consolePort, "/")), Matcher::find)
                .group(1);
        return run(
                broker.directory(),
                printed.replaceAll("&#39;|&#x27;|&apos;", "'")
                        .replaceAll("(?m)^client-metrics", CLIENT_METRICS)
                        .replaceAll("(?m)^kafka-", "bin/kafka-")
                        .replace("BROKER", broker.bootstrapServer(SASL))
                        .replace("ADMIN_FILE", "admin.properties")
                        .replace("User:NAME", "User:client-metrics-console"));
    }

    private static String fetch(int consolePort, String path) throws IOException {
        try (InputStream in =
                URI.create("http://localhost:" + consolePort + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Runs a producer and a consumer until the backend, the console and the page's checks show them. */
    private void awaitApplicationEverywhere(KafkaNode broker, Certificates certificates, int consolePort)
            throws Exception {
        Map<String, String> shop = plainClient("shop", broker, certificates);
        // The producer stays open, because the console needs two of its pushes.
        try (KafkaProducer<String, String> producer = storefront(shop);
                KafkaConsumer<String, String> consumer = billing(shop)) {
            awaitQueryShows(producer);
            awaitPositive("{\"org.apache.kafka.producer.record.send.total\", principal=\"User:shop\"}");
            consumer.subscribe(List.of("orders"));
            await().pollInSameThread().untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(100));
                consumer.commitSync();
                JsonNode answer = new ObjectMapper().readTree(fetch(consolePort, "/api/v1/applications"));
                assertThat(answer.path("not_checked")).isEmpty();
                assertThat(answer.path("applications"))
                        .extracting(row -> row.path("application").asText() + " of "
                                + row.path("principal").asText())
                        .containsExactlyInAnyOrder("storefront of User:shop", "billing of User:shop");
                assertThat(answer.findValuesAsText("lag")).contains("0");
            });

            Path logs = Files.createDirectories(broker.directory().resolve("logs"));
            Files.writeString(logs.resolve("server.log"), broker.log());
            assertThat(run(broker.directory(), step(broker, "check-log"))).isNotEmpty();
            assertThat(run(broker.directory(), step(broker, "check-top")))
                    .contains("storefront", "billing")
                    .doesNotContain("Cannot");
        }
        assertThat(broker.log()).contains("Created the topic client-telemetry").doesNotContain("-secret");
        assertThat(broker.log().lines()).noneMatch(line -> line.contains("ERROR") && line.contains("DESCRIBE_ACLS"));
    }

    /** Returns a block of the recipe for a secured cluster, with the broker's address. */
    private static String step(KafkaNode broker, String name) throws IOException {
        return recipe(INSTALLATION, name).replace("broker1:9093", broker.bootstrapServer(SASL));
    }

    /** Follows the installation page's advice for VictoriaMetrics, and shortens the intervals. */
    private void useVictoriaMetrics(KafkaNode broker) throws Exception {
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

    private static KafkaCluster.Builder securedCluster(Certificates certificates) throws Exception {
        return KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .listener(SASL, "SASL_SSL")
                .listener(KafkaCluster.DEFAULT_LISTENER, "PLAINTEXT")
                .property(
                        "ssl.keystore.location",
                        certificates.issue("broker").keyStore().toString())
                .property("ssl.keystore.password", new String(certificates.password()))
                .property("ssl.truststore.location", certificates.trustStore().toString())
                .property("ssl.truststore.password", new String(certificates.password()))
                .property("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512")
                .property("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .property(
                        "listener.name.sasl.plain.sasl.jaas.config",
                        plainLogin("admin") + " user_admin=\"secret\" user_ops=\"secret\" user_shop=\"secret\";")
                .property(
                        "listener.name.sasl.scram-sha-512.sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required;")
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("super.users", "User:admin;User:ANONYMOUS");
    }

    private static String plainLogin(String user) {
        return PlainLoginModule.class.getName() + " required username=\"" + user + "\" password=\"secret\"";
    }

    private static Map<String, String> plainClient(String user, KafkaNode broker, Certificates certificates)
            throws IOException {
        return Map.of(
                "bootstrap.servers",
                broker.bootstrapServer(SASL),
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                plainLogin(user) + ";",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                certificates.authorityPem().toString());
    }

    /** Adds what the page expects an operator to have: Kafka's scripts, an administrator's settings and the CA certificate. */
    private static void prepareKafkaDirectory(KafkaNode broker, Certificates certificates) throws Exception {
        Path home = broker.directory();
        Files.createDirectories(home.resolve("config"));
        Files.copy(certificates.authorityPem(), home.resolve("ca.pem"));
        Files.write(
                home.resolve("admin.properties"),
                plainClient("admin", broker, certificates).entrySet().stream()
                        .map(Object::toString)
                        .toList());
        Operator.addScript(home, "kafka-acls.sh", "org.apache.kafka.tools.AclCommand");
        Operator.addScript(home, "kafka-configs.sh", "org.apache.kafka.tools.ConfigCommand");
    }

    /** Creates the application's topic and ACLs. */
    private static void prepareApplication(String servers) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers, "enable.metrics.push", "false"))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            allow(admin, "User:shop", new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL));
            allow(admin, "User:shop", new ResourcePattern(ResourceType.GROUP, "billing", PatternType.LITERAL));
        }
    }

    private static void allow(Admin admin, String principal, ResourcePattern resource) throws Exception {
        allow(admin, principal, resource, AclOperation.ALL);
    }

    private static void allow(Admin admin, String principal, ResourcePattern resource, AclOperation operation)
            throws Exception {
        AccessControlEntry entry = new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW);
        admin.createAcls(List.of(new AclBinding(resource, entry))).all().get();
    }

    private static KafkaConsumer<String, String> billing(Map<String, String> connection) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.putAll(Map.of("group.id", "billing", "client.id", "billing-1", "auto.offset.reset", "earliest"));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static KafkaProducer<String, String> storefront(Map<String, String> connection) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.put("client.id", "storefront-1");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private void awaitQueryShows(KafkaProducer<String, String> producer) throws Exception {
        String query = recipe(BACKENDS, "produce-rate");
        await().untilAsserted(() -> {
            producer.send(new ProducerRecord<>("orders", "value")).get();
            assertThat(values(query).get(Map.of("client_application", "storefront", "topic", "orders")))
                    .isPositive();
        });
    }

    private void awaitPositive(String query) {
        await().untilAsserted(() -> assertThat(values(query).values()).anyMatch(value -> value > 0));
    }

    private Map<Map<String, String>, Double> values(String query) throws Exception {
        return PromqlAnswer.of(victoria.query(query)).values();
    }
}
