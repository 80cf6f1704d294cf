/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.export.Pushes;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PendingItemsTest {
    private final ManualClock clock = new ManualClock();
    private final Pushes pushes = new Pushes(clock);

    private final PendingItems queue = new PendingItems();

    private void add(int instance, int size) {
        queue.add(pushes.push(instance, size), null, clock.getAsLong());
    }

    private Batch take(long maxBytes) {
        Batch batch = new Batch();
        queue.fill(batch, new BatchLimit(4096, maxBytes, Long.MAX_VALUE), 0, clock.getAsLong());
        return batch;
    }

    @Test
    void readyBytesFollowRequeueingIsolationAndEviction() {
        add(1, 10);
        add(1, 20);
        add(2, 40);
        assertThat(readyBytes()).isEqualTo(70);

        Batch first = take(30);
        assertThat(first.size()).isEqualTo(30);
        add(1, 80);
        assertThat(readyBytes()).as("the first client's wait for its batch").isEqualTo(40);

        queue.requeue(first, clock.getAsLong());
        assertThat(readyBytes()).isEqualTo(10 + 20 + 40 + 80);

        queue.isolate(pushes.push(1, 0).source(), clock.getAsLong() + 1, clock.getAsLong());
        first = take(30);
        assertThat(first.size()).isEqualTo(30);
        queue.requeue(first, clock.getAsLong());

        assertThat(queue.hasReady(Long.MAX_VALUE)).isTrue();

        queue.remove(queue.oldest(), clock.getAsLong());
        queue.remove(queue.oldest(), clock.getAsLong());
        clock.advanceMillis(1);
        add(1, 160);
        assertThat(queue.hasReady(Long.MAX_VALUE)).isFalse();
        assertThat(readyBytes()).as("until their time is over").isEqualTo(40 + 80 + 160);

        queue.done(take(1000), clock.getAsLong());
        assertThat(readyBytes()).isZero();
        assertThat(queue.hasReady(0)).isFalse();
        assertThat(queue.size()).isZero();
    }

    @Test
    void theNextItemIsReadyAfterAnEviction() {
        add(1, 10);
        add(1, 20);

        queue.remove(queue.oldest(), clock.getAsLong());

        assertThat(readyBytes()).isEqualTo(20);
        assertThat(take(1000).size()).isEqualTo(20);
    }

    @Test
    void theNumberOfItemsInABatchIsBounded() {
        for (int i = 0; i < 5000; i++) {
            add(1, 1);
        }
        for (int i = 0; i < 5000; i++) {
            add(2 + i, 1);
        }

        Batch ofOne = take(1 << 20);
        Batch ofMany = take(1 << 20);

        assertThat(ofOne.entries).hasSize(4096);
        assertThat(ofOne.sources()).isEqualTo(1);
        assertThat(ofMany.entries).hasSize(4096);
        assertThat(ofMany.sources()).isEqualTo(4096);
        assertThat(queue.size()).isEqualTo(10_000 - 2 * 4096);
    }

    private void isolate(int instance, long millis) {
        queue.isolate(
                pushes.push(instance, 0).source(),
                clock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(millis),
                clock.getAsLong());
    }

    /** Returns how many chunks of the first few instances are sent alone. */
    private int alone(int instances) {
        int alone = 0;
        for (int i = 1; i <= instances; i++) {
            add(i, 1);
            Batch batch = new Batch();
            if (queue.hasReady(Long.MAX_VALUE)) {
                alone++;
            }
            queue.fill(batch, new BatchLimit(1, 1, 1), 0, clock.getAsLong());
            queue.done(batch, clock.getAsLong());
        }
        return alone;
    }

    private Map<?, ?> remembered() throws ReflectiveOperationException {
        Field alone = PendingItems.class.getDeclaredField("isolatedUntilNanos");
        alone.setAccessible(true);
        return (Map<?, ?>) alone.get(queue);
    }

    @Test
    void isolationExpires() throws Exception {
        isolate(1, 10);
        isolate(2, 10);
        clock.advanceMillis(5);
        isolate(1, 10);
        assertThat(alone(2)).isEqualTo(2);

        clock.advanceMillis(5);
        assertThat(alone(2)).as("only the first, once more").isEqualTo(1);
        isolate(3, 10);
        assertThat(remembered()).hasSize(2);

        clock.advanceMillis(10);
        isolate(4, 10);
        assertThat(remembered()).hasSize(1);
    }

    @Test
    void aClientThatKeepsChangingItsInstanceIdDoesNotFillTheHeapWithRejectedInstances() throws Exception {
        for (int i = 1; i <= PendingItems.MAX_ISOLATED + 1; i++) {
            isolate(i, 10);
        }

        assertThat(remembered()).hasSize(PendingItems.MAX_ISOLATED);
        assertThat(alone(2)).as("all but the oldest").isEqualTo(1);
    }

    private long readyBytes() {
        return IntStream.rangeClosed(1, 1000).filter(queue::hasReady).count();
    }
}
