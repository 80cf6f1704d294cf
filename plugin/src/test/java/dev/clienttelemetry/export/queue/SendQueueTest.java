/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class SendQueueTest {
    private static final int PAYLOAD = 920;
    /** The bytes charged for a push, including the overhead. */
    private static final int COST = 2000;

    private final ManualClock clock = new ManualClock();
    private final Pushes pushes = new Pushes(clock);
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final OneExporter buffer = new OneExporter(16 * COST, metrics, clock);

    private boolean offer() {
        return buffer.offer(Pushes.received(PAYLOAD));
    }

    private void convert(int instance) {
        buffer.converted(take(), pushes.push(instance, PAYLOAD));
    }

    private ReceivedPush take() {
        return buffer.take();
    }

    private Batch takeBatch(int bytes) {
        return buffer.takeBatch(bytes);
    }

    @AfterEach
    void nothingKeepsItLocked() {
        assertThat(CompletableFuture.supplyAsync(buffer.queue::waiting)).succeedsWithin(Duration.ofSeconds(30));
    }

    private long dropped(PushDropReason reason) {
        return metrics.exporter("otlp").pushesDropped().total(reason);
    }

    @Test
    void bytesAreChargedInEveryStageUntilDelivery() {
        assertThat(offer()).isTrue();
        assertThat(buffer.bytes()).isEqualTo(COST);
        ReceivedPush raw = take();
        assertThat(buffer.bytes()).as("being converted").isEqualTo(COST);
        buffer.converted(raw, pushes.push(1, PAYLOAD + 100));
        assertThat(buffer.bytes()).as("converted").isEqualTo(COST + 100);
        Batch batch = takeBatch(10_000);
        assertThat(buffer.bytes()).as("in flight").isEqualTo(COST + 100);
        buffer.queue.park(batch);
        assertThat(buffer.queue.unpark(batch)).isTrue();
        assertThat(buffer.bytes()).as("in flight again").isEqualTo(COST + 100);

        buffer.queue.done(batch, null, 0);

        assertThat(buffer.bytes()).isZero();
        assertThat(buffer.pushes()).isZero();
        assertThat(metrics.exporter("otlp").pushesDropped().total()).isZero();
        assertThat(metrics.exporter("otlp").counter(Instrument.PUSHES_DELIVERED).total())
                .isEqualTo(1);
        assertThat(metrics.counter(Instrument.PUSHES_EMPTY).total()).isZero();
    }

    @Test
    void aPushThatCannotBeConvertedIsFreedAndCounted() {
        offer();

        buffer.intake.drop(take(), PushDropReason.INTERNAL_ERROR);

        assertThat(buffer.bytes()).isZero();
        assertThat(buffer.pushes()).isZero();
        assertThat(dropped(PushDropReason.INTERNAL_ERROR)).isEqualTo(1);
        assertThat(metrics.counter(Instrument.PUSHES_EMPTY).total()).isZero();
    }

    @Test
    void aPushThatIsEmptyAfterConversionIsFreed() {
        offer();
        offer();

        buffer.converted(take(), null);
        buffer.converted(take(), null);

        assertThat(buffer.bytes()).isZero();
        assertThat(metrics.exporter("otlp").pushesDropped().total()).isZero();
        assertThat(metrics.counter(Instrument.PUSHES_EMPTY).total()).isEqualTo(2);
    }

    @Test
    void convertedPushesNeverUseTheReserve() {
        for (int i = 0; i < 20; i++) {
            offer();
            convert(i);
        }

        assertThat(buffer.bytes()).isEqualTo(14 * COST);
        assertThat(dropped(PushDropReason.BUFFER_FULL)).isEqualTo(6);
        assertThat(offer()).isTrue();
        assertThat(offer()).isTrue();
        assertThat(buffer.pushes()).isEqualTo(16);
    }

    @Test
    void theReserveIsExactlyOneEighth() {
        for (int i = 0; i < 13; i++) {
            offer();
            convert(i);
        }
        offer();
        buffer.converted(take(), pushes.push(13, PAYLOAD));
        assertThat(metrics.exporter("otlp").pushesDropped().total()).isZero();
        buffer.queue.done(takeBatch(PAYLOAD), null, 0);
        offer();
        buffer.converted(take(), pushes.push(14, PAYLOAD + 1));

        assertThat(dropped(PushDropReason.BUFFER_FULL)).isEqualTo(1);
        assertThat(buffer.bytes()).isEqualTo(13 * COST + 1);
    }

    @Test
    void aLargePushBehindOthersIsDroppedAsBacklog() {
        offer();

        assertThat(buffer.offer(Pushes.received(15 * COST + PAYLOAD))).isFalse();

        assertThat(dropped(PushDropReason.CONVERSION_BACKLOG)).isEqualTo(1);
        assertThat(dropped(PushDropReason.BUFFER_FULL)).isZero();
    }

    @Test
    void theOldestConvertedPushesAreEvictedFirst() {
        for (int i = 0; i < 16; i++) {
            offer();
            convert(i);
        }

        Batch batch = takeBatch(100_000);

        assertThat(batch.entries)
                .extracting(entry -> ((OutgoingPush) entry.item).instance().idLeastSignificantBits())
                .first()
                .isEqualTo(2L);
    }

    @Test
    void aParkedBatchDoesNotRetainEvictedItems() {
        for (int i = 0; i < 14; i++) {
            offer();
            convert(i);
        }
        Batch failed = takeBatch(100_000);
        buffer.queue.begin(failed, 0);
        buffer.queue.park(failed);
        for (int i = 0; i < 14; i++) {
            offer();
            convert(100 + i);
        }

        assertThat(dropped(PushDropReason.BUFFER_FULL)).isEqualTo(14);
        assertThat(failed.entries).isEmpty();
    }

    @Test
    void aNewPushEvictsConvertedPushesIfTheBufferIsFull() {
        for (int i = 0; i < 14; i++) {
            offer();
            convert(i);
        }
        offer();
        offer();

        assertThat(offer()).as("evicts one").isTrue();

        assertThat(dropped(PushDropReason.BUFFER_FULL)).isEqualTo(1);
        assertThat(dropped(PushDropReason.CONVERSION_BACKLOG)).isZero();
        assertThat(buffer.bytes()).isEqualTo(16 * COST);
    }

    @Test
    void aNewPushIsDroppedIfNothingCanBeEvicted() {
        for (int i = 0; i < 14; i++) {
            offer();
            convert(i);
        }
        Batch inFlight = takeBatch(100_000);
        offer();
        offer();

        assertThat(offer()).isFalse();

        assertThat(dropped(PushDropReason.CONVERSION_BACKLOG)).isEqualTo(1);
        assertThat(dropped(PushDropReason.BUFFER_FULL)).isZero();
        buffer.queue.done(inFlight, null, 0);
        assertThat(offer()).isTrue();
    }

    @Test
    void itemsInFlightAreNotEvicted() {
        for (int i = 0; i < 14; i++) {
            offer();
            convert(i);
        }
        takeBatch(100_000);
        offer();

        convert(99);

        assertThat(dropped(PushDropReason.BUFFER_FULL)).isEqualTo(1);
        assertThat(buffer.bytes()).isEqualTo(14 * COST);
    }

    @Test
    void aPushThatCannotFitEvictsNothing() {
        offer();
        convert(1);

        assertThat(buffer.offer(Pushes.received(16 * COST))).isFalse();

        assertThat(buffer.pushes()).isEqualTo(1);
        assertThat(dropped(PushDropReason.BUFFER_FULL)).isEqualTo(1);
    }

    @Test
    void aPushThatNeedsAllTheMemoryEvictsQueuedPushes() {
        offer();
        convert(1);

        assertThat(buffer.offer(Pushes.received(15 * COST + PAYLOAD))).isTrue();

        assertThat(buffer.bytes()).isEqualTo(16 * COST);
        assertThat(buffer.queue.waiting()).isZero();
        assertThat(dropped(PushDropReason.BUFFER_FULL)).isEqualTo(1);
    }

    @Test
    void aConvertedPushMayUseAllMemoryThatIsNotInFlight() {
        for (int i = 0; i < 13; i++) {
            offer();
            convert(i);
        }
        takeBatch(100_000);
        offer();

        convert(99);

        assertThat(buffer.queue.waiting()).isEqualTo(1);
        assertThat(metrics.exporter("otlp").pushesDropped().total()).isZero();
    }

    @Test
    void theOldestReadyItemDeterminesTheLinger() {
        assertThat(buffer.queue.untilDue(500, clock.getAsLong())).isEqualTo(Long.MAX_VALUE);
        offer();
        convert(1);
        assertThat(buffer.queue.untilDue(500, clock.getAsLong())).isEqualTo(500);
        assertThat(buffer.queue.untilDue(500, clock.getAsLong() + 499)).isEqualTo(1);
        assertThat(buffer.queue.untilDue(500, clock.getAsLong() + 501)).isZero();

        Batch batch = takeBatch(10_000);
        buffer.queue.isolate(batch.first().source(), 1000, clock.getAsLong());
        buffer.queue.requeue(batch, clock.getAsLong());
        assertThat(buffer.queue.untilDue(500, clock.getAsLong()))
                .as("goes alone")
                .isZero();
    }

    /** Starts a thread and returns it as soon as it is waiting. */
    private Thread waitingFor(long readyBytes) {
        Thread thread = new Thread(() -> {
            try {
                buffer.queue.await(readyBytes, TimeUnit.DAYS.toNanos(1));
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        await().until(thread::getState, Thread.State.TIMED_WAITING::equals);
        return thread;
    }

    private static void assertEnds(Thread thread) {
        await().until(() -> !thread.isAlive());
    }

    @Test
    void awaitReturnsAsSoonAsEnoughBytesAreReady() throws InterruptedException {
        Thread waiting = waitingFor(2 * PAYLOAD);
        offer();
        convert(1);
        offer();
        convert(2);
        assertEnds(waiting);

        // Enough bytes are ready already.
        buffer.queue.await(2 * PAYLOAD, TimeUnit.DAYS.toNanos(1));
    }

    @Test
    void awaitReturnsForAnIsolatedPushUnlessSendingIsSuspended() throws InterruptedException {
        buffer.queue.isolate(pushes.push(1, 0).source(), TimeUnit.DAYS.toNanos(1), clock.getAsLong());
        takeBatch(1);
        Thread waiting = waitingFor(100 * PAYLOAD);
        offer();
        convert(1);
        assertEnds(waiting);
        buffer.queue.await(100 * PAYLOAD, TimeUnit.DAYS.toNanos(1));

        waiting = waitingFor(Long.MAX_VALUE);
        buffer.queue.wake();
        assertEnds(waiting);
    }

    @Test
    void wakeEndsTheCurrentOrTheNextAwait() throws InterruptedException {
        buffer.queue.wake();
        buffer.queue.await(Long.MAX_VALUE, TimeUnit.DAYS.toNanos(1));

        Thread waiting = waitingFor(Long.MAX_VALUE);
        buffer.queue.wake();
        assertEnds(waiting);
    }

    /** The counters must already add up when a caller sees that no push is pending. */
    @Test
    void aPushIsCountedBeforeItStopsBeingPending() {
        AtomicLong taken = new AtomicLong();
        CompletableFuture<Void> offering = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 30_000; i++) {
                assertThat(offer()).isTrue();
                taken.incrementAndGet();
                switch (i % 3) {
                    case 0 -> buffer.intake.drop(take(), PushDropReason.INTERNAL_ERROR);
                    case 1 -> buffer.converted(take(), null);
                    default -> {
                        convert(1);
                        buffer.queue.done(takeBatch(COST), null, 0);
                    }
                }
            }
        });
        long missing = 0;
        while (!offering.isDone()) {
            long all = taken.get();
            long held = buffer.pushes();
            long counted = metrics.exporter("otlp").pushesDropped().total()
                    + metrics.counter(Instrument.PUSHES_EMPTY).total()
                    + metrics.exporter("otlp")
                            .counter(Instrument.PUSHES_DELIVERED)
                            .total();
            missing = Math.max(missing, all - held - counted);
        }

        assertThat(offering).isCompleted();
        assertThat(missing).isZero();
    }

    @Test
    void tinyPushesAreBoundedToo() {
        int taken = 0;
        while (buffer.offer(Pushes.received(2))) {
            taken++;
        }

        assertThat(taken).isEqualTo(8 * COST / (COST - PAYLOAD + 2) + 1);
    }

    @Test
    void anExportStartsWhenItsFirstPushIsSent() {
        long start = clock.getAsLong();
        offer();
        convert(1);
        Batch busy = takeBatch(PAYLOAD);
        offer();
        convert(1);
        offer();
        convert(2);
        Batch first = takeBatch(PAYLOAD);
        buffer.queue.begin(first, start + 100);
        first.failed("503");
        buffer.queue.requeue(first, start + 200);
        buffer.queue.done(busy, null, start + 300);

        Batch both = takeBatch(10 * PAYLOAD);
        assertThat(both.sources()).isEqualTo(2);
        assertThat(both.entries.get(0).attempted).isFalse();
        buffer.queue.begin(both, start + 1000);

        assertThat(both.firstAttemptNanos()).isEqualTo(start + 100);
    }

    @Test
    void closingCountsThePendingPushesOfAllStages() {
        offer();
        convert(1);
        offer();
        convert(2);
        Batch batch = takeBatch(PAYLOAD);
        offer();
        offer();
        ReceivedPush converting = take();

        buffer.close();
        assertThat(dropped(PushDropReason.SHUTDOWN)).isEqualTo(2);
        buffer.converted(converting, pushes.push(3, PAYLOAD));
        buffer.queue.done(batch, null, 0);

        assertThat(dropped(PushDropReason.SHUTDOWN)).isEqualTo(3);
        assertThat(buffer.bytes()).isZero();
        assertThat(offer()).isFalse();
        assertThat(dropped(PushDropReason.SHUTDOWN)).isEqualTo(4);
    }

    /**
     * For any order of operations, the bound holds, every push is accounted for, and each client's pushes stay in
     * order.
     */
    @Test
    @Tag("extended")
    void randomOperationsKeepBoundsAndCounts() {
        for (long seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            TelemetryMetrics counted = new TelemetryMetrics();
            OneExporter any = new OneExporter(20_000, counted, clock);
            Deque<ReceivedPush> converting = new ArrayDeque<>();
            Deque<Batch> inFlight = new ArrayDeque<>();
            Deque<Batch> kept = new ArrayDeque<>();
            long[] lastSent = new long[5];
            long offered = 0;
            Set<PendingItems.Entry> begun = Collections.newSetFromMap(new IdentityHashMap<>());
            long deliveredPoints = 0;
            for (int i = 0; i < 2000; i++) {
                clock.advanceMillis(1);
                switch (random.nextInt(8)) {
                    case 0, 1 -> {
                        any.offer(Pushes.received(random.nextInt(1500)));
                        offered++;
                    }
                    case 2 -> {
                        ReceivedPush raw = any.take();
                        if (raw != null) {
                            converting.add(raw);
                        }
                    }
                    case 3 -> {
                        if (!converting.isEmpty()) {
                            ReceivedPush raw = converting.removeFirst();
                            switch (random.nextInt(10)) {
                                case 0 -> any.intake.drop(raw, PushDropReason.INTERNAL_ERROR);
                                case 1 -> any.converted(raw, null);
                                default -> any.converted(raw, pushes.push(random.nextInt(5), 1 + random.nextInt(1500)));
                            }
                        }
                    }
                    case 4 -> {
                        Batch batch = any.takeBatch(3000);
                        if (batch != null) {
                            any.queue.begin(batch, clock.getAsLong());
                            begun.addAll(batch.entries);
                            inFlight.add(batch);
                        }
                    }
                    case 5 -> {
                        if (!inFlight.isEmpty()) {
                            Batch batch = inFlight.removeFirst();
                            for (PendingItems.Entry entry : batch.entries) {
                                int instance = (int)
                                        ((OutgoingPush) entry.item).instance().idLeastSignificantBits();
                                assertThat(entry.item.createdNanos() - lastSent[instance])
                                        .as("order of instance %d, seed %d", instance, seed)
                                        .satisfies(later -> assertThat(lastSent[instance] == 0 || later > 0)
                                                .isTrue());
                                lastSent[instance] = entry.item.createdNanos();
                            }
                            deliveredPoints += batch.points();
                            any.queue.done(batch, null, clock.getAsLong());
                        }
                    }
                    case 6 -> {
                        if (!inFlight.isEmpty()) {
                            Batch batch = inFlight.removeFirst();
                            batch.failed("503");
                            if (batch.sources() > 1 && random.nextBoolean()) {
                                for (Batch half : batch.halves()) {
                                    any.queue.park(half);
                                    kept.add(half);
                                }
                            } else if (batch.sources() == 1 && random.nextBoolean()) {
                                any.queue.isolate(
                                        batch.first().source(), TimeUnit.MILLISECONDS.toNanos(100), clock.getAsLong());
                                any.queue.requeue(batch, clock.getAsLong());
                            } else {
                                any.queue.park(batch);
                                kept.add(batch);
                            }
                        }
                    }
                    default -> {
                        if (!kept.isEmpty()) {
                            Batch batch = kept.removeFirst();
                            if (any.queue.unpark(batch)) {
                                any.queue.begin(batch, clock.getAsLong());
                                begun.addAll(batch.entries);
                                inFlight.add(batch);
                            }
                        }
                        any.queue.dropOlderThan(TimeUnit.MILLISECONDS.toNanos(700), clock.getAsLong());
                    }
                }
                assertThat(any.bytes()).isBetween(0L, 20_000L);
                assertThat(ended(counted) + any.pushes()).as("seed %d", seed).isEqualTo(offered);
                assertThat(deliveredPoints
                                + counted.exporter("otlp").pointsFailed().total()
                                + any.queue.pointsInFlight())
                        .as("seed %d", seed)
                        .isEqualTo(points(begun));
            }
            for (Batch batch : inFlight) {
                any.queue.done(batch, PushDropReason.SHUTDOWN, clock.getAsLong());
            }
            converting.forEach(raw -> any.converted(raw, null));
            any.close();

            assertThat(any.bytes()).as("seed %d", seed).isZero();
            assertThat(any.pushes()).isZero();
            assertThat(any.queue.waiting()).isZero();
            assertThat(ended(counted)).isEqualTo(offered);
            assertThat(any.queue.pointsInFlight()).isZero();
            assertThat(deliveredPoints + counted.exporter("otlp").pointsFailed().total())
                    .isEqualTo(points(begun));
        }
    }

    private static long ended(TelemetryMetrics counted) {
        return counted.exporter("otlp").counter(Instrument.PUSHES_DELIVERED).total()
                + counted.counter(Instrument.PUSHES_EMPTY).total()
                + counted.exporter("otlp").pushesDropped().total();
    }

    private static long points(Set<PendingItems.Entry> entries) {
        return entries.stream().mapToLong(entry -> entry.item.points()).sum();
    }

    /** Two pushes arrive for each one that is converted, and the sender takes a batch whenever four are ready. */
    @Test
    void anOverloadIsDroppedBeforeConversion() {
        for (int i = 0; i < 1000; i++) {
            offer();
            offer();
            convert(i);
            if (buffer.queue.waiting() >= 4) {
                buffer.queue.done(takeBatch(100_000), null, 0);
            }
        }

        assertThat(dropped(PushDropReason.BUFFER_FULL)).isZero();
        assertThat(metrics.exporter("otlp").counter(Instrument.PUSHES_DELIVERED).total())
                .isEqualTo(1000);
    }
}
