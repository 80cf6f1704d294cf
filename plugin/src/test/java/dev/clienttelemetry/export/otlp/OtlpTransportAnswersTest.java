/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.testing.receiver.Answer.Grpc;
import dev.clienttelemetry.testing.receiver.Answer.Http;
import io.grpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the transport interprets the backend's responses. */
@Timeout(180)
class OtlpTransportAnswersTest extends OtlpTransportFixture {
    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void aPartialSuccessIsReported(OtlpProtocol protocol) {
        receiver.answerWith(
                request -> new dev.clienttelemetry.testing.receiver.Answer.PartialSuccess(3, "too\u001b[31m old"));

        ExportResult answer = sendOnce(protocol, Map.of());

        assertThat(answer.outcome()).isEqualTo(ExportResult.Outcome.ACCEPTED);
        assertThat(answer.rejectedPoints()).isEqualTo(3);
        assertThat(answer.detail()).isEqualTo("too\\u001b[31m old");
    }

    @Test
    void httpErrorsAreReported() {
        receiver.answerWith(request -> new Http(503, Map.of("Retry-After", "7"), "try\nlater"));

        ExportResult answer = sendOnce(OtlpProtocol.HTTP_PROTOBUF, Map.of());

        assertThat(answer)
                .isEqualTo(new ExportResult(
                        ExportResult.Outcome.RETRY,
                        "503",
                        "HTTP 503: try later; it asks to wait 7 s",
                        TimeUnit.SECONDS.toNanos(7),
                        0));
        assertThat(received).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"partialSuccess\":{\"rejectedDataPoints\":\"3\",\"errorMessage\":\"too old\"}} | 3 | too old",
                "{\"partialSuccess\":{\"rejectedDataPoints\":3}} | 3 | ''",
                "{\"partial_success\":{\"rejected_data_points\":\"3\",\"error_message\":\"a\\nb\"}} | 3 | a b",
                "{\"partialSuccess\":{\"rejectedDataPoints\":-3,\"errorMessage\":\"200 ms\"}} | 0 | 200 ms",
                "{\"partialSuccess\":{\"rejectedDataPoints\":{}}} | 0 | ''",
                "{\"status\":\"ok 200\"} | 0 | ''"
            })
    void aPartialSuccessInJsonIsCounted(String body, long rejected, String message) throws IOException {
        try (RawServer server = new RawServer(socket -> {
                    RawServer.readRequest(socket.getInputStream());
                    socket.getOutputStream()
                            .write(("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: "
                                            + body.length() + "\r\n\r\n" + body)
                                    .getBytes(StandardCharsets.US_ASCII));
                    socket.getInputStream().read();
                });
                OtlpExporter connection =
                        openAt(OtlpProtocol.HTTP_PROTOBUF, server.endpoint().toString(), Map.of())) {
            assertThat(send(connection, payload())).isEqualTo(ExportResult.accepted(rejected, message));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "200 | text/html | <html>log in</html> | ENDPOINT_REJECTS",
                "200 | text/html | '' | ACCEPTED",
                "200 | text/plain | Please log in at https://login.example.com before you continue... | ENDPOINT_REJECTS",
                "200 | text/plain | <p>OK | ENDPOINT_REJECTS",
                "200 | application/octet-stream | O\u0001K | ENDPOINT_REJECTS",
                "200 | application/x-protobuf | <html>log in</html> | ENDPOINT_REJECTS",
                "200 | application/x-protobuf | '' | ACCEPTED",
                "200 | '' | <html>log in</html> | ENDPOINT_REJECTS",
                "200 | '' | '' | ACCEPTED",
                "202 | application/json; charset=utf-8 | {} | ACCEPTED",
                "200 | application/json | {\"partialSuccess\":{}} | ACCEPTED",
                "200 | application/json | \"<html>\" | ENDPOINT_REJECTS",
                "200 | application/json | {not json, and much too long to be a mere acknowledgement of the request | ENDPOINT_REJECTS"
            })
    void aSuccessRequiresAnOtlpResponse(int status, String type, String body, ExportResult.Outcome outcome)
            throws IOException {
        try (RawServer server = new RawServer(socket -> {
            RawServer.readRequest(socket.getInputStream());
            String head = "HTTP/1.1 " + status + " OK\r\n" + (type.isEmpty() ? "" : "Content-Type: " + type + "\r\n");
            socket.getOutputStream()
                    .write((head + "Content-Length: " + body.length() + "\r\n\r\n" + body)
                            .getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().read();
        })) {
            try (OtlpExporter connection =
                    openAt(OtlpProtocol.HTTP_PROTOBUF, server.endpoint().toString(), Map.of())) {
                ExportResult answer = send(connection, payload());

                assertThat(answer.outcome()).as(answer.detail()).isEqualTo(outcome);
                if (outcome == ExportResult.Outcome.ENDPOINT_REJECTS) {
                    assertThat(answer.errorType()).isEqualTo("invalid_response");
                    assertThat(answer.detail())
                            .contains(
                                    "HTTP " + status + " with ",
                                    "not an OTLP response",
                                    "check host, port and path in otel.exporter.otlp.endpoint");
                    assertThat(connection.reachability().state()).isEqualTo(Reachability.State.UNREACHABLE);
                } else {
                    assertThat(answer.detail()).isEmpty();
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "200 | text/plain | OK",
                "202 | application/json | \"OK\"",
                "200 | application/x-protobuf | OK",
                "200 | text/html | 'accepté\r\n'",
                "200 | text/plain | This acknowledgement has exactly the sixty-four bytes of a limit"
            })
    void aShortTextIsASuccessThatIsQuotedOnce(int status, String type, String body) throws IOException {
        byte[] response = ("HTTP/1.1 " + status + " OK\r\nContent-Type: " + type + "\r\nContent-Length: "
                        + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + body)
                .getBytes(StandardCharsets.UTF_8);
        try (RawServer server = new RawServer(socket -> {
                    while (RawServer.readRequest(socket.getInputStream())) {
                        socket.getOutputStream().write(response);
                    }
                });
                OtlpExporter connection =
                        openAt(OtlpProtocol.HTTP_PROTOBUF, server.endpoint().toString(), Map.of())) {
            ExportResult first = send(connection, payload());

            assertThat(first.outcome()).as(first.detail()).isEqualTo(ExportResult.Outcome.ACCEPTED);
            assertThat(first.detail()).contains("'" + body.strip() + "'", "not an OTLP response");
            assertThat(send(connection, payload())).isEqualTo(ExportResult.accepted(0, ""));
            assertThat(connection.reachability().state()).isEqualTo(Reachability.State.REACHABLE);
        }
    }

    @Test
    void aNewShortTextIsQuotedTooUnlessTheTextKeepsChanging() {
        try (OtlpExporter connection = open(OtlpProtocol.HTTP_PROTOBUF, Map.of())) {
            Stream<String> details = Stream.of("OK", "OK", "invalid token", "OK", "id 1", "id 2", "id 3", "id 4")
                    .map(text -> {
                        receiver.answerWith(request -> new Http(200, Map.of(), text));
                        return send(connection, payload()).detail();
                    });

            assertThat(details.filter(detail -> !detail.isEmpty()))
                    .hasSize(5)
                    .anyMatch(detail -> detail.contains("'invalid token'"));
        }
    }

    @Test
    void theTargetOfARedirectIsShownWithoutSecrets() {
        receiver.answerWith(request -> new Http(302, Map.of("Location", "http://a:s3cr3t@login/?next=s3cr3t"), ""));

        assertThat(sendOnce(OtlpProtocol.HTTP_PROTOBUF, Map.of()).detail())
                .contains("redirected to http://login?(not shown)")
                .doesNotContain("s3cr3t");
    }

    /** By default, OkHttp would retry these requests on its own. */
    @ParameterizedTest
    @ValueSource(ints = {408, 503, 421})
    void theHttpClientNeverRetriesOnItsOwn(int status) {
        receiver.answerWith(request -> new Http(status, Map.of("Retry-After", "0"), ""));

        sendOnce(OtlpProtocol.HTTP_PROTOBUF, Map.of());

        assertThat(received).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 302, 307, 308})
    void redirectsAreReportedButNotFollowed(int status) {
        receiver.answerWith(
                request -> new Http(status, Map.of("Location", receiver.httpEndpoint() + "/elsewhere"), ""));

        ExportResult answer = sendOnce(OtlpProtocol.HTTP_PROTOBUF, Map.of());

        assertThat(answer.outcome()).isEqualTo(ExportResult.Outcome.ENDPOINT_REJECTS);
        assertThat(answer.detail()).contains("/elsewhere", "otel.exporter.otlp.endpoint");
        assertThat(received).hasSize(1);
    }

    @Test
    void anEndlessErrorMessageIsTruncated() {
        receiver.answerWith(request -> new Http(400, Map.of(), "x".repeat(3_000_000)));

        assertThat(sendOnce(OtlpProtocol.HTTP_PROTOBUF, Map.of()).detail()).hasSizeLessThan(400);
    }

    @Test
    void grpcErrorsAreReported() {
        receiver.answerWith(request -> new Grpc(Status.UNAVAILABLE.withDescription("über\nload"), null));

        assertThat(sendOnce(OtlpProtocol.GRPC, Map.of()))
                .isEqualTo(ExportResult.of(ExportResult.Outcome.RETRY, "UNAVAILABLE", "gRPC UNAVAILABLE: über load"));
    }

    @Test
    void retryInfoIsReported() {
        receiver.answerWith(request -> new Grpc(Status.RESOURCE_EXHAUSTED, Duration.ofMillis(2500)));
        ExportResult throttled = sendOnce(OtlpProtocol.GRPC, Map.of());
        receiver.answerWith(request -> new Grpc(Status.RESOURCE_EXHAUSTED, null));
        ExportResult refused = sendOnce(OtlpProtocol.GRPC, Map.of());

        assertThat(throttled.outcome()).isEqualTo(ExportResult.Outcome.RETRY);
        assertThat(throttled.retryAfterNanos()).isEqualTo(2_500_000_000L);
        assertThat(refused.outcome()).isEqualTo(ExportResult.Outcome.RETRY);
    }

    @Test
    @Tag("extended")
    void aMessageAboveTheServersLimitIsReportedAsTooLarge() {
        // The server stops reading, and OkHttp reads the response only after the write has timed out.
        try (OtlpExporter connection = open(OtlpProtocol.GRPC, Map.of("otel.exporter.otlp.timeout", "10s"))) {
            connect(connection);

            ExportResult answer = send(connection, new Bytes(List.of(push("big", 5_000_000))));

            assertThat(answer.outcome()).as(answer.detail()).isEqualTo(ExportResult.Outcome.TOO_LARGE);
        }
    }
}
