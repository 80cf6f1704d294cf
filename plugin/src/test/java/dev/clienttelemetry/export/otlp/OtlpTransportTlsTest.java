/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.testing.junit.RefusedConnection;
import dev.clienttelemetry.testing.receiver.Answer.Http;
import dev.clienttelemetry.testing.receiver.Certificates;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Requests over TLS and through an HTTP proxy. */
@Timeout(180)
class OtlpTransportTlsTest extends OtlpTransportFixture {
    @Test
    void status407FromTheEndpointIsARejection() {
        receiver.answerWith(request -> new Http(407, Map.of(), "who are you?"));

        ExportResult answer = sendOnce(OtlpProtocol.HTTP_PROTOBUF, Map.of());

        assertThat(answer.outcome()).isEqualTo(ExportResult.Outcome.ENDPOINT_REJECTS);
        assertThat(answer.errorType()).isEqualTo("407");
        assertThat(answer.detail()).startsWith("HTTP 407");
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void plaintextToATlsEndpointIsExplained(OtlpProtocol protocol, @TempDir Path directory) throws Exception {
        try (OtlpReceiver secure = OtlpReceiver.builder()
                .tls(new Certificates(directory).mutualTls())
                .start()) {
            ExportResult answer = sendTo(protocol, plain(protocol, secure), Map.of());

            assertThat(answer.outcome()).isEqualTo(ExportResult.Outcome.RETRY);
            assertThat(answer.detail()).endsWith("without TLS");
        }
    }

    private static String plain(OtlpProtocol protocol, OtlpReceiver receiver) {
        return (protocol == OtlpProtocol.GRPC ? receiver.grpcEndpoint() : receiver.httpEndpoint())
                .toString()
                .replace("https://", "http://");
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void aServerWithoutTlsThatAnswersIsExplained(OtlpProtocol protocol) throws IOException {
        try (RawServer plain = new RawServer(socket -> {
            socket.getInputStream().read();
            socket.getOutputStream().write("HTTP/1.1 400 What?\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
            socket.getInputStream().readAllBytes();
        })) {
            String endpoint = plain.endpoint().toString().replace("http://", "https://");

            assertThat(sendTo(protocol, endpoint, Map.of()).detail())
                    .startsWith("TLS handshake failed")
                    .endsWith("the endpoint speaks TLS");
        }
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    @Tag("extended")
    void aMissingOrWrongClientCertificateIsExplained(
            OtlpProtocol protocol, @TempDir Path directory, @TempDir Path others) throws Exception {
        Certificates authority = new Certificates(directory);
        Certificates.Identity stranger = new Certificates(others).issue("client");
        String trusted = authority.authorityPem().toString();
        try (OtlpReceiver mutual =
                OtlpReceiver.builder().tls(authority.mutualTls()).start()) {
            String endpoint = plain(protocol, mutual).replace("http://", "https://");
            for (Map<String, String> settings : List.of(
                    Map.of("otel.exporter.otlp.certificate", trusted),
                    Map.of(
                            "otel.exporter.otlp.certificate",
                            trusted,
                            "otel.exporter.otlp.client.key",
                            stranger.key().toString(),
                            "otel.exporter.otlp.client.certificate",
                            stranger.certificate().toString()))) {
                // Either the TLS alert or the end of the connection may be seen first.
                for (int i = 0; i < 10; i++) {
                    assertThat(sendTo(protocol, endpoint, settings).detail())
                            .containsIgnoringCase("check otel.exporter.otlp.client.certificate");
                }
            }
        }
    }

    private static final List<String> PROXY =
            List.of("http.proxyHost", "http.proxyPort", "https.proxyHost", "https.proxyPort");

    private static ExportResult throughProxy(int port, OtlpProtocol protocol, String endpoint) {
        try {
            for (String key : PROXY) {
                System.setProperty(key, key.endsWith("Host") ? "127.0.0.1" : String.valueOf(port));
            }
            return sendTo(protocol, endpoint, Map.of());
        } finally {
            PROXY.forEach(System::clearProperty);
        }
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void anUnreachableProxyIsNamed(OtlpProtocol protocol) throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        for (String scheme : List.of("http", "https")) {
            ExportResult answer = throughProxy(port, protocol, scheme + "://collector.invalid:4317");

            assertThat(answer.outcome()).isEqualTo(ExportResult.Outcome.RETRY);
            assertThat(answer.errorType()).isEqualTo("java.net.ConnectException");
            assertThat(answer.detail())
                    .isEqualTo("through the proxy 127.0.0.1:" + port + " (set in the JVM): "
                            + RefusedConnection.lowerCase());
        }
    }

    @ParameterizedTest
    @CsvSource({"HTTPS_PROXY, https://localhost:1, https", "http_proxy, http://collector.invalid:4317, http"})
    void anUnreachableEndpointNamesTheProxyPropertiesIfAProxyVariableIsSet(
            String variable, String endpoint, String scheme) {
        assertThat(failureWith(Map.of(variable, "http://ops:s3cret@proxy:3128"), endpoint))
                .containsSubsequence(variable, "http.nonProxyHosts", scheme + ".proxyHost", scheme + ".proxyPort")
                .doesNotContain("s3cret");
        assertThat(failureWith(Map.of(variable, ""), endpoint)).doesNotContainIgnoringCase("proxy");
    }

    @Test
    void anEndpointThatAnswersDoesNotNameTheProxyProperties() {
        // The receiver does not speak TLS.
        String endpoint = receiver.grpcEndpoint().toString().replace("http://", "https://");

        assertThat(failureWith(Map.of("HTTPS_PROXY", "http://proxy:3128"), endpoint))
                .doesNotContainIgnoringCase("proxy");
    }

    private static String failureWith(Map<String, String> environment, String endpoint) {
        Map<String, String> server =
                Map.of("otel.exporter.otlp.endpoint", endpoint, "otel.exporter.otlp.timeout", "60s");
        try (OtlpExporter exporter = OtlpExporter.open(OtelProperties.of(server, Map.of(), environment))) {
            return send(exporter, payload()).detail();
        }
    }

    /** Only HTTP without TLS passes a proxy without a tunnel. */
    @ParameterizedTest
    @CsvSource({"GRPC, http, true", "GRPC, https, true", "HTTP_PROTOBUF, https, true", "HTTP_PROTOBUF, http, false"})
    void aRejectionByAProxyNamesTheProxy(OtlpProtocol protocol, String scheme, boolean tunnel) throws IOException {
        for (String status : List.of("407 Who", "403 No", "502 Gone", "503 Busy")) {
            try (RawServer refusing = new RawServer(socket -> {
                while (readHead(socket)) {
                    socket.getOutputStream()
                            .write(("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n")
                                    .getBytes(StandardCharsets.ISO_8859_1));
                }
            })) {
                int port = refusing.endpoint().getPort();

                ExportResult answer = throughProxy(port, protocol, scheme + "://collector.invalid:4318");

                assertThat(answer.detail())
                        .contains("the proxy 127.0.0.1:" + port + " (set in the JVM)")
                        .containsAnyOf(status.substring(0, 3), "authenticate")
                        .doesNotContain("otel.exporter.otlp.client.certificate", "the endpoint speaks");
                if (tunnel) {
                    assertThat(answer.outcome()).isEqualTo(ExportResult.Outcome.RETRY);
                    assertThat(answer.detail()).contains("http.nonProxyHosts");
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void aHostInNonProxyHostsBypassesTheProxy(OtlpProtocol protocol) {
        System.setProperty("http.nonProxyHosts", "collector.invalid");
        try {
            for (String scheme : List.of("http", "https")) {
                assertThat(throughProxy(1, protocol, scheme + "://collector.invalid:4317")
                                .detail())
                        .isEqualTo("unknown host");
            }
        } finally {
            System.clearProperty("http.nonProxyHosts");
        }
    }

    private static boolean readHead(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int c = socket.getInputStream().read();
            if (c < 0) {
                return false;
            }
            head.append((char) c);
        }
        return true;
    }

    @Test
    void tlsWithAPrivateAuthorityAndClientCertificates(@TempDir Path directory) throws Exception {
        Certificates authority = new Certificates(directory);
        Certificates.Identity client = authority.issue("client");
        Map<String, String> trusting = Map.of(
                "otel.exporter.otlp.certificate", authority.authorityPem().toString());
        Map<String, String> known = new HashMap<>(trusting);
        known.put("otel.exporter.otlp.client.key", client.key().toString());
        known.put("otel.exporter.otlp.client.certificate", client.certificate().toString());
        try (OtlpReceiver mutual = OtlpReceiver.builder()
                .listener(received::add)
                .tls(authority.mutualTls())
                .start()) {
            for (OtlpProtocol protocol : OtlpProtocol.values()) {
                String endpoint = protocol == OtlpProtocol.GRPC
                        ? mutual.grpcEndpoint().toString()
                        : mutual.httpEndpoint().toString();
                ExportResult welcome = sendTo(protocol, endpoint, known);
                assertThat(welcome.outcome()).as(welcome.detail()).isEqualTo(ExportResult.Outcome.ACCEPTED);

                ExportResult unknown = sendTo(protocol, endpoint, trusting);
                assertThat(unknown.outcome()).as("without a client certificate").isEqualTo(ExportResult.Outcome.RETRY);
                assertThat(unknown.detail()).containsAnyOf("certificate", "TLS", "broke");

                ExportResult distrusted = sendTo(protocol, endpoint, Map.of());
                assertThat(distrusted.outcome()).as("not trusting the server").isEqualTo(ExportResult.Outcome.RETRY);
                assertThat(distrusted.detail()).contains("TLS handshake failed", "otel.exporter.otlp.certificate");
            }
        }
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void aTrustedCertificateForAnotherHostIsRejected(OtlpProtocol protocol, @TempDir Path directory) throws Exception {
        Certificates authority = new Certificates(directory);
        Map<String, String> trusting = Map.of(
                "otel.exporter.otlp.certificate", authority.authorityPem().toString());
        try (OtlpReceiver misnamed = OtlpReceiver.builder()
                .listener(received::add)
                .tls(authority.serverTlsFor("another.example"))
                .start()) {
            URI endpoint = protocol == OtlpProtocol.GRPC ? misnamed.grpcEndpoint() : misnamed.httpEndpoint();

            ExportResult answer = sendTo(protocol, endpoint.toString(), trusting);

            assertThat(received).isEmpty();
            assertThat(answer.outcome()).isEqualTo(ExportResult.Outcome.RETRY);
            assertThat(answer.detail())
                    .isEqualTo("TLS handshake failed: the endpoint's certificate is not for " + endpoint.getHost());
        }
    }
}
