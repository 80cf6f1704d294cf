/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import static dev.clienttelemetry.export.ExportResult.Outcome.ACCEPTED;
import static dev.clienttelemetry.export.ExportResult.Outcome.RETRY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests what closing does with undelivered pushes. */
class ClosingTest extends DeliveryFixture {
    @Test
    void undeliveredPointsAreCountedWithTheirLastError() {
        push("a1");
        stepAfter(LINGER_MS);
        push("b1");
        stepAfter(2 * LINGER_MS);
        requests.of("a1").answer(RETRY);
        exporter.step();
        assertThat(buffer.queue.pointsInFlight()).isEqualTo(6);

        exporter.start("client-telemetry-sender-test");
        DeliveryLoop.close(List.of(exporter), Duration.ZERO);

        await().untilAsserted(() -> assertThat(buffer.pushes()).isZero());
        await().untilAsserted(() -> assertThat(exporter.requestsInFlight()).isZero());

        assertThat(buffer.queue.pointsInFlight()).isZero();
        assertExported(0, Map.of("type", 3, "cancelled", 3));
        assertOperations(0, 2);
    }

    @Test
    void closingWaitsForRequestsButNotForTheLinger() {
        push("a1");
        clock.advanceMillis(LINGER_MS);
        exporter.start("client-telemetry-sender-test");
        await().until(() -> requests.open.size() == 1);

        CompletableFuture<Void> closed = closeWithin(Duration.ofDays(1));
        // The batch is sent without lingering.
        push("b1");
        await().until(() -> requests.open.size() == 2);
        requests.of("a1").answer(ACCEPTED);
        requests.of("b1").answer(ACCEPTED);

        assertThat(closed).succeedsWithin(Duration.ofSeconds(60));
        assertThat(metrics.counter(Instrument.PUSHES_DELIVERED).total()).isEqualTo(2);
    }

    @Test
    void closingDoesNotWaitForARetryAfterBeyondItsDeadline() {
        push("a1");
        clock.advanceMillis(LINGER_MS);
        exporter.start("client-telemetry-sender-test");
        await().until(() -> requests.open.size() == 1);
        requests.next().retryAfter(TimeUnit.MINUTES.toNanos(1));
        await().until(() -> exporter.requestsInFlight() == 0);

        // The clock is stopped, so this would last forever.
        assertThat(closeWithin(Duration.ofSeconds(59))).succeedsWithin(Duration.ofSeconds(30));
        assertThat(dropped(PushDropReason.SHUTDOWN)).isEqualTo(1);
    }

    @Test
    void closingTriesAnEndpointThatKeepsRejectingOnlyOnce() {
        ExportResult rejected = ExportResult.of(ExportResult.Outcome.ENDPOINT_REJECTS, "401", "HTTP 401");
        reachability.answered(rejected, 0, false);
        clock.advanceMillis(10_000);
        reachability.answered(rejected, 0, false);
        exporter = exporter(100, 1);
        push("a1");
        exporter.start("client-telemetry-sender-test");
        CompletableFuture<Void> closed = closeWithin(Duration.ofDays(1));
        await().until(() -> requests.open.size() == 1);
        push("b1");

        requests.next().answer(rejected.outcome());

        assertThat(closed).succeedsWithin(Duration.ofSeconds(60));
        assertThat(requests.sent).containsExactly("a1");
    }

    @Test
    void closingReservesTimeToCountDrops() {
        DeliveryLoop.close(List.of(exporter), Duration.ofSeconds(4));
        clock.advanceMillis(3000);
        assertPause(0, 700);
        clock.advanceMillis(701);
        assertPause(0, 0);

        exporter = exporter(100, 8);
        DeliveryLoop.close(List.of(exporter), Duration.ofMillis(400));
        assertPause(0, 300);
    }

    @Test
    void closingSkipsTheBackOffOnce() {
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        exporter = exporter(
                requests.behind((payload, onResult) -> {
                    sizes.add(payload.size());
                    onResult.accept(ExportResult.of(RETRY, "503", "HTTP 503"));
                }),
                LoggerFactory.getLogger("test"));
        push("a1");
        clock.advanceMillis(LINGER_MS);
        exporter.start("client-telemetry-sender-test");
        await().until(() -> sizes.size() == 1 && exporter.requestsInFlight() == 0);
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().equals("client-telemetry-sender-test"))
                .as("the broker exits without it")
                .isNotEmpty()
                .allMatch(Thread::isDaemon);

        CompletableFuture<Void> closed = closeWithin(Duration.ofSeconds(59));
        await().until(() -> sizes.size() == 2 && exporter.requestsInFlight() == 0 && isASenderWaiting());
        // This covers the close timeout and any delay that the batch would have to wait for.
        clock.advanceMillis(59_000);
        buffer.queue.wake();

        assertThat(closed).succeedsWithin(Duration.ofSeconds(60));
        await().untilAsserted(() -> assertThat(buffer.pushes()).isZero());
        assertThat(sizes).hasSize(2);
        assertThat(dropped(PushDropReason.SHUTDOWN)).isEqualTo(1);
    }

    @Test
    void closingWithoutStartingFreesEverythingAndCountsIt() {
        push("a1", "b1");

        DeliveryLoop.close(List.of(exporter), Duration.ofSeconds(5));

        assertThat(dropped(PushDropReason.SHUTDOWN)).isEqualTo(2);
        assertThat(buffer.bytes()).isZero();

        push("c1");
        assertThat(dropped(PushDropReason.SHUTDOWN))
                .as("later pushes are counted too")
                .isEqualTo(3);
    }

    @Test
    void endingTheBackpressureReleasesAThreadThatWaitsForRoom() {
        while (!buffer.memory.hasBacklog()) {
            push("a1");
        }
        Thread timer = new Thread(() -> buffer.memory.awaitNoBacklog(System.nanoTime() + TimeUnit.DAYS.toNanos(1)));
        timer.setDaemon(true);
        timer.start();
        await().until(() -> timer.getState() == Thread.State.TIMED_WAITING);

        buffer.memory.endBackpressure();

        await().until(() -> !timer.isAlive());
    }

    private CompletableFuture<Void> closeWithin(Duration timeout) {
        return CompletableFuture.runAsync(() -> DeliveryLoop.close(List.of(exporter), timeout))
                .orTimeout(60, TimeUnit.SECONDS);
    }

    private static boolean isASenderWaiting() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("client-telemetry-sender-test")
                        && thread.getState() == Thread.State.TIMED_WAITING);
    }
}
