/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static dev.clienttelemetry.export.otlp.CannedEndpoint.resultOf;
import static dev.clienttelemetry.export.otlp.OtlpProtocol.GRPC;
import static dev.clienttelemetry.export.otlp.OtlpProtocol.HTTP_PROTOBUF;
import static dev.clienttelemetry.testing.client.RawClient.gzip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsPartialSuccess;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import mockwebserver3.MockResponse;
import mockwebserver3.SocketEffect;
import okhttp3.Headers;
import okio.Buffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests compressed and unreadable responses, through the transport. */
class ResponseMessageTest {
    private static final int LIMIT = 256 * 1024;
    private static final String TOO_LONG = "is longer than 256 KiB";
    private static final byte[] EMPTY = new byte[0];
    private static final byte[] REJECTION = rejection("too old");

    @ParameterizedTest
    @EnumSource
    void aCompressedRejectionIsCounted(OtlpProtocol protocol) throws IOException {
        for (String compression : List.of("gzip", "none")) {
            Map<String, String> settings = Map.of("otel.exporter.otlp.compression", compression);

            assertThat(resultOf(protocol, success(protocol, "gzip", gzip(REJECTION)), settings))
                    .isEqualTo(ExportResult.accepted(3, "too old"));
        }
    }

    /** grpcio names its encoding even if it does not compress a message, because that would not make it shorter. */
    @Test
    void theFlagOfAGrpcMessageSaysWhetherItIsCompressed() throws IOException {
        assertThat(resultOf(GRPC, success(GRPC, "identity", REJECTION).setHeader("grpc-encoding", "gzip")))
                .isEqualTo(ExportResult.accepted(3, "too old"));
    }

