/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import static dev.clienttelemetry.export.Answer.Outcome.ACCEPTED;
import static dev.clienttelemetry.export.Answer.Outcome.CONTENT_REFUSED;
import static dev.clienttelemetry.export.Answer.Outcome.RETRY;
import static dev.clienttelemetry.export.Answer.Outcome.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.Answer;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** What is counted and logged of deliveries. */
class DeliveryMetricsTest extends DeliveryFixture {
    @Test
    void dropsAreLoggedWhenTheyBeginAndWhenTheyHaveEnded() {
        try (CapturedLog log = new CapturedLog()) {
            metrics.pushesDropped().increment(PushDropReason.BUFFER_FULL);
            exporter.step();
            assertThat(log.lines("WARN Pushes are being dropped, 1 until now: exporter test"))
                    .singleElement()
                    .asString()
                    .contains("client.telemetry.buffer.max.bytes");
            for (int i = 0; i < 10; i++) {
                metrics.pushesDropped().increment(PushDropReason.BUFFER_FULL);
                stepAfter(20_000);
            }
            stepAfter(59_999);
            assertThat(log.lines()).hasSize(1);

            stepAfter(1);
            stepAfter(60_000);

            assertThat(log.lines()).hasSize(2).last().asString().contains("INFO", "11 were dropped", "(after 260 s)");
            metrics.pushesDropped().increment(PushDropReason.BUFFER_FULL);
            exporter.step();
            assertThat(log.lines("1 until now")).hasSize(2);
        }
    }

    @Test
    void aPartialSuccessCountsItsRejectedPointsAndIsNotSentAgain() {
        push("a1", "b1");
        stepAfter(LINGER_MS);

        try (CapturedLog log = new CapturedLog()) {
            requests.next().rejected(2);
            stepAfter(60_000);
            assertThat(log.lines("rejected 2 of 6 data points").size()).isEqualTo(1);
        }

        assertThat(metrics.counter(Instrument.POINTS_REJECTED).total()).isEqualTo(2);
        assertThat(metrics.counter(Instrument.POINTS_SENT).total()).isEqualTo(4);
        assertThat(requests.sent).hasSize(1);
        assertThat(buffer.bytes()).isZero();
    }

    @Test
    void aWarningOfTheBackendIsToldAndAPlainSuccessIsNot() {
        push("a1");
        stepAfter(LINGER_MS);
        try (CapturedLog log = new CapturedLog()) {
            requests.next().answer(ACCEPTED, "");
            push("b1");
            stepAfter(LINGER_MS);
            assertThat(log.lines()).isEmpty();

            requests.next().answer(ACCEPTED, "soon too many");
            exporter.step();

            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .endsWith("WARN The backend accepted a request with a warning: soon too many");
        }
        assertThat(metrics.counter(Instrument.POINTS_SENT).total()).isEqualTo(6);
    }

    @Test
    void moreRejectedPointsThanWereSentCountAsAll() {
        push("a1");
        stepAfter(LINGER_MS);

        requests.next().rejected(Long.MAX_VALUE);
        exporter.step();

        assertThat(metrics.counter(Instrument.POINTS_REJECTED).total()).isEqualTo(3);
        assertThat(metrics.counter(Instrument.POINTS_SENT).total()).isZero();
    }

    @Test
    void requestsAreCountedWithTheirRetriesAndErrors() {
        push("a1");
        stepAfter(LINGER_MS);
        requests.next().answer(RETRY);
        exporter.step();
        stepAfter(1000);
        requests.next().answer(ACCEPTED);
        exporter.step();

        assertThat(metrics.counter(Instrument.REQUESTS).total()).isEqualTo(2);
        assertThat(metrics.counter(Instrument.REQUEST_BYTES).total()).isEqualTo(6);
    }

    @Test
    void anExportLastsFromItsFirstAttemptToItsEndThroughTheWaitsBetween() {
        push("a1", "b1");
        stepAfter(LINGER_MS);
        assertThat(exporter.pointsInFlight()).isEqualTo(6);
        clock.advanceMillis(10);
        requests.next().answer(RETRY);
        exporter.step();
        stepAfter(500);
        assertThat(exporter.requestsInFlight()).isZero();
        assertThat(exporter.pointsInFlight()).as("waits for its next attempt").isEqualTo(6);
        assertOperations(0, 0);
        assertExported(0, Map.of());
        stepAfter(500);
        assertThat(exporter.pointsInFlight()).isEqualTo(6);
        clock.advanceMillis(10);
        requests.next().answer(ACCEPTED);
        exporter.step();

        assertThat(exporter.pointsInFlight()).isZero();
        assertExported(6, Map.of());
        assertOperations(1, 0);
        assertThat(metrics.deliveryTime().totalNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(1020));
        assertThat(metrics.requestTime().totalNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(10));
        assertThat(metrics.requestErrors().total()).isEqualTo(1);
    }

