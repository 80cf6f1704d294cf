/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.source.recording.Recording;
import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.NewPartitions;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.product.ClientMetricsScript;
import dev.clienttelemetry.testing.product.Recipe;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the packaged console as a service of a secured cluster, with the SASL settings from {@code command-line.md} and
 * with the settings of the Strimzi example. The broker has the plugin and the TLS listeners of that example.
 */
@Tag("extended")
class ServiceIT {
    private static final String SECRET = "from-the-environment";
    private static final String SECURITY = "org.apache.kafka.common.security.";
    private static final List<AclBinding> ACLS = List.of(
            acl(ResourceType.TOPIC, AclOperation.READ),
            acl(ResourceType.GROUP, AclOperation.DESCRIBE),
            acl(ResourceType.TRANSACTIONAL_ID, AclOperation.DESCRIBE));

    @TempDir
    private static Path shared;

    private static TokenEndpoint tokens;
    private static StrimziExample strimzi;
    private static KafkaCluster cluster;
    private static Admin admin;

    private int port;

    @TempDir
    private Path directory;

    private Process console;

    @BeforeAll
    static void start() throws Exception {
        tokens = new TokenEndpoint(SECRET);
        String keySet = "file:" + Files.writeString(shared.resolve("keys.json"), tokens.keySet());
        strimzi = new StrimziExample(shared);
        KafkaCluster.Builder builder =
                KafkaCluster.builder(KafkaDistribution.ofDefaultVersion()).listener("PLAINTEXT", "PLAINTEXT");
        cluster = strimzi.configure(builder)
                .listener("SECURE", "SASL_PLAINTEXT")
                .jvmOptions("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + keySet)
                .property("listener.name.secure.sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER")
                .property(
                        "listener.name.secure.plain.sasl.jaas.config",
                        SECURITY + "plain.PlainLoginModule required user_ops=\"" + SECRET + "\";")
                .property(
                        "listener.name.secure.oauthbearer.sasl.jaas.config",
                        SECURITY + "oauthbearer.OAuthBearerLoginModule required;")
                .property(
                        "listener.name.secure.oauthbearer.sasl.server.callback.handler.class",
                        SECURITY + "oauthbearer.OAuthBearerValidatorCallbackHandler")
                .property("sasl.oauthbearer.jwks.endpoint.url", keySet)
                .property("sasl.oauthbearer.expected.audience", "kafka")
                .property("sasl.oauthbearer.expected.issuer", "test")
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("super.users", "User:ANONYMOUS;" + StrimziExample.BROKER_PRINCIPAL)
                .start();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1), new NewTopic("payments", 1, (short) 1)))
                .all()
                .get();
        admin.createAcls(strimzi.consoleAcls()).all().get();
        NewPartitions.commit(admin, "billing", "orders", 0);
        await().until(() -> admin.listTopics().names().get().contains("client-telemetry"));
    }

    private static AclBinding acl(ResourceType type, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, "*", PatternType.LITERAL),
                new AccessControlEntry("User:ops", "*", operation, AclPermissionType.ALLOW));
    }

    @AfterAll
    static void stop() {
        tokens.close();
        admin.close();
        cluster.close();
    }

    @BeforeEach
    void grant() throws Exception {
        admin.createAcls(ACLS).all().get();
    }

    @AfterEach
    void kill() throws InterruptedException {
        if (console != null) {
            console.destroyForcibly().waitFor();
        }
    }

    @Test
    void theStrimziExampleWorksWithItsAclsAndPicksUpARenewedCertificate() throws Exception {
        try (KafkaProducer<byte[], byte[]> transaction = new KafkaProducer<>(
                NewPartitions.safeFor(Map.of(
                        "bootstrap.servers", cluster.bootstrapServers(),
                        "transactional.id", "payments",
                        "enable.metrics.push", "false")),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            // The broker checks the ACLs of a transactional id only if its transaction is open.
            transaction.initTransactions();
            transaction.beginTransaction();
            transaction.send(new ProducerRecord<>("payments", new byte[1])).get();
            strimzi.mountSecrets("ops:" + SECRET, false);
            startConsole(Map.of(), strimzi.consoleOptions(cluster));
            await().until(ServiceIT::pushIfSubscribed);
            awaitLog("A read has failed");

            strimzi.mountSecrets("ops:" + SECRET, true);

            awaitMetrics("group_id=\"billing\"");
            await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> {
                assertThat(get(port, "/api/v1/applications")).contains("storefront");
                assertThat(get(port, "/metrics"))
                        .containsPattern("(?m)^client_metrics_console_ready\\{.*} 1")
                        .doesNotContain("client_metrics_console_gaps{");
                assertThat(get(strimzi.scrapePort(), "/metrics")).contains("client_application=\"storefront\"");
            });
            assertThat(cluster.node(1).log()).doesNotContain("CN=client-metrics-console is Denied");
            transaction.abortTransaction();
        }
    }

    private static boolean pushIfSubscribed() throws IOException {
        try (RawClient client = new RawClient(cluster.bootstrapServers(), "storefront", "apache-kafka-java", "4.4.0")) {
            return !client.subscribe().requestedMetrics().isEmpty()
                    && client.push(new RecordedPush("java-4.4.0-producer-1").push(0)) == Errors.NONE;
        }
    }

    @Test
    void startsWhileTheOAuthEndpointIsDownAndAuthenticatesOnceItIsBack() throws Exception {
        Map<String, String> environment = environment("OAUTHBEARER", SECRET);
        Files.writeString(
                directory.resolve("client.properties"),
                "sasl.login.retry.backoff.max.ms=200\n",
                StandardOpenOption.APPEND);
        tokens.setAvailable(false);
        startConsole(environment);
        assertThat(awaitLog("sasl.oauthbearer.token.endpoint.url"))
                .contains("503")
                .doesNotContain(".java:");

        tokens.setAvailable(true);

        awaitMetrics("group_id=\"billing\"");
    }

    private static void writePush(String topic, String compression) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        long nowMs = System.currentTimeMillis();
        byte[] push = PushBytes.recorded("java-4.4.0-producer-1");
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "compression.type", compression),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(Records.of(1, "checkout").toTopic(topic, nowMs, push)).get();
        }
    }

    private Map<String, String> withUnusableTemporaryDirectory() throws IOException {
        // Permissions would not stop root.
        Path unusable = Files.createFile(directory.resolve("file")).resolve("tmp");
        Map<String, String> environment = new HashMap<>(environment("PLAIN", SECRET));
        environment.put("CLIENT_METRICS_OPTS", "-Djava.io.tmpdir=" + unusable);
        return environment;
    }

    @Test
    void namesTheTemporaryDirectoryIfPushesCannotBeDecompressed() throws Exception {
        writePush("compressed", "zstd");
        Map<String, String> environment = withUnusableTemporaryDirectory();

        ClientMetricsScript.Run run =
                ClientMetricsScript.in(directory).run(environment, "doctor", "--topic=compressed", "--for=0");
        startConsole(environment, "--topic=compressed");

        assertThat((run.out() + run.err()).replaceAll("\\s+", " "))
                .contains("CLIENT_METRICS_OPTS=-Djava.io.tmpdir=")
                .doesNotContain("--command-config");
        assertThat(awaitLog("java.io.tmpdir"))
                .contains("restart client-metrics")
                .doesNotContain("keeps trying");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"console --port=0 --record=new", "doctor --for=0 --record=new", "doctor --replay=recording"})
    void namesTheTemporaryDirectoryIfARecordingNeedsIt(String command) throws Exception {
        new Recording(directory.resolve("recording"), new Recording.Start(1, new byte[0]), 1000, line -> {}).close();

        ClientMetricsScript.Run run =
                ClientMetricsScript.in(directory).run(withUnusableTemporaryDirectory(), command.split(" "));

        assertThat(run.err())
                .contains("CLIENT_METRICS_OPTS=-Djava.io.tmpdir=")
                .doesNotContain("Internal error", "\tat ");
        assertThat(run.exitCode()).isEqualTo(2);
    }

    @Test
    void readsGzipWithoutATemporaryDirectoryAndLogsThatALateTopicCanBeRead() throws Exception {
        startConsole(withUnusableTemporaryDirectory(), "--topic=late");
        awaitLog("there is no topic");

        writePush("late", "gzip");

        await().atMost(Duration.ofMinutes(2))
                .until(() -> get(port, "/api/v1/instances").contains("checkout"));
        assertThat(get(port, "/instance?id=" + Records.id(1) + "&metrics.q=send.total"))
                .contains("producer.record.send.total");
        assertThat(awaitLog("can now be read")).containsOnlyOnce("can now be read");
    }

    @Test
    void countsAnErrorInEachEvaluationWhileTheStateCannotBeSaved() throws Exception {
        startConsole(environment("PLAIN", SECRET), "--state=missing/state");
        awaitMetrics("console_errors_total");

        // The state is saved only once a minute, so this number would take ten minutes if only those attempts counted.
        await().atMost(Duration.ofMinutes(3)).until(() -> get(port, "/metrics")
                .lines()
                .anyMatch(line -> line.matches("client_metrics_console_errors_total.* [1-9]\\d+(\\.0)?")));

        assertThat(awaitLog("cannot be written"))
                .containsOnlyOnce("cannot be written")
                .doesNotContain("Internal error");
    }

    @Test
    void namesTheProxyPropertiesIfTheOtlpEndpointIsUnreachable() throws Exception {
        Map<String, String> environment = new HashMap<>(environment("PLAIN", SECRET));
        environment.put("HTTPS_PROXY", "http://ops:" + SECRET + "@proxy.invalid:3128");
        environment.put("OTEL_EXPORTER_OTLP_ENDPOINT", "https://localhost:1");
        environment.put("OTEL_METRIC_EXPORT_INTERVAL", "500");
        environment.put("OTEL_JAVA_EXPORTER_OTLP_RETRY_DISABLED", "true");
        startConsole(environment);

        assertThat(awaitLog("OTLP: Failed"))
                .contains("HTTPS_PROXY", "https.proxyHost", "https.proxyPort")
                .doesNotContain(SECRET);
    }

    @Test
    void savesItsStateAndEndsItsRecordingAtSigterm() throws Exception {
        Path state = directory.resolve("state");
        startConsole(environment("PLAIN", SECRET), "--state=state", "--record=recording");
        awaitMetrics("group_id=\"billing\"");
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.deleteIfExists(state));

        console.destroy();
        console.waitFor();

        new Doctor(RuleSettings.defaults()).restore(Files.readAllBytes(state));
        assertThat(replay().err()).isEmpty();
    }

    @Test
    void prometheusFiresForWrongCredentials() throws Exception {
        startConsole(environment("PLAIN", "wrong"));
        awaitMetrics("console_gaps");

        try (Prometheus prometheus = startPrometheus()) {
            awaitAlerts(prometheus, "KafkaClientConsoleStale");
        }
    }

    @Test
    void prometheusFiresForLostPermissionsAndForAKilledConsole() throws Exception {
        startConsole(environment("PLAIN", SECRET), "--record=recording");
        awaitMetrics("group_id=\"billing\"");
        try (Prometheus prometheus = startPrometheus()) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            prometheus.query("client_metrics_console_ready").containsValue(1.0));
            awaitAlerts(prometheus);

            admin.deleteAcls(ACLS.stream().map(AclBinding::toFilter).toList())
                    .all()
                    .get();
            awaitAlerts(prometheus, "KafkaClientConsoleDegraded");

            grant();
            awaitAlerts(prometheus);

            console.destroyForcibly().waitFor();
            awaitAlerts(prometheus, "KafkaClientConsoleDown");
        }
        ClientMetricsScript.Run replay = replay();
        assertThat(replay.err()).contains("truncated");
        assertThat(replay.out()).contains("1 group");
    }

    private ClientMetricsScript.Run replay() throws Exception {
        return ClientMetricsScript.in(directory).run("doctor", "--replay=recording");
    }

    /** Returns the environment of a console that uses the page's settings for a mechanism. */
    private Map<String, String> environment(String mechanism, String secret) throws IOException {
        String login = Recipe.read("command-line.md", "sasl-" + mechanism.toLowerCase(Locale.ROOT));
        String settings = (login + Recipe.read("command-line.md", "env-provider"))
                .replace("ops-secret", "${env:KAFKA_PASSWORD}")
                .replace("https://login.example.com/token", tokens.url());
        Path file = Files.writeString(
                directory.resolve("client.properties"), settings + "security.protocol=SASL_PLAINTEXT\n");
        return Map.of(
                "CLIENT_METRICS_BOOTSTRAP_SERVER",
                cluster.bootstrapServers("SECURE"),
                "CLIENT_METRICS_COMMAND_CONFIG",
                file.toString(),
                "CLIENT_METRICS_OPTS",
                "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + tokens.url(),
                "KAFKA_PASSWORD",
                secret);
    }

    private void startConsole(Map<String, String> environment, String... options) throws IOException {
        port = FreePorts.next();
        ProcessBuilder builder =
                new ProcessBuilder(ClientMetricsScript.SCRIPT.toString(), "console", "--port=" + port, "--interval=1s");
        builder.command().addAll(List.of(options));
        builder.environment().putAll(environment);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        console = builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("console.log").toFile())
                .start();
    }

    /** Waits until the console has logged a complete line that contains a text, and returns the log. */
    private String awaitLog(String text) throws IOException {
        Path file = directory.resolve("console.log");
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            String log = Files.readString(file);
            if (!console.isAlive()) {
                throw new IllegalStateException(log);
            }
            return log.contains(text) && log.endsWith("\n");
        });
        return Files.readString(file);
    }

    private void awaitMetrics(String text) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    String log = Files.readString(directory.resolve("console.log"));
                    if (!console.isAlive()) {
                        throw new IllegalStateException(log);
                    }
                    assertThat(get(port, "/metrics")).as(log).contains(text);
                    assertThat(log).doesNotContain(SECRET);
                });
    }

    /** Requests a path with the password of the console, which a server without authentication ignores. */
    private static String get(int port, String path) throws IOException {
        URLConnection connection =
                URI.create("http://localhost:" + port + path).toURL().openConnection();
        byte[] credentials = ("ops:" + SECRET).getBytes(StandardCharsets.UTF_8);
        connection.setRequestProperty(
                "Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Prometheus startPrometheus() throws IOException {
        assumeTrue(Prometheus.binaries() != null, "needs PROMETHEUS, the directory of its binary; .ci/run sets it");
        Path rules = Files.writeString(
                directory.resolve("rules.yaml"),
                Files.readString(Path.of("../examples/prometheus/console.rules.yaml"))
                        .replaceAll(" for: \\d+m", " for: 3s"));
        return Prometheus.start(Prometheus.binaries(), directory, "localhost:" + port, rules);
    }

    private static void awaitAlerts(Prometheus prometheus, String... names) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    JsonNode alerts = prometheus.alerts();
                    assertThat(alerts.findValuesAsText("alertname")).containsExactly(names);
                    assertThat(alerts.findValuesAsText("state")).doesNotContain("pending");
                });
    }
}
