/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.Answer;
import io.grpc.Status;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks each place in which a backend can repeat the query or a header of a request. */
class EchoedSecretsTest extends OtlpTransportFixture {
    private static final Map<String, String> HEADER = Map.of("otel.exporter.otlp.headers", "key=s3cret-key");

    @ParameterizedTest
    @CsvSource({
        "api-key=s3cret, /v1?api-key=s3cret",
        "a=b&key=s3cret%2Bkey, with s3cret%2Bkey",
        "a=b&key=s3cret%2Bkey, with s3cret+key",
        "s3cret-key, with s3cret-key"
    })
    void theQueryIsHiddenInTheWarning(String query, String echo) throws IOException {
        try (CapturedLog log = new CapturedLog()) {
            detail(query, "HTTP/1.1 404 Not Found", "Cannot POST " + echo);

            assertThat(log.lines("HTTP 404: Cannot POST"))
                    .singleElement()
                    .asString()
                    .startsWith("WARN");
            assertThat(log.lines("s3cret")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HTTP/1.1 200 OK | Content-Type: text/plain | got s3cret-key | with the text
            HTTP/1.1 200 OK | Content-Type: s3cret-key | <html> | not an OTLP response
            HTTP/1.1 200 OK | Content-Type: application/json | {"partialSuccess":{"errorMessage":"old s3cret-key"}} | old
            HTTP/1.1 302 Found | Location: /login/s3cret-key | moved | /login/
            POST /v1?key=s3cret-key HTTP/1.1 | Host: echo | request | POST /v1
            """)
    void theQueryIsHiddenInEachPartOfAResponse(String status, String header, String body, String kept)
            throws IOException {
        assertThat(detail("key=s3cret-key", status + "\r\n" + header, body))
                .contains(kept)
                .doesNotContain("s3cret");
    }

    @Test
    void theAdviceKeepsAWordThatIsAlsoInTheQuery() throws IOException {
        assertThat(detail("db=telemetry", "HTTP/1.1 401 Unauthorized", "no access to telemetry"))
                .isEqualTo("HTTP 401: no access to (hidden); check the credentials in otel.exporter.otlp.headers or"
                        + " client.telemetry.otlp.headers.path");
    }

    @ParameterizedTest
    @EnumSource
    void aHeaderIsHiddenInAPartialSuccess(OtlpProtocol protocol) {
        receiver.answerWith(request -> new Answer.PartialSuccess(1, "s3cret-key is over its limit"));

        assertThat(sendOnce(protocol, HEADER).detail())
                .contains("is over its limit")
                .doesNotContain("s3cret");
    }

    @Test
    void aParameterOfAHeaderIsHidden() {
        receiver.answerWith(request -> new Answer.Http(401, Map.of(), "bad key s3cret-key"));
        Map<String, String> header =
                Map.of("otel.exporter.otlp.headers", "authorization=Token%20token=%22s3cret-key%22");

        assertThat(sendOnce(OtlpProtocol.HTTP_PROTOBUF, header).detail())
                .contains("bad key")
                .doesNotContain("s3cret");
    }

    @Test
    void aHeaderIsHiddenInAGrpcStatus() {
        receiver.answerWith(
                request -> new Answer.Grpc(Status.UNAUTHENTICATED.withDescription("s3cret-key has expired"), null));

        assertThat(sendOnce(OtlpProtocol.GRPC, HEADER).detail())
                .contains("has expired")
                .doesNotContain("s3cret");
    }

    private static String detail(String query, String head, String body) throws IOException {
        String response = head + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        try (RawServer server = new RawServer(socket -> {
            RawServer.readRequest(socket.getInputStream());
            socket.getOutputStream().write(response.getBytes(UTF_8));
        })) {
            String address = server.endpoint().toString();
            Map<String, String> endpoint = Map.of("otel.exporter.otlp.metrics.endpoint", address + "/v1?" + query);
            return sendTo(OtlpProtocol.HTTP_PROTOBUF, address, endpoint).detail();
        }
    }
}
