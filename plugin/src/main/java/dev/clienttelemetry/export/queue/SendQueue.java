/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.export.queue.PendingItems.Entry;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the items of one exporter, and counts each item exactly once, as either delivered or dropped. Thread-safe; one
 * thread fills and completes batches. All times are those of the monotonic clock.
 */
public final class SendQueue {
    /** The argument of {@link #await} if no batch can be sent. */
    public static final long NEVER = Long.MAX_VALUE;

    private final ExportBuffer buffer;
    private final Object lock;
    private final ExporterMetrics metrics;
    private final Predicate<ExportItem.Kind> accepts;
    private final Semaphore wakeUps = new Semaphore(0);
    private final AtomicInteger pushes = new AtomicInteger();
    private final AtomicLong pointsInFlight = new AtomicLong();
    private final AtomicLong heldBytes = new AtomicLong();

    @GuardedBy("lock")
    private final PendingItems pending = new PendingItems();

    @GuardedBy("lock")
    private long wakeAtReadyBytes = NEVER;

    @GuardedBy("lock")
    private boolean closed;

    /** The latest time passed in by the delivery thread. Other threads use it when they evict items. */
    @GuardedBy("lock")
    private long latestNanos;

    private volatile @Nullable Owner lastEvictedOwner;

    SendQueue(ExportBuffer buffer, ExporterMetrics metrics, Predicate<ExportItem.Kind> accepts) {
        this.buffer = buffer;
        this.lock = buffer.lock;
        this.metrics = metrics;
        this.accepts = accepts;
        // Register the series now, because threads that collect metrics take the locks in the opposite order.
        metrics.attemptFailed(Instrument.CANCELLED);
    }

    /** Returns the memory that this queue shares with those of the other exporters. */
    public ExportBuffer buffer() {
        return buffer;
    }

    /** Returns the exporter's counters. */
    public ExporterMetrics metrics() {
        return metrics;
    }

    /** Returns how many pushes are neither delivered nor dropped. */
    public int pushes() {
        return pushes.get();
    }

    /** Returns whether any item is neither delivered nor dropped. Takes no lock. */
    public boolean hasItems() {
        return heldBytes.get() > 0;
    }

    /** Returns how many data points have been sent at least once but are not yet delivered or dropped. */
    public long pointsInFlight() {
        return pointsInFlight.get();
    }

    /** Returns the age of the oldest item that is not in flight, in nanoseconds; 0 if there is none. */
    public long oldestAgeNanos(long now) {
        synchronized (lock) {
            return pending.size() == 0 ? 0 : now - pending.oldest().item.createdNanos();
        }
    }

    /** Returns how many items are not in flight, including those that wait for a retry. */
    public int waiting() {
        synchronized (lock) {
            return pending.size();
        }
    }

    boolean accepts(ExportItem.Kind kind) {
        return accepts.test(kind);
    }

    long heldBytes() {
        return heldBytes.get();
    }

    /** Returns the memory of the items that are in requests. */
    public long inFlightBytes() {
        synchronized (lock) {
            return heldBytes.get() - pending.cost();
        }
    }

    void append(ExportItem item, ExportBuffer.Reservation reservation, long now) {
        synchronized (lock) {
            if (closed || !accepts(item.kind())) {
                reservation.release();
                notQueued(item.kind(), PushDropReason.SHUTDOWN);
                return;
            }
            heldBytes.addAndGet(item.cost());
            if (item.kind().isPush()) {
                pushes.incrementAndGet();
            }
            pending.add(item, reservation, now);
            wakeIfReady();
        }
    }

    /** Counts an item as dropped, or as skipped if the exporter does not accept its kind. */
    void notQueued(ExportItem.Kind kind, PushDropReason reason) {
        if (accepts(kind)) {
            count(kind, reason);
        } else if (kind.isPush()) {
            metrics.counter(Instrument.PUSHES_SKIPPED).increment();
        }
    }

    private void count(ExportItem.Kind kind, @Nullable PushDropReason reason) {
        if (kind == ExportItem.Kind.INSTANCE_END) {
            return;
        }
        if (reason == null) {
            metrics.counter(kind.isPush() ? Instrument.PUSHES_DELIVERED : Instrument.SNAPSHOTS_DELIVERED)
                    .increment();
        } else if (kind.isPush()) {
            metrics.pushesDropped().increment(reason);
        } else {
            metrics.counter(Instrument.SNAPSHOTS_DROPPED).increment();
        }
    }

    /**
     * Fills an empty batch if enough items are ready, or if the oldest one has waited for {@code lingerNanos}.
     *
     * @return whether the batch has items
     */
    public boolean takeBatch(Batch batch, BatchLimit limit, long lingerNanos, long now) {
        synchronized (lock) {
            pending.fill(batch, limit, lingerNanos, now);
            return batch.itemCount() > 0;
        }
    }

    /** Returns the nanoseconds until a partially filled batch is due, or {@code Long.MAX_VALUE} if nothing is ready. */
    public long untilDue(long lingerNanos, long now) {
        synchronized (lock) {
            return pending.untilDue(lingerNanos, now);
        }
    }

