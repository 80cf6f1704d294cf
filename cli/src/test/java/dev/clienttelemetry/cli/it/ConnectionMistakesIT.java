/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.cli.source.connection.MetadataProbe;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.junit.RefusedConnection;
import dev.clienttelemetry.testing.product.ClientMetricsScript;
import dev.clienttelemetry.testing.product.ClientMetricsScript.Run;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes the usual mistakes of a first connection to a real broker, which has a listener for each of them. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
class ConnectionMistakesIT {
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String IMPATIENT = "default.api.timeout.ms=5000\nrequest.timeout.ms=5000\n";
    private static final Map<String, String> BOUND = new HashMap<>();
    private static final Map<String, String> ADVERTISED = new HashMap<>();

    @TempDir
    private static Path shared;

    private static KafkaCluster cluster;
    private static ServerSocket silent;
    private static Path authority;
    private static Certificates certificates;

    @TempDir
    private Path dir;

    @BeforeAll
    static void start() throws Exception {
        silent = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        certificates = new Certificates(shared);
        authority = certificates.authorityPem();
        KafkaCluster.Builder builder = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion());
        int controller = FreePorts.next();
        BOUND.put("CONTROLLER", "localhost:" + controller);
        listener(builder, "OPEN", "PLAINTEXT", "localhost:PORT");
        listener(builder, "SECURE", "SASL_PLAINTEXT", "localhost:PORT");
        listener(builder, "UNKNOWN", "PLAINTEXT", "kafka.invalid:PORT");
        listener(builder, "REFUSED", "SASL_SSL", "localhost:1");
        listener(builder, "SILENT", "SSL", "localhost:" + silent.getLocalPort());
        listener(builder, "UNNAMED", "SSL", "127.0.0.1:PORT");
        listener(builder, "TLS", "SSL", "localhost:PORT");
        listener(builder, "EXPIRED", "SSL", "localhost:PORT");
        Path expired = certificates.keyStoreThatExpires("expired", Instant.parse("2020-01-02T03:04:05Z"));
        builder.property("listener.name.expired.ssl.keystore.location", expired.toString());
        cluster = builder.property("listeners", joined(BOUND))
                .property("advertised.listeners", joined(ADVERTISED))
                .property("controller.quorum.voters", "1@localhost:" + controller)
                .property(
                        "ssl.keystore.location",
                        certificates.keyStoreFor("localhost").toString())
                .property("ssl.keystore.password", new String(certificates.password()))
                .property("sasl.enabled.mechanisms", "PLAIN")
                .start();
    }

    private static void listener(KafkaCluster.Builder builder, String name, String protocol, String advertised)
            throws IOException {
        int port = FreePorts.next();
        BOUND.put(name, "localhost:" + port);
        ADVERTISED.put(name, advertised.replace("PORT", Integer.toString(port)));
        // A broker has this password for eve if somebody writes "Bär" into its server.properties in UTF-8.
        String users = "user_ops=\"ops-secret\" user_eve=\"BÃ¤r\";";
        builder.listener(name, protocol)
                .property("listener.name." + name.toLowerCase(Locale.ROOT) + ".plain.sasl.jaas.config", LOGIN + users);
    }

    private static String joined(Map<String, String> addresses) {
        List<String> all = new ArrayList<>();
        addresses.forEach((name, address) -> all.add(name + "://" + address));
        return String.join(",", all);
    }

    @AfterAll
    static void stop() throws IOException {
        silent.close();
        cluster.close();
    }

    static Stream<Arguments> unreachableAddresses() {
        return Stream.of(
                Arguments.of("export", "UNKNOWN", "PLAINTEXT", "unknown host"),
                Arguments.of("doctor", "REFUSED", "SASL_SSL", RefusedConnection.uncapitalized()),
                Arguments.of("export", "SILENT", "SSL", "connected, but no response"));
    }

    @ParameterizedTest
    @MethodSource("unreachableAddresses")
    void namesTheAdvertisedAddressAndWhatHappenedThere(String command, String listener, String protocol, String outcome)
            throws Exception {
        assertThat(failure(command, listener, IMPATIENT + client(protocol)))
                .contains("broker 1 advertises " + ADVERTISED.get(listener) + " (" + outcome + ")")
                .contains("advertised.listeners", "may also just be down")
                .doesNotContain("security.protocol", "Check --", "--verbose");
    }

    @Test
    void theConsoleShowsTheAdvertisedAddress() throws Exception {
        int port = FreePorts.next();
        Files.writeString(dir.resolve("settings"), IMPATIENT);
        Process console = ClientMetricsScript.in(dir)
                .start(
                        dir.resolve("out"),
                        "console",
                        "--bootstrap-server=" + BOUND.get("UNKNOWN"),
                        "--command-config=settings",
                        "--port=" + port,
                        "--interval=1s");
        try {
            HttpClient browser = HttpClient.newHttpClient();
            HttpRequest overview = HttpRequest.newBuilder(URI.create("http://localhost:" + port))
                    .build();
            await().ignoreExceptions().untilAsserted(() -> assertThat(
                            browser.send(overview, BodyHandlers.ofString()).body())
                    .contains("advertises " + ADVERTISED.get("UNKNOWN"), "may also just be down"));
        } finally {
            console.destroyForcibly().waitFor();
        }
    }

    @Test
    void aCertificateMustNameTheAdvertisedHost() throws Exception {
        assertThat(failure("export", "UNNAMED", client("SSL")))
                .contains("not only the bootstrap host, for which it is valid, but also the advertised host")
                .doesNotContain("truststore");
    }

    @ParameterizedTest
    @ValueSource(strings = {"export", "doctor", "clients"})
    void aControllerIsNotMistakenForAnOldBroker(String command) throws Exception {
        assertThat(failure(command, "CONTROLLER", ""))
                .contains("this is the listener of a controller. Put a broker's address in --bootstrap-server.")
                .doesNotContain("3.7", "not support");
    }

    @Test
    void anExpiredCertificateIsNotBlamedOnTheTrustStore() throws Exception {
        assertThat(failure("export", "EXPIRED", client("SSL")))
                .contains("A broker's certificate", "has expired")
                .doesNotContain("truststore");
    }

    @Test
    void aPkcs12TrustStoreWorksWithThePasswordThatTheHintAsksFor() throws Exception {
        String settings = "security.protocol=SSL\nssl.truststore.location=" + certificates.trustStore() + "\n";
        Run rejected = run("doctor", "TLS", settings);
        assertThat(rejected.err())
                .contains("Set ssl.truststore.password in --command-config")
                .doesNotContain("security.protocol", "advertised.listeners");
        assertThat(rejected.exitCode()).isEqualTo(2);

        String password = "ssl.truststore.password=" + new String(certificates.password());

        assertThat(run("export", "TLS", settings + password).exitCode()).isZero();
    }

    @Test
    void aGuessSuggestsVerboseUnlessItIsGiven() throws Exception {
        assertThat(failure("doctor", "SECURE", IMPATIENT)).contains("did not answer in time", "Add --verbose");

        Run verbose = ClientMetricsScript.in(dir)
                .run("export", "--bootstrap-server", BOUND.get("SECURE"), "--command-config", "settings", "--verbose");

        assertThat(verbose.err()).contains("did not answer in time").doesNotContain("--verbose");
    }

    @Test
    void aSaslClientAtAPlaintextListenerIsToldTheProtocolThatWorks() throws Exception {
        assertThat(failure("export", "OPEN", client("SASL_PLAINTEXT")))
                .contains("does not use SASL", "Set security.protocol in --command-config to PLAINTEXT,")
                .doesNotContain("sasl.jaas.config");

        assertThat(run("export", "OPEN", client("PLAINTEXT")).exitCode()).isZero();
    }

    @Test
    void aFileThatOnlyKafkasToolsReadCorrectlyWorksWithTheEscapesOfTheHint() throws Exception {
        String settings = client("SASL_PLAINTEXT").replace("ops-secret", "Bär").replace("\"ops\"", "\"eve\"");
        assertThat(failure("export", "SECURE", settings)).contains("write each byte above 127 as \\uXXXX");

        StringBuilder escaped = new StringBuilder();
        for (byte b : settings.getBytes(StandardCharsets.UTF_8)) {
            escaped.append(b < 0 ? String.format("\\u%04x", b & 0xff) : Character.toString(b));
        }

        assertThat(run("export", "SECURE", escaped.toString()).exitCode()).isZero();
    }

    @Test
    void aFailureThatLastsTenMinutesCostsFiveLogins() {
        AtomicLong nanos = new AtomicLong();
        MetadataProbe probe = new MetadataProbe(
                Map.of(
                        "bootstrap.servers",
                        BOUND.get("SECURE"),
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "PLAIN",
                        "sasl.jaas.config",
                        LOGIN + "username=\"ops\" password=\"ops-secret\";",
                        "sasl.login.class",
                        CountedLogin.class),
                nanos::get);

        for (; nanos.get() < TimeUnit.MINUTES.toNanos(10); nanos.addAndGet(TimeUnit.SECONDS.toNanos(1))) {
            assertThat(probe.brokers(BOUND.get("SECURE"))).extracting(Node::id).containsExactly(1);
        }

        assertThat(CountedLogin.LOGINS).hasValue(5);
    }

    /** Counts the logins of the clients in this JVM that are configured with it. */
    public static final class CountedLogin extends DefaultLogin {
        private static final AtomicLong LOGINS = new AtomicLong();

        @Override
        public LoginContext login() throws LoginException {
            LOGINS.incrementAndGet();
            return super.login();
        }
    }

    private static String client(String protocol) {
        return "security.protocol=" + protocol + "\nssl.truststore.type=PEM\nssl.truststore.location=" + authority
                + "\nsasl.mechanism=PLAIN\nsasl.jaas.config=" + LOGIN + "username=\"ops\" password=\"ops-secret\";\n";
    }

    private String failure(String command, String listener, String settings) throws Exception {
        Run run = run(command, listener, settings);
        assertThat(run.exitCode()).as(run.err()).isEqualTo(3);
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }

    private Run run(String command, String listener, String settings) throws Exception {
        Files.writeString(dir.resolve("settings"), settings);
        return ClientMetricsScript.in(dir)
                .run(command, "--bootstrap-server", BOUND.get(listener), "--command-config", "settings");
    }
}
