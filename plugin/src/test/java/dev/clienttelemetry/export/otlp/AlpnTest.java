/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests through a load balancer that ends TLS, with and without offering HTTP/2. */
class AlpnTest extends OtlpTransportFixture {
    private final Map<String, String> settings = new HashMap<>();
    private SSLSocketFactory tls;

    @BeforeEach
    void createCertificates(@TempDir Path directory) throws Exception {
        Certificates authority = new Certificates(directory);
        tls = authority.serverTls().context().getSocketFactory();
        settings.put("otel.exporter.otlp.certificate", authority.authorityPem().toString());
    }

    @Test
    void grpcWithoutHttp2NamesAlpnInsteadOfMutualTls() throws IOException {
        for (String[] offered : new String[][] {{}, {"http/1.1"}}) {
            ExportResult result = sendThrough(OtlpProtocol.GRPC, relayTo(receiver.grpcEndpoint()), offered);

            assertThat(result.outcome()).isEqualTo(Outcome.RETRY);
            assertThat(result.detail()).contains("enable ALPN with h2").doesNotContain("mutual TLS", "limit=");
        }
    }

    @Test
    void bothRemediesWork() throws IOException {
        assertThat(sendThrough(OtlpProtocol.GRPC, relayTo(receiver.grpcEndpoint()), "h2")
                        .outcome())
                .isEqualTo(Outcome.ACCEPTED);
        assertThat(sendThrough(OtlpProtocol.HTTP_PROTOBUF, relayTo(receiver.httpEndpoint()))
                        .outcome())
                .isEqualTo(Outcome.ACCEPTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.0", "HTTP/1.1"})
    void aLoadBalancersOwnErrorNamesAlpnOnlyForGrpc(String version) throws IOException {
        RawServer.Conversation badGateway = socket -> {
            while (RawServer.readRequest(socket.getInputStream())) {
                socket.getOutputStream()
                        .write((version + " 502 Bad\r\nContent-Length: 0\r\n\r\n").getBytes(ISO_8859_1));
            }
        };

        assertThat(sendThrough(OtlpProtocol.GRPC, badGateway).detail()).contains("502", "ALPN");
        assertThat(sendThrough(OtlpProtocol.HTTP_PROTOBUF, badGateway).detail())
                .contains("502")
                .doesNotContain("ALPN");
    }

    @Test
    void aClosedConnectionWithTheRightProtocolDoesNotNameAlpn() throws IOException {
        // This is more than HTTP/2's preface and settings, so the client has finished connecting.
        RawServer.Conversation closing = socket -> socket.getInputStream().readNBytes(100);

        assertThat(sendThrough(OtlpProtocol.GRPC, closing, "h2").detail())
                .contains("broke")
                .doesNotContain("ALPN");
        assertThat(sendThrough(OtlpProtocol.HTTP_PROTOBUF, closing).detail())
                .contains("broke")
                .doesNotContain("ALPN");
    }

    @Test
    @Tag("extended")
    void aBackendThatIgnoresHttp1NamesAlpn() throws IOException {
        // The request must time out, but the TLS handshake must not, even on a slow machine.
        settings.put("otel.exporter.otlp.timeout", "20s");

        ExportResult result =
                sendThrough(OtlpProtocol.GRPC, socket -> socket.getInputStream().readAllBytes());

        assertThat(result.outcome()).isEqualTo(Outcome.TIMEOUT);
        assertThat(result.detail()).contains("ALPN");
    }

    private ExportResult sendThrough(OtlpProtocol protocol, RawServer.Conversation behindTls, String... offered)
            throws IOException {
        try (RawServer loadBalancer = new RawServer(socket -> {
            try (SSLSocket secure = (SSLSocket) tls.createSocket(socket, null, true)) {
                SSLParameters parameters = secure.getSSLParameters();
                parameters.setApplicationProtocols(offered);
                secure.setSSLParameters(parameters);
                secure.startHandshake();
                behindTls.hold(secure);
            }
        })) {
            return sendTo(protocol, "https://" + loadBalancer.endpoint().getAuthority(), settings);
        }
    }

    private static RawServer.Conversation relayTo(URI endpoint) {
        return client -> {
            try (Socket backend = new Socket(endpoint.getHost(), endpoint.getPort())) {
                // The task ends with an exception when either socket is closed.
                new Thread(new FutureTask<>(() -> client.getInputStream().transferTo(backend.getOutputStream())))
                        .start();
                backend.getInputStream().transferTo(client.getOutputStream());
            }
        };
    }
}
