/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import static dev.clienttelemetry.export.ExportResult.Outcome.ACCEPTED;
import static dev.clienttelemetry.export.ExportResult.Outcome.ENDPOINT_REJECTS;
import static dev.clienttelemetry.export.ExportResult.Outcome.RETRY;
import static dev.clienttelemetry.export.ExportResult.Outcome.STALE_CONNECTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.export.queue.OneExporter;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when and how often a failed batch is retried. */
class RetryTest extends DeliveryFixture {
    @Test
    void theDelayOfABatchGrowsTo30Seconds() {
        exporter = exporter(100, 8, 900_000);
        push("a1");
        stepAfter(LINGER_MS);
        long[] waits = {1000, 1500, 2250, 3375, 5063, 7594, 11_391, 17_086, 25_629, 30_000, 30_000};
        for (int i = 0; i < waits.length; i++) {
            requests.next().answer(RETRY);
            exporter.step();
            stepAfter(waits[i] - 1);
            assertThat(requests.sent).as("before wait %d is over", i).hasSize(i + 1);
            stepAfter(1);
            assertThat(requests.sent).as("after wait %d", i).hasSize(i + 2);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 800", "1, 1200"})
    void jitterStaysWithin20Percent(double random, long delayMs) {
        BackOff backOff = new BackOff(() -> random, 0);

        assertThat(Math.round(backOff.retryDelayNanos(1) / 1e6)).isEqualTo(delayMs);
    }

    @Test
    void aFewFailuresDoNotReduceTheConcurrency() {
        exporter = exporter(3, 4);
        push("a1", "b1", "c1", "d1", "e1");
        exporter.step();

        requests.answerAll(any -> true, RETRY);
        exporter.step();

        assertThat(requests.open).hasSize(4);
    }

    @ParameterizedTest
    @EnumSource(names = {"ACCEPTED", "CONTENT_REJECTED", "TOO_LARGE"})
    void aBackendThatIsDownIsProbedWithOnePushEveryFiveSecondsUntilItProcessesOne(Outcome outcome) {
        exporter = exporter(100, 8, 900_000);
        for (char client = 'a'; client <= 'z'; client++) {
            push(client + "1");
        }
        failEverythingFor(60);
        requests.sent.clear();

        failEverythingFor(60);
        assertThat(requests.sent).hasSize(12).noneMatch(request -> request.contains(" "));

        stepAfter(5000);
        requests.next().answer(outcome);
        stepAfter(313);
        assertThat(requests.open).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"RETRY", "TIMEOUT"})
    void aBatchThatKeepsFailingWaitsSeparatelyEvenWithAnInFlightLimitOfOne(Outcome failure) {
        exporter = exporter(3, 1);
        push("a1", "b1");
        exporter.step();
        for (int i = 0; i < 5; i++) {
            requests.of("a1").answer(failure);
            exporter.step();
        }
        requests.of("b1").answer(ACCEPTED);

        stepAfter(4500);
        assertThat(requests.open).isEmpty();
        assertThat(exporter.nextWait().nanos()).isEqualTo(562_500_000);
        stepAfter(563);
        assertThat(requests.sent).hasSize(7).endsWith("a1");
    }

    @Test
    void aSourceThatKeepsFailingStaysSeparateWhenItsOldestPushExpires() {
        push("a1");
        failEverythingFor(30);
        push("a2");
        requests.sent.clear();
        push("b1");

        stepAfter(MAX_AGE_MS - 30_000);
        stepAfter(1000);

        assertThat(dropped(PushDropReason.TOO_OLD)).isEqualTo(1);
        assertThat(requests.sent).containsExactlyInAnyOrder("a2", "b1");
    }

    /** Some proxies send Retry-After: 0 when they have no better estimate. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void aShortRetryAfterDoesNotShortenTheBackOff(long nanos) {
        push("a1");
        stepAfter(LINGER_MS);

        requests.next().retryAfter(nanos);
        exporter.step();

        stepAfter(999);
        assertThat(requests.sent).hasSize(1);
        stepAfter(1);
        assertThat(requests.sent).hasSize(2);
    }

    @Test
    void nothingIsSentUntilRetryAfterHasElapsed() {
        push("a1");
        stepAfter(LINGER_MS);
        requests.next().retryAfter(TimeUnit.SECONDS.toNanos(20));
        exporter.step();
        push("b1");

        stepAfter(19_999);
        assertThat(requests.sent).hasSize(1);

        stepAfter(1);
        assertThat(requests.sent).containsExactly("a1", "a1 b1");
    }

    @Test
    void aShorterRetryAfterDoesNotEndALongerOne() {
        exporter = exporter(3, 8);
        push("a1", "b1");
        exporter.step();
        requests.of("a1").retryAfter(TimeUnit.SECONDS.toNanos(20));
        requests.of("b1").retryAfter(TimeUnit.SECONDS.toNanos(5));
        exporter.step();

        stepAfter(19_999);
        assertThat(requests.sent).hasSize(2);

        stepAfter(1);
        assertThat(requests.sent).containsExactly("a1", "b1", "a1", "b1");
    }

    @Test
    void aRetryAfterOfAnHourIsCappedAtFiveMinutes() {
        exporter = exporter(100, 8, 900_000);
        push("a1");
        stepAfter(LINGER_MS);
        requests.next().retryAfter(TimeUnit.HOURS.toNanos(1));
        exporter.step();

        stepAfter(299_999);
        assertThat(requests.sent).hasSize(1);

        stepAfter(1);
        assertThat(requests.sent).containsExactly("a1", "a1");
    }

    @Test
    void aRetryAfterIsCappedAtTheMaximumAgeOfABatch() {
        exporter = exporter(100, 8, 60_000);
        push("a1");
        stepAfter(LINGER_MS);
        requests.next().retryAfter(TimeUnit.HOURS.toNanos(1));
        exporter.step();
        stepAfter(30_000);
        push("b1");

        stepAfter(29_999);
        assertThat(requests.sent).containsExactly("a1");

        stepAfter(1);
        assertThat(requests.sent).containsExactly("a1", "b1");
    }

    @Test
    void throttlingIsLoggedIfTheBackendIsReachable() {
        push("a1");
        stepAfter(LINGER_MS);
        reachability.answered(ExportResult.of(ACCEPTED, "", ""), 0, false);

        try (CapturedLog log = new CapturedLog()) {
            requests.next().retryAfter(TimeUnit.SECONDS.toNanos(20));
            exporter.step();

            assertThat(log.lines("WARN Sending is suspended for 20000 ms at the endpoint's request: HTTP 503"))
                    .hasSize(1);
        }
    }

    @Test
    void aStaleConnectionIsRetriedImmediatelyButOnlyOnce() {
        push("a1");
        stepAfter(LINGER_MS);

        requests.next().answer(STALE_CONNECTION);
        exporter.step();
        assertThat(requests.sent).hasSize(2);

        requests.next().answer(STALE_CONNECTION);
        exporter.step();
        assertThat(requests.sent).hasSize(2);
        stepAfter(1000);
        assertThat(requests.sent).hasSize(3);
    }

    @Test
    void eachAttemptRetriesAStaleConnectionOnce() {
        push("a1");
        stepAfter(LINGER_MS);
        requests.next().answer(STALE_CONNECTION);
        exporter.step();
        requests.next().answer(RETRY);
        exporter.step();
        stepAfter(1000);
        assertThat(requests.sent).hasSize(3);

        requests.next().answer(STALE_CONNECTION);
        exporter.step();

        assertThat(requests.sent).as("at once").hasSize(4);
    }

    @Test
    void expiredPushesAreDroppedAndLaterOnesAreSent() {
        push("a1", "a2");
        stepAfter(LINGER_MS);
        requests.next().answer(RETRY);
        exporter.step();
        push("a3");

        stepAfter(MAX_AGE_MS - LINGER_MS);

        assertThat(dropped(PushDropReason.TOO_OLD)).isEqualTo(2);
        stepAfter(LINGER_MS);
        assertThat(requests.sent).containsExactly("a1 a2", "a3");
    }

    @Test
    void theOldestPushOfABatchAwaitingRetryIsEvictedFirst() {
        OneExporter small = new OneExporter(11_000, pluginMetrics, clock);
        DeliveryLoop of = exporter(new DeliverySettings(1000, 0, MAX_AGE_MS, 1), small, requests, clock);
        push(small, "a1");
        push(small, "b1");
        of.step();
        requests.next().answer(RETRY);
        of.step();
        for (int i = 0; i < 7; i++) {
            push(small, "c" + i);
        }

        assertThat(dropped(PushDropReason.BUFFER_FULL)).isEqualTo(1);
        clock.advanceMillis(1000);
        of.step();

        // A batch may use a quarter of the memory.
        assertThat(requests.sent).containsExactly("a1 b1", "b1 c0");
        assertThat(small.queue.pointsInFlight()).isEqualTo(2 * 3);
        assertExported(0, Map.of("type", 3));
        assertOperations(0, 1);
    }

    @Test
    void anEndpointThatRejectsEverythingGetsEachBatchOnce() {
        push("a1", "b1");
        stepAfter(LINGER_MS);

        requests.next().answer(ENDPOINT_REJECTS);
        stepAfter(100_000);

        assertThat(requests.sent).hasSize(1);
        assertThat(dropped(PushDropReason.REJECTED_BY_BACKEND)).isEqualTo(2);
        assertThat(buffer.bytes()).isZero();
    }

    @Test
    void theWarningOfOneRejectionSaysNothingAboutOtherRequests() {
        push("a1");
        stepAfter(LINGER_MS);

        try (CapturedLog log = new CapturedLog()) {
            requests.next().answer(ENDPOINT_REJECTS);
            stepAfter(1);

            assertThat(log.lines("Dropped a batch")).singleElement().asString().contains("endpoint rejected it: ");
        }
    }

    @Test
    void afterTheFirstRejectionOnlySinglePushesAreSentUntilOneIsAccepted() {
        push("a1");
        stepAfter(LINGER_MS);
        push("b1", "c1", "d1");

        requests.next().answer(ENDPOINT_REJECTS);
        stepAfter(5000);
        requests.next().answer(ACCEPTED);
        push("e1", "f1");
        stepAfter(3 * LINGER_MS);

        assertThat(requests.sent).containsExactly("a1", "b1", "c1", "d1", "e1 f1");
    }

    private void failEverythingFor(int seconds) {
        for (int i = 0; i < 10 * seconds; i++) {
            stepAfter(100);
            while (!requests.open.isEmpty()) {
                requests.answerAll(any -> true, RETRY);
                exporter.step();
            }
        }
    }
}