    /**
     * Waits until enough items are ready, {@link #wake} is called, or the timeout expires.
     *
     * @param readyBytes their total size; 0 for any item, or {@link #NEVER}
     */
    public void await(long readyBytes, long timeoutNanos) throws InterruptedException {
        synchronized (lock) {
            wakeAtReadyBytes = readyBytes;
            wakeIfReady();
        }
        if (wakeUps.tryAcquire(timeoutNanos, TimeUnit.NANOSECONDS)) {
            wakeUps.drainPermits();
        }
    }

    @GuardedBy("lock")
    private void wakeIfReady() {
        if (wakeAtReadyBytes != NEVER && pending.hasReady(wakeAtReadyBytes)) {
            wakeAtReadyBytes = NEVER;
            wake();
        }
    }

    /** Ends the current or the next {@link #await}. */
    public void wake() {
        wakeUps.release();
    }

    /** Drops the items that are too old and not in flight. */
    public void dropOlderThan(long maxAgeNanos, long now) {
        synchronized (lock) {
            latestNanos = now;
            while (pending.size() > 0 && oldestAgeNanos(now) >= maxAgeNanos) {
                evict(pending.oldest(), PushDropReason.TOO_OLD);
            }
        }
    }

    /** Records the start of an attempt. */
    public void begin(Batch batch, long now) {
        for (Entry entry : batch.entries) {
            if (!entry.attempted) {
                entry.attempted = true;
                entry.firstAttemptNanos = now;
                pointsInFlight.addAndGet(entry.item.points());
            }
        }
    }

    /** Holds a batch for a retry. Its items may be evicted meanwhile. */
    public void park(Batch batch) {
        synchronized (lock) {
            pending.park(batch);
        }
    }

    /** Hands a parked batch back to the delivery; returns false if all its items were evicted. */
    public boolean unpark(Batch batch) {
        synchronized (lock) {
            pending.unpark(batch);
            return batch.itemCount() > 0;
        }
    }

    /** Puts the items of a batch back, before the later items of their sources. */
    public void requeue(Batch batch, long now) {
        synchronized (lock) {
            pending.requeue(batch, now);
        }
    }

    /** Holds back batches that are not full until the given time, which replaces that of an earlier call. */
    public void lingerUntil(long nanos) {
        synchronized (lock) {
            pending.lingerUntil(nanos);
        }
    }

    /** Sends each item of a source in a request of its own for {@code isolationNanos}. */
    public void isolate(Object source, long isolationNanos, long now) {
        synchronized (lock) {
            pending.isolate(source, now + isolationNanos, now);
        }
    }

    /** Completes a batch: as dropped if there is a reason, otherwise as delivered. */
    public void done(Batch batch, @Nullable PushDropReason reason, long now) {
        synchronized (lock) {
            if (reason != null && batch.itemCount() > 0) {
                recordFailedExport(batch.entries.get(0), batch.firstAttemptNanos(), now);
            }
            batch.entries.forEach(entry -> complete(entry, reason));
            pending.done(batch, now);
        }
    }

    /** Accepts no more items and drops those that are not in flight. Idempotent. */
    public void close() {
        synchronized (lock) {
            closed = true;
            while (pending.size() > 0) {
                evict(pending.oldest(), PushDropReason.SHUTDOWN);
            }
        }
    }

    /** Drops an item of the largest owner, pushes first. There must be an item that is not in flight. */
    void evictFromLargestOwner() {
        synchronized (lock) {
            Entry entry = pending.nextToEvict();
            lastEvictedOwner = entry.item.owner();
            evict(entry, PushDropReason.BUFFER_FULL);
        }
    }

    /** Returns the owner whose item was most recently evicted because the buffer was full. */
    public @Nullable Owner lastEvictedOwner() {
        return lastEvictedOwner;
    }

    @GuardedBy("lock")
    private void evict(Entry entry, PushDropReason reason) {
        if (entry.parkedIn == null || entry.parkedIn.itemCount() == 1) {
            recordFailedExport(entry, entry.firstAttemptNanos, latestNanos);
        }
        pending.remove(entry, latestNanos);
        complete(entry, reason);
    }

    private void complete(Entry entry, @Nullable PushDropReason reason) {
        ExportItem item = entry.item;
        heldBytes.addAndGet(-item.cost());
        entry.reservation.release();
        if (entry.attempted) {
            pointsInFlight.addAndGet(-item.points());
            if (reason != null) {
                metrics.pointsFailed().of(entry.errorType).add(item.points());
            }
        }
        count(item.kind(), reason);
        // This comes last, so that a push is always counted in at least one place.
        if (item.kind().isPush()) {
            pushes.decrementAndGet();
        }
    }

    private void recordFailedExport(Entry entry, long firstAttemptNanos, long now) {
        if (entry.attempted) {
            metrics.deliveryErrors().of(entry.errorType).record(Math.max(0, now - firstAttemptNanos));
        }
    }
}
