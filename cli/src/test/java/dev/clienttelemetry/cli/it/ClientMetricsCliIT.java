/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.junit.RefusedConnection;
import dev.clienttelemetry.testing.product.ClientMetricsScript;
import dev.clienttelemetry.testing.product.ClientMetricsScript.Run;
import dev.clienttelemetry.testing.product.SubscriptionsDocs;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.CertPathBuilderException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Runs the script and the packaged jar with the jars of several Kafka versions, against brokers of those versions. */
class ClientMetricsCliIT {
    private static final Path SCRIPT = ClientMetricsScript.SCRIPT;

    private static final String CONNECTION_REFUSED = "Cannot reach the cluster at localhost:1: "
            + RefusedConnection.uncapitalized() + ". Check that a broker listens there.\n";

    private static final List<String> VERSIONS = List.of("3.7.2", KafkaDistribution.DEFAULT_VERSION);

    @TempDir
    private Path dir;

    @ParameterizedTest
    @FieldSource("VERSIONS")
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("extended")
    void theExamplesOfTheDocumentationDoWhatItSays(String version) throws Exception {
        KafkaDistribution kafka = KafkaDistribution.of(version);
        try (KafkaCluster cluster = KafkaCluster.builder(kafka).start()) {
            SubscriptionsDocs.write(dir);
            for (SubscriptionsDocs.Command command : SubscriptionsDocs.commands()) {
                if (!command.needsCluster()) {
                    continue;
                }
                List<String> arguments = new ArrayList<>(command.arguments());
                arguments.replaceAll(
                        argument -> argument.equals("localhost:9092") ? cluster.bootstrapServers() : argument);
                Run run = runOn(kafka, arguments.toArray(String[]::new));
                assertThat(run.out()).as("%s, %s", command, run.err()).isEqualTo(command.output());
                assertThat(run.err()).as("nothing but what the command says").isEmpty();
            }
            exitsAsDocumented(kafka, cluster);
            if (!kafka.version().isAtLeast(4, 5)) {
                handlesAJavaOnlySelectorOfAnotherTool(cluster.bootstrapServers());
            }
        }
    }

