/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.memory.SharesByPurpose;
import dev.clienttelemetry.metrics.Instrument;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the items of one exporter that are not in flight, including those waiting for a retry. It indexes them by age
 * for expiry, by owner for eviction, and by source for sending. A source with items in a batch is not ready until that
 * batch is done. Not thread-safe.
 */
final class PendingItems {
    /** Limits the number of isolated sources, because a client can create any number of instance ids. */
    static final int MAX_ISOLATED = 4096;

    private static final Comparator<Entry> BY_AGE = Comparator.comparingLong(entry -> entry.sequence);
    private static final Comparator<Entry> PUSHES_FIRST =
            Comparator.comparing((Entry entry) -> entry.item.kind().purpose()).thenComparing(BY_AGE);

    /** An item in the queue of one exporter. */
    static final class Entry {
        final ExportItem item;
        final ExportBuffer.Reservation reservation;
        final Lane lane;
        boolean attempted;
        long firstAttemptNanos;
        int retries;

        /** The {@code error.type} to count if the item is dropped after an attempt. */
        String errorType = Instrument.CANCELLED;

        /** The batch in which it waits for a retry. */
        @Nullable
        Batch parkedIn;

        private final long sequence;
        private final long addedNanos;

        private Entry(
                ExportItem item, ExportBuffer.Reservation reservation, Lane lane, long sequence, long addedNanos) {
            this.item = item;
            this.reservation = reservation;
            this.lane = lane;
            this.sequence = sequence;
            this.addedNanos = addedNanos;
        }
    }

    /** The items of one source. */
    static final class Lane {
        private final Object source;
        private final ArrayDeque<Entry> waiting = new ArrayDeque<>(2);
        private long waitingBytes;
        private int itemsInBatch;
        private @Nullable TreeSet<Lane> readyIn;

        private Lane(Object source) {
            this.source = source;
        }

        private long oldestSequence() {
            return waiting.getFirst().sequence;
        }
    }

    private final TreeSet<Entry> byAge = new TreeSet<>(BY_AGE);
    private final Map<Owner, TreeSet<Entry>> byOwner = new HashMap<>();
    private final SharesByPurpose shares = new SharesByPurpose();
    private final Map<Object, Lane> lanes = new HashMap<>();
    private final TreeSet<Lane> ready = new TreeSet<>(Comparator.comparingLong(Lane::oldestSequence));
    private final TreeSet<Lane> readyIsolated = new TreeSet<>(Comparator.comparingLong(Lane::oldestSequence));

    /**
     * When the isolation of each source ends. The key is the source's hash code, so that no client-supplied text is
     * retained. A collision only costs extra requests.
     */
    private final Map<Integer, Long> isolatedUntilNanos = new LinkedHashMap<>();

    private OptionalLong lingerUntilNanos = OptionalLong.empty();
    private long readyBytes;
    private long cost;
    private long lastSequence;

    void add(ExportItem item, ExportBuffer.Reservation reservation, long now) {
        Lane lane = lanes.computeIfAbsent(item.source(), Lane::new);
        Entry entry = new Entry(item, reservation, lane, ++lastSequence, now);
        unready(lane);
        lane.waiting.addLast(entry);
        lane.waitingBytes += item.size();
        link(entry);
        makeReady(lane, now);
    }

    int size() {
        return byAge.size();
    }

    long cost() {
        return cost;
    }

    /** Returns the oldest item; there must be one. */
    Entry oldest() {
        return byAge.first();
    }

    /**
     * Returns the oldest push of the owner with the largest usage, or its oldest application interval if it has no
     * push.
     */
    Entry nextToEvict() {
        return Objects.requireNonNull(byOwner.get(shares.nextToEvict().owner())).first();
    }

    /** Returns whether an isolated item is ready, or other items of at least {@code bytes} in total. */
    boolean hasReady(long bytes) {
        return !readyIsolated.isEmpty() || (!ready.isEmpty() && readyBytes >= bytes);
    }

    /** Returns the nanoseconds until a partially filled batch is due, or {@code Long.MAX_VALUE} if nothing is ready. */
    long untilDue(long lingerNanos, long now) {
        return readyIsolated.isEmpty() ? remainingLinger(lingerNanos, now) : 0;
    }

