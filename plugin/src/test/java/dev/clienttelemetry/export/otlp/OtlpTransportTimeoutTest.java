/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.core.message.KnownSecrets;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.testing.receiver.Answer.Stall;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import okhttp3.Dns;
import okhttp3.OkHttpClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/**
 * Requests to endpoints that hang, stall or go silent. The tests are concurrent, because they mostly wait. The class is
 * not, because other classes check the log.
 */
@Timeout(180)
@Tag("extended")
class OtlpTransportTimeoutTest extends OtlpTransportFixture {
    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    @Execution(ExecutionMode.CONCURRENT)
    void aRequestWithoutAResponseTimesOut(OtlpProtocol protocol) {
        try (OtlpExporter connection = open(protocol, SHORT_TIMEOUT)) {
            connect(connection);
            receiver.answerWith(request -> new Stall(false));

            ExportResult answer = send(connection, payload());

            assertThat(answer.outcome()).as(answer.detail()).isEqualTo(ExportResult.Outcome.TIMEOUT);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 10_000, 3_600_000})
    void noTimeoutOfTheHttpClientExpiresBeforeTheConfiguredOne(int timeoutMs) throws Exception {
        OtlpSettings settings = OtlpSettings.parse(
                OtelProperties.of(Map.of("otel.exporter.otlp.timeout", timeoutMs + "ms"), Map.of(), Map.of()));
        Reachability reachability = new Reachability("endpoint", NOPLogger.NOP_LOGGER, () -> 0);

        OkHttpClient client = new OtlpConnections(settings, reachability, Dns.SYSTEM, () -> 0).acquire();

        assertThat(client.readTimeoutMillis()).isEqualTo(timeoutMs);
        assertThat(client.writeTimeoutMillis()).isEqualTo(timeoutMs);
        assertThat(client.callTimeoutMillis()).isBetween(timeoutMs + 1, timeoutMs + 1_000);
        assertThat(client.connectTimeoutMillis()).isEqualTo(Math.min(timeoutMs, 10_000));
        assertThat(new CallTrace(new OtlpSocketFactory(settings.timeout()))
                        .failed(new SocketTimeoutException(), settings, KnownSecrets.NONE)
                        .detail())
                .isEqualTo("no connection within " + client.connectTimeoutMillis() + " ms");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aStalledResponseBodyTimesOut() {
        try (OtlpExporter connection = open(OtlpProtocol.HTTP_PROTOBUF, SHORT_TIMEOUT)) {
            connect(connection);
            receiver.answerWith(request -> new Stall(true));

            assertThat(send(connection, payload()))
                    .isEqualTo(ExportResult.of(
                            ExportResult.Outcome.TIMEOUT, "timeout", "the response was incomplete within 2000 ms"));
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aTricklingResponseBodyTimesOut() throws IOException {
        CountDownLatch over = new CountDownLatch(1);
        try (RawServer dripping = new RawServer(socket -> {
            RawServer.readRequest(socket.getInputStream());
            OutputStream out = socket.getOutputStream();
            out.write("HTTP/1.1 200 OK\r\nContent-Length: 1000000\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            do {
                out.write('x');
            } while (!over.await(50, TimeUnit.MILLISECONDS));
        })) {
            try (OtlpExporter connection =
                    openAt(OtlpProtocol.HTTP_PROTOBUF, dripping.endpoint().toString(), SHORT_TIMEOUT)) {
                assertThat(send(connection, payload()).outcome()).isEqualTo(ExportResult.Outcome.TIMEOUT);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    @Execution(ExecutionMode.CONCURRENT)
    void aRequestThatTheServerNeverReadsTimesOut(OtlpProtocol protocol) throws IOException {
        try (RawServer deaf = new RawServer(socket -> Thread.currentThread().join())) {
            try (OtlpExporter connection = openAt(protocol, deaf.endpoint().toString(), SHORT_TIMEOUT)) {
                ExportResult answer = send(connection, new Bytes(List.of(push("big", 20_000_000))));

                assertThat(answer.outcome()).as(answer.detail()).isEqualTo(ExportResult.Outcome.TIMEOUT);
            }
        }
    }

    /** All requests on an HTTP/2 connection wait for a write that hangs. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void allRequestsTimeOutIfTheServerStopsReading() throws IOException {
        try (RawServer deaf = hungServer();
                OtlpExporter connection =
                        openAt(OtlpProtocol.GRPC, deaf.endpoint().toString(), SHORT_TIMEOUT)) {
            MessageWriter large = new Bytes(List.of(new byte[4_000_000]));
            for (int round = 1; round <= 3; round++) {
                List<ExportResult> answers = new CopyOnWriteArrayList<>();
                for (int i = 0; i < 8; i++) {
                    connection.transport().send(large, false, answers::add);
                }

                await().atMost(PATIENCE).until(() -> answers.size() == 8);

                assertThat(answers).extracting(ExportResult::errorType).containsOnly("timeout");
            }
            assertThat(deaf.connections()).isGreaterThanOrEqualTo(3);
        }
    }

    /** Otherwise the requests that fail first would report a broken connection. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aWriteTimeoutIsReportedToAllRequestsOnTheSocket() throws IOException {
        OtlpSocketFactory sockets = new OtlpSocketFactory(Duration.ofMillis(100));
        try (RawServer deaf = new RawServer(socket -> Thread.currentThread().join());
                Socket socket = sockets.createSocket(
                        deaf.endpoint().getHost(), deaf.endpoint().getPort())) {
            InputStream in = socket.getInputStream();
            OutputStream out = socket.getOutputStream();
            new Thread(() -> catchThrowable(() -> out.write(new byte[20_000_000]))).start();

            assertThatIOException().isThrownBy(in::read);

            assertThat(sockets.timedOutPort).isPositive().isEqualTo(socket.getLocalPort());
        }
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    @Execution(ExecutionMode.CONCURRENT)
    void anUnansweredTlsHandshakeIsExplained(OtlpProtocol protocol) throws IOException {
        try (RawServer quiet = new RawServer(socket -> socket.getInputStream().readAllBytes())) {
            String endpoint = quiet.endpoint().toString().replace("http://", "https://");
            try (OtlpExporter connection = openAt(protocol, endpoint, SHORT_TIMEOUT)) {
                ExportResult answer = send(connection, payload());

                assertThat(answer.outcome()).isEqualTo(ExportResult.Outcome.RETRY);
                assertThat(answer.errorType()).isEqualTo("timeout");
                assertThat(answer.detail()).contains("no response to the TLS handshake within 2000 ms");
            }
        }
    }

    /** Without a ping, every later request would hang on the dead connection until TCP gives up, some 15 minutes. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void anHttp2ConnectionThatDiedSilentlyIsReplaced() throws IOException {
        try (SilentRelay relay = new SilentRelay(receiver.grpcPort())) {
            try (OtlpExporter connection = openAt(OtlpProtocol.GRPC, relay.endpoint(), SHORT_TIMEOUT)) {
                connect(connection);
                relay.fallSilent();

                assertThat(send(connection, payload()).outcome()).isEqualTo(ExportResult.Outcome.TIMEOUT);

                connect(connection);
                assertThat(relay.connections()).isGreaterThanOrEqualTo(2);
            }
        }
    }
}
