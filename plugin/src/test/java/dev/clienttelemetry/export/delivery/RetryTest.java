/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import static dev.clienttelemetry.export.ExportResult.Outcome.ACCEPTED;
import static dev.clienttelemetry.export.ExportResult.Outcome.ENDPOINT_REJECTS;
import static dev.clienttelemetry.export.ExportResult.Outcome.RETRY;
import static dev.clienttelemetry.export.ExportResult.Outcome.STALE_CONNECTION;
import static dev.clienttelemetry.export.ExportResult.Outcome.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.queue.OneExporter;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests when and how often a failed batch is retried. */
class RetryTest extends DeliveryFixture {
    @Test
    void retriesAreSentInTheOrderOfTheirDueTimes() {
        exporter = exporter(3, 2);
        push("a1", "b1");
        exporter.step();
        requests.of("a1").answer(RETRY);
        exporter.step();
        stepAfter(1000);
        requests.of("a1").answer(RETRY);
        exporter.step();
        clock.advanceMillis(100);
        requests.of("b1").answer(RETRY);
        exporter.step();
        assertThat(requests.sent).containsExactly("a1", "b1", "a1");

        stepAfter(5000);

        assertThat(requests.sent).containsExactly("a1", "b1", "a1", "b1", "a1");
    }

    @Test
    void backOffFollowsOpenTelemetrysRetryPolicy() {
        push("a1");
        stepAfter(LINGER_MS);
        long[] waits = {1000, 1500, 2250, 3375, 5000, 5000};
        for (int i = 0; i < waits.length; i++) {
            requests.next().answer(RETRY);
            exporter.step();
            stepAfter(waits[i] - 1);
            assertThat(requests.sent).as("before wait %d is over", i).hasSize(i + 1);
            stepAfter(1);
            assertThat(requests.sent).as("after wait %d", i).hasSize(i + 2);
        }
    }

    @Test
    void jitterStaysWithin20Percent() {
        assertThat(ResultPolicy.backOffNanos(1, 0)).isEqualTo(800_000_000L);
        assertThat(ResultPolicy.backOffNanos(1, 0.9999999)).isBetween(1_199_999_000L, 1_200_000_000L);
        assertThat(ResultPolicy.backOffNanos(5000, 0.5)).isEqualTo(5_000_000_000L);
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
        assertThat(requests.sent).containsExactly("a1", "a1", "b1");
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
        assertThat(requests.sent).containsExactly("a1", "b1", "b1", "a1");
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

    /** Some proxies send Retry-After: 0 when they have no better estimate. */
    @Test
    void aRetryAfterOfZeroUsesTheBackOff() {
        push("a1");
        stepAfter(LINGER_MS);
        requests.next().retryAfter(0);
        exporter.step();
        push("b1");

        stepAfter(LINGER_MS);
        assertThat(requests.sent).containsExactly("a1", "b1");
        stepAfter(499);
        assertThat(requests.sent).hasSize(2);
        stepAfter(1);
        assertThat(requests.sent).containsExactly("a1", "b1", "a1");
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
    void aHangingBatchDoesNotBlockOthersEvenWithAnInFlightLimitOfOne() {
        exporter = exporter(3, 1);
        push("a1", "b1", "c1");
        exporter.step();

        requests.next().answer(TIMEOUT);
        exporter.step();

        assertThat(requests.sent).containsExactly("a1", "b1");
    }

    @Test
    void attemptsDuringAnOutageAreBounded() {
        exporter = exporter(3, 2);
        push("a1", "b1", "c1", "d1", "e1", "f1", "g1", "h1");
        for (int i = 0; i < 50; i++) {
            exporter.step();
            while (!requests.open.isEmpty()) {
                requests.next().answer(RETRY);
            }
            clock.advanceMillis(100);
        }

        assertThat(requests.sent.stream().distinct().toList()).hasSizeLessThanOrEqualTo(4);
        assertThat(requests.sent).hasSizeLessThanOrEqualTo(16);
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

        assertThat(requests.sent).containsExactly("a1 b1", "b1");
        assertThat(small.queue.pointsInFlight()).isEqualTo(3);
        assertExported(0, Map.of("type", 3));
        assertOperations(0, 0);
        requests.next().answer(RETRY);
        of.step();
        for (int i = 0; i < 7; i++) {
            push(small, "d" + i);
        }
        // A batch may use a quarter of the memory.
        assertThat(small.queue.pointsInFlight()).as("those of the next batch").isEqualTo(2 * 3);
        assertExported(0, Map.of("type", 6));
        assertOperations(0, 1);
    }

    @Test
    void anEndpointThatRejectsEverythingGetsEachBatchOnce() {
        push("a1", "b1");
        stepAfter(LINGER_MS);

        requests.next().answer(ENDPOINT_REJECTS);
        stepAfter(100_000);

        assertThat(requests.sent).hasSize(1);
        assertThat(dropped(PushDropReason.REFUSED_BY_BACKEND)).isEqualTo(2);
        assertThat(buffer.bytes()).isZero();
    }
}