    @Test
    void anExportThatEndsForItsAgeFailedAsItsLastAttemptDid() {
        push("a1");
        stepAfter(LINGER_MS);
        push("b1");
        requests.next().retryAfter(TimeUnit.SECONDS.toNanos(1));
        exporter.step();
        stepAfter(1000);
        requests.of("a1").answer(TIMEOUT);
        requests.of("b1").retryAfter(TimeUnit.MINUTES.toNanos(4));
        exporter.step();
        stepAfter(MAX_AGE_MS);

        assertThat(exporter.pointsInFlight()).isZero();
        assertExported(0, Map.of("type", 3, "503", 3));
        assertOperations(0, 2);
        assertThat(metrics.deliveryErrors().of("503").count()).isEqualTo(1);
        assertThat(dropped(PushDropReason.TOO_OLD)).isEqualTo(2);
    }

    @Test
    void whatNeverWasInARequestIsNoExport() {
        push("a1");
        buffer.queue.dropOlderThan(0, clock.getAsLong());
        push("b1");
        exporter.close(Duration.ZERO);

        assertThat(exporter.pointsInFlight()).isZero();
        assertExported(0, Map.of());
        assertOperations(0, 0);
    }

    @Test
    void partsOfADividedBatchAreExportsThatBeganWithIt() {
        push("a1", "a2", "b1", "c1");
        stepAfter(LINGER_MS);
        for (int i = 0; !requests.open.isEmpty() && i < 20; i++) {
            assertThat(exporter.pointsInFlight()
                            + metrics.counter(Instrument.POINTS_SENT).total()
                            + metrics.pointsFailed().total())
                    .isEqualTo(12);
            clock.advanceMillis(1);
            HeldRequests.Held held = requests.next();
            held.answer(held.pushes().contains("a2") ? CONTENT_REFUSED : ACCEPTED);
            exporter.step();
        }

        assertThat(requests.sent).containsExactly("a1 a2 b1 c1", "a1 a2", "b1 c1", "a1", "a2");
        assertThat(exporter.pointsInFlight()).isZero();
        assertExported(9, Map.of("type", 3));
        assertOperations(2, 1);
        assertThat(metrics.deliveryTime().totalNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(3 + 4));
    }

    @Test
    void aPartialSuccessIsAnUnsuccessfulExportOfWhichThePartTakenCounts() {
        push("a1", "b1");
        stepAfter(LINGER_MS);
        requests.next().rejected(2);
        exporter.step();

        assertThat(exporter.pointsInFlight()).isZero();
        assertExported(4, Map.of());
        assertThat(metrics.counter(Instrument.POINTS_REJECTED).total()).isEqualTo(2);
        assertOperations(0, 1);
        assertThat(metrics.deliveryErrors().of("rejected").count()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(Answer.Outcome.class)
    void everyAnswerEndsWithEachPointExportedOnce(Answer.Outcome outcome) {
        push("a1", "a2", "b1");
        stepAfter(LINGER_MS);
        for (int i = 0; buffer.pushes() > 0 && i < 20; i++) {
            assertThat(exporter.pointsInFlight()).isPositive();
            requests.answerAll(pushes -> true, outcome);
            stepAfter(10_000);
        }

        assertThat(buffer.pushes()).isZero();
        assertThat(exporter.pointsInFlight()).isZero();
        assertThat(metrics.counter(Instrument.POINTS_SENT).total()
                        + metrics.pointsFailed().total())
                .isEqualTo(9);
        assertThat(metrics.deliveryTime().count() + metrics.deliveryErrors().total())
                .isBetween(1L, 3L);
    }

    @Test
    void whatTheLogOfTheEndpointsStateHeldBackIsToldInTime() {
        try (CapturedLog log = new CapturedLog()) {
            Reachability changing =
                    new Reachability("http://backend", LoggerFactory.getLogger(DeliveryLoop.class), clock);
            exporter = exporter(requests.behind(requests::send, requests::cancel, changing), clock);
            for (int i = 0; i < 10; i++) {
                changing.answered(Answer.of(RETRY, "503", "HTTP 503"), changing.processed(), false);
                changing.answered(Answer.of(ACCEPTED, "", ""), changing.processed(), false);
            }
            changing.answered(Answer.of(RETRY, "503", "HTTP 503"), changing.processed(), false);
            int told = log.lines().size();
            exporter.step();
            assertThat(log.lines()).hasSize(told);

            stepAfter(60_000);

            assertThat(log.lines()).hasSize(told + 1);
        }
    }
}
