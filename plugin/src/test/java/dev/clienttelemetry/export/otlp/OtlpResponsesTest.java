/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static dev.clienttelemetry.export.ExportResult.NO_RETRY_AFTER;
import static dev.clienttelemetry.export.ExportResult.Outcome.ENDPOINT_REJECTS;
import static dev.clienttelemetry.export.ExportResult.Outcome.RETRY;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.clienttelemetry.export.ExportResult;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsPartialSuccess;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that responses are interpreted according to the OTLP specification. */
class OtlpResponsesTest {
    private static final Instant NOW = Instant.parse("2026-11-30T12:00:00Z");

    private static String remedy(String at) {
        return switch (at == null ? "" : at) {
            case "" -> "";
            case "headers" ->
                "; check the credentials in otel.exporter.otlp.headers or client.telemetry.otlp.headers.path";
            case "endpoint" ->
                "; check host, port and path in otel.exporter.otlp.endpoint, and otel.exporter.otlp.protocol";
            case "pipeline" -> remedy("endpoint") + ". A Collector also needs a metrics pipeline with this receiver";
            case "log" -> "; see the backend's log";
            default -> throw new IllegalArgumentException(at);
        };
    }

    @ParameterizedTest
    @CsvSource({
        "400, CONTENT_REJECTED,",
        "401, ENDPOINT_REJECTS, headers",
        "402, ENDPOINT_REJECTS, endpoint",
        "403, ENDPOINT_REJECTS, headers",
        "404, ENDPOINT_REJECTS, endpoint",
        "405, ENDPOINT_REJECTS, endpoint",
        "406, ENDPOINT_REJECTS, endpoint",
        "407, ENDPOINT_REJECTS, headers",
        "408, ENDPOINT_REJECTS, endpoint",
        "413, TOO_LARGE,",
        "415, ENDPOINT_REJECTS, endpoint",
        "422, CONTENT_REJECTED,",
        "429, RETRY,",
        "499, ENDPOINT_REJECTS, endpoint",
        "500, ENDPOINT_REJECTS, log",
        "501, ENDPOINT_REJECTS, log",
        "502, RETRY,",
        "503, RETRY,",
        "504, RETRY,",
        "505, ENDPOINT_REJECTS, log"
    })
    void classifiesHttpStatuses(int status, ExportResult.Outcome outcome, String remedy) {
        assertThat(OtlpResponses.http(status, null, "words", NOW))
                .isEqualTo(ExportResult.of(
                        outcome, Integer.toString(status), "HTTP " + status + ": words" + remedy(remedy)));
    }

