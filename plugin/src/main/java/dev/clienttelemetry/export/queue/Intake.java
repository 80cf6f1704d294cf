/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Holds the unconverted pushes between the request threads and the workers. Thread-safe.
 *
 * <p>If the buffer is full, a new push evicts converted ones: with cumulative conversion that loses samples but no
 * increments. Unconverted pushes use at most half of the buffer. Otherwise an overload would fill all of it with them,
 * and each converted push would be evicted before it is sent.
 */
public final class Intake {
    private final ExportBuffer buffer;
    private final TelemetryMetrics metrics;
    private final List<Queue<ReceivedPush>> unconverted = new ArrayList<>();
    private final AtomicInteger pushes = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private volatile boolean closed;

    /** Creates an intake with one queue for each worker. */
    public Intake(ExportBuffer buffer, TelemetryMetrics metrics, int workers) {
        this.buffer = buffer;
        this.metrics = metrics;
        for (int worker = 0; worker < workers; worker++) {
            unconverted.add(new ConcurrentLinkedQueue<>());
        }
    }

    /** Returns the worker, from 0, that converts all pushes of an instance, so that they stay in order. */
    public int worker(ClientInstance instance) {
        return Math.floorMod(
                Long.hashCode(instance.idMostSignificantBits() + instance.idLeastSignificantBits()),
                unconverted.size());
    }

    /** Returns whether the backlog leaves no room for a push of {@code size} bytes, so that copying it is useless. */
    public boolean isFullFor(int size) {
        long backlog = bytes.get();
        return backlog > 0 && backlog + size > buffer.maxBytes() / 2;
    }

    /**
     * Queues a push, or counts it as dropped. Wakes no worker, because that would cost the request thread more than the
     * rest of its work.
     *
     * @return whether it was queued
     */
    public boolean offer(ReceivedPush push) {
        if (closed) {
            metrics.dropped(PushDropReason.SHUTDOWN);
            return false;
        }
        long cost = push.cost();
        if (isFullFor(push.size()) || !buffer.reserve(cost)) {
            metrics.dropped(cost > buffer.maxBytes() ? PushDropReason.BUFFER_FULL : PushDropReason.CONVERSION_BACKLOG);
            return false;
        }
        Queue<ReceivedPush> queue = unconverted.get(worker(push.instance()));
        pushes.incrementAndGet();
        bytes.addAndGet(cost);
        queue.add(push);
        if (closed && queue.remove(push)) {
            drop(push, PushDropReason.SHUTDOWN);
            return false;
        }
        return true;
    }

    /** Takes a worker's oldest push. It stays counted until {@link #converted} or {@link #drop}. */
    public @Nullable ReceivedPush take(int worker) {
        return unconverted.get(worker).poll();
    }

    /** Replaces a taken push by its conversion. Without a result or without any queue, the push counts as empty. */
    public void converted(ReceivedPush push, @Nullable OutgoingPush result, long nanos) {
        try {
            if (result == null || !buffer.accepts(ExportItem.Kind.PUSH)) {
                buffer.free(push.cost());
                metrics.counter(Instrument.PUSHES_EMPTY).increment();
            } else {
                buffer.add(result, push.cost(), nanos);
            }
        } finally {
            remove(push);
        }
    }

    /** Drops a taken push, and counts it for all exporters. */
    public void drop(ReceivedPush push, PushDropReason reason) {
        buffer.free(push.cost());
        metrics.dropped(reason);
        remove(push);
    }

    /** Must be the last step, so that a push is always counted in at least one stage. */
    private void remove(ReceivedPush push) {
        bytes.addAndGet(-push.cost());
        pushes.decrementAndGet();
    }

    /** Returns how many pushes are accepted and neither converted nor dropped. */
    public int pushes() {
        return pushes.get();
    }

    /** Returns the age of the oldest unconverted push in nanoseconds; 0 if there is none. */
    public long oldestAgeNanos(long nanos) {
        long age = 0;
        for (Queue<ReceivedPush> queue : unconverted) {
            ReceivedPush oldest = queue.peek();
            if (oldest != null) {
                age = Math.max(age, nanos - oldest.receivedNanos());
            }
        }
        return age;
    }

    /** Accepts no more pushes and drops those that are not being converted. Idempotent. */
    public void close() {
        closed = true;
        for (Queue<ReceivedPush> queue : unconverted) {
            for (ReceivedPush push = queue.poll(); push != null; push = queue.poll()) {
                drop(push, PushDropReason.SHUTDOWN);
            }
        }
    }
}
