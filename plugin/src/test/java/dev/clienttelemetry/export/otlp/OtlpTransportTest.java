/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.Answer.Stall;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import dev.clienttelemetry.testing.receiver.Transport;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the bodies, headers, connections and threads of real requests. */
@Timeout(180)
class OtlpTransportTest extends OtlpTransportFixture {
    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void concatenatedPushesFormOneRequest(OtlpProtocol protocol) {
        ExportResult answer = sendOnce(protocol, Map.of("otel.exporter.otlp.headers", "x-tenant=a%20b,x-other=c"));

        assertThat(answer).isEqualTo(ExportResult.accepted(0, ""));
        assertThat(received).hasSize(1);
        ReceivedRequest request = received.get(0);
        assertThat(request.transport())
                .isEqualTo(protocol == OtlpProtocol.GRPC ? Transport.GRPC : Transport.HTTP_PROTOBUF);
        assertThat(request.points()).extracting("name").containsExactly("first", "second");
        assertThat(request.headers())
                .containsEntry("x-tenant", "a b")
                .containsEntry("x-other", "c")
                .doesNotContainKey("grpc-encoding")
                .doesNotContainKey("content-encoding");
        assertThat(request.headers().get("user-agent")).startsWith("kafka-client-telemetry");
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void requestsAreCompressed(OtlpProtocol protocol) {
        ExportResult answer = sendOnce(protocol, Map.of("otel.exporter.otlp.compression", "gzip"));

        assertThat(answer.outcome()).as(answer.detail()).isEqualTo(ExportResult.Outcome.ACCEPTED);
        assertThat(received.get(0).points()).extracting("name").containsExactly("first", "second");
        assertThat(received.get(0).headers())
                .containsEntry(protocol == OtlpProtocol.GRPC ? "grpc-encoding" : "content-encoding", "gzip");
    }

    @Test
    void aCompressedHttpRequestHasAContentLength() {
        sendOnce(OtlpProtocol.HTTP_PROTOBUF, Map.of("otel.exporter.otlp.compression", "gzip"));

        assertThat(received.get(0).headers()).containsKey("content-length").doesNotContainKey("transfer-encoding");
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void onlyPercentSignsAreDecodedInHeaders(OtlpProtocol protocol) {
        sendOnce(protocol, Map.of("otel.exporter.otlp.headers", "authorization=Bearer%20ab+cd==,x-key=%2B%252B%2C"));

        assertThat(received.get(0).headers())
                .containsEntry("authorization", "Bearer ab+cd==")
                .containsEntry("x-key", "+%2B,");
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void largeRequestsArrive(OtlpProtocol protocol) {
        try (OtlpExporter connection = open(protocol, Map.of())) {
            ExportResult answer = send(connection, new Bytes(List.of(push("big", 2_000_000), push("big", 1_900_000))));

            assertThat(answer.outcome()).as(answer.detail()).isEqualTo(ExportResult.Outcome.ACCEPTED);
            assertThat(received.get(0).points()).hasSize(2);
        }
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void eightRequestsAreInFlightAtOnce(OtlpProtocol protocol) {
        CompletableFuture<Void> release = new CompletableFuture<>();
        receiver.answerWith(request -> {
            release.join();
            return dev.clienttelemetry.testing.receiver.Answer.ACCEPT;
        });
        try (OtlpExporter connection = open(protocol, Map.of())) {
            List<ExportResult> answers = new CopyOnWriteArrayList<>();
            for (int i = 0; i < 8; i++) {
                connection.transport().send(payload(), false, answers::add);
            }

            await().atMost(PATIENCE).until(() -> received.size() == 8);
            assertThat(answers).isEmpty();
            release.complete(null);
            await().atMost(PATIENCE).until(() -> answers.size() == 8);
            assertThat(answers).extracting(ExportResult::outcome).containsOnly(ExportResult.Outcome.ACCEPTED);
        }
    }

    @Test
    void closingCancelsInFlightRequestsImmediately() {
        receiver.answerWith(request -> new Stall(false));
        OtlpExporter connection = open(OtlpProtocol.GRPC, Map.of());
        List<ExportResult> answers = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 8; i++) {
            connection.transport().send(payload(), false, answers::add);
        }
        await().atMost(PATIENCE).until(() -> received.size() == 8);

        connection.close();

        await().atMost(PATIENCE).until(() -> answers.size() == 8);
        assertThat(answers).extracting(ExportResult::outcome).containsOnly(ExportResult.Outcome.CANCELLED);
        assertThat(send(connection, payload()).outcome()).isEqualTo(ExportResult.Outcome.CANCELLED);
    }

    @Test
    void closingAbortsBlockedWrites() throws IOException {
        try (RawServer deaf = hungServer()) {
            OtlpExporter connection =
                    openAt(OtlpProtocol.GRPC, deaf.endpoint().toString(), Map.of("otel.exporter.otlp.timeout", "600s"));
            List<ExportResult> answers = new CopyOnWriteArrayList<>();
            for (int i = 0; i < 8; i++) {
                connection.transport().send(new Bytes(List.of(new byte[4_000_000])), false, answers::add);
            }
            await().atMost(PATIENCE).until(OtlpTransportTest::isAWriteUnderWay);

            connection.close();

            await().atMost(PATIENCE).until(() -> answers.size() == 8);
            assertThat(answers).extracting(ExportResult::outcome).containsOnly(ExportResult.Outcome.CANCELLED);
            await().atMost(PATIENCE).until(() -> !isAWriteUnderWay());
        }
    }

    private static boolean isAWriteUnderWay() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().startsWith("client-telemetry-send-"))
                .flatMap(thread -> Arrays.stream(thread.getValue()))
                .anyMatch(frame -> frame.getMethodName().equals("implWrite"));
    }

    @Test
    void userAndPasswordOfTheEndpointBecomeCredentials() {
        String endpoint = "http://alice:s3cr3t@127.0.0.1:" + receiver.httpPort();
        try (OtlpExporter connection = openAt(OtlpProtocol.HTTP_PROTOBUF, endpoint, Map.of())) {
            assertThat(send(connection, payload()).outcome()).isEqualTo(ExportResult.Outcome.ACCEPTED);
        }
        try (OtlpExporter connection = openAt(
                OtlpProtocol.HTTP_PROTOBUF,
                endpoint,
                Map.of("otel.exporter.otlp.headers", "Authorization=Bearer%20x"))) {
            send(connection, payload());
        }

        assertThat(received)
                .extracting(request -> request.headers().get("authorization"))
                .containsExactly("Basic YWxpY2U6czNjcjN0", "Bearer x");
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void theLogNamesExactlyTheHeadersThatAreSent(OtlpProtocol protocol) {
        List<String> names = List.of(
                "x-tenant",
                "Authorization",
                "user-agent",
                "accept",
                "expires",
                "Host",
                "Accept-Encoding",
                "connection",
                "content-encoding",
                "content-length",
                "Content-Type",
                "encoding",
                "grpc-accept-encoding",
                "grpc-encoding",
                "grpc-timeout",
                "keep-alive",
                "proxy-connection",
                "TE",
                "trailer",
                "transfer-encoding",
                "upgrade");
        String headers = String.join("=configured,", names) + "=configured";
        try (CapturedLog log = new CapturedLog();
                OtlpExporter connection = open(protocol, Map.of("otel.exporter.otlp.headers", headers))) {
            assertThat(send(connection, payload()).outcome()).isEqualTo(ExportResult.Outcome.ACCEPTED);

            String told = connection.descriptor().backend();
            List<String> shown = List.of(told.substring(told.indexOf("headers ") + 8, told.indexOf(" (values"))
                    .split(", "));
            for (String name : names) {
                // In HTTP/2 the host is sent as :authority, which the receiver does not report as a header.
                boolean arrived = name.equals("Host")
                        || "configured".equals(received.get(0).headers().get(name.toLowerCase(Locale.ROOT)));
                assertThat(shown.contains(name)).as(name).isEqualTo(arrived);
                assertThat(log.lines(": " + name + " is not sent")).hasSize(arrived ? 0 : 1);
            }
            assertThat(shown)
                    .containsExactlyInAnyOrder("x-tenant", "Authorization", "user-agent", "accept", "expires", "Host");
        }
    }

    @Test
    void socketsDisableNaglesAlgorithm() throws IOException {
        try (Socket socket = new OtlpSocketFactory(Duration.ofSeconds(1)).createSocket()) {
            assertThat(socket.getTcpNoDelay()).isTrue();
        }
    }

    @Test
    void connectionChurnDoesNotLeakThreads() {
        for (int i = 0; i < 3; i++) {
            comeAndGo();
        }
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        for (int i = 0; i < 20; i++) {
            comeAndGo();
        }

        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(thread -> thread.getName().startsWith("client-telemetry-"));
            assertThat(Thread.getAllStackTraces().keySet().stream()
                            .filter(thread -> !before.contains(thread))
                            .filter(thread -> thread.getName().contains("OkHttp")))
                    .hasSizeLessThanOrEqualTo(2);
        });
    }

    private void comeAndGo() {
        for (OtlpProtocol protocol : OtlpProtocol.values()) {
            try (OtlpExporter connection = open(protocol, Map.of())) {
                assertThat(send(connection, payload()).outcome()).isEqualTo(ExportResult.Outcome.ACCEPTED);
            }
        }
    }
}