    /** Runs a command, and adds the flag that the guide prescribes for {@code apply} on Kafka 3.x. */
    private Run runOn(KafkaDistribution kafka, String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of(arguments));
        if (arguments[0].equals("apply") && !kafka.version().isAtLeast(4, 0)) {
            all.add("--not-migrating");
        }
        return run(all.toArray(String[]::new));
    }

    @Test
    @Tag("extended")
    void beforeKafka4OnlyDeletionsNeedNoConfirmation() throws Exception {
        Files.writeString(dir.resolve("first.yaml"), "subscriptions: [{name: first, metrics: [x]}]");
        Files.writeString(dir.resolve("changed.yaml"), "subscriptions: [{name: first, metrics: [y]}]");
        Files.writeString(dir.resolve("renamed.yaml"), "subscriptions: [{name: renamed, metrics: [x]}]");
        Files.writeString(dir.resolve("none.yaml"), "subscriptions: []");
        try (KafkaCluster cluster =
                KafkaCluster.builder(KafkaDistribution.of("3.9.2")).start()) {
            String server = "--bootstrap-server=" + cluster.bootstrapServers();
            Run dry = run("apply", "first.yaml", "--dry-run", server);
            assertThat(dry.exitCode()).isZero();
            assertThat(dry.out()).contains("+ first", "add --not-migrating");
            Run unconfirmed = run("apply", "first.yaml", server);
            assertThat(unconfirmed.exitCode()).isEqualTo(1);
            assertThat(unconfirmed.out())
                    .contains("never used ZooKeeper", "add --not-migrating", "Nothing was changed");

            Run confirmed = run("apply", "first.yaml", "--not-migrating", server);
            assertThat(confirmed.exitCode()).isZero();
            assertThat(confirmed.out()).endsWith("1 subscription changed\n");
            await().until(() -> run("diff", "first.yaml", server).exitCode() == 0);

            for (String file : List.of("changed.yaml", "renamed.yaml")) {
                Run withheld = run("apply", file, "--prune", "--format=json", server);
                assertThat(withheld.exitCode()).isEqualTo(1);
                assertThat(withheld.out()).contains("\"applied\" : 0", "\"withheld\" : \"", "--not-migrating");
            }
            Run unchanged = run("apply", "first.yaml", "--prune", server);
            assertThat(unchanged.exitCode()).isZero();
            assertThat(unchanged.out()).endsWith("0 subscriptions changed\n");

            assertThat(run("apply", "none.yaml", "--prune", server).exitCode()).isZero();
            await().until(() -> run("export", server).out().equals("subscriptions: []\n"));
        }
    }

    private void handlesAJavaOnlySelectorOfAnotherTool(String bootstrap) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            ConfigEntry match = new ConfigEntry("match", "client_id=(?!test).*");
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "foreign"),
                            List.of(new AlterConfigOp(match, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        Run exported = await().until(() -> run("export", "--bootstrap-server", bootstrap), run -> run.out()
                .contains("foreign"));
        assertThat(exported.exitCode()).isZero();
        assertThat(exported.out()).contains("client_id: (?!test).*");
        assertThat(exported.err()).startsWith("WARNING Subscription 'foreign'").contains("'(?!'");
        assertThat(run("match", "--bootstrap-server", bootstrap, "--client-id", "shop")
                        .out())
                .contains("foreign: matches");
        Run prune = run("apply", "other.yaml", "--prune", "--bootstrap-server", bootstrap);
        assertThat(prune.exitCode()).as(prune.err()).isZero();
        assertThat(prune.out()).contains("- foreign");
    }

    private void exitsAsDocumented(KafkaDistribution kafka, KafkaCluster cluster) throws Exception {
        String bootstrap = cluster.bootstrapServers();
        assertThat(run("diff", "client-metrics.yaml", "--bootstrap-server", bootstrap)
                        .exitCode())
                .isZero();
        Files.writeString(
                dir.resolve("other.yaml"),
                "subscriptions: [{name: consumer-lag, metrics: [org.apache.kafka.consumer.],"
                        + " match: {client_software_name: apache-kafka-java}}]");
        Run diff = run("diff", "other.yaml", "--prune", "--format", "json", "--bootstrap-server", bootstrap);
        assertThat(diff.exitCode()).isEqualTo(1);
        assertThat(diff.out()).contains("\"change\" : \"delete\"", "\"equal\" : false");
        Run dry = run("apply", "other.yaml", "--prune", "--dry-run", "--bootstrap-server", bootstrap);
        assertThat(dry.exitCode()).isZero();
        assertThat(dry.out()).contains("- billing-producers", "Nothing was changed");
        Run apply = runOn(kafka, "apply", "other.yaml", "--prune", "--bootstrap-server", bootstrap);
        assertThat(apply.exitCode()).as(apply.err()).isZero();
        assertThat(apply.out()).contains("- billing-producers", "2 subscriptions changed");

        Run exported = run("export", "--bootstrap-server", bootstrap);
        assertThat(exported.exitCode()).isZero();
        Files.writeString(dir.resolve("exported.yaml"), exported.out());
        assertThat(run("diff", "exported.yaml", "--prune", "--bootstrap-server", bootstrap)
                        .exitCode())
                .isZero();

        Run match = run(
                "match",
                "--bootstrap-server",
                bootstrap,
                "--client-id",
                "x",
                "--software-name",
                "apache-kafka-java",
                "--instance-id",
                "6Vob0uS6RPqrN0FtDYlUiQ");
        assertThat(match.exitCode()).isZero();
        assertThat(match.out()).contains("consumer-lag: matches").doesNotContain("SubscriptionId");
        assertThat(run("export").exitCode()).isEqualTo(2);
        String controller =
                cluster.node(1).properties().get("controller.quorum.voters").replace("1@", "");
        assertThat(failure(controller, ""))
                .isEqualTo("Cannot reach the cluster at " + controller + ": this is the listener of a controller. Put a"
                        + " broker's address in --bootstrap-server.\n");
        Files.writeString(dir.resolve("impatient"), "default.api.timeout.ms=1500\nrequest.timeout.ms=1000\n");
        String[] refused = {"export", "--bootstrap-server", "localhost:1", "--command-config", "impatient", "--verbose"
        };
        Run verbose = run(refused);
        assertThat(verbose.exitCode()).isEqualTo(3);
        assertThat(verbose.out()).isEmpty();
        assertThat(verbose.err())
                .containsPattern("(?m)^\\[.*] WARN .*org\\.apache\\.kafka\\.clients\\.NetworkClient")
                .endsWith("\n" + CONNECTION_REFUSED);
        assertThat(run(Arrays.copyOf(refused, refused.length - 1)).err()).isEqualTo(CONNECTION_REFUSED);
    }

    /** 12,000 records, more than the controller accepts in one request. */
    @Test
    @Tag("extended")
    void appliesAndPrunesMoreThanTheControllerTakesAtOnce() throws Exception {
        StringBuilder yaml = new StringBuilder("subscriptions:\n");
        for (int i = 0; i < 4_000; i++) {
            yaml.append("  - {name: s").append(i).append(", metrics: [org.apache.kafka.producer.], interval: 60s,");
            yaml.append(" match: {client_software_name: apache-kafka-java}}\n");
        }
        Files.writeString(dir.resolve("many.yaml"), yaml);
        Files.writeString(dir.resolve("none.yaml"), "subscriptions: []\n");
        KafkaDistribution kafka = KafkaDistribution.ofDefaultVersion();
        try (KafkaCluster cluster = KafkaCluster.builder(kafka).start()) {
            String bootstrap = cluster.bootstrapServers();
            Run apply = run("apply", "many.yaml", "--bootstrap-server", bootstrap);
            assertThat(apply.out()).as(apply.err()).endsWith("4000 subscriptions changed\n");
            assertThat(apply.exitCode()).isZero();
            assertThat(run("diff", "many.yaml", "--bootstrap-server", bootstrap).exitCode())
                    .isZero();
            Run prune = run("apply", "none.yaml", "--prune", "--bootstrap-server", bootstrap);
            assertThat(prune.out()).as(prune.err()).endsWith("4000 subscriptions changed\n");
        }
    }

    /** The names alone produce 8.4 MiB of metadata, because each of a subscription's three records repeats its name. */
    @Test
    @Tag("extended")
    void longSubscriptionsStopNeitherTheControllerNorTheAdminClient() throws Exception {
        Path files = Files.createDirectory(dir.resolve("long"));
        String yaml = "subscriptions: [{name: %s, metrics: [x], interval: 60s, match: {client_id: '%s'}}]";
        for (int i = 10; i < 100; i++) {
            Files.writeString(files.resolve(i + ".yaml"), yaml.formatted(i + "n".repeat(32_765), "a"));
        }
        String clientIds =
                IntStream.range(0, 2_000).mapToObj(i -> "billing-service-" + i).collect(Collectors.joining("|"));
        Files.writeString(files.resolve("pilot.yaml"), yaml.formatted("pilot", clientIds));
        String reason = "pilot: the value of 'match' has 40899 bytes, but Kafka accepts at most 32767";

        Run validate = run("validate", "long/pilot.yaml");
        assertThat(validate.out()).contains("WARNING Subscription " + reason);
        assertThat(validate.exitCode()).isZero();
        try (KafkaCluster cluster =
                KafkaCluster.builder(KafkaDistribution.ofDefaultVersion()).start()) {
            Run apply = run("apply", "long", "--bootstrap-server", cluster.bootstrapServers());

            assertThat(apply.out()).as(apply.err()).contains("ERROR " + reason).endsWith("90 subscriptions changed\n");
            assertThat(apply.exitCode()).isEqualTo(1);
        }
    }

    @Test
    @Tag("extended")
    void saysWhyAListenerCannotBeUsed() throws Exception {
        String jaasConfig = "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\""
                + " password=\"%s-secret\";";
        Path keys = keyStore();
        KafkaDistribution kafka = KafkaDistribution.ofDefaultVersion();
        try (KafkaCluster cluster = KafkaCluster.builder(kafka)
                .listener("PLAINTEXT", "PLAINTEXT")
                .listener("SECURE", "SASL_PLAINTEXT")
                .listener("TLS", "SSL")
                .property("listener.name.secure.sasl.enabled.mechanisms", "PLAIN")
                .property(
                        "listener.name.secure.plain.sasl.jaas.config",
                        String.format(jaasConfig, "admin", "admin").replace(";", " user_guest=\"guest-secret\";"))
                .property("listener.name.tls.ssl.keystore.location", keys.toString())
                .property("listener.name.tls.ssl.keystore.password", "secret")
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("super.users", "User:ANONYMOUS")
                .start()) {
            String plain = cluster.bootstrapServers("PLAINTEXT");
            String sasl = cluster.bootstrapServers("SECURE");
            String tls = cluster.bootstrapServers("TLS");
            String guest = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config="
                    + String.format(jaasConfig, "guest", "guest");

            assertThat(failure(tls, "")).contains(tls + " speaks TLS, and the security protocol is PLAINTEXT. Set ");
            assertThat(failure(plain, "security.protocol=SSL"))
                    .contains(plain + " does not speak TLS, and the security protocol is SSL. Set ");
            assertThat(failure(tls, "security.protocol=SSL"))
                    .startsWith("Cannot reach the cluster at " + tls + ": SSL handshake failed: "
                            + untrustedCertificateText(tls) + ". Check ssl.truststore.location in");
            assertThat(failure(sasl, "default.api.timeout.ms=3000\nrequest.timeout.ms=3000"))
                    .contains("The security protocol is PLAINTEXT. Check that");
            assertThat(failure(sasl, guest.replace("guest-secret", "wrong")))
                    .isEqualTo("Cannot authenticate to " + sasl
                            + ": Authentication failed: Invalid username or password. Check sasl.jaas.config in"
                            + " --command-config.\n");
            assertThat(failure(
                            sasl,
                            guest.replace("mechanism=PLAIN", "mechanism=SCRAM-SHA-256")
                                    .replace("plain.PlainLogin", "scram.ScramLogin")))
                    .contains("Cannot authenticate to " + sasl + ": ", "SCRAM-SHA-256");
            assertThat(failure(sasl, guest))
                    .contains("Access is denied", "DESCRIBE_CONFIGS")
                    .doesNotContain("ALTER_CONFIGS");
            Files.writeString(dir.resolve("none.yaml"), "subscriptions: []\n");
            assertThat(run("diff", "none.yaml", "--bootstrap-server", sasl, "--command-config", "settings")
                            .err())
                    .contains("Access is denied", "DESCRIBE_CONFIGS")
                    .doesNotContain("ALTER_CONFIGS");
            assertThat(run("apply", "none.yaml", "--bootstrap-server", sasl, "--command-config", "settings")
                            .err())
                    .contains("Access is denied", "DESCRIBE_CONFIGS", "ALTER_CONFIGS");
            Files.writeString(
                    dir.resolve("right"),
                    "security.protocol=SSL\nssl.truststore.location=" + keys + "\nssl.truststore.password=secret\n");
            assertThat(run("export", "--bootstrap-server", tls, "--command-config", "right")
                            .out())
                    .isEqualTo("subscriptions: []\n");
            Run piped = start(
                    Path.of("/bin/bash"),
                    Map.of(),
                    "-c",
                    "\"$0\" export --bootstrap-server \"$1\" --command-config <(cat right)",
                    SCRIPT.toString(),
                    tls);
            assertThat(piped.out()).as(piped.err()).isEqualTo("subscriptions: []\n");
        }
    }

    /** Returns this JDK's words for a listener's untrusted certificate. */
    private static String untrustedCertificateText(String address) throws Exception {
        URI listener = URI.create("//" + address);
        try (SSLSocket socket =
                (SSLSocket) SSLSocketFactory.getDefault().createSocket(listener.getHost(), listener.getPort())) {
            socket.setSoTimeout(60_000);
            Throwable failure = catchThrowable(socket::startHandshake);
            assertThat(failure).hasRootCauseInstanceOf(CertPathBuilderException.class);
            return ExceptionText.text(failure);
        }
    }

    private String failure(String bootstrap, String settings) throws Exception {
        Files.writeString(dir.resolve("settings"), settings);
        Run run = run("export", "--bootstrap-server", bootstrap, "--command-config", "settings");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(3);
        assertThat(run.out()).isEmpty();
        assertThat(run.err())
                .as("one line without Kafka's log")
                .doesNotContain("Usage: ")
                .hasLineCount(1);
        return run.err();
    }

    private Path keyStore() throws Exception {
        Path keys = dir.resolve("keys.p12");
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        "broker",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=localhost",
                        "-ext",
                        "san=dns:localhost",
                        "-storetype",
                        "PKCS12",
                        "-storepass",
                        "secret",
                        "-keystore",
                        keys.toString())
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("keytool.log").toFile())
                .start();
        assertThat(keytool.waitFor())
                .as(Files.readString(dir.resolve("keytool.log")))
                .isZero();
        return keys;
    }

    @Test
    void theScriptReportsAnInvalidJavaHome() throws Exception {
        Run run = start(Map.of("JAVA_HOME", dir.toString()), "--version");
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("JAVA_HOME is '" + dir + "', but it has no executable bin/java");
    }

    @Test
    @Tag("extended")
    void theOptionsOfTheUserSelectTheGarbageCollector() throws Exception {
        for (String variable : List.of("CLIENT_METRICS_OPTS", "JAVA_TOOL_OPTIONS")) {
            assertThat(start(Map.of(variable, "-Xmx300m -XX:+UseG1GC"), "console", "--help")
                            .out())
                    .contains("Usage: client-metrics console");
        }
    }

    @Test
    @Tag("extended")
    void theConsoleStartsWithASmallHeapThatCanGrowAndTheUserCanOverrideTheDefaults() throws Exception {
        String print = "-XX:+PrintCommandLineFlags";

        assertThat(start(Map.of("CLIENT_METRICS_OPTS", print), "console", "--help")
                        .out())
                .contains("InitialHeapSize=16777216", "MaxHeapSize=1073741824", "TieredStopAtLevel=1");
        assertThat(start(
                                Map.of("CLIENT_METRICS_OPTS", print + " -Xms2g -Xmx2g -XX:TieredStopAtLevel=4"),
                                "console",
                                "-h")
                        .out())
                .contains("InitialHeapSize=2147483648", "MaxHeapSize=2147483648", "TieredStopAtLevel=4");
    }

    @Test
    void theScriptWorksThroughALinkAndReportsAMissingJar() throws Exception {
        Path link = Files.createSymbolicLink(dir.resolve("linked"), SCRIPT);
        assertThat(start(link, Map.of(), "--version").out()).startsWith("client-metrics 0.");

        Path copy = Files.copy(SCRIPT, dir.resolve("copied"), StandardCopyOption.COPY_ATTRIBUTES);
        assertThat(start(copy, Map.of(), "--version").err()).contains("client-metrics.jar is missing");
    }

    private Run run(String... arguments) throws Exception {
        return ClientMetricsScript.in(dir).run(arguments);
    }

    private Run start(Map<String, String> environment, String... arguments) throws Exception {
        return ClientMetricsScript.in(dir).run(environment, arguments);
    }

    private Run start(Path script, Map<String, String> environment, String... arguments) throws Exception {
        return new ClientMetricsScript(script, dir).run(environment, arguments);
    }
}
