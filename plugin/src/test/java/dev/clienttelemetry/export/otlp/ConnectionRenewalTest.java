/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.testing.receiver.Answer;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/**
 * Tests an endpoint whose name resolves to a new address while the old address is still connected. gRPC uses HTTP/2,
 * and OTLP/HTTP uses HTTP/1.1.
 */
@Timeout(180)
@Tag("extended")
class ConnectionRenewalTest extends OtlpTransportFixture {
    private static final long MAX_AGE_MS = 300_000;
    private static final long FAILING_MAX_AGE_MS = 10_000;

    private final ManualClock clock = new ManualClock();
    private final List<ReceivedRequest> receivedAtNewAddress = new CopyOnWriteArrayList<>();
    private volatile InetAddress address = InetAddress.getLoopbackAddress();
    private InetAddress newAddress;
    private OtlpReceiver newReceiver;
    private OtlpTransport transport;

    @BeforeEach
    void startNewReceiver() throws IOException {
        newAddress = InetAddress.getByName("127.0.0.2");
        try {
            newReceiver = OtlpReceiver.builder()
                    .address(newAddress)
                    .grpcPort(receiver.grpcPort())
                    .httpPort(receiver.httpPort())
                    .listener(receivedAtNewAddress::add)
                    .start();
        } catch (IOException e) {
            abort("needs a second loopback address: " + e);
        }
    }

    @AfterEach
    void stop() {
        if (newReceiver != null) {
            newReceiver.close();
            transport.close();
        }
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void aConnectionThatKeepsFailingIsReplaced(OtlpProtocol protocol) {
        receiver.answerWith(request -> protocol == OtlpProtocol.GRPC
                ? new Answer.Grpc(Status.UNAVAILABLE, null)
                : new Answer.Http(503, Map.of(), ""));
        open(protocol, port(protocol));
        assertThat(sendAfter(0)).isEqualTo(Outcome.RETRY);

        address = newAddress;

        assertThat(sendAfter(FAILING_MAX_AGE_MS - 1)).isEqualTo(Outcome.RETRY);
        assertThat(sendAfter(1)).isEqualTo(Outcome.ACCEPTED);
        assertThat(receivedAtNewAddress).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void aConnectionThatWorksIsUsedUntilItsMaximumAge(OtlpProtocol protocol) {
        open(protocol, port(protocol));
        sendAfter(0);

        address = newAddress;
        sendAfter(MAX_AGE_MS - 1);
        sendAfter(1);
        address = InetAddress.getLoopbackAddress();
        sendAfter(MAX_AGE_MS - 1);

        assertThat(received).hasSize(2);
        assertThat(receivedAtNewAddress).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void anOldConnectionIsClosedAfterItsRequestsHaveSucceeded(OtlpProtocol protocol) throws IOException {
        CompletableFuture<Answer> firstAnswer = new CompletableFuture<>();
        AtomicBoolean held = new AtomicBoolean();
        receiver.answerWith(request -> held.getAndSet(true) ? Answer.ACCEPT : firstAnswer.join());
        try (SilentRelay relay = new SilentRelay(port(protocol))) {
            open(protocol, relay.port());
            CompletableFuture<ExportResult> inFlight = send();
            await().atMost(PATIENCE).untilTrue(held);
            assertThat(sendAfter(MAX_AGE_MS)).isEqualTo(Outcome.ACCEPTED);

            firstAnswer.complete(Answer.ACCEPT);

            assertThat(inFlight.join().outcome()).isEqualTo(Outcome.ACCEPTED);
            assertThat(relay.connections()).isEqualTo(2);
            // This is well below the minute after which an idle connection is closed anyway.
            await().atMost(PATIENCE.dividedBy(2)).until(() -> relay.closedConnections() == 1);
            assertThat(sendAfter(MAX_AGE_MS)).isEqualTo(Outcome.ACCEPTED);
            await().atMost(PATIENCE.dividedBy(2)).until(() -> relay.closedConnections() == 2);
        }
    }

    private int port(OtlpProtocol protocol) {
        return protocol == OtlpProtocol.GRPC ? receiver.grpcPort() : receiver.httpPort();
    }

    private void open(OtlpProtocol protocol, int port) {
        Map<String, String> settings = Map.of(
                "otel.exporter.otlp.protocol",
                protocol.configured(),
                "otel.exporter.otlp.endpoint",
                "http://localhost:" + port,
                "otel.exporter.otlp.timeout",
                "2m");
        transport = OtlpTransport.create(
                OtlpSettings.parse(OtelProperties.of(settings, Map.of(), Map.of())),
                new Reachability("endpoint", LoggerFactory.getLogger("test"), clock),
                host -> List.of(address),
                clock);
    }

    private Outcome sendAfter(long millis) {
        clock.advanceMillis(millis);
        return send().join().outcome();
    }

    private CompletableFuture<ExportResult> send() {
        CompletableFuture<ExportResult> result = new CompletableFuture<>();
        transport.send(payload(), false, result::complete);
        return result;
    }
}
