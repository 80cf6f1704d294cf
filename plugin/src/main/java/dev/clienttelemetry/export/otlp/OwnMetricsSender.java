/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.export.Answer;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.GrpcResponse;
import io.opentelemetry.sdk.common.export.GrpcSender;
import io.opentelemetry.sdk.common.export.GrpcStatusCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Sends the plugin's own metrics for OpenTelemetry's exporter. Does not retry: they are cumulative, so the next request
 * makes up for a lost one.
 */
abstract class OwnMetricsSender {
    private final OtlpTransport transport;
    private final RateLimitedLog limitedLog;

    OwnMetricsSender(OtlpTransport transport, RateLimitedLog limitedLog) {
        this.transport = transport;
        this.limitedLog = limitedLog;
    }

    final void send(MessageWriter message, Runnable onAccepted, Consumer<Throwable> onError) {
        send(message, true, onAccepted, onError);
    }

    private void send(MessageWriter message, boolean again, Runnable onAccepted, Consumer<Throwable> onError) {
        transport.send(message, true, answer -> {
            IOException failure = new IOException(answer.detail());
            switch (answer.outcome()) {
                case ACCEPTED -> {
                    logRejected(answer);
                    onAccepted.run();
                }
                case STALE_CONNECTION -> {
                    if (again) {
                        send(message, false, onAccepted, onError);
                    } else {
                        onError.accept(failure);
                    }
                }
                case CONTENT_REFUSED, TOO_LARGE, RECORD_TOO_LARGE -> {
                    limitedLog.warn("own", "The backend refused the plugin's own metrics: " + answer.detail());
                    onError.accept(failure);
                }
                case RETRY, TIMEOUT, ENDPOINT_REFUSES, CANCELLED -> onError.accept(failure);
            }
        });
    }

    private void logRejected(Answer answer) {
        if (answer.rejectedPoints() > 0) {
            limitedLog.warn(
                    "own-partial",
                    "The backend rejected " + answer.rejectedPoints() + " data points of the plugin's own metrics: "
                            + (answer.detail().isEmpty() ? "it did not say why" : answer.detail()));
        } else if (!answer.detail().isEmpty()) {
            limitedLog.warn(
                    "own-warning", "The backend accepted the plugin's own metrics with a warning: " + answer.detail());
        }
    }

    /** Frees threads and sockets. */
    public final CompletableResultCode shutdown() {
        transport.close();
        return CompletableResultCode.ofSuccess();
    }

    static final class Http extends OwnMetricsSender implements HttpSender {
        Http(OtlpTransport transport, RateLimitedLog limitedLog) {
            super(transport, limitedLog);
        }

        @Override
        public void send(MessageWriter message, Consumer<HttpResponse> onResponse, Consumer<Throwable> onError) {
            send(message, () -> onResponse.accept(new Accepted()), onError);
        }

        private record Accepted() implements HttpResponse {
            @Override
            public int getStatusCode() {
                return 200;
            }

            @Override
            public String getStatusMessage() {
                return "OK";
            }

            @Override
            public byte[] getResponseBody() {
                return new byte[0];
            }
        }
    }

    static final class Grpc extends OwnMetricsSender implements GrpcSender {
        Grpc(OtlpTransport transport, RateLimitedLog limitedLog) {
            super(transport, limitedLog);
        }

        @Override
        public void send(MessageWriter message, Consumer<GrpcResponse> onResponse, Consumer<Throwable> onError) {
            send(message, () -> onResponse.accept(new Accepted()), onError);
        }

        private record Accepted() implements GrpcResponse {
            @Override
            public GrpcStatusCode getStatusCode() {
                return GrpcStatusCode.OK;
            }

            @Override
            public String getStatusDescription() {
                return null;
            }

            @Override
            public byte[] getResponseMessage() {
                return new byte[0];
            }
        }
    }
}
