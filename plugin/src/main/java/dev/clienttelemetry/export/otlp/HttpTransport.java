/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.message.KnownSecrets;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Reachability;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;

/** Sends OTLP over HTTP with protobuf bodies. */
final class HttpTransport extends OtlpTransport {
    private static final MediaType PROTOBUF = MediaType.get("application/x-protobuf");

    private static final int MAX_ACKNOWLEDGEMENT_BYTES = 64;

    /** Limits the warnings about a backend whose text changes with each response, for example because it has an id. */
    private static final int MAX_QUOTED_TEXTS = 5;

    /** Matches text without markup. Bytes that are not UTF-8 have been decoded as U+FFFD. */
    private static final Pattern PLAIN_TEXT = Pattern.compile("(?:[^<\\p{Cc}\\uFFFD]|\\s)+");

    /** Matches a character that does not occur in text, with or without markup. */
    private static final Pattern BINARY = Pattern.compile("[\\p{Cc}\\uFFFD&&\\S]");

    private final Clock clock;
    private final Set<String> quotedTexts = ConcurrentHashMap.newKeySet();

    HttpTransport(OtlpSettings settings, Reachability reachability, OtlpConnections connections, Clock clock) {
        super(settings, reachability, connections);
        this.clock = clock;
    }

    @Override
    void prepare(Request.Builder request) {
        // Without this header, OkHttp decompresses the response itself, and buffers a gzip header of any length.
        request.header("accept-encoding", "gzip");
        if (settings().gzip()) {
            request.header("content-encoding", "gzip");
        }
    }

    @Override
    RequestBody body(MessageWriter message) {
        return new RequestBody() {
            @Override
            public MediaType contentType() {
                return PROTOBUF;
            }

            @Override
            public long contentLength() {
                return message.getContentLength();
            }

            /** Keeps OkHttp from retrying by itself after a 408, or a 503 with Retry-After: 0. */
            @Override
            public boolean isOneShot() {
                return true;
            }

            @Override
            public void writeTo(BufferedSink sink) throws IOException {
                message.writeMessage(sink.outputStream());
            }
        };
    }

    @Override
    ExportResult interpret(Response response, KnownSecrets secrets) throws IOException {
        if (response.isSuccessful()) {
            ResponseMessage message = ResponseMessage.ofHttp(response, secrets);
            // The trailers follow the body, which may be endless if it is unreadable.
            Headers trailers = message.isReadable() ? response.trailers() : Headers.EMPTY;
            return OtlpResponses.hasGrpcError(trailers)
                    ? OtlpResponses.grpcError(trailers, settings().gzip(), secrets)
                    : success(response, message, secrets);
        }
        if (response.isRedirect()) {
            HttpUrl target = settings().url().resolve(response.header("location", ""));
            return ExportResult.of(
                    ExportResult.Outcome.ENDPOINT_REJECTS,
                    Integer.toString(response.code()),
                    "HTTP " + response.code() + ": redirected to "
                            + (target == null
                                    ? "an invalid URL" + OtlpResponses.CHECK_ADDRESS
                                    : redirect(target, secrets)));
        }
        return OtlpResponses.http(
                response.code(),
                response.header("retry-after"),
                secrets.hidden(errorMessage(response, secrets)),
                clock.instant());
    }

    /** Describes the target of a redirect, and recommends it only if it looks like an OTLP endpoint that has moved. */
    private String redirect(HttpUrl target, KnownSecrets secrets) {
        HttpUrl url = settings().url();
        String shown = shown(target, secrets);
        boolean newQuery = target.query() != null && !target.query().equals(url.query());
        if (newQuery || target.equals(url) || !target.encodedPath().endsWith(OtlpSettings.HTTP_PATH)) {
            return shown + ", perhaps a login page" + OtlpResponses.CHECK_CREDENTIALS + OtlpResponses.CHECK_ADDRESS;
        }
        return shown + "; if you trust that address, set otel.exporter.otlp.endpoint="
                + shown(endpointFor(target), secrets) + " (keep any credentials and query of the old value)";
    }