    private long remainingLinger(long lingerNanos, long now) {
        if (ready.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long ofOldest = ready.first().waiting.getFirst().addedNanos + lingerNanos - now;
        return Math.max(0, Math.max(ofOldest, lingerUntilNanos.orElse(now) - now));
    }

    void lingerUntil(long nanos) {
        lingerUntilNanos = OptionalLong.of(nanos);
    }

    void remove(Entry entry, long now) {
        Lane lane = entry.lane;
        unready(lane);
        unlink(entry);
        if (entry.parkedIn == null) {
            lane.waiting.remove(entry);
            lane.waitingBytes -= entry.item.size();
        } else {
            entry.parkedIn.entries.remove(entry);
            lane.itemsInBatch--;
            if (entry.parkedIn.entries.isEmpty() && !lane.waiting.isEmpty()) {
                // The source's next item takes over, so that a source that always fails stays apart from the others.
                Entry next = takeFirst(lane, entry.parkedIn);
                next.parkedIn = entry.parkedIn;
                next.retries = entry.retries;
            }
        }
        makeReady(lane, now);
    }

    /** Moves the oldest items that are due into an empty batch. An isolated item is sent in a batch of its own. */
    void fill(Batch batch, BatchLimit limit, long lingerNanos, long now) {
        boolean due = readyBytes >= limit.bytes() || remainingLinger(lingerNanos, now) == 0;
        if (!readyIsolated.isEmpty()
                && (!due
                        || readyIsolated.first().oldestSequence()
                                < ready.first().oldestSequence())) {
            moveFirst(readyIsolated.first(), batch);
        } else if (due) {
            fill(batch, limit);
        }
    }

    private void fill(Batch batch, BatchLimit limit) {
        long bytes = 0;
        long memory = 0;
        while (!ready.isEmpty()) {
            Lane lane = ready.first();
            while (!lane.waiting.isEmpty()) {
                ExportItem next = lane.waiting.getFirst().item;
                bytes += next.size();
                memory += next.cost();
                boolean fits =
                        batch.itemCount() < limit.items() && bytes <= limit.bytes() && memory <= limit.memoryBytes();
                if (!fits && batch.itemCount() > 0) {
                    return;
                }
                moveFirst(lane, batch);
            }
        }
    }

    private void moveFirst(Lane lane, Batch batch) {
        unready(lane);
        unlink(takeFirst(lane, batch));
        batch.taken = true;
    }

    private static Entry takeFirst(Lane lane, Batch batch) {
        Entry entry = lane.waiting.removeFirst();
        lane.waitingBytes -= entry.item.size();
        lane.itemsInBatch++;
        batch.entries.add(entry);
        return entry;
    }

    void park(Batch batch) {
        batch.taken = false;
        for (Entry entry : batch.entries) {
            entry.parkedIn = batch;
            link(entry);
        }
    }

    void unpark(Batch batch) {
        batch.taken = true;
        for (Entry entry : batch.entries) {
            entry.parkedIn = null;
            unlink(entry);
        }
    }

    void done(Batch batch, long now) {
        batch.taken = false;
        for (Entry entry : batch.entries) {
            entry.lane.itemsInBatch--;
            makeReady(entry.lane, now);
        }
    }

    void requeue(Batch batch, long now) {
        for (int i = batch.itemCount() - 1; i >= 0; i--) {
            Entry entry = batch.entries.get(i);
            entry.lane.waiting.addFirst(entry);
            entry.lane.waitingBytes += entry.item.size();
            link(entry);
        }
        done(batch, now);
    }

    void isolate(Object source, long untilNanos, long now) {
        Iterator<Long> times = isolatedUntilNanos.values().iterator();
        while (times.hasNext() && (times.next() - now <= 0 || isolatedUntilNanos.size() >= MAX_ISOLATED)) {
            times.remove();
        }
        isolatedUntilNanos.remove(source.hashCode());
        isolatedUntilNanos.put(source.hashCode(), untilNanos);
    }

    /**
     * Removes a lane from its ready set. A lane's position depends on its first item, so call this before that item
     * changes, and call {@link #makeReady} afterwards.
     */
    private void unready(Lane lane) {
        if (lane.readyIn != null) {
            if (lane.readyIn == ready) {
                readyBytes -= lane.waitingBytes;
            }
            lane.readyIn.remove(lane);
            lane.readyIn = null;
        }
    }

    private void makeReady(Lane lane, long now) {
        if (lane.itemsInBatch > 0) {
            return;
        }
        if (lane.waiting.isEmpty()) {
            lanes.remove(lane.source);
            return;
        }
        Long until = isolatedUntilNanos.get(lane.source.hashCode());
        if (until != null && until - now > 0) {
            lane.readyIn = readyIsolated;
        } else {
            lane.readyIn = ready;
            readyBytes += lane.waitingBytes;
        }
        lane.readyIn.add(lane);
    }

    private void link(Entry entry) {
        Owner owner = entry.item.owner();
        byAge.add(entry);
        byOwner.computeIfAbsent(owner, absent -> new TreeSet<>(PUSHES_FIRST)).add(entry);
        shares.add(owner, entry.item.kind().purpose(), entry.item.cost());
        cost += entry.item.cost();
    }

    private void unlink(Entry entry) {
        Owner owner = entry.item.owner();
        byAge.remove(entry);
        TreeSet<Entry> ofOwner = Objects.requireNonNull(byOwner.get(owner));
        ofOwner.remove(entry);
        if (ofOwner.isEmpty()) {
            byOwner.remove(owner);
        }
        shares.add(owner, entry.item.kind().purpose(), -entry.item.cost());
        cost -= entry.item.cost();
    }
}
