/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.memory.HeapSize;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.PushDropReason;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Bounds the memory of pending data, and hands each item to the queues of the exporters that accept it. The queues
 * share an item by reference, so it counts once. Thread-safe.
 *
 * <p>Queued items use at most 7/8 of the memory; the rest stays free for the {@link Intake}. When the buffer is full,
 * items are evicted from the exporter that holds the most memory. Within that exporter's queue, the owner with the
 * largest usage loses its oldest pushes first, and then its application intervals. Items in flight are never evicted.
 */
public final class ExportBuffer {
    /**
     * The heap size of the objects that accompany an item: its queue entries, its instance and its owner. Without this
     * overhead, tiny pushes could fill the heap.
     */
    static final long OVERHEAD_BYTES = 1024;

    /** Guards all queues. Held for no longer than it takes to fill a batch. */
    final Object lock = new Object();

    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();
    private final List<SendQueue> queues = new CopyOnWriteArrayList<>();

    @GuardedBy("lock")
    private long queuedBytes;

    @GuardedBy("lock")
    private boolean backpressure = true;

    /** The memory of one item, which is freed when its last holder releases it. */
    final class Reservation {
        private final long cost;

        @GuardedBy("lock")
        private int holders = queues.size();

        private Reservation(long cost) {
            this.cost = cost;
        }

        void release() {
            synchronized (lock) {
                if (--holders == 0) {
                    queuedBytes -= cost;
                    free(cost);
                    if (!hasBacklog()) {
                        lock.notifyAll();
                    }
                }
            }
        }
    }

    /** Creates a buffer of {@code maxBytes} bytes without a queue. */
    public ExportBuffer(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns the heap that a pending push retains, including the strings whose length the client controls. */
    static long cost(int size, Client client) {
        return OVERHEAD_BYTES + HeapSize.ofArray(size) + HeapSize.of(client);
    }

    /** Adds the queue of an exporter. Call this for every exporter before the first item is added. */
    public SendQueue open(ExporterMetrics metrics, Predicate<ExportItem.Kind> accepts) {
        SendQueue queue = new SendQueue(this, metrics, accepts);
        queues.add(queue);
        return queue;
    }

    /** Returns the bytes in use, at most {@link #maxBytes}. */
    public long bytes() {
        return bytes.get();
    }

    /** Returns the bound in bytes. */
    public long maxBytes() {
        return maxBytes;
    }

    /**
     * Returns the memory that one exporter's requests in flight may use: half of its fair share, and at most a quarter.
     * Requests in flight cannot be evicted, so a higher limit would leave too little for other exporters and owners
     * when the {@link Intake} is full.
     */
    public long inFlightMaxBytes() {
        return queuedMaxBytes() / 2 / Math.max(2, queues.size());
    }

    private long queuedMaxBytes() {
        return maxBytes - maxBytes / 8;
    }

    /** Returns whether any exporter accepts a kind of item. */
    public boolean accepts(ExportItem.Kind kind) {
        for (SendQueue queue : queues) {
            if (queue.accepts(kind)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether queued items use more than half of the memory. */
    public boolean hasBacklog() {
        synchronized (lock) {
            return queuedBytes > maxBytes / 2;
        }
    }

    /** Waits until the backlog is gone, {@link System#nanoTime} reaches a deadline, or the thread is interrupted. */
    public void awaitNoBacklog(long deadlineNanos) {
        synchronized (lock) {
            try {
                while (backpressure && hasBacklog() && deadlineNanos - System.nanoTime() > 0) {
                    TimeUnit.NANOSECONDS.timedWait(lock, deadlineNanos - System.nanoTime());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Makes the current and all later calls of {@link #awaitNoBacklog} return at once. */
    public void endBackpressure() {
        synchronized (lock) {
            backpressure = false;
            lock.notifyAll();
        }
    }

    /** Queues an item, or counts it as dropped if no room can be made. */
    public void add(ExportItem item, long nanos) {
        add(item, 0, nanos);
    }

    /** Queues an item, reusing the bytes that have already been reserved for it. */
    void add(ExportItem item, long reserved, long nanos) {
        long cost = item.cost();
        synchronized (lock) {
            boolean fits = accepts(item.kind()) && cost <= queuedMaxBytes();
            while (fits && !(queuedBytes + cost <= queuedMaxBytes() && tryReserve(cost - reserved))) {
                fits = evict();
            }
            if (fits) {
                queuedBytes += cost;
                Reservation reservation = new Reservation(cost);
                queues.forEach(queue -> queue.append(item, reservation, nanos));
            } else {
                free(reserved);
                queues.forEach(queue -> queue.notQueued(item.kind(), PushDropReason.BUFFER_FULL));
            }
        }
    }

    /** Reserves bytes for an unconverted push. Takes the lock only if it must evict. */
    boolean reserve(long cost) {
        if (tryReserve(cost)) {
            return true;
        }
        synchronized (lock) {
            // Evicting an item frees nothing while another exporter is sending it.
            long inFlight =
                    queues.stream().mapToLong(SendQueue::inFlightBytes).max().orElse(0);
            boolean fits = bytes.get() - (queuedBytes - inFlight) + cost <= maxBytes;
            while (fits && !tryReserve(cost)) {
                fits = evict();
            }
            return fits;
        }
    }

    void free(long cost) {
        bytes.addAndGet(-cost);
    }

    private boolean tryReserve(long cost) {
        for (long used = bytes.get(); used + cost <= maxBytes; used = bytes.get()) {
            if (bytes.compareAndSet(used, used + cost)) {
                return true;
            }
        }
        return false;
    }

    private boolean evict() {
        SendQueue largest = null;
        for (SendQueue queue : queues) {
            if (queue.waiting() > 0 && (largest == null || queue.heldBytes() > largest.heldBytes())) {
                largest = queue;
            }
        }
        if (largest != null) {
            largest.evictFromLargestOwner();
        }
        return largest != null;
    }
}
