/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import okhttp3.Dns;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;

/** Checks that an exception from a logger, a payload or a callback only fails its own request. */
@Timeout(180)
class TransportFailureTest {
    private final List<ReceivedRequest> received = new CopyOnWriteArrayList<>();
    private OtlpReceiver receiver;

    @BeforeEach
    void startReceiver() throws Exception {
        receiver = OtlpReceiver.start(received::add);
    }

    @AfterEach
    void stopReceiver() {
        receiver.close();
    }

    private static Logger logThatThrows() {
        return (Logger) Proxy.newProxyInstance(
                Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                    throw new IllegalStateException("no log");
                });
    }

    private OtlpTransport transport(OtlpProtocol protocol, Reachability reachability) {
        boolean grpc = protocol == OtlpProtocol.GRPC;
        Map<String, String> settings = Map.of(
                "otel.exporter.otlp.protocol", protocol.configured(),
                "otel.exporter.otlp.endpoint", String.valueOf(grpc ? receiver.grpcEndpoint() : receiver.httpEndpoint()),
                "otel.exporter.otlp.timeout", "2m");
        return OtlpTransport.create(
                OtlpSettings.parse(OtelProperties.of(settings, Map.of(), Map.of())),
                reachability,
                Dns.SYSTEM,
                System::nanoTime);
    }

    private static ExportResult send(OtlpTransport transport, MessageWriter payload) {
        CompletableFuture<ExportResult> answer = new CompletableFuture<>();
        transport.send(payload, false, answer::complete);
        return answer.orTimeout(150, TimeUnit.SECONDS).join();
    }

    private static MessageWriter empty() {
        return payload(new byte[0], null);
    }

    private static MessageWriter payload(byte[] bytes, Error failure) {
        return new MessageWriter() {
            @Override
            public int getContentLength() {
                return bytes.length;
            }

            @Override
            public void writeMessage(OutputStream out) throws java.io.IOException {
                if (failure != null) {
                    throw failure;
                }
                out.write(bytes);
            }
        };
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void theResultIsDeliveredEvenIfLoggingTheEndpointStateThrows(OtlpProtocol protocol) {
        Reachability reachability = new Reachability("endpoint", logThatThrows(), System::nanoTime);
        OtlpTransport transport = transport(protocol, reachability);
        try {
            assertThat(send(transport, empty()).outcome()).isEqualTo(ExportResult.Outcome.ACCEPTED);
            assertThat(received).hasSize(1);

            receiver.close();
            ExportResult failed = send(transport, empty());
            assertThat(failed.outcome()).isNotEqualTo(ExportResult.Outcome.ACCEPTED);
            assertThat(failed.detail()).doesNotContain("no log");
        } finally {
            transport.close();
        }
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void aPayloadThatThrowsFailsOnlyItsRequest(OtlpProtocol protocol) {
        Reachability reachability =
                new Reachability("endpoint", org.slf4j.LoggerFactory.getLogger("test"), System::nanoTime);
        OtlpTransport transport = transport(protocol, reachability);
        try {
            ExportResult failed = send(transport, payload(new byte[10], new StackOverflowError("too deep")));
            assertThat(failed.outcome()).isEqualTo(ExportResult.Outcome.RETRY);
            assertThat(failed.errorType()).isEqualTo("java.lang.StackOverflowError");
            assertThat(send(transport, empty()).outcome()).isEqualTo(ExportResult.Outcome.ACCEPTED);
        } finally {
            transport.close();
        }
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void aFailingCallbackKillsNoThread(OtlpProtocol protocol) {
        Reachability reachability =
                new Reachability("endpoint", org.slf4j.LoggerFactory.getLogger("test"), System::nanoTime);
        OtlpTransport transport = transport(protocol, reachability);
        CompletableFuture<Thread> told = new CompletableFuture<>();
        CompletableFuture<Throwable> diedOf = new CompletableFuture<>();
        try {
            transport.send(empty(), false, answer -> {
                Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> diedOf.complete(failure));
                told.complete(Thread.currentThread());
                throw new IllegalStateException("no log");
            });
            Thread thread = told.orTimeout(60, TimeUnit.SECONDS).join();
            assertThat(send(transport, empty()).outcome()).isEqualTo(ExportResult.Outcome.ACCEPTED);

            transport.close();
            thread.join(TimeUnit.SECONDS.toMillis(60));

            assertThat(thread.isAlive()).isFalse();
            assertThat(diedOf).isNotDone();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            transport.close();
        }
    }
}