    @ParameterizedTest
    @EnumSource
    void anOrdinarySuccessIsSilent(OtlpProtocol protocol) throws IOException {
        byte[] emptyPartialSuccess = {0x0a, 0};
        for (MockResponse.Builder response : List.of(
                success(protocol, "identity", EMPTY),
                success(protocol, "gzip", EMPTY),
                success(protocol, "zstd", EMPTY),
                success(protocol, "gzip", gzip(EMPTY)),
                success(protocol, "GZIP", gzip(emptyPartialSuccess)),
                new MockResponse.Builder().addHeader("grpc-status", "0"))) {
            assertThat(resultOf(protocol, response)).isEqualTo(ExportResult.accepted(0, ""));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMessageAtTheLimitIsRead(OtlpProtocol protocol) throws IOException {
        byte[] message = rejectionOfLength(LIMIT);

        assertThat(resultOf(protocol, success(protocol, "identity", message)).rejectedPoints())
                .isEqualTo(3);
        assertThat(resultOf(protocol, success(protocol, "gzip", gzip(message))).rejectedPoints())
                .isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "none", "binary"})
    void aContentEncodingThatIsNoCompressionIsIgnored(String encoding) throws IOException {
        MockResponse.Builder text =
                success(HTTP_PROTOBUF, encoding, "OK".getBytes(UTF_8)).setHeader("content-type", "text/plain");

        assertThat(resultOf(HTTP_PROTOBUF, success(HTTP_PROTOBUF, encoding, REJECTION)))
                .isEqualTo(ExportResult.accepted(3, "too old"));
        assertThat(resultOf(HTTP_PROTOBUF, text).outcome()).isEqualTo(Outcome.ACCEPTED);
    }

    static Stream<Arguments> unreadableMessages() throws IOException {
        byte[] tooLong = rejectionOfLength(LIMIT + 1);
        byte[] compressedTooLong = gzip(tooLong);
        byte[] compressed = gzip(REJECTION);
        byte[] wrongChecksum = compressed.clone();
        wrongChecksum[compressed.length - 8] ^= 1;
        // The bomb has no end, so it would be reported as corrupt if it were decompressed completely.
        byte[] bomb = truncated(gzip(new byte[64 * LIMIT]));
        byte[] emptyMembers = hex(HexFormat.of().formatHex(gzip(EMPTY)).repeat(13_000));
        byte[] endlessFileName = hex("1f8b0808000000000000" + "78".repeat(2 * LIMIT));
        return Stream.of(OtlpProtocol.values())
                .flatMap(protocol -> Stream.of(
                        Arguments.of(protocol, "one byte too long", "identity", tooLong, TOO_LONG),
                        Arguments.of(protocol, "too long when decompressed", "gzip", compressedTooLong, TOO_LONG),
                        Arguments.of(protocol, "a bomb", "gzip", bomb, TOO_LONG),
                        Arguments.of(protocol, "an endless file name", "gzip", endlessFileName, TOO_LONG),
                        Arguments.of(protocol, "many empty members", "gzip", emptyMembers, "is corrupt"),
                        Arguments.of(protocol, "a wrong checksum", "gzip", wrongChecksum, "is corrupt"),
                        Arguments.of(protocol, "truncated gzip", "gzip", truncated(compressed), "is corrupt"),
                        Arguments.of(protocol, "not gzip", "gzip", REJECTION, "is corrupt"),
                        Arguments.of(protocol, "undeclared gzip", "identity", compressed, "is corrupt"),
                        Arguments.of(protocol, "truncated protobuf", "identity", truncated(REJECTION), "is corrupt"),
                        Arguments.of(protocol, "zstd", "zstd", compressed, "has the unsupported encoding 'zstd'")));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("unreadableMessages")
    void anUnreadableMessageIsAWarning(
            OtlpProtocol protocol, String name, String encoding, byte[] message, String defect) throws IOException {
        assertWarning(resultOf(protocol, success(protocol, encoding, message)), defect);
    }

    @ParameterizedTest
    @CsvSource({"0000, is truncated", "00000000090a, is truncated", "00ffffffff, " + TOO_LONG})
    void anInvalidGrpcFrameIsAWarning(String frame, String defect) throws IOException {
        assertWarning(resultOf(GRPC, success(GRPC, "identity", EMPTY).body(new Buffer().write(hex(frame)))), defect);
    }

    @Test
    void aConnectionThatEndsAfterTheHttpStatusIsAWarning() throws IOException {
        MockResponse.Builder response = success(HTTP_PROTOBUF, "identity", REJECTION)
                .setHeader("content-length", 100)
                .onResponseEnd(SocketEffect.ShutdownConnection.INSTANCE);

        assertWarning(resultOf(HTTP_PROTOBUF, response), "is truncated");
    }

    @Test
    void aStreamThatEndsBeforeTheGrpcStatusIsRetried() throws IOException {
        MockResponse.Builder response =
                success(GRPC, "identity", REJECTION).onResponseBody(new SocketEffect.CloseStream(2));

        assertThat(resultOf(GRPC, response).outcome().isRetried()).isTrue();
    }

    @Test
    void anUnreadableMessageDoesNotHideAGrpcError() throws IOException {
        MockResponse.Builder response =
                success(GRPC, "gzip", new byte[2 * LIMIT]).trailers(Headers.of("grpc-status", "14"));

        assertThat(resultOf(GRPC, response).errorType()).isEqualTo("UNAVAILABLE");
    }

    @ParameterizedTest
    @CsvSource({"application/json, ACCEPTED", "text/html, ENDPOINT_REJECTS", "text/plain, ENDPOINT_REJECTS"})
    void theContentTypeSaysWhetherAnUnreadableBodyComesFromABackend(String type, Outcome outcome) throws IOException {
        MockResponse.Builder response =
                new MockResponse.Builder().addHeader("content-type", type).body("x".repeat(2 * LIMIT));

        assertThat(resultOf(HTTP_PROTOBUF, response).outcome()).isEqualTo(outcome);
    }

    @Test
    void theBeginningOfALongCompressedErrorIsQuoted() throws IOException {
        MockResponse.Builder response = success(
                        HTTP_PROTOBUF, "gzip", gzip("busy ".repeat(LIMIT).getBytes(UTF_8)))
                .code(503)
                .setHeader("content-type", "text/plain");

        assertThat(resultOf(HTTP_PROTOBUF, response).detail()).startsWith("HTTP 503: busy busy");
    }

    @ParameterizedTest
    @EnumSource
    void secretsAreHidden(OtlpProtocol protocol) throws IOException {
        Map<String, String> header = Map.of("otel.exporter.otlp.headers", "key=S3cret-key");

        assertThat(resultOf(protocol, success(protocol, "gzip", gzip(rejection("S3cret-key is full"))), header))
                .isEqualTo(ExportResult.accepted(3, "(hidden) is full"));
        assertWarning(
                resultOf(protocol, success(protocol, "zstd, S3cret-key", REJECTION), header),
                "has the unsupported encoding 'zstd, (hidden)'");
    }

    private static void assertWarning(ExportResult result, String defect) {
        assertThat(result.outcome()).as(result.detail()).isEqualTo(Outcome.ACCEPTED);
        assertThat(result.detail()).startsWith("the plugin cannot read the response, which " + defect + ".");
    }

    private static MockResponse.Builder success(OtlpProtocol protocol, String encoding, byte[] message) {
        if (protocol == HTTP_PROTOBUF) {
            return new MockResponse.Builder()
                    .addHeader("content-type", "application/x-protobuf")
                    .addHeader("content-encoding", encoding)
                    .body(new Buffer().write(message));
        }
        return new MockResponse.Builder()
                .addHeader("content-type", "application/grpc")
                .addHeader("grpc-encoding", encoding)
                .body(new Buffer()
                        .writeByte(encoding.equals("identity") ? 0 : 1)
                        .writeInt(message.length)
                        .write(message))
                .removeHeader("content-length")
                .trailers(Headers.of("grpc-status", "0"));
    }

    private static byte[] rejection(String reason) {
        return ExportMetricsServiceResponse.newBuilder()
                .setPartialSuccess(ExportMetricsPartialSuccess.newBuilder()
                        .setRejectedDataPoints(3)
                        .setErrorMessage(reason))
                .build()
                .toByteArray();
    }

    private static byte[] rejectionOfLength(int length) {
        int overhead = rejection("x".repeat(length)).length - length;
        return rejection("x".repeat(length - overhead));
    }

    private static byte[] truncated(byte[] bytes) {
        return Arrays.copyOf(bytes, bytes.length - 1);
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
