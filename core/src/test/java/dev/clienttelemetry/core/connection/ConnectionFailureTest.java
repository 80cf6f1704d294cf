/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import dev.clienttelemetry.testing.broker.CannedListener;
import dev.clienttelemetry.testing.broker.CannedListener.Response;
import dev.clienttelemetry.testing.junit.RefusedConnection;
import dev.clienttelemetry.testing.product.OpenSsl;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionFailureTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";
    /** This is not a real address, so that no connection is attempted. */
    private static final String SERVERS = "b1";

    private static final String CANNOT_REACH = "Cannot reach the cluster at b1: ";
    private static final TimeoutException TIMEOUT = new TimeoutException("No node");

    @TempDir
    private Path dir;

    private static ConnectionFailure failure(String servers, String protocol, Node... advertised) {
        return new ConnectionFailure(
                new ClientDescription(servers, protocol, key -> "my." + key, "READ on it"),
                Probes.of(new ListenerProbe(Duration.ofSeconds(20))).withMetadata(address -> List.of(advertised)));
    }

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(
                        new ClusterAuthorizationException("Cluster authorization failed."),
                        "Access is denied: Cluster authorization failed. The principal needs READ on it."),
                Arguments.of(
                        new SslAuthenticationException(
                                "SSL handshake failed", new CertificateExpiredException("too old")),
                        CANNOT_REACH
                                + "SSL handshake failed: too old. A broker's certificate, or a certificate in its chain,"
                                + " has expired. Renew it on the broker, unless this machine's clock is wrong."),
                Arguments.of(
                        new SslAuthenticationException("SSL handshake failed", new CertPathBuilderException("no path")),
                        CANNOT_REACH
                                + "SSL handshake failed: no path. Check my.ssl.truststore.location, and if brokers require a client certificate,"
                                + " my.ssl.keystore.location."),
                Arguments.of(
                        new SslAuthenticationException(
                                "SSL handshake failed", new CertificateException("no such name")),
                        CANNOT_REACH
                                + "SSL handshake failed: no such name. A broker's certificate must name both the host"
                                + " in my.bootstrap.servers and the advertised host, which is in the broker's"
                                + " advertised.listeners."),
                Arguments.of(
                        new SaslAuthenticationException("Authentication failed: Invalid username or password"),
                        "Cannot authenticate to b1: Authentication failed: Invalid username or password. Check"
                                + " my.sasl.jaas.config."),
                Arguments.of(
                        new UnsupportedSaslMechanismException("SCRAM-SHA-256 is not enabled"),
                        "Cannot authenticate to b1: SCRAM-SHA-256 is not enabled. Check my.sasl.mechanism."),
                Arguments.of(new TimeoutException("No node"), CANNOT_REACH + "No node"),
                Arguments.of(new java.util.concurrent.TimeoutException("too late"), CANNOT_REACH + "too late"),
                Arguments.of(new DisconnectException("gone"), CANNOT_REACH + "gone"),
                Arguments.of(
                        new ConfigException("retries", -1, "Value must be at least 0"),
                        "Invalid value -1 for configuration retries: Value must be at least 0"),
                Arguments.of(
                        new KafkaException("outer", new IllegalStateException("the real one")), "outer: the real one"),
                Arguments.of(new InvalidRequestException("no"), "no"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void explainsTheFailureAndTheRemedy(Exception cause, String text) {
        assertThat(failure(SERVERS, "SASL_PLAINTEXT").probeAndExplain(cause)).isEqualTo(text);
    }

    @Test
    void theReasonForATimeoutIsFoundByConnecting() {
        String refused = RefusedConnection.uncapitalized();
        TimeoutException timeout = new TimeoutException("No node");

        assertThat(failure("localhost:1", "PLAINTEXT").probeAndExplain(timeout))
                .isEqualTo(
                        "Cannot reach the cluster at localhost:1: " + refused + ". Check that a broker listens there.");
        assertThat(failure("localhost:1,no-such-host.invalid:2", "PLAINTEXT").probeAndExplain(timeout))
                .isEqualTo("Cannot reach the cluster at localhost:1,no-such-host.invalid:2: localhost:1 " + refused
                        + "; no-such-host.invalid:2 unknown host. Check that a broker listens there.");
        assertThat(failure("no-such-host.invalid:2", "PLAINTEXT").probeAndExplain(timeout))
                .isEqualTo(
                        "Cannot reach the cluster at no-such-host.invalid:2: unknown host. Check the name, and DNS.");
    }

    @Test
    void aTlsListenerIsReportedOnlyToAPlaintextClient() throws IOException {
        try (ServerSocket server = new ServerSocket(0)) {
            Thread listener = new Thread(() -> answer(server, new byte[] {0x16, 3, 3, 0, 1}));
            listener.setDaemon(true);
            listener.start();
            String address = "localhost:" + server.getLocalPort();

            assertThat(failure(address, "sasl_plaintext").probeAndExplain(new TimeoutException("No node")))
                    .isEqualTo(
                            "Cannot reach the cluster at " + address + ": " + address + " speaks TLS, and the security"
                                    + " protocol is SASL_PLAINTEXT. Set my.security.protocol to SSL or SASL_SSL.");
            assertThat(failure(address, "SASL_SSL")
                            .probeAndExplain(new SslAuthenticationException("unknown authority")))
                    .startsWith("Cannot reach the cluster at " + address + ": unknown authority. ");
        }
    }

    @ParameterizedTest
    @CsvSource({"3, speaks TLS", "4, is not a Kafka listener"})
    void aTlsAlertIsRecognizedByItsTypeAndVersion(byte version, String cause) throws IOException {
        try (ServerSocket server = new ServerSocket(0)) {
            Thread listener = new Thread(() -> answer(server, new byte[] {0x15, version, 3, 0, 2, 2, 80}));
            listener.setDaemon(true);
            listener.start();

            assertThat(failure("localhost:" + server.getLocalPort(), "PLAINTEXT")
                            .probeForWrongProtocol()
                            .orElseThrow())
                    .contains(cause);
        }
    }

    @Test
    void anHttpServerThatWaitsForALineBreakIsRecognized() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        try {
            String address = "localhost:" + server.getAddress().getPort();

            assertThat(failure(address, "PLAINTEXT").probeForWrongProtocol())
                    .hasValue(
                            "Cannot reach the cluster at " + address + ": " + address + " is not a Kafka listener, and"
                                    + " responds with another protocol such as HTTP. Check the port in my.bootstrap.servers.");
        } finally {
            server.stop(0);
        }
    }

    /** A tunnel without a backend, ZooKeeper and a broker that is stopping all close the connection. */
    @ParameterizedTest
    @ValueSource(strings = {"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"})
    void aClosedConnectionIsNotBlamedOnTheSecurityProtocol(String protocol) throws IOException {
        try (CannedListener tunnel = new CannedListener(Response.NONE)) {
            assertThat(failure("localhost:1," + tunnel.address(), protocol).probeAndExplain(TIMEOUT))
                    .contains("closes them without a response", "may be restarting", "tunnel", "ZooKeeper")
                    .doesNotContain("protocol", "PLAINTEXT");
        }
    }

    /** An ingress that routes by SNI closes the handshake if its broker is down, and has a default server for the rest. */
    @ParameterizedTest
    @CsvSource({"SSL, HTTP", "SASL_SSL, HTTP", "SSL, TLS_ALERT"})
    void theDefaultServerOfAnIngressIsNotMistakenForTheBroker(String protocol, Response ofDefaultServer)
            throws IOException {
        try (CannedListener ingress = new CannedListener(ofDefaultServer);
                CannedListener healthy = new CannedListener(Response.TLS_ALERT)) {
            ingress.closeHandshakes();

            assertThat(failure(ingress.address(), protocol).probeAndExplain(TIMEOUT))
                    .contains("closes them without a response")
                    .doesNotContain("my.");
            assertThat(failure(healthy.address(), protocol, node(2, ingress)).probeAndExplain(TIMEOUT))
                    .contains("broker 2 advertises " + ingress.address() + " (connection closed without a response)");
        }
    }

    @Test
    void aPlaintextBrokerThatClosesAHandshakeIsRecognized() throws IOException {
        try (CannedListener broker = new CannedListener(Response.KAFKA)) {
            broker.closeHandshakes();

            assertThat(failure(broker.address(), "SSL").probeAndExplain(TIMEOUT))
                    .contains("does not speak TLS");
        }
    }

    @ParameterizedTest
    @CsvSource({"SASL_PLAINTEXT, KAFKA", "SASL_SSL, TLS_ALERT"})
    void aSecurityProtocolThatHasWorkedIsNotQuestioned(String protocol, Response response) throws IOException {
        try (CannedListener broker = new CannedListener(response)) {
            ConnectionFailure failure = failure(broker.address(), protocol);
            assertThat(failure.probeAndExplain(TIMEOUT)).contains("my.security.protocol", "advertised.listeners");

            failure.settingsHaveWorked();

            assertThat(failure.probeAndExplain(TIMEOUT))
                    .contains("may be restarting")
                    .doesNotContain("protocol");
            assertThat(failure.probeAndExplain(new SaslAuthenticationException("Invalid password")))
                    .contains("Check my.sasl.jaas.config");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PLAINTEXT, KAFKA, NONE, connection closed without a response",
        "PLAINTEXT, KAFKA, HTTP, it responds with another protocol",
        "PLAINTEXT, KAFKA, TLS_ALERT, it responds with another protocol",
        "SASL_SSL, TLS_ALERT, NONE, connection closed without a response",
        "SASL_SSL, TLS_ALERT, KAFKA, it responds with another protocol"
    })
    void namesTheFirstBrokerWhoseAdvertisedAddressFails(
            String protocol, Response healthy, Response faulty, String outcome) throws IOException {
        try (CannedListener first = new CannedListener(healthy);
                CannedListener second = new CannedListener(faulty)) {
            ConnectionFailure failure = failure(first.address(), protocol, node(1, first), node(2, second));

            assertThat(failure.probeAndExplain(TIMEOUT))
                    .contains("broker 2 advertises " + second.address() + " (" + outcome + ")")
                    .contains("advertised.listeners", "may also just be down")
                    .doesNotContain("security.protocol");

            second.respondWith(healthy);

            assertThat(failure.probeAndExplain(TIMEOUT))
                    .contains("may be restarting or overloaded")
                    .doesNotContain("advertises", "security.protocol");
        }
    }

    @Test
    void aHandshakeWithTheDefaultServerOfAnIngressDoesNotBlameTheStores() throws IOException {
        Exception notTls = new SslAuthenticationException("Handshake failed", new SSLException("not TLS"));
        Exception untrusted = new SslAuthenticationException("Handshake failed", new CertificateParsingException());
        try (CannedListener routed = new CannedListener(Response.TLS_ALERT);
                CannedListener unrouted = new CannedListener(Response.HTTP)) {
            ConnectionFailure failure = failure(routed.address(), "SSL", node(2, unrouted));

            assertThat(failure.probeAndExplain(notTls))
                    .contains("broker 2 advertises " + unrouted.address(), "not TLS")
                    .doesNotContain("my.ssl.");
            assertThat(failure.probeAndExplain(untrusted)).contains("my.ssl.truststore.location");

            unrouted.respondWith(Response.TLS_ALERT);

            assertThat(failure.probeAndExplain(notTls)).contains("my.ssl.keystore.location");
        }
    }

    @Test
    void anAdvertisedIpv6AddressKeepsItsBrackets() throws IOException {
        try (CannedListener broker = new CannedListener(Response.KAFKA)) {
            ConnectionFailure failure = failure(broker.address(), "PLAINTEXT", new Node(1, "::1", 1));

            assertThat(failure.probeAndExplain(TIMEOUT)).contains("advertises [::1]:1 (");
        }
    }

    @Test
    void anAdvertisedHostCannotForgeALine() throws IOException {
        try (CannedListener broker = new CannedListener(Response.KAFKA)) {
            ConnectionFailure failure =
                    failure(broker.address(), "PLAINTEXT", new Node(1, "a\nERROR \033[2J" + "b".repeat(30_000), 9092));

            assertThat(failure.probeAndExplain(TIMEOUT))
                    .contains("invalid address")
                    .doesNotContain("\n", "\033")
                    .hasSizeLessThan(1_000);
        }
    }

    private static Node node(int id, CannedListener listener) {
        return new Node(id, "localhost", BootstrapAddress.port(listener.address()));
    }

    @Test
    void aMissingMechanismIsNamedInsteadOfKerberosAlone() {
        Map<String, String> settings = new HashMap<>(Map.of(
                "security.protocol", "SASL_SSL", "sasl.jaas.config", PLAIN + " required username=u password=s3cret;"));
        assertThat(textOfKafka(settings))
                .contains("Set my.sasl.mechanism to", "PLAIN", "my.sasl.kerberos.service.name");

        settings.put("sasl.mechanism", "PLAIN");

        assertThatKafkaAccepts(settings);
    }

    @Test
    void theCredentialsOfLibrdkafkaAreAnsweredWithAJaasConfigThatKafkaAccepts() {
        Map<String, String> settings = new HashMap<>(Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "PLAIN",
                "sasl.username",
                "u",
                "sasl.password",
                "s3cret"));
        String text = textOfKafka(settings);
        assertThat(text).contains("sasl.username", "Set my.sasl.jaas.config", "replace plain.Plain with scram.Scram");
        String jaas = text.substring(text.indexOf("org.apache."), text.lastIndexOf(';') + 1);

        settings.put("sasl.jaas.config", jaas);
        assertThatKafkaAccepts(settings);

        settings.put("sasl.mechanism", "SCRAM-SHA-512");
        settings.put("sasl.jaas.config", jaas.replace("plain.Plain", "scram.Scram"));
        assertThatKafkaAccepts(settings);
    }

    @ParameterizedTest
    @CsvSource({
        "sasl.jaas.config, com.example.iam.Login required;",
        "sasl.client.callback.handler.class, com.example.iam.Login",
        "sasl.login.callback.handler.class, com.example.iam.Login"
    })
    void aMissingClassIsReportedWithTheClassPath(String key, String value) {
        assertThat(textOfKafka(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", "IAM", key, value)))
                .contains("com.example.iam.Login", "CLASSPATH");
    }

    private static void assertThatKafkaAccepts(Map<String, String> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("bootstrap.servers", "localhost:1");
        assertThatNoException().isThrownBy(() -> Admin.create(settings).close(Duration.ZERO));
    }

    private static void answer(ServerSocket server, byte[] response) {
        while (true) {
            try (Socket socket = server.accept()) {
                socket.getInputStream().readNBytes(5);
                socket.getOutputStream().write(response);
            } catch (IOException e) {
                if (server.isClosed()) {
                    return;
                }
            }
        }
    }

    /** Returns the message of Kafka's own client for settings with which it cannot be created. */
    private String textOfKafka(Map<String, String> own) {
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", "localhost:1"));
        settings.putAll(own);
        Throwable thrown = catchThrowable(() -> Admin.create(settings).close(Duration.ZERO));
        assertThat(thrown).as("Kafka accepts it").isInstanceOf(KafkaException.class);
        String text = failure("localhost:1", own.getOrDefault("security.protocol", "PLAINTEXT"))
                .probeAndExplain(thrown);
        assertThat(text).doesNotContain("s3cret", "\n", "Failed to create new", "Failed create new");
        return text;
    }

    static Stream<Arguments> unreachableTokenEndpoints() {
        return Stream.of(
                Arguments.of("http://localhost:1/token", RefusedConnection.messageWithoutTimeout()),
                Arguments.of("http://no-such-host.invalid/token", "UnknownHost"));
    }

    @ParameterizedTest
    @MethodSource("unreachableTokenEndpoints")
    void anUnreachableTokenEndpointIsExplainedWithoutAStackTrace(String url, String reason) {
        String oauth = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLogin";
        String allowedUrls = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
        System.setProperty(allowedUrls, url);
        try {
            assertThat(textOfKafka(Map.of(
                            "security.protocol", "SASL_PLAINTEXT",
                            "sasl.mechanism", "OAUTHBEARER",
                            "sasl.oauthbearer.token.endpoint.url", url,
                            "sasl.login.retry.backoff.ms", "1",
                            "sasl.login.retry.backoff.max.ms", "100",
                            "sasl.login.callback.handler.class", oauth + "CallbackHandler",
                            "sasl.jaas.config", oauth + "Module required clientId=\"u\" clientSecret=\"s3cret\";")))
                    .contains(reason, "my.sasl.oauthbearer.token.endpoint.url")
                    .doesNotContain(".java:");
        } finally {
            System.clearProperty(allowedUrls);
        }
    }

    @Test
    void aPemKeyThatKafkaCannotLoadNamesTheFormat(@TempDir Path keys) throws IOException {
        Certificates.Identity client = new Certificates(keys).issue("client");

        assertThat(textOfKafka(Map.of(
                        "security.protocol",
                        "SSL",
                        "ssl.keystore.type",
                        "PEM",
                        "ssl.keystore.certificate.chain",
                        Files.readString(client.certificate()),
                        "ssl.keystore.key",
                        "-----BEGIN RSA PRIVATE KEY-----\ns3cretAA\n-----END RSA PRIVATE KEY-----")))
                .contains("my.ssl.keystore.key", "PKCS#8", "If the key is encrypted, set my.ssl.key.password");
    }

    @Test
    @Tag("extended")
    void kafkaLoadsAPemKeyAfterTheHintHasBeenFollowed(@TempDir Path keys) throws Exception {
        Certificates.Identity client = new Certificates(keys).issue("client");
        Path traditional = OpenSsl.traditional(client.key());
        Map<String, String> settings = new HashMap<>(Map.of(
                "bootstrap.servers", "localhost:1",
                "security.protocol", "SSL",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.certificate.chain", Files.readString(client.certificate()),
                "ssl.keystore.key", Files.readString(traditional),
                "ssl.key.password", "s3cret"));
        String hint = textOfKafka(settings);

        settings.put("ssl.keystore.key", Files.readString(OpenSsl.follow(hint, traditional)));
        settings.keySet().removeIf(key -> hint.contains("remove any my." + key));

        Admin.create(new HashMap<String, Object>(settings)).close(Duration.ZERO);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PLAIN + " required username=\"u\" password=\"s3cret\"",
                PLAIN + " username=\"u\" password=\"s3cret\";",
                PLAIN + " required username=\"u\" password=un s3cret;",
                PLAIN + " required username=\"u\" password=\"p\"s3cret;",
                PLAIN + " s3cret username=\"u\" password=\"p\";",
                PLAIN + " required username=\"u\" password=\"s3cret\"; " + PLAIN + " required;",
                "s3cret",
                "no.such.Module required password=\"s3cret\";",
                "org.apache.kafka.common.security.plain.PlainLoginModul required password=\"s3cret\";",
            })
    void anInvalidJaasConfigIsNotShown(String jaas) {
        assertThat(textOfKafka(Map.of(
                        "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config", jaas)))
                .isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.truststore.location",
                "ssl.keystore.location",
                "ssl.truststore.certificates",
                "ssl.keystore.key",
                "ssl.keystore.certificate.chain",
                "ssl.protocol",
                "security.protocol",
                "bootstrap.servers",
                "request.timeout.ms",
                "ssl.engine.factory.class"
            })
    void aPrivateKeyInTheWrongPlaceIsNotShown(String key) {
        for (String pem : new String[] {
            "-----BEGIN PRIVATE KEY-----\ns3cret\n-----END PRIVATE KEY-----",
            "-----BEGIN ENCRYPTED PRIVATE KEY----- s3cret"
        }) {
            Map<String, String> own = new HashMap<>(
                    Map.of("security.protocol", "SSL", "ssl.truststore.type", "PEM", "ssl.keystore.type", "PEM"));
            own.put(key, pem);
            assertThat(textOfKafka(own)).isNotEmpty();
        }
    }

    @Test
    void namesAStoreThatIsMissingOrInvalidOrHasAnotherPassword() throws Exception {
        Path store = dir.resolve("right.p12");
        KeyStore empty = KeyStore.getInstance("PKCS12");
        empty.load(null, null);
        try (OutputStream out = Files.newOutputStream(store)) {
            empty.store(out, "s3cret".toCharArray());
        }
        Path text = Files.writeString(dir.resolve("text.p12"), "no store");
        Path missing = dir.resolve("missing.p12");
        for (Path file : new Path[] {store, text, missing}) {
            assertThat(textOfKafka(Map.of(
                            "security.protocol", "SSL",
                            "ssl.truststore.location", file.toString(),
                            "ssl.truststore.type", "PKCS12",
                            "ssl.truststore.password", "other-s3cret")))
                    .contains(file.toString());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            request.timeout.ms | abc | Not a number
            request.timeout.ms | -1 | at least 0
            client.dns.lookup | all | must be one of
            security.protocol | SASL | must be one of
            ssl.engine.factory.class | no.such.Factory | could not be found
            """)
    void anInvalidValueIsReportedWithItsKey(String key, String value, String reason) {
        assertThat(textOfKafka(Map.of(key, value)))
                .startsWith("Invalid value " + value + " for configuration " + key + ": ")
                .containsIgnoringCase(reason);
    }
}
