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
import java.time.Clock;
import okhttp3.Headers;
import okhttp3.MediaType;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;

/**
 * Sends OTLP over gRPC, with one unary call for each request, framed as the "gRPC over HTTP2" specification requires.
 */
final class GrpcTransport extends OtlpTransport {
    /** Each message begins with a compression flag and a length of four bytes. */
    static final int FRAME_HEADER_BYTES = 5;

    private static final MediaType GRPC = MediaType.get("application/grpc");
    private static final String METHOD = "/opentelemetry.proto.collector.metrics.v1.MetricsService/Export";

    private final Clock clock;

    GrpcTransport(OtlpSettings settings, Reachability reachability, OtlpConnections connections, Clock clock) {
        super(settings, reachability, connections);
        this.clock = clock;
    }

    @Override
    void prepare(Request.Builder request) {
        request.url(settings().url().newBuilder().encodedPath(METHOD).build())
                .header("te", "trailers")
                // With a shorter deadline, the server's cancellation would race with the read timeout.
                .header("grpc-timeout", settings().callTimeout().toMillis() + "m")
                // Without this header, OkHttp offers gzip for the whole body, whereas gRPC compresses individual
                // messages.
                .header("accept-encoding", "identity");
        if (settings().gzip()) {
            request.header("grpc-encoding", "gzip");
        }
    }

    @Override
    RequestBody body(MessageWriter message) {
        return new RequestBody() {
            @Override
            public MediaType contentType() {
                return GRPC;
            }

            @Override
            public long contentLength() {
                return (long) FRAME_HEADER_BYTES + message.getContentLength();
            }

            @Override
            public boolean isOneShot() {
                return true;
            }

            @Override
            public void writeTo(BufferedSink sink) throws IOException {
                sink.writeByte(settings().gzip() ? 1 : 0).writeInt(message.getContentLength());
                message.writeMessage(sink.outputStream());
            }
        };
    }

    @Override
    ExportResult interpret(Response response, KnownSecrets secrets) throws IOException {
        if (!response.isSuccessful()) {
            return notGrpc(response);
        }
        ResponseMessage message = ResponseMessage.ofGrpc(response, secrets);
        // This skips the rest of the body.
        Headers trailers = response.trailers();
        if (OtlpResponses.hasGrpcError(trailers)) {
            return OtlpResponses.grpcError(trailers, settings().gzip(), secrets);
        }
        if (response.code() != 200) {
            return notGrpc(response);
        }
        // A response without a message may carry its status in the headers ("Trailers-Only").
        if (!OtlpResponses.hasGrpcStatus(trailers) && !OtlpResponses.hasGrpcStatus(response.headers())) {
            return isGrpc(response)
                    ? ExportResult.of(ExportResult.Outcome.RETRY, "UNKNOWN", "the response has no grpc-status")
                    : ExportResult.of(
                            ExportResult.Outcome.ENDPOINT_REJECTS,
                            "UNKNOWN",
                            "the endpoint answered in " + response.protocol() + " with content type "
                                    + secrets.hidden(Quoted.line(response.header("content-type")))
                                    + ", not in gRPC. If it speaks "
                                    + OtlpProtocol.HTTP_PROTOBUF.description()
                                    + ", set otel.exporter.otlp.protocol=http/protobuf"
                                    + (settings().properties().hasMetricsKey("endpoint")
                                            ? " and add /v1/metrics to otel.exporter.otlp.metrics.endpoint"
                                            : ""));
        }
        if (!message.isReadable()) {
            return message.acceptedWithWarning();
        }
        return PartialSuccess.isResponse(message.bytes())
                ? PartialSuccess.parse(message.bytes()).answer(secrets)
                : ResponseMessage.CORRUPT.acceptedWithWarning();
    }

    private ExportResult notGrpc(Response response) {
        ExportResult answer = OtlpResponses.http(response.code(), response.header("retry-after"), "", clock.instant());
        if (response.protocol() == Protocol.HTTP_1_1 || response.protocol() == Protocol.HTTP_1_0) {
            answer = answer.withDetail(answer.detail() + OtlpResponses.ENABLE_ALPN);
        }
        if (answer.outcome() == ExportResult.Outcome.CONTENT_REJECTED) {
            // An endpoint that speaks gRPC would have responded with a gRPC status.
            return answer.withOutcome(
                    ExportResult.Outcome.ENDPOINT_REJECTS,
                    "; does the endpoint speak " + OtlpProtocol.GRPC.description() + "?");
        }
        return answer;
    }

    private static boolean isGrpc(Response response) {
        String type = response.header("content-type", "");
        return type != null && type.startsWith("application/grpc");
    }
}
