/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import static dev.clienttelemetry.export.ExportResult.Outcome.ACCEPTED;
import static dev.clienttelemetry.export.ExportResult.Outcome.CONTENT_REJECTED;
import static dev.clienttelemetry.export.ExportResult.Outcome.RECORD_TOO_LARGE;
import static dev.clienttelemetry.export.ExportResult.Outcome.TIMEOUT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Tests how the delivery isolates a push that the backend rejects or hangs on. */
class BatchSplittingTest extends DeliveryFixture {
    @Test
    void aRejectedBatchIsSplitAndOnlyTheRejectedPushIsDropped() {
        push("a1", "b1", "c1", "d1", "e1", "f1", "g1", "h1");
        stepAfter(LINGER_MS);
        try (CapturedLog log = new CapturedLog()) {
            while (!requests.open.isEmpty()) {
                HeldRequests.Held held = requests.next();
                held.answer(held.pushes().contains("f1") ? CONTENT_REJECTED : ACCEPTED);
                exporter.step();
            }
            assertThat(log.lines("which the backend rejected").size()).isEqualTo(1);
            assertThat(log.lines("which the backend rejected").get(0))
                    .contains("client-" + (int) 'f', "For 30 minutes, data from this source");
        }

        assertThat(dropped(PushDropReason.REJECTED_BY_BACKEND)).isEqualTo(1);
        assertThat(metrics.counter(Instrument.POINTS_SENT).total()).isEqualTo(7 * 3);
        assertThat(requests.sent)
                .containsExactly("a1 b1 c1 d1 e1 f1 g1 h1", "a1 b1 c1 d1", "e1 f1 g1 h1", "e1 f1", "g1 h1", "e1", "f1");
        assertThat(buffer.bytes()).isZero();
    }

    @Test
    void aClientWithoutAClientIdIsNamedByItsInstanceIdAlone() {
        Client unknown = new Client(null, null, null, null, null, null, null, null);

        assertLoggedByItsId(Unrestricted.instances(clock).pushed(1, 2, unknown, 0, false));
    }

    @Test
    void aClientWithARejectedPushIsIsolatedFor30Minutes() {
        push("a1");
        stepAfter(LINGER_MS);
        requests.next().answer(CONTENT_REJECTED);
        push("a2", "b1", "c1", "a3");
        stepAfter(2 * LINGER_MS);
        assertThat(requests.sent).containsExactlyInAnyOrder("a1", "a2", "b1 c1");
        requests.of("a2").answer(ACCEPTED);
        requests.of("b1").answer(ACCEPTED);
        exporter.step();
        assertThat(requests.sent).last().isEqualTo("a3");
        requests.next().answer(ACCEPTED);

        stepAfter(TimeUnit.MINUTES.toMillis(30) - 1);
        push("a4", "b2");
        exporter.step();
        assertThat(requests.sent).last().isEqualTo("a4");
        requests.next().answer(ACCEPTED);
        stepAfter(1);
        push("a5");
        stepAfter(LINGER_MS);

        assertThat(requests.sent).last().isEqualTo("b2 a5");
    }

    @Test
    void otherPushesOfTheSameClientAreDelivered() {
        push("a1", "a2", "a3", "b1");
        stepAfter(LINGER_MS);
        for (int i = 0; !requests.open.isEmpty() && i < 20; i++) {
            HeldRequests.Held held = requests.next();
            held.answer(held.pushes().contains("a2") ? CONTENT_REJECTED : ACCEPTED);
            exporter.step();
        }

        assertThat(requests.sent).containsExactly("a1 a2 a3 b1", "a1 a2 a3", "b1", "a1", "a2 a3", "a2", "a3");
        assertThat(dropped(PushDropReason.REJECTED_BY_BACKEND)).isEqualTo(1);
        assertThat(metrics.counter(Instrument.POINTS_SENT).total()).isEqualTo(3 * 3);
    }

    @Test
    void timeoutsDuringAnOutageDropNothing() {
        push("a1", "b1");
        stepAfter(LINGER_MS);
        for (int i = 0; i < 5; i++) {
            requests.answerAll(pushes -> true, TIMEOUT);
            exporter.step();
            stepAfter(6000);
        }

        assertThat(requests.sent).containsExactly("a1 b1", "a1 b1", "a1 b1", "a1 b1", "a1 b1", "a1", "b1");
        assertThat(metrics.pushesDropped().total()).isZero();
    }

    @Test
    void halvesOfARejectedBatchMayTimeOutOnceLikeAnyBatch() {
        push("a1", "b1", "c1", "d1");
        stepAfter(LINGER_MS);
        requests.next().answer(CONTENT_REJECTED);
        exporter.step();
        requests.of("c1").answer(ACCEPTED);
        requests.of("a1").answer(TIMEOUT);
        exporter.step();
        stepAfter(1000);

        assertThat(requests.sent).containsExactly("a1 b1 c1 d1", "a1 b1", "c1 d1", "a1 b1");
    }