    @ParameterizedTest
    @CsvSource({
        "-1, code -1, ENDPOINT_REJECTS, log",
        "0, OK, ENDPOINT_REJECTS, log",
        "1, CANCELLED, RETRY,",
        "2, UNKNOWN, ENDPOINT_REJECTS, log",
        "3, INVALID_ARGUMENT, CONTENT_REJECTED,",
        "4, DEADLINE_EXCEEDED, RETRY,",
        "5, NOT_FOUND, ENDPOINT_REJECTS, endpoint",
        "6, ALREADY_EXISTS, ENDPOINT_REJECTS, log",
        "7, PERMISSION_DENIED, ENDPOINT_REJECTS, headers",
        "8, RESOURCE_EXHAUSTED, RETRY,",
        "9, FAILED_PRECONDITION, ENDPOINT_REJECTS, log",
        "10, ABORTED, RETRY,",
        "11, OUT_OF_RANGE, RETRY,",
        "12, UNIMPLEMENTED, ENDPOINT_REJECTS, pipeline",
        "13, INTERNAL, ENDPOINT_REJECTS, log",
        "14, UNAVAILABLE, RETRY,",
        "15, DATA_LOSS, RETRY,",
        "16, UNAUTHENTICATED, ENDPOINT_REJECTS, headers",
        "17, code 17, ENDPOINT_REJECTS, log"
    })
    void classifiesGrpcStatuses(int code, String name, ExportResult.Outcome outcome, String remedy) {
        assertThat(OtlpResponses.grpc(code, "words", null))
                .isEqualTo(ExportResult.of(outcome, name, "gRPC " + name + ": words" + remedy(remedy)));
        assertThat(OtlpResponses.grpc(code, "", null).detail()).isEqualTo("gRPC " + name + remedy(remedy));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "grpc: received message larger than max (4582597 vs. 4194304) | TOO_LARGE",
                "grpc: received message after decompression larger than max 4194304 | TOO_LARGE",
                "gRPC message exceeds maximum size 4194304: 5000000 | TOO_LARGE",
                "Received message exceeds the maximum configured message size. | TOO_LARGE",
                "Payload Too Large | TOO_LARGE",
                "ingestion rate limit of 15000000 bytes exceeded while adding 2000000 bytes | RETRY",
                "the rate exceeds the maximum of 100 requests per second | RETRY",
                "Quota exceeded | RETRY",
                "Too Many Requests | RETRY"
            })
    void onlyAMessageAboutTheSizeMeansTooLarge(String message, ExportResult.Outcome outcome) {
        assertThat(OtlpResponses.grpc(8, message, null).outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "120, 120",
        "' 7 ', 7",
        "999999999, 999999999",
        "'Mon, 30 Nov 2026 12:00:30 GMT', 30",
        "'Mon, 30 Nov 2026 11:00:00 GMT', 0"
    })
    void retryAfterIsSecondsOrADate(String value, long seconds) {
        assertThat(OtlpResponses.http(503, value, "", NOW).retryAfterNanos())
                .isEqualTo(TimeUnit.SECONDS.toNanos(seconds));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "soon", "-1", "1.5", "Mon, 30 Foo 2026 12:00:30 GMT", "٣"})
    void anInvalidRetryAfterIsIgnored(String value) {
        assertThat(OtlpResponses.http(429, value, "", NOW).retryAfterNanos()).isEqualTo(NO_RETRY_AFTER);
    }

    @Test
    void aHugeRetryAfterDoesNotOverflow() {
        for (String endless : List.of("1000000000", "99999999999999999999", "Fri, 31 Dec 9999 23:59:59 GMT")) {
            assertThat(OtlpResponses.http(429, endless, "", NOW).retryAfterNanos())
                    .as(endless)
                    .isEqualTo(Long.MAX_VALUE);
        }
    }

    @Test
    void theMessageReportsTheRequestedAndTheActualDelay() {
        String info = details(com.google.rpc.RetryInfo.newBuilder()
                .setRetryDelay(
                        com.google.protobuf.Duration.newBuilder().setSeconds(2).setNanos(1))
                .build());

        String shortInfo = details(com.google.rpc.RetryInfo.newBuilder()
                .setRetryDelay(com.google.protobuf.Duration.newBuilder().setNanos(300_000_000))
                .build());

        assertThat(OtlpResponses.http(503, "300", "", NOW).detail()).isEqualTo("HTTP 503; it asks to wait 300 s");
        assertThat(OtlpResponses.http(503, "3600", "", NOW).detail())
                .isEqualTo("HTTP 503; it asks to wait 3600 s, but the plugin waits at most 300 s");
        assertThat(OtlpResponses.http(503, "99999999999999999999", "", NOW).detail())
                .contains("it asks to wait 9223372037 s, but the plugin waits at most 300 s");
        assertThat(OtlpResponses.http(503, "1", "", NOW).detail()).isEqualTo("HTTP 503; it asks to wait 1 s");
        assertThat(OtlpResponses.http(503, "0", "", NOW).detail()).isEqualTo("HTTP 503");
        assertThat(OtlpResponses.grpc(8, "", info).detail()).isEqualTo("gRPC RESOURCE_EXHAUSTED; it asks to wait 3 s");
        assertThat(OtlpResponses.grpc(8, "", shortInfo).detail())
                .isEqualTo("gRPC RESOURCE_EXHAUSTED; it asks to wait 300 ms");
    }

    @Test
    void resourceExhaustedDelaysSendingOnlyWithRetryInfo() {
        String withInfo = details(com.google.rpc.RetryInfo.newBuilder()
                .setRetryDelay(
                        com.google.protobuf.Duration.newBuilder().setSeconds(2).setNanos(5))
                .build());
        String other =
                details(com.google.rpc.ErrorInfo.newBuilder().setReason("quota").build());

        assertThat(OtlpResponses.grpc(8, "", withInfo).outcome()).isEqualTo(RETRY);
        assertThat(OtlpResponses.grpc(8, "", withInfo).retryAfterNanos()).isEqualTo(2_000_000_005L);
        assertThat(OtlpResponses.grpc(8, "", other).outcome()).isEqualTo(RETRY);
        assertThat(OtlpResponses.grpc(8, "", "not base64!").outcome()).isEqualTo(RETRY);
    }

    @Test
    void retryInfoAlsoAppliesToOtherRetryableStatuses() {
        String info = details(com.google.rpc.RetryInfo.newBuilder()
                .setRetryDelay(com.google.protobuf.Duration.newBuilder().setSeconds(3))
                .build());

        assertThat(OtlpResponses.grpc(14, "", info).retryAfterNanos()).isEqualTo(3_000_000_000L);
        assertThat(OtlpResponses.grpc(4, "", info).outcome()).isEqualTo(RETRY);
        assertThat(OtlpResponses.grpc(16, "", info).outcome()).isEqualTo(ENDPOINT_REJECTS);
    }

    /** gRPC requires a receiver to accept both forms. The three lengths need zero, one and two padding characters. */
    @ParameterizedTest
    @ValueSource(strings = {"?", "??", "???"})
    void retryInfoIsHonouredWithAndWithoutPadding(String message) {
        byte[] status = com.google.rpc.Status.newBuilder()
                .setMessage("??????>>>>>>" + message)
                .addDetails(com.google.protobuf.Any.pack(com.google.rpc.RetryInfo.newBuilder()
                        .setRetryDelay(com.google.protobuf.Duration.newBuilder().setSeconds(3))
                        .build()))
                .build()
                .toByteArray();

        for (Base64.Encoder encoder :
                List.of(Base64.getEncoder(), Base64.getEncoder().withoutPadding())) {
            String details = encoder.encodeToString(status);
            assertThat(details).contains("+", "/");
            assertThat(OtlpResponses.grpc(14, "", details).retryAfterNanos()).isEqualTo(3_000_000_000L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"!", "=A", "\u00e9", "\0", ",AAAA"})
    void detailsThatAreNotBase64GiveNoDelay(String invalid) {
        String valid = details(com.google.rpc.RetryInfo.getDefaultInstance());

        assertThat(OtlpResponses.retryInfoNanos(valid)).isZero();
        assertThat(List.of(invalid, invalid + valid, valid + invalid))
                .allSatisfy(
                        text -> assertThat(OtlpResponses.retryInfoNanos(text)).isEqualTo(NO_RETRY_AFTER));
    }

    @Test
    void retryInfoIsFoundOnlyWhereItBelongs() {
        com.google.protobuf.Any none = com.google.protobuf.Any.pack(com.google.rpc.RetryInfo.getDefaultInstance());
        UnknownFieldSet.Field content = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(none.toByteString())
                .build();
        UnknownFieldSet.Field number =
                UnknownFieldSet.Field.newBuilder().addVarint(7).build();

        assertThat(retryInfoNanos(UnknownFieldSet.newBuilder().addField(3, content)))
                .as("no time to wait")
                .isZero();
        assertThat(retryInfoNanos(UnknownFieldSet.newBuilder().addField(4, content)))
                .isEqualTo(NO_RETRY_AFTER);
        assertThat(retryInfoNanos(UnknownFieldSet.newBuilder().addField(3, number)))
                .isEqualTo(NO_RETRY_AFTER);
    }

    private static long retryInfoNanos(UnknownFieldSet.Builder status) {
        return OtlpResponses.retryInfoNanos(
                Base64.getEncoder().encodeToString(status.build().toByteArray()));
    }

    @Test
    void theMessageOfAStatusIsReported() {
        byte[] status = com.google.rpc.Status.newBuilder()
                .setCode(8)
                .setMessage("quota\nof today")
                .addDetails(com.google.protobuf.Any.newBuilder().setTypeUrl("other"))
                .build()
                .toByteArray();

        assertThat(OtlpResponses.statusMessage(status)).isEqualTo("quota of today");
        assertThat(OtlpResponses.statusMessage(new byte[0])).isEmpty();
    }

    @Test
    void grpcMessagesArePercentDecodedAndSanitized() {
        assertThat(OtlpResponses.grpcMessage("caf%C3%A9 100% %zz%0Aforged%1b[31m"))
                .isEqualTo("café 100% %zz forged\\u001b[31m");
        assertThat(OtlpResponses.grpcMessage("a%20b %2g %g2 %6F%F0")).isEqualTo("a b %2g %g2 o\uFFFD");
        assertThat(OtlpResponses.grpcMessage("50%")).isEqualTo("50%");
        assertThat(OtlpResponses.grpcMessage("50%2")).isEqualTo("50%2");
        assertThat(OtlpResponses.grpcMessage(null)).isEmpty();
        assertThat(OtlpResponses.grpcMessage("x".repeat(100_000))).hasSizeLessThan(320);
    }

    @Test
    void partialSuccessIsRead() {
        PartialSuccess partial = PartialSuccess.parse(ExportMetricsServiceResponse.newBuilder()
                .setPartialSuccess(ExportMetricsPartialSuccess.newBuilder()
                        .setRejectedDataPoints(7)
                        .setErrorMessage("no\nroom"))
                .build()
                .toByteArray());

        assertThat(partial).isEqualTo(new PartialSuccess(7, "no room"));
        assertThat(PartialSuccess.parse(new byte[0])).isEqualTo(new PartialSuccess(0, ""));
    }

    /** A later version of OTLP may add arbitrary fields. */
    @Test
    void unknownFieldsAreSkipped() {
        UnknownFieldSet unknown = UnknownFieldSet.newBuilder()
                .addField(16, UnknownFieldSet.Field.newBuilder().addFixed32(-1).build())
                .addField(17, UnknownFieldSet.Field.newBuilder().addFixed64(-1).build())
                .addField(18, UnknownFieldSet.Field.newBuilder().addVarint(-1).build())
                .addField(
                        19,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.copyFromUtf8("\u0008\u0001"))
                                .build())
                .addField(20, UnknownFieldSet.Field.newBuilder().addVarint(0).build())
                .addField(
                        21,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.EMPTY)
                                .build())
                .build();
        byte[] partial = ExportMetricsServiceResponse.newBuilder()
                .setPartialSuccess(ExportMetricsPartialSuccess.newBuilder()
                        .setRejectedDataPoints(Long.MAX_VALUE)
                        .setErrorMessage("no room")
                        .setUnknownFields(unknown))
                .build()
                .toByteArray();
        byte[] behindUnknown =
                unknown.toByteString().concat(ByteString.copyFrom(partial)).toByteArray();

        assertThat(PartialSuccess.isResponse(new byte[] {0, 1}))
                .as("no field has the number 0")
                .isFalse();
        assertThat(PartialSuccess.isResponse(behindUnknown)).isTrue();
        assertThat(PartialSuccess.parse(behindUnknown)).isEqualTo(new PartialSuccess(Long.MAX_VALUE, "no room"));
        for (int length = 1; length < unknown.getSerializedSize(); length++) {
            byte[] cut = Arrays.copyOf(behindUnknown, length);
            boolean sound;
            try {
                ExportMetricsServiceResponse.parseFrom(cut);
                sound = true;
            } catch (InvalidProtocolBufferException e) {
                sound = false;
            }
            assertThat(PartialSuccess.isResponse(cut)).as("cut after " + length).isEqualTo(sound);
        }
    }

    @Test
    void anOtlpResponseIsDistinguishedFromOtherBytes() {
        byte[] response = ExportMetricsServiceResponse.newBuilder()
                .setPartialSuccess(ExportMetricsPartialSuccess.newBuilder()
                        .setRejectedDataPoints(7)
                        .setErrorMessage("no room"))
                .build()
                .toByteArray();

        assertThat(PartialSuccess.isResponse(new byte[0])).isTrue();
        assertThat(PartialSuccess.isResponse(response)).isTrue();
        assertThat(PartialSuccess.isResponse(new byte[] {0x50, 0x01}))
                .as("a field of a later version")
                .isTrue();
        for (int length = 1; length < response.length; length++) {
            assertThat(PartialSuccess.isResponse(Arrays.copyOf(response, length)))
                    .as("cut after " + length)
                    .isFalse();
        }
        byte[] brokenInside = response.clone();
        brokenInside[brokenInside.length - 8] = 0x7F;
        assertThat(PartialSuccess.isResponse(brokenInside)).isFalse();
        assertThat(PartialSuccess.isResponse(new byte[] {0x08, 0x01}))
                .as("partial_success is a message")
                .isFalse();
        for (String text : List.of("<!DOCTYPE html>", "<html></html>", "OK", "{}", "not found")) {
            assertThat(PartialSuccess.isResponse(text.getBytes(StandardCharsets.US_ASCII)))
                    .as(text)
                    .isFalse();
        }
    }

    @Test
    void arbitraryBytesAreParsedSafely() {
        Random random = new Random(1);
        byte[] valid = ExportMetricsServiceResponse.newBuilder()
                .setPartialSuccess(ExportMetricsPartialSuccess.newBuilder()
                        .setRejectedDataPoints(-1)
                        .setErrorMessageBytes(ByteString.copyFromUtf8("message")))
                .build()
                .toByteArray();
        for (int i = 0; i < 200_000; i++) {
            byte[] bytes;
            if (i % 2 == 0) {
                bytes = new byte[random.nextInt(40)];
                random.nextBytes(bytes);
            } else {
                bytes = valid.clone();
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            assertThat(PartialSuccess.parse(bytes).rejectedPoints()).isNotNegative();
            assertThat(OtlpResponses.retryInfoNanos(Base64.getEncoder().encodeToString(bytes)))
                    .isGreaterThanOrEqualTo(-1);
            OtlpResponses.statusMessage(bytes);
        }
    }

    private static String details(com.google.protobuf.Message detail) {
        byte[] status = com.google.rpc.Status.newBuilder()
                .setCode(8)
                .setMessage("exhausted")
                .addDetails(com.google.protobuf.Any.pack(
                        com.google.rpc.ErrorInfo.newBuilder().setReason("first").build()))
                .addDetails(com.google.protobuf.Any.pack(detail))
                .build()
                .toByteArray();
        return Base64.getEncoder().withoutPadding().encodeToString(status);
    }
}
