/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.message.KnownSecrets;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.export.ExportResult;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import okhttp3.Headers;
import okio.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the responses of OTLP endpoints according to the OTLP specification ("Failures", "Retryable Response
 * Codes", "OTLP/gRPC Throttling", "OTLP/HTTP Throttling").
 */
final class OtlpResponses {
    private static final String RETRY_INFO = "/google.rpc.RetryInfo";

    /**
     * gRPC uses the same status code for quotas and for oversized messages, so only the error text tells them apart.
     */
    private static final Pattern MESSAGE_TOO_LARGE =
            Pattern.compile("larger than|too large|exceeds (the )?max[a-z ]* size", Pattern.CASE_INSENSITIVE);

    /** Envoy reports HTTP 413 as UNKNOWN with this text. Backends use UNKNOWN for any error, so it must match exactly. */
    private static final String ENVOY_TOO_LARGE = "Payload Too Large";

    private static final int OK = 0;
    private static final int CANCELLED = 1;
    private static final int UNKNOWN = 2;
    private static final int INVALID_ARGUMENT = 3;
    private static final int DEADLINE_EXCEEDED = 4;
    private static final int NOT_FOUND = 5;
    private static final int PERMISSION_DENIED = 7;
    private static final int RESOURCE_EXHAUSTED = 8;
    private static final int ABORTED = 10;
    private static final int OUT_OF_RANGE = 11;
    private static final int UNIMPLEMENTED = 12;
    private static final int UNAVAILABLE = 14;
    private static final int DATA_LOSS = 15;
    private static final int UNAUTHENTICATED = 16;
    private static final String[] GRPC_NAMES = {
        "OK",
        "CANCELLED",
        "UNKNOWN",
        "INVALID_ARGUMENT",
        "DEADLINE_EXCEEDED",
        "NOT_FOUND",
        "ALREADY_EXISTS",
        "PERMISSION_DENIED",
        "RESOURCE_EXHAUSTED",
        "FAILED_PRECONDITION",
        "ABORTED",
        "OUT_OF_RANGE",
        "UNIMPLEMENTED",
        "INTERNAL",
        "UNAVAILABLE",
        "DATA_LOSS",
        "UNAUTHENTICATED"
    };

    static final String CHECK_CREDENTIALS =
            "; check the credentials in otel.exporter.otlp.headers or " + HeadersFile.KEY;
    static final String CHECK_ADDRESS =
            "; check host, port and path in otel.exporter.otlp.endpoint, and otel.exporter.otlp.protocol";
    static final String ENABLE_ALPN = "; gRPC needs HTTP/2, which the endpoint did not offer in the TLS handshake;"
            + " enable ALPN with h2 on the endpoint or its load balancer, or use OTLP over HTTP";

    private static final String CHECK_BACKEND = "; see the backend's log";
    private static final String CHECK_COMPRESSION =
            ". If the endpoint does not support gzip, set otel.exporter.otlp.compression=none";

    private OtlpResponses() {}

    /**
     * Returns the result for an HTTP status that is not a success.
     *
     * @param status the HTTP status
     * @param retryAfter the Retry-After header
     * @param message the endpoint's message, in one line
     * @param now the wall clock, for a Retry-After that is a date
     */
    static ExportResult http(int status, @Nullable String retryAfter, String message, Instant now) {
        String summary = "HTTP " + status + (message.isEmpty() ? "" : ": " + message);
        ExportResult.Outcome outcome;
        String remedy = "";
        long retryAfterNanos = ExportResult.NO_RETRY_AFTER;
        switch (status) {
            case 429, 502, 503, 504 -> {
                outcome = ExportResult.Outcome.RETRY;
                retryAfterNanos = retryAfterNanos(retryAfter, now);
            }
            case 400, 422 -> outcome = ExportResult.Outcome.CONTENT_REJECTED;
            case 413 -> outcome = ExportResult.Outcome.TOO_LARGE;
            case 401, 403, 407 -> {
                outcome = ExportResult.Outcome.ENDPOINT_REJECTS;
                remedy = CHECK_CREDENTIALS;
            }
            default -> {
                outcome = ExportResult.Outcome.ENDPOINT_REJECTS;
                remedy = status < 500 ? CHECK_ADDRESS : CHECK_BACKEND;
            }
        }
        return new ExportResult(
                outcome, Integer.toString(status), summary + remedy + askedToWait(retryAfterNanos), retryAfterNanos, 0);
    }

    static boolean hasGrpcStatus(Headers headersOrTrailers) {
        return !grpcStatus(headersOrTrailers).isEmpty();
    }

    static boolean hasGrpcError(Headers headersOrTrailers) {
        return hasGrpcStatus(headersOrTrailers) && grpcCode(headersOrTrailers) != OK;
    }

    /**
     * Returns the result for the gRPC error in a response's headers or trailers.
     *
     * @param gzip whether the request was compressed
     */
    static ExportResult grpcError(Headers headersOrTrailers, boolean gzip, KnownSecrets secrets) {
        int code = grpcCode(headersOrTrailers);
        ExportResult result = grpc(
                code,
                secrets.hidden(grpcMessage(headersOrTrailers.get("grpc-message"))),
                headersOrTrailers.get("grpc-status-details-bin"));
        return gzip && code == UNIMPLEMENTED ? result.withDetail(result.detail() + CHECK_COMPRESSION) : result;
    }

    private static int grpcCode(Headers headersOrTrailers) {
        try {
            return Integer.parseInt(grpcStatus(headersOrTrailers));
        } catch (NumberFormatException e) {
            return UNKNOWN;
        }
    }

    private static String grpcStatus(Headers headersOrTrailers) {
        return Objects.requireNonNullElse(headersOrTrailers.get("grpc-status"), "")
                .strip();
    }

    /**
     * Returns the result for a gRPC status other than OK.
     *
     * @param code the status code
     * @param message {@code grpc-message}, decoded, in one line
     * @param details {@code grpc-status-details-bin}
     */
    static ExportResult grpc(int code, String message, @Nullable String details) {
        String name = code >= 0 && code < GRPC_NAMES.length ? GRPC_NAMES[code] : "code " + code;
        String summary = "gRPC " + name + (message.isEmpty() ? "" : ": " + message);
        if (code == UNKNOWN && message.equalsIgnoreCase(ENVOY_TOO_LARGE)) {
            return ExportResult.of(ExportResult.Outcome.TOO_LARGE, name, summary);
        }
        ExportResult.Outcome outcome;
        String remedy = "";
        long retryAfterNanos = ExportResult.NO_RETRY_AFTER;
        switch (code) {
            case CANCELLED, DEADLINE_EXCEEDED, ABORTED, OUT_OF_RANGE, UNAVAILABLE, DATA_LOSS -> {
                outcome = ExportResult.Outcome.RETRY;
                retryAfterNanos = retryInfoNanos(details);
            }
            case RESOURCE_EXHAUSTED -> {
                retryAfterNanos = retryInfoNanos(details);
                // Without RetryInfo, OTLP recommends dropping the data, but the same rate limit over HTTP (429) is
                // retried.
                boolean tooLarge = retryAfterNanos == ExportResult.NO_RETRY_AFTER
                        && MESSAGE_TOO_LARGE.matcher(message).find();
                outcome = tooLarge ? ExportResult.Outcome.TOO_LARGE : ExportResult.Outcome.RETRY;
            }
            case INVALID_ARGUMENT -> outcome = ExportResult.Outcome.CONTENT_REJECTED;
            case PERMISSION_DENIED, UNAUTHENTICATED -> {
                outcome = ExportResult.Outcome.ENDPOINT_REJECTS;
                remedy = CHECK_CREDENTIALS;
            }
            case NOT_FOUND -> {
                outcome = ExportResult.Outcome.ENDPOINT_REJECTS;
                remedy = CHECK_ADDRESS;
            }
            case UNIMPLEMENTED -> {
                outcome = ExportResult.Outcome.ENDPOINT_REJECTS;
                remedy = CHECK_ADDRESS + ". A Collector also needs a metrics pipeline with this receiver";
            }
            default -> {
                outcome = ExportResult.Outcome.ENDPOINT_REJECTS;
                remedy = CHECK_BACKEND;
            }
        }
        return new ExportResult(outcome, name, summary + remedy + askedToWait(retryAfterNanos), retryAfterNanos, 0);
    }

    /** Describes how long the endpoint asked the plugin to wait, and how long the plugin will actually wait. */
    private static String askedToWait(long retryAfterNanos) {
        if (retryAfterNanos <= 0) {
            return "";
        }
        long second = TimeUnit.SECONDS.toNanos(1);
        String asked = "; it asks to wait "
                + (retryAfterNanos < second
                        ? TimeUnit.NANOSECONDS.toMillis(retryAfterNanos) + " ms"
                        : retryAfterNanos / second + (retryAfterNanos % second == 0 ? 0 : 1) + " s");
        return retryAfterNanos <= ExportResult.MAX_RETRY_AFTER_NANOS
                ? asked
                : asked + ", but the plugin waits at most " + ExportResult.MAX_RETRY_AFTER_NANOS / second + " s";
    }

    /** Returns the message of a {@code google.rpc.Status} (field 2), in one line. */
    static String statusMessage(byte[] status) {
        ProtoFields fields = new ProtoFields(status);
        String message = "";
        while (fields.next()) {
            if (fields.field() == 2) {
                message = fields.text();
            }
        }
        return Quoted.line(message);
    }

    /** Decodes {@code grpc-message}: percent-encoded UTF-8. Malformed escapes stay unchanged. */
    static String grpcMessage(@Nullable String encoded) {
        if (encoded == null) {
            return "";
        }
        byte[] in = encoded.getBytes(StandardCharsets.UTF_8);
        byte[] out = new byte[in.length];
        int length = 0;
        for (int i = 0; i < in.length; i++) {
            if (in[i] == '%' && i + 2 < in.length) {
                int high = Character.digit(in[i + 1], 16);
                int low = Character.digit(in[i + 2], 16);
                if (high >= 0 && low >= 0) {
                    out[length++] = (byte) (high << 4 | low);
                    i += 2;
                    continue;
                }
            }
            out[length++] = in[i];
        }
        return Quoted.line(new String(out, 0, length, StandardCharsets.UTF_8));
    }

    /** Parses Retry-After (RFC 9110, 10.2.3), which is a number of seconds or a date. Returns -1 if it is neither. */
    static long retryAfterNanos(@Nullable String value, Instant now) {
        if (value == null) {
            return ExportResult.NO_RETRY_AFTER;
        }
        String text = value.strip();
        try {
            if (!text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9')) {
                return text.length() > 9 ? Long.MAX_VALUE : TimeUnit.SECONDS.toNanos(Long.parseLong(text));
            }
            Instant date = ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant();
            return Math.max(0, Duration.between(now, date).toNanos());
        } catch (DateTimeException e) {
            return ExportResult.NO_RETRY_AFTER;
        } catch (ArithmeticException e) {
            return Long.MAX_VALUE;
        }
    }

    /**
     * Returns {@code RetryInfo.retry_delay} from a Base64-encoded {@code google.rpc.Status}, or -1 if there is none.
     * The status' details (field 3) are {@code Any} messages with a type_url (1) and a value (2). In that value, the
     * delay (1) is a {@code Duration} with seconds (1) and nanos (2).
     */
    static long retryInfoNanos(@Nullable String details) {
        // The backend is not trusted, and malformed input can make the JDK's decoder write past its array
        // (CVE-2026-114938).
        ByteString decoded = details == null ? null : ByteString.decodeBase64(details.strip());
        if (decoded == null) {
            return ExportResult.NO_RETRY_AFTER;
        }
        long delay = ExportResult.NO_RETRY_AFTER;
        ProtoFields status = new ProtoFields(decoded.toByteArray());
        while (status.next()) {
            if (status.field() == 3 && status.hasContent()) {
                delay = Math.max(delay, retryDelayNanos(status.content()));
            }
        }
        return delay;
    }

    private static long retryDelayNanos(byte[] detail) {
        String type = "";
        byte[] value = new byte[0];
        ProtoFields any = new ProtoFields(detail);
        while (any.next()) {
            if (any.field() == 1) {
                type = any.text();
            } else if (any.field() == 2) {
                value = any.content();
            }
        }
        if (!type.endsWith(RETRY_INFO)) {
            return ExportResult.NO_RETRY_AFTER;
        }
        long delay = 0;
        ProtoFields retryInfo = new ProtoFields(value);
        while (retryInfo.next()) {
            if (retryInfo.field() == 1) {
                ProtoFields duration = new ProtoFields(retryInfo.content());
                while (duration.next()) {
                    if (duration.field() == 1) {
                        delay += TimeUnit.SECONDS.toNanos(Math.max(0, duration.number()));
                    } else if (duration.field() == 2) {
                        delay += Math.max(0, Math.min(999_999_999, duration.number()));
                    }
                }
            }
        }
        return delay < 0 ? Long.MAX_VALUE : delay;
    }
}