    /** Returns the value, without a query, that the endpoint's key needs to reach a URL that ends with OTLP's path. */
    private HttpUrl endpointFor(HttpUrl target) {
        HttpUrl.Builder endpoint = target.newBuilder().query(null);
        if (!settings().properties().hasMetricsKey("endpoint")) {
            // The general key takes a base URL, to which OTLP's path is appended.
            String path = target.encodedPath();
            String basePath = path.substring(0, path.length() - OtlpSettings.HTTP_PATH.length());
            endpoint.encodedPath(basePath.isEmpty() ? "/" : basePath);
        }
        return endpoint.build();
    }

    private static String shown(HttpUrl url, KnownSecrets secrets) {
        return secrets.hidden(Quoted.line(OtlpSettings.shown(url)));
    }

    /**
     * Interprets a response with a 2xx status. It counts as a success only if the body is an OTLP response or a short
     * text such as {@code OK}, because login pages and proxies also return 200. An empty body of any type is a valid
     * response, and so is a JSON object. If the body cannot be read, its content type decides.
     */
    private ExportResult success(Response response, ResponseMessage message, KnownSecrets secrets) {
        String type = contentType(response);
        boolean json = type.startsWith("application/json");
        boolean mayBeProtobuf = type.isEmpty() || isProtobuf(response);
        if (!message.isReadable()) {
            return json || mayBeProtobuf ? message.acceptedWithWarning() : notOtlp(response, secrets);
        }
        byte[] body = message.bytes();
        if (body.length == 0) {
            return ExportResult.accepted(0, "");
        }
        if (json) {
            PartialSuccess partial = JsonPartialSuccess.parse(body);
            if (partial != null) {
                return partial.answer(secrets);
            }
        } else if (mayBeProtobuf && PartialSuccess.isResponse(body)) {
            return PartialSuccess.parse(body).answer(secrets);
        }
        String text = new String(body, StandardCharsets.UTF_8);
        if (body.length <= MAX_ACKNOWLEDGEMENT_BYTES && PLAIN_TEXT.matcher(text).matches()) {
            return acknowledged(response, secrets.hidden(text));
        }
        return isProtobuf(response) && BINARY.matcher(text).find()
                ? ResponseMessage.CORRUPT.acceptedWithWarning()
                : notOtlp(response, secrets);
    }

    private static ExportResult notOtlp(Response response, KnownSecrets secrets) {
        String type = secrets.hidden(Quoted.line(response.header("content-type")));
        return ExportResult.of(
                ExportResult.Outcome.ENDPOINT_REJECTS,
                ExportResult.INVALID_RESPONSE,
                "HTTP " + response.code() + " with "
                        + (type.isEmpty() ? "no content type" : type)
                        + " and a body that is not an OTLP response" + OtlpResponses.CHECK_ADDRESS);
    }

    /** Returns a success, with a warning about a new text, because it may be an error or the answer of a health check. */
    private ExportResult acknowledged(Response response, String text) {
        return ExportResult.accepted(
                0,
                quotedTexts.size() >= MAX_QUOTED_TEXTS || !quotedTexts.add(text)
                        ? ""
                        : "HTTP " + response.code() + " with the text '" + Quoted.line(text)
                                + "', which is not an OTLP response. Such requests count as delivered, and this is"
                                + " logged only once. If the data is missing in the backend, check host, port and"
                                + " path in otel.exporter.otlp.endpoint");
    }

    private static String errorMessage(Response response, KnownSecrets secrets) {
        byte[] body;
        try {
            body = ResponseMessage.ofHttp(response, secrets).bytes();
        } catch (IOException e) {
            // The status code is enough, even without the error message.
            return "";
        }
        return isProtobuf(response)
                ? OtlpResponses.statusMessage(body)
                : Quoted.line(new String(body, StandardCharsets.UTF_8));
    }

    private static boolean isProtobuf(Response response) {
        return contentType(response).startsWith("application/x-protobuf");
    }

    /** Returns the content type in lower case, or an empty string. */
    private static String contentType(Response response) {
        String type = response.header("content-type");
        return type == null ? "" : type.toLowerCase(Locale.ROOT).strip();
    }
}
