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
import dev.clienttelemetry.export.queue.Intake;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.export.queue.SendQueues;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ConversionWorkersTest {
    private static final Client CLIENT = new Client("app", "java", "4.4.0", null, null, null, null, null);
    private static final int INSTANCES_MAX = 4;

    private final AtomicLong nanos = new AtomicLong();
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final SendQueues queues = new SendQueues(new MemoryBudget(1024 * 1024));
    private final Intake intake = new Intake(new MemoryBudget(1024 * 1024), queues, metrics, ConversionWorkers.COUNT);
    private final ClientInstances instances = new ClientInstances(nanos::get);
    private final CountDownLatch proceed = new CountDownLatch(1);
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final ConversionWorkers workers = new ConversionWorkers(
            number -> new ConversionWorker(
                    number,
                    intake,
                    queues,
                    new Recorded(number),
                    new FirstPush(LoggerFactory.getLogger(ConversionWorkersTest.class), nanos::get, metrics),
                    () -> {},
                    nanos::get,
                    () -> 0),
            instances,
            intake,
            metrics,
            nanos::get);

    /** The first worker hangs in each conversion until it may proceed. */
    private final class Recorded implements Conversion {
        private final int number;

        Recorded(int number) {
            this.number = number;
        }

        @Override
        public ConvertedPush convert(ReceivedPush push) {
            if (number == 0) {
                try {
                    proceed.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            calls.add(number + " converts " + new String(push.payload(), StandardCharsets.UTF_8));
            return new ConvertedPush(new byte[0], 0);
        }

        @Override
        public void forget(ClientInstance instance) {
            calls.add(number + " forgets " + instance.idLeastSignificantBits());
        }
    }

    @AfterEach
    void stop() {
        proceed.countDown();
        workers.finish(Duration.ofSeconds(5));
    }

    private ClientInstance offer(long id, String payload) {
        ClientInstance instance = instances.pushed(0, id, CLIENT, 1000, false);
        intake.offer(new ReceivedPush(instance, CLIENT, payload.getBytes(StandardCharsets.UTF_8), false, 0));
        return instance;
    }

    @Test
    void aBusyWorkerDoesNotHoldUpTheOtherOnesInstancesAndOrderStaysWithinAnInstance() {
        workers.start();
        offer(2, "a1");
        offer(1, "b1");
        offer(2, "a2");
        offer(1, "b2");

        await().untilAsserted(() -> assertThat(calls).containsExactly("1 converts b1", "1 converts b2"));
        proceed.countDown();
        await().untilAsserted(() ->
                assertThat(calls).containsExactly("1 converts b1", "1 converts b2", "0 converts a1", "0 converts a2"));
    }

    @Test
    void theStateOfAnEndedInstanceIsDroppedByTheWorkerThatHasIt() {
        proceed.countDown();
        workers.start();
        ClientInstance even = offer(2, "a");
        ClientInstance odd = offer(1, "b");

        workers.ended(even);
        workers.ended(odd);
        nanos.addAndGet(Duration.ofSeconds(2).toNanos());

        await().untilAsserted(() -> assertThat(calls).contains("0 forgets 2", "1 forgets 1"));
    }

    @Test
    void finishingConvertsThePushesOfAllWorkers() {
        proceed.countDown();
        for (int i = 1; i <= INSTANCES_MAX; i++) {
            offer(i, "push " + i);
        }
        workers.start();

        assertThat(workers.finish(Duration.ofSeconds(20))).isTrue();
        assertThat(calls).hasSize(INSTANCES_MAX);
    }
}
