/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.cli.command.option.InstanceIdText;
import dev.clienttelemetry.testing.broker.CannedListener;
import dev.clienttelemetry.testing.broker.CannedListener.Response;
import dev.clienttelemetry.testing.junit.RefusedConnection;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests the commands that work on files. {@code ClientMetricsCliIT} tests those that need a cluster. */
class ClientMetricsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SOUND = """
            subscriptions:
              - name: billing
                metrics: [org.apache.kafka.producer.]
                interval: 30s
                match: {client_software_name: apache-kafka-java, client_software_version: 4.4.0, client_id: 'billing-.*'}
              - name: consumers
                metrics: [org.apache.kafka.consumer.fetch., org.apache.kafka.consumer.]
                match: {client_software_name: apache-kafka-java, client_software_version: 4.4.0}
            """;

    @TempDir
    private Path dir;

    private record Run(int exitCode, String out, String err) {}

    @Test
    void validateSaysThatAFileIsValid() throws Exception {
        Run run = run("validate", write(SOUND));
        assertThat(run).isEqualTo(new Run(0, dir.resolve("s.yaml") + ": 2 subscriptions, valid\n", ""));
    }

    @Test
    void aFileWithoutAFinalNewlineIsReadWithAWarning() throws Exception {
        String file = write(SOUND.strip());
        String warning = "WARNING " + file + " does not end with a newline and may be incomplete\n";
        assertThat(run("validate", "--strict", file))
                .isEqualTo(new Run(0, file + ": 2 subscriptions, valid\n", warning));
        assertThat(run("match", file, "--client-id", "x").err).isEqualTo(warning);
    }

    @Test
    void validateShowsEveryErrorWithItsPosition() throws Exception {
        String file = write("subscriptions:\n  - nam: x\n    metrics: [*]\n");
        Run run = run("validate", file);
        assertThat(run.exitCode).isEqualTo(1);
        assertThat(run.out).contains("ERROR " + file + ":3:").endsWith(file + ": invalid\n");

        JsonNode json = JSON.readTree(
                run("validate", "--format", "json", write("subscriptions: [{name: a, interval: 1}]")).out);
        assertThat(json.get("valid").asBoolean()).isFalse();
        assertThat(json.at("/errors/0/line").asInt()).isEqualTo(1);
        assertThat(json.at("/errors/0/column").asInt()).isEqualTo(37);
        assertThat(json.at("/errors/0/found").asText()).isEqualTo("'1'");
    }

    @Test
    void validateWarnsAndStrictMakesWarningsErrors() throws Exception {
        String file = write("subscriptions: [{name: a, metrics: [org.apache.kafka.producer.batch.]}]");
        Run run = run("validate", file);
        assertThat(run.exitCode).isZero();
        assertThat(run.out).contains("WARNING Subscription a: it asks librdkafka's");
        Run strict = run("validate", "--strict", file);
        assertThat(strict.exitCode).isEqualTo(1);
        assertThat(strict.out).contains("ERROR Subscription a: it asks librdkafka's");
        JsonNode json = JSON.readTree(run("validate", "--format=json", file).out);
        assertThat(json.at("/valid").asBoolean()).isTrue();
        assertThat(json.at("/warnings/0/kind").asText()).isEqualTo("librdkafka");
    }

    @Test
    void validateUsesTheGivenNumberOfClients() throws Exception {
        String file = write(
                "subscriptions: [{name: a, metrics: ['*'], interval: 10s, match: {client_software_name: apache-kafka-java}}]");
        assertThat(run("validate", file).out).contains("telemetry.max.bytes").doesNotContain("pushes per second");
        assertThat(run("validate", "--clients", "50000", file).out).contains("5000 pushes per second");
    }

    @Test
    void matchShowsWhatMatchesAndWhyTheRestDoesNot() throws Exception {
        Run run = run(
                "match",
                write(SOUND),
                "--client-id",
                "orders-1",
                "--software-name",
                "apache-kafka-java",
                "--software-version",
                "4.4.0",
                "--instance-id",
                "6Vob0uS6RPqrN0FtDYlUiQ");
        assertThat(run.exitCode).isZero();
        assertThat(run.out).isEqualTo("""
                        billing: does not match
                            client_id is 'orders-1', which 'billing-.*' does not match as a whole
                        consumers: matches

                        Requested metrics:
                            org.apache.kafka.consumer.
                        Push interval: 300000 ms
                        SubscriptionId: -134327707
                        Application: orders (rule: client-id)
                        """);
    }

    /** Kafka's own form, librdkafka's, franz-go's and a UUID. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "-_-_0uS6RPqrN0FtDYlUiQ",
                "+/+/0uS6RPqrN0FtDYlUiQ==",
                "+/+/0uS6RPqrN0FtDYlUiQ",
                "fbffbfd2e4ba44faab37416d0d895489",
                "FBFFBFD2-E4BA-44FA-AB37-416D0D895489"
            })
    void matchTakesTheInstanceIdInEachForm(String id) throws Exception {
        Run run = run("match", write(SOUND), "--instance-id=" + id, "--format", "json");

        assertThat(run.exitCode).as(run.err).isZero();
        assertThat(InstanceIdText.parse(id))
                .hasValueSatisfying(parsed -> assertThat(parsed.toString()).isEqualTo("-_-_0uS6RPqrN0FtDYlUiQ"));
        assertThat(JSON.readTree(run.out).has("subscription_id")).isTrue();
    }

    @Test
    void matchPrintsJson() throws Exception {
        JsonNode json = JSON.readTree(run("match", write(SOUND), "--client-id", "billing-1", "--format", "json").out);
        assertThat(json.at("/subscriptions/0/subscription").asText()).isEqualTo("billing");
        assertThat(json.at("/subscriptions/0/matches").asBoolean()).isFalse();
        assertThat(json.at("/subscriptions/0/misses/0").asText())
                .isEqualTo("client_software_name is not given, but must match 'apache-kafka-java'");
        assertThat(json.at("/requested_metrics")).isEmpty();
        assertThat(json.at("/push_interval_ms").asInt()).isEqualTo(300_000);
        assertThat(json.has("subscription_id")).isFalse();
    }

    @Test
    void listMetricsShowsNamesWithTheirClients() throws Exception {
        Run names = run("list-metrics", "org.apache.kafka.producer.record.queue");
        assertThat(names.out)
                .isEqualTo("org.apache.kafka.producer.record.queue.time.avg  (producer, librdkafka-producer)\n"
                        + "org.apache.kafka.producer.record.queue.time.max  (producer, librdkafka-producer)\n");
        assertThat(run("list-metrics", "--client", "librdkafka-producer").out.lines())
                .hasSize(10);
        Map<?, ?> json = JSON.readValue(run("list-metrics", "--format", "json").out, Map.class);
        assertThat(json.get("org.apache.kafka.consumer.poll.idle.ratio.avg"))
                .isEqualTo(List.of("consumer", "librdkafka-consumer"));
        assertThat(run("list-metrics", "nothing").exitCode).isEqualTo(1);
        assertThat(run("list-metrics", "org.apache.kafka.prodcer.").err)
                .contains("did you mean 'org.apache.kafka.producer.'?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "xyz",
                "validate",
                "validate a b",
                "validate a --format xml",
                "validate a --clients -1",
                "validate a --clients 0",
                "diff a",
                "export",
                "match",
                "match a --instance-id 00000000-0000-0000-0000",
                "match a --client-id x --bootstrap-server b:1",
                "match a --client-id x --instance-id short",
                "list-metrics --client python",
                "match a --client-id x --instance-id 6Vob0uS6RPqrN0FtDYlUiR",
                "match a --client-id x --port 65536",
                "match a --client-id x --port 09",
                "match a --client-id x --port http",
                "match a --client-id x --address db-1.example.com",
                "match a --client-id x --address 10.0.0.256",
                "match a --client-id x --address 010.0.0.1",
                "match a --client-id x --address 10.1",
                "match a --client-id x --address 1:2:3",
                "match a --client-id x --address ::1%",
                "diff {} --bootstrap-server=",
                "validate ''",
                "diff {} --bootstrap-server b:1 --command-config ''"
            })
    void invalidArgumentsExitWith2(String arguments) throws Exception {
        String file = write(SOUND);
        String[] all = arguments.isEmpty()
                ? new String[0]
                : arguments.replace("{}", file).split(" ");
        Arrays.setAll(all, i -> all[i].equals("''") ? "" : all[i]);
        if (all.length > 0 && all[0].equals("diff")) {
            all[1] = file;
        }
        Run run = run(all);
        assertThat(run.exitCode).isEqualTo(2);
        assertThat(run.err).hasLineCount(2).containsPattern("Did you mean|See client-metrics .*--help");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "metric.reporters=dev.clienttelemetry.reporter.ClientTelemetryReporter",
                "config.providers=telemetry\nconfig.providers.telemetry.class="
                        + "dev.clienttelemetry.subscription.ClientMetricsConfigProvider"
            })
    void ignoresThePluginsClassesInTheSettingsOfABroker(String settings, @TempDir Path files) throws Exception {
        Path file = Files.writeString(
                files.resolve("server.properties"),
                "node.id=1\nlog.dirs=/data\nrequest.timeout.ms=100\ndefault.api.timeout.ms=100\n" + settings);

        Run run = run("export", "--bootstrap-server", "localhost:1", "--command-config", file.toString());

        assertThat(run.err).startsWith("Cannot reach the cluster at localhost:1");
        assertThat(run.exitCode).isEqualTo(3);
    }

    @Test
    void anUnreachableClusterExitsWith3() throws Exception {
        Run unknown = run("export", "--bootstrap-server", "no-such-host.invalid:9092");
        assertThat(unknown.exitCode).isEqualTo(3);
        assertThat(unknown.err)
                .isEqualTo("Cannot reach the cluster at no-such-host.invalid:9092: unknown host. Check the name in"
                        + " --bootstrap-server, and DNS.\n");
        String reason = RefusedConnection.uncapitalized();
        Run refused = impatiently("", "localhost:1,localhost:2");
        assertThat(refused.exitCode).isEqualTo(3);
        assertThat(refused.err)
                .isEqualTo("Cannot reach the cluster at localhost:1,localhost:2: localhost:1 " + reason
                        + "; localhost:2 " + reason + ". Check that a broker listens there.\n");
    }

    @Test
    void explainsAPlaintextConnectionToATlsListener() throws Exception {
        try (Listener listener =
                new Listener(SSLContext.getDefault().getServerSocketFactory().createServerSocket(0))) {
            Run run = impatiently("", listener.address());
            assertThat(run.exitCode).isEqualTo(3);
            assertThat(run.err)
                    .contains(listener.address() + " speaks TLS, and the security protocol is PLAINTEXT.")
                    .contains("Set security.protocol in --command-config to SSL or SASL_SSL.")
                    .doesNotContain("Usage");
        }
    }

    @ParameterizedTest
    @CsvSource({"TLS_ALERT, speaks TLS, security.protocol", "HTTP, is not a Kafka listener, --bootstrap-server"})
    void detectsAnotherProtocolBeforeCreatingAClient(Response response, String cause, String setting) throws Exception {
        try (CannedListener listener = new CannedListener(response)) {
            Run run = impatiently("client.id=real-client\n", "localhost:1," + listener.address());

            assertThat(run.exitCode).isEqualTo(3);
            assertThat(run.err).contains(listener.address() + " " + cause, setting);
            assertThat(listener.requests("real-client")).isZero();
        }
    }

    @Test
    void aBrokerThatIsDownBehindAnIngressIsNotBlamedOnThePort() throws Exception {
        try (CannedListener ingress = new CannedListener(CannedListener.Response.HTTP)) {
            ingress.closeHandshakes();

            assertThat(impatiently("security.protocol=SSL\n", ingress.address()).err)
                    .contains("closes them without a response", "Add --verbose")
                    .doesNotContain("Check the port");
        }
    }

    /** The operating system accepts the connections, but nothing answers them. */
    @Test
    void anUnresponsiveListenerIsNotMistakenForAPlaintextListener() throws Exception {
        try (ServerSocket server = new ServerSocket(0)) {
            Run run = impatiently("security.protocol=SSL\n", "localhost:" + server.getLocalPort());
            assertThat(run.exitCode).isEqualTo(3);
            assertThat(run.err)
                    .contains("it accepts connections but did not answer in time", "frozen", "tunnel", "Add --verbose")
                    .doesNotContain("does not speak", "security.protocol");
        }
    }

    @Test
    void aListenerThatClosesIsNotMistakenForAPlaintextListener() throws Exception {
        try (CannedListener listener = new CannedListener(Response.NONE)) {
            Run run = impatiently("security.protocol=SSL\n", listener.address());
            assertThat(run.exitCode).isEqualTo(3);
            assertThat(run.err)
                    .contains(
                            "Cannot reach the cluster at " + listener.address() + ": it accepts connections but closes")
                    .doesNotContain("security.protocol");
        }
    }

    /** Accepts connections, and closes each one at its first bytes, because it understands none of them. */
    private static final class Listener implements AutoCloseable {
        private final ServerSocket server;
        private final Thread thread = new Thread(this::serve, "listener");

        Listener(ServerSocket server) {
            this.server = server;
            thread.start();
        }

        String address() {
            return "localhost:" + server.getLocalPort();
        }

        private void serve() {
            while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                    socket.setSoTimeout(5_000);
                    socket.getInputStream().read();
                } catch (IOException e) {
                    // The handshake has failed, or the test has ended.
                }
            }
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }

    private Run impatiently(String settings, String bootstrap) throws Exception {
        Path config =
                Files.writeString(dir.resolve("c"), settings + "default.api.timeout.ms=400\nrequest.timeout.ms=300\n");
        return run("export", "--bootstrap-server", bootstrap, "--command-config", config.toString());
    }

    /** Kafka's client would ignore the misspelt key, and connect in plaintext. */
    @ParameterizedTest
    @CsvSource({
        "securityprotocol, security.protocol",
        "Security.Protocol, security.protocol",
        "sasl.jaas.confg, sasl.jaas.config"
    })
    void aMisspeltKeyIsRejectedWithASuggestion(String key, String meant) throws Exception {
        Path file = Files.writeString(dir.resolve("c"), key + "=s3cret\n");
        Run run = run("export", "--bootstrap-server", "localhost:1", "--command-config", file.toString());
        assertThat(run.exitCode).isEqualTo(2);
        assertThat(run.err)
                .contains("--command-config " + file + ": unknown key " + key + "; did you mean " + meant + "?")
                .doesNotContain("s3cret", "Usage");
    }

    /** One file for all of an operator's clients. */
    @Test
    void acceptsTheKeysOfOtherClientsAndOfConfiguredClasses() throws Exception {
        Set<String> keys = new TreeSet<>(ProducerConfig.configNames());
        keys.addAll(ConsumerConfig.configNames());
        keys.removeAll(AdminClientConfig.configNames());
        keys.add("my.engine.factory.realm");
        Run run = impatiently(String.join("=1\n", keys) + "=1\n", "localhost:1");
        assertThat(run.exitCode).as(run.err).isEqualTo(3);
    }

    @Test
    void invalidSettingsExitWith2WithoutPrintingTheUsage() throws Exception {
        Path fifo = dir.resolve("fifo");
        assertThat(new ProcessBuilder("mkfifo", fifo.toString()).start().waitFor())
                .isZero();
        Path key =
                Files.writeString(dir.resolve("key"), "security.protocol=SSL\nssl.truststore.location=/no/such/file\n");
        Path jaas = Files.writeString(dir.resolve("jaas"), "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n");
        Path number = Files.writeString(dir.resolve("number"), "request.timeout.ms=soon\n");
        Path escape = Files.writeString(dir.resolve("escape"), "a=\\u00g0\n");
        Map<Path, String> expected = Map.of(
                dir.resolve("missing"),
                "does not exist",
                dir,
                "is a directory",
                key,
                "/no/such/file",
                jaas,
                "JAAS",
                number,
                "request.timeout.ms",
                escape,
                "Malformed");
        expected.forEach((file, message) -> {
            Run run = run("export", "--bootstrap-server", "localhost:1", "--command-config", file.toString());
            assertThat(run.exitCode).as(run.err).isEqualTo(2);
            assertThat(run.err)
                    .contains(message)
                    .doesNotContain("Usage", "\tat ", "Failed to create new", "Failed create new")
                    .hasLineCount(1);
        });
        assertThat(run("validate", fifo.toString()).out)
                .contains("ERROR " + fifo + ": found something other than a regular file");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.7,10.0.0.7",
        "::1,0:0:0:0:0:0:0:1",
        "2001:DB8::7,2001:db8:0:0:0:0:0:7",
        "::ffff:10.0.0.7,10.0.0.7",
        "fe80::1%eth9,fe80:0:0:0:0:0:0:1%eth9"
    })
    void matchTakesAnAddressAsTheBrokerWritesIt(String address, String written) throws Exception {
        String file = write("subscriptions: [{name: a, metrics: [x], match: {client_source_address: no}}]");
        assertThat(run("match", file, "--client-id", "x", "--address", address, "--port", "65535").out)
                .contains("client_source_address is '" + written + "', which");
    }

    @Test
    void anInvalidFileExitsWith1BeforeTheClusterIsContacted() throws Exception {
        Run run = run("apply", write("subscriptions:"), "--bootstrap-server", "localhost:1");
        assertThat(run.exitCode).isEqualTo(1);
        assertThat(run.err).contains("s.yaml:1:15: found nothing");
    }

    @Test
    void everyCommandHasHelp() {
        for (String command : RootCommand.commandLine().getSubcommands().keySet()) {
            Run run = run(command, "--help");
            assertThat(run.exitCode).isZero();
            assertThat(run.out).contains("Usage: client-metrics " + command);
            assertThat(run("--help").out).contains("\n  " + command + " ");
        }
        assertThat(run("--help").out).contains("Exit code: 0 valid");
        assertThat(run("validate", "--help").out).containsSubsequence("  --strict ", "  --clients=", "  --format=");
        assertThat(run("--version").out).startsWith("client-metrics ");
    }

    @Test
    void helpListsTheCommandsByTask() {
        assertThat(run("--help").out)
                .containsSubsequence(
                        "Find problems:\n  doctor ", "  console ", "  top ", "subscriptions:\n  validate ");
    }

    @Test
    void aMisspeltCommandOrOptionGetsOneSuggestion() {
        assertThat(run("docter").err).hasLineCount(2).contains("Did you mean doctor?");
        assertThat(run("doctor", "--fail-one").err).hasLineCount(2).contains("Did you mean --fail-on?");
    }

    @Test
    void onlyTheConnectionHasDefaultsFromTheEnvironment() throws Exception {
        Map<String, String> environment = Map.of(
                "CLIENT_METRICS_BOOTSTRAP_SERVER", "from-environment",
                "CLIENT_METRICS_COMMAND_CONFIG", "",
                "CLIENT_METRICS_FORMAT", "json");

        assertThat(run(environment, "export").err).contains("from-environment");
        assertThat(run(environment, "export", "--bootstrap-server", "from-option").err)
                .contains("from-option");
        assertThat(run(Map.of("CLIENT_METRICS_COMMAND_CONFIG", "missing.properties"), "top").err)
                .contains("missing.properties");
        assertThat(run(environment, "match", write(SOUND), "--client-id", "x").out)
                .startsWith("billing: does not match");
        assertThat(run(environment, "match", "--client-id", "x").err).contains("from-environment");
    }

    private String write(String text) throws Exception {
        return Files.writeString(dir.resolve("s.yaml"), text).toString();
    }

    private static Run run(String... arguments) {
        return run(Map.of(), arguments);
    }

    private static Run run(Map<String, String> environment, String... arguments) {
        CommandLine command = RootCommand.commandLine(environment);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        command.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        int exitCode = command.execute(arguments);
        return new Run(exitCode, out.toString(), err.toString());
    }

    @Test
    void aGlobInASelectorFailsStrictValidation() throws Exception {
        Run run = run("validate", "--strict", write(SOUND.replace("billing-.*", "billing-*")));

        assertThat(run.exitCode).isEqualTo(1);
        assertThat(run.out).contains("ERROR Subscription billing: the client_id 'billing-*'", "write 'billing-.*'");
    }

    @Test
    void matchWarnsAboutAGlobInAnApplicationRule() {
        Run run = run("match", "--client-id", "orders-17", "--application-rules", "client_id=orders-* => shop");

        assertThat(run.exitCode).isZero();
        assertThat(run.err).contains("WARNING --application-rules", "write 'orders-.*'");
    }

    @Test
    void matchShowsTheApplicationAndItsRule() {
        assertThat(run("match", "--client-id", "rdkafka", "--group-id", "email-sender").out)
                .isEqualTo("Application: email-sender (rule: group)\n");
        assertThat(run("match", "--principal", "User:a", "--application-rules", "principal=User:(.) => team-$1").out)
                .isEqualTo("Application: team-a (rule: principal=User:(.) => team-$1)\n");
        assertThat(run("match", "--client-id", "a", "--application-rules", "a").err)
                .contains("must end with =>");
    }
}
