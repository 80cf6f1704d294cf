/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static dev.clienttelemetry.export.otlp.OtelProperties.GENERAL;
import static dev.clienttelemetry.export.otlp.OtelProperties.METRICS;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.testing.product.OpenSsl;
import dev.clienttelemetry.testing.receiver.Answer;
import dev.clienttelemetry.testing.receiver.Certificates;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes a mistake in the general or the metrics-specific keys, follows the hint literally, and expects a delivery. */
@Timeout(180)
class OtlpHintsTest extends OtlpTransportFixture {
    private static final String KEY = "(otel\\.[a-z.]*[a-z])";
    private static final String HTTP = "http/protobuf";

    private final Map<String, String> settings = new HashMap<>(Map.of(GENERAL + "timeout", "60s"));

    @ParameterizedTest
    @ValueSource(strings = {GENERAL, METRICS})
    void anEndpointThatHasMoved(String prefix) throws IOException {
        try (OtlpReceiver old = OtlpReceiver.builder().lenient().start()) {
            old.answerWith(request -> redirect(receiver.httpEndpoint() + "/v1/metrics"));
            useHttp(prefix, old);

            MatchResult hint = hint("set " + KEY + "=(\\S+)");
            settings.put(hint.group(1), hint.group(2));

            assertThat(hint.group(1)).isEqualTo(prefix + "endpoint");
            assertDelivers();
            assertThat(received).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/login", "/login?next=/v1/metrics", "//sso/v1/metrics?login=1", "/v1/metrics", "ftp://a"})
    void aRedirectToAnythingElseIsNotRecommended(String location) {
        receiver.answerWith(request -> redirect(location));
        useHttp(METRICS, receiver);

        assertThat(export().detail())
                .contains("redirected to", METRICS + "endpoint")
                .doesNotContain(" set ");
    }

    @ParameterizedTest
    @ValueSource(strings = {GENERAL, METRICS})
    void aWrongPath(String prefix) {
        useHttp(prefix, receiver);
        String right = settings.put(prefix + "endpoint", receiver.httpEndpoint() + "/wrong");

        MatchResult hint = hint("HTTP 404.* path in " + KEY + ", and " + KEY);
        settings.put(hint.group(1), right);

        assertThat(hint.group(2)).isEqualTo(prefix + "protocol");
        assertDelivers();
    }

    @ParameterizedTest
    @ValueSource(strings = {GENERAL, METRICS})
    void aTextInsteadOfAnOtlpResponse(String prefix) {
        useHttp(prefix, receiver);
        for (String body : new String[] {"healthy", "<html>"}) {
            receiver.answerWith(request -> new Answer.Http(200, Map.of(), body));

            assertThat(hint("path in " + KEY).group(1)).isEqualTo(prefix + "endpoint");
        }
    }

    @ParameterizedTest
    @CsvSource({GENERAL + ", true", GENERAL + ", false", METRICS + ", true", METRICS + ", false"})
    void wrongCredentials(String prefix, boolean grpc) {
        Answer denial = grpc ? new Answer.Grpc(Status.UNAUTHENTICATED, null) : new Answer.Http(401, Map.of(), "");
        receiver.answerWith(request -> "right".equals(request.headers().get("token")) ? Answer.ACCEPT : denial);
        if (grpc) {
            settings.put(prefix + "endpoint", receiver.grpcEndpoint().toString());
        } else {
            useHttp(prefix, receiver);
        }
        settings.put(prefix + "headers", "token=wrong");

        settings.put(hint("credentials in " + KEY).group(1), "token=right");

        assertDelivers();
    }

    /** Only over TLS can an endpoint answer a gRPC request in HTTP/1.1. */
    @ParameterizedTest
    @ValueSource(strings = {GENERAL, METRICS})
    void grpcToAnHttpEndpoint(String prefix, @TempDir Path directory) throws Exception {
        Certificates authority = new Certificates(directory);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(authority.serverTls().context()));
        List<String> paths = new CopyOnWriteArrayList<>();
        server.createContext("/", exchange -> {
            try (exchange) {
                paths.add(exchange.getRequestURI().getPath());
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        try {
            settings.put(prefix + "protocol", "grpc");
            settings.put(
                    prefix + "endpoint",
                    "https://localhost:" + server.getAddress().getPort());
            settings.put(prefix + "certificate", authority.authorityPem().toString());

            MatchResult hint = hint("set " + KEY + "=(\\S+)(?: and add (\\S+) to " + KEY + ")?$");
            settings.put(hint.group(1), hint.group(2));
            if (hint.group(3) != null) {
                settings.merge(hint.group(4), hint.group(3), String::concat);
            }

            assertDelivers();
            assertThat(paths).endsWith("/v1/metrics");
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({GENERAL + ", /v1/metrics", METRICS + ", /v1/metrics", GENERAL + ", ?a=b", METRICS + ", ?a=b"})
    void aPathOrAQueryWithGrpc(String prefix, String end) {
        settings.put(prefix + "protocol", "grpc");
        settings.put(prefix + "endpoint", receiver.httpEndpoint() + end);

        MatchResult hint = hint("needs " + KEY + "=(\\S+) and the complete URL in " + KEY + ", such as (\\S+)$");
        settings.put(hint.group(1), hint.group(2));
        settings.put(hint.group(3), atReceiver(hint.group(4)));

        assertDelivers();
    }

    @Test
    void aQueryInTheGeneralEndpoint() {
        useHttp(GENERAL, receiver);
        settings.merge(GENERAL + "endpoint", "?a=b", String::concat);

        MatchResult hint = hint("A query needs the complete URL in " + KEY + ", such as (\\S+\\?\\S+)$");
        settings.put(hint.group(1), atReceiver(hint.group(2)));

        assertDelivers();
    }

    @ParameterizedTest
    @ValueSource(strings = {GENERAL, METRICS})
    void anEndpointThatIsNotAUrl(String prefix) {
        settings.put(prefix + "protocol", HTTP);
        settings.put(prefix + "endpoint", "collector");

        MatchResult hint = hint(KEY + ": must be a URL such as (\\S+)\\. ");
        settings.put(hint.group(1), atReceiver(hint.group(2)));

        assertDelivers();
    }

    @ParameterizedTest
    @ValueSource(strings = {GENERAL, METRICS})
    void certificatesOfAnotherAuthority(String prefix, @TempDir Path directory, @TempDir Path others) throws Exception {
        Certificates authority = new Certificates(directory);
        Certificates other = new Certificates(others);
        Certificates.Identity client = authority.issue("client");
        Certificates.Identity stranger = other.issue("client");
        try (OtlpReceiver mutual =
                OtlpReceiver.builder().lenient().tls(authority.mutualTls()).start()) {
            useHttp(prefix, mutual);
            settings.put(prefix + "certificate", other.authorityPem().toString());
            settings.put(prefix + "client.certificate", stranger.certificate().toString());

            settings.put(hint("and needs " + KEY).group(1), stranger.key().toString());
            settings.put(
                    hint("TLS handshake failed.*; check " + KEY + "$").group(1),
                    authority.authorityPem().toString());
            settings.put(
                    hint("mutual TLS, check " + KEY).group(1),
                    client.certificate().toString());
            MatchResult mismatch = hint("configuration " + KEY + ": .* " + KEY + " must contain");
            settings.put(mismatch.group(1), client.key().toString());

            assertThat(mismatch.group(2)).isEqualTo(prefix + "client.certificate");
            assertDelivers();
        }
    }

    @Test
    @Tag("extended")
    void aKeyInAnotherFormat(@TempDir Path directory) throws Exception {
        Certificates.Identity client = new Certificates(directory).issue("client");
        Path traditional = OpenSsl.traditional(client.key());
        useHttp(GENERAL, receiver);
        settings.put(GENERAL + "client.certificate", client.certificate().toString());
        settings.put(GENERAL + "client.key", traditional.toString());

        MatchResult hint = hint("configuration " + KEY + ": .*");
        settings.put(hint.group(1), OpenSsl.follow(hint.group(), traditional).toString());

        assertDelivers();
    }

    private void useHttp(String prefix, OtlpReceiver target) {
        settings.put(prefix + "protocol", HTTP);
        settings.put(prefix + "endpoint", target.httpEndpoint() + (prefix.equals(METRICS) ? "/v1/metrics" : ""));
    }

    private String atReceiver(String example) {
        return example.replace("http://collector:4318", receiver.httpEndpoint().toString());
    }

    private static Answer redirect(String location) {
        return new Answer.Http(302, Map.of("Location", location), "");
    }

    /** Returns the matching part of the message with which the settings are rejected, or the export fails. */
    private MatchResult hint(String pattern) {
        String message;
        try {
            message = export().detail();
        } catch (ConfigException e) {
            message = e.getMessage();
        }
        Matcher matcher = Pattern.compile(pattern).matcher(message);
        assertThat(matcher.find()).as("%s in: %s", pattern, message).isTrue();
        return matcher;
    }

    /** The receiver accepts a request over HTTP only at {@code /v1/metrics}. */
    private void assertDelivers() {
        assertThat(export()).as("with %s", settings).isEqualTo(ExportResult.accepted(0, ""));
    }

    private ExportResult export() {
        try (OtlpExporter exporter = open()) {
            return send(exporter, payload());
        }
    }

    private OtlpExporter open() {
        return OtlpExporter.open(OtelProperties.of(settings, Map.of(), Map.of()));
    }
}
