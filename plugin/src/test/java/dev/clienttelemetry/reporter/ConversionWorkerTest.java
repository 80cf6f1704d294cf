/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.convert.ConvertedPush;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.budget.MemoryBudget;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.BatchLimit;
import dev.clienttelemetry.export.queue.Intake;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.export.queue.SendQueue;
import dev.clienttelemetry.export.queue.SendQueues;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.metrics.InstanceEnd;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ConversionWorkerTest {
    private static final Client CLIENT = new Client("app", "java", "4.4.0", null, null, null, null, null);

    private final AtomicLong nanos = new AtomicLong();
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final MemoryBudget budget = new MemoryBudget(8 * 1024 * 1024);
    private final SendQueues queues = new SendQueues(budget);
    private final SendQueue queue = queues.open(metrics.exporter("test"), true);
    private final Intake intake = new Intake(budget, queues, metrics, 1);
    private final ClientInstances instances = new ClientInstances(nanos::get);
    private final Recorded conversion = new Recorded();
    private final ConversionWorker worker = new ConversionWorker(
            0,
            intake,
            queues,
            conversion,
            new FirstPush(LoggerFactory.getLogger(ConversionWorkerTest.class), nanos::get, metrics),
            this::everySecond,
            nanos::get,
            () -> 1_700_000_000_000L);

    private void everySecond() {
        instances.expire(worker::ended);
    }

    @AfterEach
    void stop() {
        conversion.proceed.countDown();
        worker.finish(Duration.ofSeconds(5));
    }

    @Test
    void pushesAreConvertedInTheirOrder() {
        worker.start();

        offer(1, "a", false);
        offer(2, "b", false);
        offer(1, "c", false);

        await().untilAsserted(() ->
                assertThat(conversion.calls).containsExactly("convert 1 a", "convert 2 b", "convert 1 c"));
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().equals("client-telemetry-worker-1"))
                .as("the broker ends without it")
                .isNotEmpty()
                .allMatch(Thread::isDaemon);
    }

    @Test
    void aTerminatingPushIsConvertedBeforeItsInstancesStateIsDropped() {
        worker.start();

        offer(1, "last", true);

        await().untilAsserted(() -> assertThat(conversion.calls).containsExactly("convert 1 last", "forget 1"));
    }

    @Test
    void anExporterSeesWhatIsKnownOfAPushAndTheInstancesEnd() {
        worker.start();
        nanos.set(TimeUnit.SECONDS.toNanos(5));
        offer(1, "a", false);
        await().until(() -> queue.pushes() == 1);
        ClientInstance instance = instances.live(0, 1);
        worker.ended(instances.pushed(0, 1, CLIENT, 0, true));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));
        await().until(() -> queue.waiting() == 2);

        Batch batch = new Batch();
        queue.takeBatch(batch, new BatchLimit(10, 1000, 10_000), 0, nanos.get());

        assertThat(batch.pushes()).hasSize(2);
        OutgoingPush push = batch.pushes().get(0);
        assertThat(push.instance()).isSameAs(instance);
        assertThat(push.client()).isEqualTo(CLIENT);
        assertThat(new String(push.bytes())).isEqualTo("a");
        assertThat(push.receivedNanos()).isEqualTo(TimeUnit.SECONDS.toNanos(5));
        assertThat(push.receivedEpochMillis()).isEqualTo(1_700_000_000_000L);
        assertThat(push.pushIntervalMs()).isEqualTo(1000);
        assertThat(push.isPush()).isTrue();
        OutgoingPush end = batch.pushes().get(1);
        assertThat(end.instance()).isSameAs(instance);
        assertThat(end.isPush()).isFalse();
        assertThat(end.end()).isEqualTo(InstanceEnd.TERMINATED);
        assertThat(queue.pushes()).as("an end is no push").isEqualTo(1);
    }

    @Test
    void aPushOfWhichNothingIsLeftIsNotTheFirstOne() {
        try (CapturedLog log = new CapturedLog()) {
            worker.start();
            offer(1, "nothing left", false);
            await().until(() -> metrics.counter(Instrument.PUSHES_EMPTY).total() == 1);
            assertThat(log.lines("first push")).isEmpty();

            offer(1, "a", false);
            await().until(() ->
                    !log.lines("The first push of client metrics has arrived").isEmpty());
        }
    }

    @Test
    void theStateOfAnInstanceThatExpiresIsDropped() {
        worker.start();
        instances.pushed(0, 7, CLIENT, 1000, false);

        nanos.addAndGet(TimeUnit.SECONDS.toNanos(59));
        offer(1, "a", false);
        await().untilAsserted(() -> assertThat(conversion.calls).containsExactly("convert 1 a"));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));

        await().untilAsserted(() -> assertThat(conversion.calls).containsExactly("convert 1 a", "forget 7"));
    }

    @Test
    void theStateOfAnInstanceWhoseLastPushIsNeverConvertedIsDropped() {
        worker.start();

        worker.ended(instances.pushed(0, 5, CLIENT, 0, true));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));

        await().untilAsserted(() -> assertThat(conversion.calls).containsExactly("forget 5"));
    }

    @Test
    void whateverAPushDoesToTheWorkerTheNextOneIsConverted() {
        worker.start();

        offer(1, "exception", false);
        offer(2, "out of memory", false);
        offer(3, "stack overflow", false);
        offer(4, "fine", false);

        await().untilAsserted(() -> assertThat(conversion.calls)
                .containsExactly(
                        "convert 1 exception",
                        "forget 1",
                        "convert 2 out of memory",
                        "forget 2",
                        "convert 3 stack overflow",
                        "forget 3",
                        "convert 4 fine"));
        await().untilAsserted(() -> assertThat(queue.pushes()).isEqualTo(1));
        assertThat(metrics.exporter("test").pushesDropped().total(PushDropReason.INTERNAL_ERROR))
                .isEqualTo(3);
        assertThat(metrics.counter(Instrument.PUSHES_EMPTY).total()).isZero();
    }

    @Test
    void theWorkerOutlivesAFailureWhileStateIsDropped() {
        worker.start();

        conversion.forgetFails = true;
        offer(1, "exception", false);
        offer(2, "last", true);
        worker.ended(instances.pushed(0, 5, CLIENT, 0, true));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));
        await().until(() -> conversion.calls.contains("forget 5"));
        offer(3, "fine", false);

        await().until(() -> conversion.calls.contains("convert 3 fine"));
    }

    @Test
    void whatWaitsIsConvertedBeforeTheWorkerFinishes() {
        for (int i = 0; i < 100; i++) {
            offer(1, "push", false);
        }
        worker.start();

        assertThat(worker.finish(Duration.ofSeconds(10))).isTrue();

        assertThat(conversion.calls).hasSize(100);
        assertThat(threads()).isEmpty();
    }

    @Test
    void aConversionThatHangsDoesNotKeepTheWorkerFromBeingStopped() {
        worker.start();
        offer(1, "hang", false);
        await().until(() -> conversion.calls.contains("convert 1 hang"));

        assertThat(worker.finish(Duration.ofMillis(50))).isFalse();

        await().untilAsserted(() -> assertThat(threads()).isEmpty());
    }

    private void offer(long id, String text, boolean terminating) {
        ClientInstance instance = instances.pushed(0, id, CLIENT, 1000, terminating);
        assertThat(intake.offer(new ReceivedPush(instance, CLIENT, text.getBytes(), terminating, nanos.get())))
                .isTrue();
    }

    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter("client-telemetry-worker-1"::equals)
                .toList();
    }

    private static final class Recorded implements Conversion {
        private final List<String> calls = new CopyOnWriteArrayList<>();
        private final CountDownLatch proceed = new CountDownLatch(1);
        private volatile boolean forgetFails;

        @Override
        public ConvertedPush convert(ReceivedPush push) {
            String text = new String(push.payload());
            calls.add("convert " + push.instance().idLeastSignificantBits() + " " + text);
            switch (text) {
                case "exception" -> throw new IllegalStateException("a bug");
                case "out of memory" -> throw new OutOfMemoryError("a bug");
                case "stack overflow" -> throw new StackOverflowError("a bug");
                case "hang" -> {
                    try {
                        proceed.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                }
                default -> {}
            }
            if (text.equals("nothing left")) {
                return new ConvertedPush(new byte[0], 0);
            }

            return new ConvertedPush(push.payload(), 1);
        }

        @Override
        public void forget(ClientInstance instance) {
            calls.add("forget " + instance.idLeastSignificantBits());
            if (forgetFails) {
                throw new IllegalStateException("a bug");
            }
        }
    }
}
