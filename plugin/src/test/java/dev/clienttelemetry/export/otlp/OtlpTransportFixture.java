/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Provides a receiver built from the official stubs, and connections to it or to servers that misbehave. */
abstract class OtlpTransportFixture {
    private static final long EPOCH_NANOS = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());

    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final Map<String, String> SHORT_TIMEOUT = Map.of("otel.exporter.otlp.timeout", "2s");

    final List<ReceivedRequest> received = new CopyOnWriteArrayList<>();
    OtlpReceiver receiver;

    @BeforeEach
    void startReceiver() throws IOException {
        // A strict receiver would reject the padding.
        receiver = OtlpReceiver.builder().lenient().listener(received::add).start();
    }

    @AfterEach
    void stopReceiver() {
        receiver.close();
    }

    /** A push with one gauge named as given. */
    static byte[] push(String name, int padding) {
        return ExportMetricsServiceRequest.newBuilder()
                .addResourceMetrics(ResourceMetrics.newBuilder()
                        .setResource(Resource.newBuilder()
                                .addAttributes(KeyValue.newBuilder()
                                        .setKey("padding")
                                        .setValue(AnyValue.newBuilder().setStringValue("x".repeat(padding)))))
                        .addScopeMetrics(ScopeMetrics.newBuilder()
                                .addMetrics(Metric.newBuilder()
                                        .setName(name)
                                        .setGauge(Gauge.newBuilder()
                                                .addDataPoints(NumberDataPoint.newBuilder()
                                                        .setTimeUnixNano(EPOCH_NANOS)
                                                        .setAsInt(1))))))
                .build()
                .toByteArray();
    }

    record Bytes(List<byte[]> parts) implements MessageWriter {
        @Override
        public int getContentLength() {
            return parts.stream().mapToInt(part -> part.length).sum();
        }

        @Override
        public void writeMessage(OutputStream out) throws IOException {
            for (byte[] part : parts) {
                out.write(part);
            }
        }
    }

    /** Establishes a reusable connection, so that the rest of the test does not depend on how long connecting takes. */
    static void connect(OtlpExporter connection) {
        await().atMost(PATIENCE).until(() -> send(connection, payload()).outcome() == ExportResult.Outcome.ACCEPTED);
    }

    static MessageWriter payload() {
        return new Bytes(List.of(push("first", 10), push("second", 10)));
    }

    OtlpExporter open(OtlpProtocol protocol, Map<String, String> more) {
        String endpoint = protocol == OtlpProtocol.GRPC
                ? receiver.grpcEndpoint().toString()
                : receiver.httpEndpoint().toString();
        return openAt(protocol, endpoint, more);
    }

    static OtlpExporter openAt(OtlpProtocol protocol, String endpoint, Map<String, String> more) {
        Map<String, String> server = new HashMap<>(more);
        server.putIfAbsent("otel.exporter.otlp.protocol", protocol.configured());
        server.putIfAbsent("otel.exporter.otlp.endpoint", endpoint);
        // The timeout is long unless a test sets it, because the first request of a JVM or a TLS handshake can be slow.
        server.putIfAbsent("otel.exporter.otlp.timeout", "60s");
        return OtlpExporter.open(OtelProperties.of(server, Map.of(), Map.of()));
    }

    static ExportResult send(OtlpExporter connection, MessageWriter payload) {
        CompletableFuture<ExportResult> answer = new CompletableFuture<>();
        connection.transport().send(payload, false, answer::complete);
        return answer.orTimeout(90, TimeUnit.SECONDS).join();
    }

    ExportResult sendOnce(OtlpProtocol protocol, Map<String, String> more) {
        try (OtlpExporter connection = open(protocol, more)) {
            return send(connection, payload());
        }
    }

    static ExportResult sendTo(OtlpProtocol protocol, String endpoint, Map<String, String> more) {
        try (OtlpExporter connection = openAt(protocol, endpoint, more)) {
            return send(connection, payload());
        }
    }

    static RawServer hungServer() throws IOException {
        byte[] muchMayBeSent = {
            0, 0, 6, 4, 0, 0, 0, 0, 0, 0, 4, 0x7f, -1, -1, -1, 0, 0, 4, 8, 0, 0, 0, 0, 0, 0x7f, -2, 0, 0
        };
        return new RawServer(socket -> {
            socket.getOutputStream().write(muchMayBeSent);
            Thread.currentThread().join();
        });
    }
}
