/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import static dev.clienttelemetry.export.ExportResult.Outcome.ACCEPTED;
import static dev.clienttelemetry.export.ExportResult.Outcome.RETRY;
import static dev.clienttelemetry.export.ExportResult.Outcome.TOO_LARGE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests how pushes are batched. */
class BatchingTest extends DeliveryFixture {
    @Test
    void aBatchWaitsForTheLinger() {
        push("a1");
        stepAfter(300);
        push("b1");
        stepAfter(199);
        assertThat(requests.sent).isEmpty();

        stepAfter(1);

        assertThat(requests.sent).containsExactly("a1 b1");
    }

    @Test
    void aFullBatchIsSentImmediatelyAndStaysWithinTheSizeLimit() {
        exporter = exporter(9, 8);
        push("a1", "b1", "c1", "d1");

        exporter.step();

        assertThat(requests.sent).containsExactly("a1 b1 c1");
    }

    @Test
    void aPushAboveTheBatchSizeIsSentAlone() {
        exporter = exporter(9, 8);
        push("a1", "b1234567890", "c1");

        stepAfter(LINGER_MS);
        assertThat(requests.sent).containsExactly("a1", "b1234567890");
        stepAfter(2 * LINGER_MS);

        assertThat(requests.sent).containsExactly("a1", "b1234567890", "c1");
    }

    @Test
    void requestsAreSentUpToTheInFlightLimit() {
        exporter = exporter(3, 8);
        push("a1", "b1", "c1", "d1", "e1", "f1", "g1", "h1", "i1", "j1");

        exporter.step();

        assertThat(requests.open).hasSize(8);
        assertThat(exporter.requestsInFlight()).isEqualTo(8);
        requests.next().answer(ACCEPTED);
        exporter.step();
        assertThat(requests.sent).hasSize(9).last().isEqualTo("i1");
        assertThat(exporter.requestsInFlight()).isEqualTo(8);
    }

    @Test
    void theOldestPushIsTrackedAcrossAllStages() {
        assertThat(exporter.oldestAgeNanos()).isZero();
        buffer.offer(Pushes.received(10, clock.getAsLong()));
        clock.advanceMillis(200);
        assertThat(buffer.intake.oldestAgeNanos(clock.getAsLong())).isEqualTo(TimeUnit.MILLISECONDS.toNanos(200));

        buffer.converted(take(), pushes.push("a1"));
        clock.advanceMillis(300);
        push("b1");
        assertThat(exporter.oldestAgeNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(300));
        assertThat(buffer.queue.pointsInFlight()).isZero();

        stepAfter(LINGER_MS);
        assertThat(exporter.oldestAgeNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(300 + LINGER_MS));
        assertThat(buffer.queue.pointsInFlight()).isEqualTo(2 * 3);

        requests.next().answer(RETRY);
        stepAfter(1);
        assertThat(exporter.oldestAgeNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(301 + LINGER_MS));

        stepAfter(60_000 - 301 - LINGER_MS - 1);
        requests.next().answer(ACCEPTED);
        exporter.step();
        assertThat(exporter.oldestAgeNanos()).isZero();
    }

    @Test
    void theOldestPushOfARequestIsNotAlwaysItsFirst() {
        push("a1");
        buffer.offer(Pushes.received(10));
        // This push was received earlier but converted later.
        buffer.converted(
                take(), Pushes.of(pushes.instance('b'), "b1 ".getBytes(US_ASCII), 1, clock.getAsLong() - 100_000_000));
        stepAfter(LINGER_MS);

        assertThat(requests.sent).containsExactly("a1 b1");
        assertThat(exporter.oldestAgeNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(LINGER_MS + 100));
    }

    @Test
    void aClientsPushesStayInOrderWhenTheFirstIsRetried() {
        exporter = exporter(3, 8);
        push("a1", "a2", "b1", "a3");
        exporter.step();
        assertThat(requests.sent).containsExactly("a1", "b1");

        requests.of("b1").answer(ACCEPTED);
        requests.of("a1").answer(RETRY);
        stepAfter(0);
        assertThat(requests.sent).as("a2 waits for a1").containsExactly("a1", "b1", "a1");
        requests.of("a1").answer(ACCEPTED);
        exporter.step();
        requests.of("a2").answer(ACCEPTED);
        exporter.step();
        assertThat(requests.sent).containsExactly("a1", "b1", "a1", "a2", "a3");
    }

    @Test
    void theBacklogOfOneClientIsSentTogetherAndInOrder() {
        push("a1", "b1", "a2", "a3");

        stepAfter(LINGER_MS);

        assertThat(requests.sent).containsExactly("a1 a2 a3 b1");
    }

    /** A conversion that lags behind must not make every push due at once. */
    @Test
    void theLingerCountsFromTheConversion() {
        long received = clock.getAsLong();
        clock.advanceMillis(10 * LINGER_MS);
        buffer.offer(Pushes.received(10));
        buffer.converted(take(), Pushes.of(pushes.instance('a'), "a1 ".getBytes(US_ASCII), 1, received));

        stepAfter(LINGER_MS - 1);
        assertThat(requests.sent).isEmpty();

        stepAfter(1);
        assertThat(requests.sent).containsExactly("a1");
    }

    @Test
    void aBatchGrowsWhileOthersAreInFlight() {
        push("a1");
        stepAfter(LINGER_MS);
        push("b1");
        stepAfter(LINGER_MS);
        push("c1");
        stepAfter(LINGER_MS);

        assertThat(requests.sent).containsExactly("a1", "b1 c1");
    }

    @Test
    void anOversizedRequestIsSplitAndLaterRequestsAreTemporarilySmaller() {
        exporter = exporter(12, 8);
        push("a1", "b1", "c1", "d1");
        exporter.step();
        try (CapturedLog log = new CapturedLog()) {
            requests.next().answer(TOO_LARGE);
            exporter.step();
            assertThat(requests.sent).containsExactly("a1 b1 c1 d1", "a1 b1", "c1 d1");
            assertThat(log.lines("client.telemetry.batch.max.bytes"))
                    .singleElement()
                    .asString()
                    .contains("WARN", "limited to 6 bytes");
        }
        requests.answerAll(any -> true, ACCEPTED);
        exporter.step();
        push("e1", "f1", "g1", "h1");
        exporter.step();
        assertThat(requests.sent).endsWith("e1 f1", "g1 h1");
        requests.answerAll(any -> true, ACCEPTED);

        stepAfter(2 * 600_000);
        push("i1", "j1", "k1", "l1");
        exporter.step();
        assertThat(requests.sent).endsWith("i1 j1 k1 l1");
        assertThat(metrics.pushesDropped().total()).isZero();
    }

    @Test
    void onlyThePushThatIsTooLargeAloneIsDropped() {
        push("a1", "a2", "a3");
        stepAfter(LINGER_MS);
        for (int i = 0; i < 20 && buffer.pushes() > 0; i++) {
            while (!requests.open.isEmpty()) {
                HeldRequests.Held held = requests.next();
                held.answer(held.pushes().contains("a2") ? TOO_LARGE : ACCEPTED);
            }
            stepAfter(LINGER_MS);
        }

        assertThat(dropped(PushDropReason.REJECTED_BY_BACKEND)).isEqualTo(1);
        assertThat(metrics.counter(Instrument.PUSHES_DELIVERED).total()).isEqualTo(2);
    }
}