    @Test
    void aSlowBackendIsNotMistakenForARejection() {
        push("a1");
        stepAfter(LINGER_MS);
        push("b1");
        stepAfter(2 * LINGER_MS);
        requests.of("b1").answer(ACCEPTED);
        exporter.step();

        requests.next().answer(TIMEOUT);
        exporter.step();
        stepAfter(1000);
        requests.next().answer(TIMEOUT);
        exporter.step();
        assertThat(metrics.pushesDropped().total()).isZero();

        stepAfter(10_000);
        requests.of("a1").answer(ACCEPTED);
        exporter.step();
        assertThat(metrics.counter(Instrument.PUSHES_DELIVERED).total()).isEqualTo(2);
    }

    @Test
    void theHintForRepeatedTimeoutsNamesTheKeyThatTakesPrecedence() {
        push("a1");
        stepAfter(LINGER_MS);
        try (CapturedLog log = new CapturedLog()) {
            for (int i = 0; i < 5; i++) {
                requests.next().answer(TIMEOUT);
                exporter.step();
                stepAfter(10_000);
            }

            assertThat(log.lines())
                    .anyMatch(
                            line -> line.endsWith(
                                    "raise otel.exporter.otlp.metrics.timeout if it is set, and otherwise otel.exporter.otlp.timeout"));
        }
    }

    @Test
    void pushesThatAlwaysTimeOutExpireWithoutBlockingOthers() {
        // With the fixture's constant random number, the separate batches would get every turn.
        exporter = new DeliveryLoop(
                new DeliverySettings(100, LINGER_MS, 900_000, 8),
                buffer.queue,
                requests,
                clock,
                new Random(1)::nextDouble,
                NOPLogger.NOP_LOGGER);
        for (char client = 'a'; client < 'u'; client++) {
            push(client + "!");
        }
        stepAfter(LINGER_MS);
        int seconds = 1000;
        for (int second = 0; second < seconds; second++) {
            push("z" + second);
            stepAfter(1000);
            requests.answerAll(pushes -> !pushes.contains("!"), ACCEPTED);
            requests.answerAll(pushes -> true, TIMEOUT);
            if (second == 300) {
                assertThat(metrics.counter(Instrument.PUSHES_DELIVERED).total()).isGreaterThan(290);
            }
        }

        assertThat(dropped(PushDropReason.TOO_OLD)).isEqualTo(20);
        assertThat(metrics.pushesDropped().total()).isEqualTo(20);
        assertThat(requests.sent).filteredOn("a!"::equals).hasSizeLessThan(900 / 30 + 10);
    }

    @Test
    void aBatchThatTimesOutIsSplitEvenWithAnInFlightLimitOfOne() {
        exporter = exporter(100, 1);
        push("a1", "b1");
        stepAfter(LINGER_MS);
        timeOut(5);
        requests.next().answer(ACCEPTED);
        exporter.step();

        assertThat(requests.sent).hasSize(7).endsWith("a1 b1", "a1", "b1");
    }

    @Test
    void aClientsPushesAreHalvedAfterTimeoutsAndStayInOrderWithoutIsolation() {
        exporter = exporter(100, 8, 900_000);
        push("a1", "a2", "a3", "a4");
        stepAfter(LINGER_MS);
        timeOut(10);
        for (int i = 0; i < 4; i++) {
            requests.answerAll(any -> true, ACCEPTED);
            exporter.step();
        }

        assertThat(requests.sent)
                .endsWith("a1 a2 a3 a4", "a1 a2", "a1 a2", "a1 a2", "a1 a2", "a1 a2", "a1", "a2 a3 a4");
        stepAfter(TimeUnit.MINUTES.toMillis(10));
        push("a5", "b1");
        stepAfter(LINGER_MS);
        assertThat(requests.sent).endsWith("a5 b1");
    }

    @Test
    void isolatedPushesSurviveThrottling() {
        exporter = exporter(6, 8);
        push("b12345", "a1", "a2");
        exporter.step();
        requests.of("b12345").retryAfter(TimeUnit.SECONDS.toNanos(20));
        requests.of("a1").answer(CONTENT_REJECTED);
        exporter.step();
        exporter.step();
        stepAfter(20_000);

        assertThat(requests.sent).containsExactly("b12345", "a1 a2", "a1", "b12345");
        assertThat(metrics.pushesDropped().total()).isZero();
    }

    private void timeOut(int times) {
        for (int i = 0; i < times; i++) {
            requests.next().answer(TIMEOUT);
            exporter.step();
            stepAfter(6000);
        }
    }

    private void assertLoggedByItsId(ClientInstance instance) {
        buffer.offer(Pushes.received(10));
        buffer.converted(take(), Pushes.of(instance, "a1 ".getBytes(US_ASCII), 1, clock.getAsLong()));
        stepAfter(LINGER_MS);
        try (CapturedLog log = new CapturedLog()) {
            requests.next().answer(CONTENT_REJECTED);
            exporter.step();

            assertThat(log.lines("client instance AAAAAAAAAAEAAAAAAAAAAg, which the backend"))
                    .hasSize(1);
        }
    }

    @Test
    void anOversizedRecordHasItsOwnDropReason() {
        push("a1");
        stepAfter(LINGER_MS);
        requests.next().answer(RECORD_TOO_LARGE);
        exporter.step();

        assertThat(dropped(PushDropReason.RECORD_TOO_LARGE)).isEqualTo(1);
        assertThat(buffer.pushes()).isZero();
    }
}
