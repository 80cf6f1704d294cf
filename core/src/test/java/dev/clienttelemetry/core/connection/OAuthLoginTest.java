/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.oauthbearer.JwtBearerJwtRetriever;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses Kafka's real login handler, so that a test fails if Kafka rewords a message that quotes a secret. */
class OAuthLoginTest {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String ENDPOINT = "sasl.oauthbearer.token.endpoint.url";
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final Map<String, Object> settings = new HashMap<>(Map.of(
            "bootstrap.servers", "localhost:1",
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "OAUTHBEARER",
            "sasl.login.retry.backoff.ms", "0",
            "sasl.login.callback.handler.class", OAuthBearerLoginCallbackHandler.class,
            "sasl.jaas.config", OAuthBearerLoginModule.class.getName() + " required clientId=u clientSecret=s3cret;"));
    private HttpServer server;

    @AfterEach
    void stop() {
        System.clearProperty(ALLOWED_URLS);
        if (server != null) {
            server.stop(0);
        }
    }

    static Stream<Arguments> responses() {
        return Stream.of(
                Arguments.of(200, "{\"accessToken\":\"s3cret\"}", "did not contain a valid JWT"),
                Arguments.of(200, "s3cret", "JsonParseException"),
                Arguments.of(200, "{\"access_token\":\"s3cret\"}", "Malformed JWT"),
                Arguments.of(200, "", "empty despite response code 200"),
                Arguments.of(200, tokenWith("{\"sub\":\"s3cret\"}"), "exp value"),
                Arguments.of(200, tokenWith("{\"exp\":9999999999}"), "sub value"),
                Arguments.of(
                        401, "{\"error\":\"invalid_client\",\"error_description\":\"s3cret\"}", "401.*invalid_client"),
                Arguments.of(400, "no client with s3cret", "code 400"),
                Arguments.of(500, "<html>Authorization: Basic s3cret</html>", "code 500"),
                Arguments.of(502, "x\nCaused by: java.net.SocketException: s3cret\n\tat a.B.c(B.java)", "code 502"),
                Arguments.of(401, "token=\"" + "s3cret".repeat(2_000), "code 401"),
                Arguments.of(503, "a.".repeat(10_000), "code 503"));
    }

    @ParameterizedTest(name = "{index}: {2}")
    @MethodSource("responses")
    void namesTheCauseWithoutTheResponse(int status, String body, String cause) throws IOException {
        server = HttpServer.create(ANY_PORT, 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        });

        Throwable failure = logIn(allowed(start("http")));

        assertThat(text(failure))
                .startsWith("Cannot obtain an OAuth token: ")
                .containsPattern(cause)
                .contains("my." + ENDPOINT);
        assertThat(ExceptionText.text(failure)).containsPattern(cause).doesNotContain("s3cret");
    }

    @Test
    void namesTheRootCauseOfAFailedTlsHandshake(@TempDir Path directory) throws Exception {
        HttpsServer untrusted = HttpsServer.create(ANY_PORT, 0);
        server = untrusted;
        untrusted.setHttpsConfigurator(
                new HttpsConfigurator(new Certificates(directory).serverTls().context()));
        String url = allowed(start("https"));
        Throwable cause = assertThat(
                        catchThrowable(() -> URI.create(url).toURL().openStream()))
                .rootCause()
                .actual();

        assertThat(text(logIn(url)))
                .startsWith("Cannot obtain an OAuth token: ")
                .contains(cause.getMessage());
    }

    @Test
    void namesThePropertyThatAllowsAUrl() {
        assertThat(text(logIn("https://u:s3cret@localhost:1/token?key=s3cret")))
                .contains(ALLOWED_URLS, "my." + ENDPOINT);
    }

    @Test
    void namesThePropertyThatAllowsAFile(@TempDir Path directory) throws IOException {
        settings.put("sasl.oauthbearer.jwt.retriever.class", JwtBearerJwtRetriever.class);
        settings.put(
                "sasl.oauthbearer.assertion.file",
                Files.createFile(directory.resolve("assertion")).toString());

        assertThat(text(logIn(allowed("http://localhost:1/token"))))
                .contains("org.apache.kafka.sasl.oauthbearer.allowed.files");
    }

    @ParameterizedTest
    @ValueSource(strings = {"idp/token?key=s3cret", "u:s3cret@idp/token", "http://u:s3cret/1@idp"})
    void doesNotRepeatAMalformedUrl(String url) {
        assertThat(text(logIn(allowed(url)))).contains("my." + ENDPOINT, "malformed");
    }

    private String start(String scheme) {
        server.start();
        return scheme + "://u:s3cret@localhost:" + server.getAddress().getPort() + "/token?key=s3cret";
    }

    private static String allowed(String url) {
        System.setProperty(ALLOWED_URLS, url);
        return url;
    }

    private Throwable logIn(String url) {
        settings.put(ENDPOINT, url);
        Throwable failure = catchThrowable(() -> Admin.create(settings).close(Duration.ZERO));
        assertThat(failure).isInstanceOf(KafkaException.class);
        return failure;
    }

    private static String text(Throwable failure) {
        ClientDescription client = new ClientDescription("localhost:1", "SASL_PLAINTEXT", key -> "my." + key, "");
        ListenerProbe probe = new ListenerProbe(Duration.ofSeconds(20));
        String text = new ConnectionFailure(client, Probes.of(probe)).probeAndExplain(failure);
        assertThat(text).doesNotContain("s3cret", "\n", ".java:");
        return text;
    }

    private static String tokenWith(String claims) {
        return "{\"access_token\":\"" + base64("{\"alg\":\"RS256\"}") + "." + base64(claims) + ".s3cret\"}";
    }

    private static String base64(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
    }
}
