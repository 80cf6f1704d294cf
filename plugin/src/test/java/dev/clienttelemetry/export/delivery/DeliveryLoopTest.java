/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import static dev.clienttelemetry.export.ExportResult.Outcome.ACCEPTED;
import static dev.clienttelemetry.export.ExportResult.Outcome.ENDPOINT_REJECTS;
import static dev.clienttelemetry.export.ExportResult.Outcome.RETRY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tests when the delivery thread sleeps, and which failures it survives. */
class DeliveryLoopTest extends DeliveryFixture {
    @Test
    void theSenderPausesUntilThereIsSomethingToDo() {
        exporter = exporter(9, 2);
        exporter.step();
        assertPause(0, 1000);
        push("a1");
        clock.advanceMillis(100);
        assertPause(9, 400);
        stepAfter(400);
        push("b12345678");
        exporter.step();
        assertThat(exporter.requestsInFlight()).isEqualTo(2);
        push("c1");
        assertPause(Long.MAX_VALUE, 1000);

        requests.next().answer(RETRY);
        requests.next().retryAfter(1_000_000_000);
        stepAfter(0);
        stepAfter(100);
        assertPause(Long.MAX_VALUE, 900);

        stepAfter(900);
        assertThat(exporter.requestsInFlight()).isEqualTo(2);
        assertPause(Long.MAX_VALUE, 1000);

        requests.next().answer(ACCEPTED);
        exporter.step();
        requests.answerAll(any -> true, ACCEPTED);
        exporter.step();
        assertPause(0, 1000);
    }

    @Test
    void anUnexpectedFailureIsLoggedAndSendingContinues() {
        AtomicBoolean broken = new AtomicBoolean();
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        exporter = exporter(
                requests.behind((payload, onResult) -> {
                    sizes.add(payload.size());
                    onResult.accept(ExportResult.of(ACCEPTED, "", ""));
                }),
                () -> {
                    if (broken.getAndSet(false)) {
                        throw new IllegalStateException("no clock");
                    }
                    return clock.getAsLong();
                });
        try (CapturedLog log = new CapturedLog()) {
            push("a1");
            clock.advanceMillis(LINGER_MS);
            broken.set(true);
            exporter.start("client-telemetry-sender-test");
            await().until(() -> sizes.size() == 1 && exporter.requestsInFlight() == 0);
            assertThat(log.lines("Unexpected error while sending")).hasSize(1);

            // This is long enough that the message would be logged again if the failure recurred.
            clock.advanceMillis(600_000);
            push("b1");
            clock.advanceMillis(LINGER_MS);
            buffer.queue.wake();
            await().until(() -> sizes.size() == 2);

            assertThat(log.lines("Unexpected error")).hasSize(1);
        } finally {
            DeliveryLoop.close(List.of(exporter), Duration.ofMillis(500));
        }
    }

    @Test
    void anExceptionFromTheSenderIsAFailedAttempt() {
        boolean[] broken = {true};
        exporter = exporter(
                requests.behind((payload, onResult) -> {
                    if (broken[0]) {
                        throw new AssertionError("no threads");
                    }
                    requests.export(payload, onResult);
                }),
                LoggerFactory.getLogger("test"));
        push("a1");
        stepAfter(LINGER_MS);
        exporter.step();
        assertThat(exporter.requestsInFlight()).isZero();
        assertThat(buffer.pushes()).isEqualTo(1);

        broken[0] = false;
        stepAfter(10_000);
        requests.next().answer(ACCEPTED);
        exporter.step();

        assertThat(requests.sent).containsExactly("a1");
        assertThat(buffer.bytes()).isZero();
        assertThat(buffer.pushes()).isZero();
        assertThat(metrics.pushesDropped().total()).isZero();
    }

    @Test
    void onlyTheFirstResultOfAnAttemptCounts() {
        exporter = exporter(
                requests.behind((payload, onResult) -> {
                    onResult.accept(ExportResult.of(ACCEPTED, "", ""));
                    onResult.accept(ExportResult.of(ENDPOINT_REJECTS, "401", "no"));
                    throw new IllegalStateException("after all");
                }),
                LoggerFactory.getLogger("test"));
        push("a1");
        stepAfter(LINGER_MS);
        exporter.step();

        assertThat(exporter.requestsInFlight()).isZero();
        assertThat(buffer.bytes()).isZero();
        assertThat(buffer.pushes()).isZero();
        assertThat(metrics.pushesDropped().total()).isZero();
    }

    @ParameterizedTest
    @EnumSource(ExportResult.Outcome.class)
    void aFailingLoggerDoesNotBlockDelivery(ExportResult.Outcome outcome) {
        exporter = exporter(requests, brokenLog());
        push("a1");
        stepAfter(LINGER_MS);
        requests.next().answer(outcome);
        stepThatMayThrow();
        assertThat(exporter.requestsInFlight()).isLessThanOrEqualTo(1);

        for (int i = 0; i < 10 && buffer.pushes() > 0; i++) {
            clock.advanceMillis(10_000);
            stepThatMayThrow();
            requests.answerAll(pushes -> true, ACCEPTED);
            stepThatMayThrow();
        }

        assertThat(exporter.requestsInFlight()).isZero();
        assertThat(buffer.bytes()).isZero();
        assertThat(buffer.pushes()).isZero();
    }

    @Test
    void aFailingLoggerDoesNotLeakAPartlyRejectedBatch() {
        exporter = exporter(requests, brokenLog());
        push("a1");
        stepAfter(LINGER_MS);
        requests.next().rejected(1);
        exporter.step();

        assertThat(metrics.counter(Instrument.POINTS_REJECTED).total()).isEqualTo(1);
        assertThat(buffer.bytes()).isZero();
    }

    /** Returns a logger that throws, as it might on a full disk. */
    private static Logger brokenLog() {
        return (Logger) Proxy.newProxyInstance(
                Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                    throw new IllegalStateException("no log");
                });
    }

    private void stepThatMayThrow() {
        try {
            exporter.step();
        } catch (IllegalStateException e) {
            assertThat(e).hasMessage("no log");
        }
    }

    @Test
    void theEndOfAnInstanceWakesAnIdleSender() {
        long readyBytes = exporter.nextWait().readyBytes();
        Thread sender = new Thread(() -> {
            try {
                buffer.queue.await(readyBytes, Long.MAX_VALUE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        sender.setDaemon(true);
        sender.start();
        await().until(() -> sender.getState() == Thread.State.TIMED_WAITING);

        buffer.memory.add(OutgoingPush.endOf(pushes.instance(1), clock.getAsLong(), 0), clock.getAsLong());

        await().until(() -> !sender.isAlive());
    }
}
