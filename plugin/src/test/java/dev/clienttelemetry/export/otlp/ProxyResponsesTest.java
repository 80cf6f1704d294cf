/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static dev.clienttelemetry.export.otlp.CannedEndpoint.resultOf;
import static dev.clienttelemetry.export.otlp.OtlpProtocol.GRPC;
import static dev.clienttelemetry.export.otlp.OtlpProtocol.HTTP_PROTOBUF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import mockwebserver3.MockResponse;
import okhttp3.Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the responses of proxies, which have both an HTTP status and a gRPC status. */
class ProxyResponsesTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # nginx
            204, 14, unavailable, RETRY, UNAVAILABLE
            204, 8, resource exhausted, RETRY, RESOURCE_EXHAUSTED
            204, 4, deadline exceeded, RETRY, DEADLINE_EXCEEDED
            204, 16, unauthenticated, ENDPOINT_REJECTS, UNAUTHENTICATED
            204, 7, permission denied, ENDPOINT_REJECTS, PERMISSION_DENIED
            # Envoy
            200, 14, no healthy upstream, RETRY, UNAVAILABLE
            200, 2, Payload Too Large, TOO_LARGE, UNKNOWN
            # others
            200, 2, the timestamp is too large, ENDPOINT_REJECTS, UNKNOWN
            202, 3, invalid label, CONTENT_REJECTED, INVALID_ARGUMENT
            200, none, not a number, ENDPOINT_REJECTS, UNKNOWN
            """)
    void withA2xxTheGrpcStatusDecides(int status, String grpcStatus, String message, Outcome outcome, String errorType)
            throws IOException {
        for (OtlpProtocol protocol : OtlpProtocol.values()) {
            MockResponse.Builder response = response(status, grpcStatus, message);

            ExportResult result = resultOf(protocol, response);

            assertThat(result.outcome()).as("%s", protocol).isEqualTo(outcome);
            assertThat(result.errorType()).isEqualTo(errorType);
            assertThat(result.detail()).startsWith("gRPC " + errorType + ": " + message);
            assertThat(resultOf(protocol, response.addHeader("content-type", "application/grpc")))
                    .isEqualTo(result);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 202})
    void theGrpcStatusMayBeInTheTrailers(int status) throws IOException {
        MockResponse.Builder response =
                new MockResponse.Builder().code(status).trailers(Headers.of("grpc-status", "14"));
        ExportResult unavailable = ExportResult.of(Outcome.RETRY, "UNAVAILABLE", "gRPC UNAVAILABLE");

        assertThat(resultOf(GRPC, response.body("down"))).isEqualTo(unavailable);
        assertThat(resultOf(HTTP_PROTOBUF, response.chunkedBody("down", 4))).isEqualTo(unavailable);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # Kong
            502, 13, RETRY
            # others
            413, 8, TOO_LARGE
            413, 2, TOO_LARGE
            503, 0, RETRY
            401, 14, ENDPOINT_REJECTS
            408, 4, ENDPOINT_REJECTS
            """)
    void anyOtherHttpStatusDecidesItself(int status, String grpcStatus, Outcome outcome) throws IOException {
        for (OtlpProtocol protocol : OtlpProtocol.values()) {
            ExportResult result = resultOf(protocol, response(status, grpcStatus, "failed"));

            assertThat(result.outcome()).as("%s", protocol).isEqualTo(outcome);
            assertThat(result.errorType()).isEqualTo(Integer.toString(status));
        }
    }

    @ParameterizedTest
    @EnumSource
    void retryAfterCountsBesideAGrpcStatus(OtlpProtocol protocol) throws IOException {
        ExportResult result = resultOf(protocol, response(429, "8", "slow down").addHeader("retry-after", "7"));

        assertThat(result.retryAfterNanos()).isEqualTo(TimeUnit.SECONDS.toNanos(7));
    }

    @ParameterizedTest
    @ValueSource(strings = {"server: nginx", "grpc-status: 0", "grpc-status:"})
    void a204WithoutAnErrorIsASuccessOnlyOverHttp(String header) throws IOException {
        MockResponse.Builder response = new MockResponse.Builder().code(204).addHeader(header);

        assertThat(resultOf(HTTP_PROTOBUF, response)).isEqualTo(ExportResult.accepted(0, ""));
        assertThat(resultOf(GRPC, response))
                .isEqualTo(ExportResult.of(Outcome.ENDPOINT_REJECTS, "204", "HTTP 204" + OtlpResponses.CHECK_ADDRESS));
    }

    @ParameterizedTest
    @EnumSource
    void aSecretInTheMessageDoesNotReachTheLog(OtlpProtocol protocol) throws IOException {
        try (CapturedLog log = new CapturedLog()) {
            resultOf(
                    protocol,
                    response(204, "16", "the proxy denies pr0xy/token and pr0xy%2Ftoken"),
                    Map.of("otel.exporter.otlp.headers", "authorization=Bearer%20pr0xy/token"));

            assertThat(log.lines("the proxy denies (hidden) and (hidden); check the credentials"))
                    .hasSize(1);
            assertThat(log.lines("pr0xy")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"otel.exporter.otlp.compression", "otel.exporter.otlp.metrics.compression"})
    void unimplementedNamesTheKeyThatEnabledGzip(String key) throws IOException {
        assertThat(resultOf(GRPC, response(200, "12", ""), Map.of(key, "gzip")).detail())
                .contains("otel.exporter.otlp.endpoint", key + "=none");
    }

    @Test
    void noOtherAdviceNamesTheCompression() throws IOException {
        Map<String, String> gzip = Map.of("otel.exporter.otlp.compression", "gzip");

        assertThat(resultOf(GRPC, response(200, "12", "")).detail()).doesNotContain("compression");
        assertThat(resultOf(GRPC, response(200, "5", ""), gzip).detail()).doesNotContain("compression");
    }

    private static MockResponse.Builder response(int status, String grpcStatus, String message) {
        return new MockResponse.Builder()
                .code(status)
                .addHeader("grpc-status", grpcStatus)
                .addHeader("grpc-message", message);
    }
}
