/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.instance;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.metrics.InstanceEnd;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Remembers the client instances that push, at most a fixed number of them, in memory only. Thread-safe.
 *
 * <p>A push of a known instance costs a look-up and a compare-and-set on memory of that instance alone. A full table
 * evicts only instances that missed a push, the least recently seen first. {@link #expire}, on the worker's thread,
 * finds and sorts them, so that a request thread only takes the next one. If no instance missed its push, a new
 * instance gets no entry: its push is converted as if it were its last. The instances in the table therefore keep their
 * state, however many others push.
 */
public final class ClientInstances {
    private final int max;
    private final LongSupplier nanoClock;
    private final long origin;
    private final TelemetryMetrics metrics;
    private final ConcurrentMap<InstanceId, ClientInstance> live = new ConcurrentHashMap<>();
    /** Entries in use, never more than {@link #max}: an entry is reserved before its instance is added. */
    private final AtomicInteger size = new AtomicInteger();

    private final Queue<ClientInstance> evicted = new ConcurrentLinkedQueue<>();
    /** The instances that had missed a push when {@link #expire} last ran, the least recently seen first. */
    private volatile Queue<Overdue> overdue = new ConcurrentLinkedQueue<>();

    private volatile Client latestWithoutEntry;

    private record Overdue(ClientInstance instance, long lastPushNanos) {}

    /**
     * Creates an empty table whose metrics are not shown.
     *
     * @param max the most instances remembered, at least 1
     * @param nanoClock a monotonic clock in nanoseconds, such as {@code System::nanoTime}
     */
    public ClientInstances(int max, LongSupplier nanoClock) {
        this(max, nanoClock, new TelemetryMetrics());
    }

    /**
     * Creates an empty table.
     *
     * @param max the most instances remembered, at least 1
     * @param nanoClock a monotonic clock in nanoseconds, such as {@code System::nanoTime}
     * @param metrics counts the instances that end, by reason
     */
    public ClientInstances(int max, LongSupplier nanoClock, TelemetryMetrics metrics) {
        if (max < 1) {
            throw new IllegalArgumentException("max must be at least 1, but is " + max);
        }
        this.max = max;
        this.nanoClock = nanoClock;
        this.origin = nanoClock.getAsLong();
        this.metrics = metrics;
    }

    /**
     * Records a push. Called on request threads: never blocks.
     *
     * @param idMost upper half of the client instance id
     * @param idLeast lower half of the client instance id
     * @param client the client as the host knows it
     * @param pushIntervalMs the push interval in milliseconds if the host reports it, else 0
     * @param terminating whether this is the instance's last push
     * @return the instance that pushed; {@linkplain ClientInstance#ended() ended} after a terminating push, and if the
     *     table has no entry for it
     */
    public ClientInstance pushed(long idMost, long idLeast, Client client, int pushIntervalMs, boolean terminating) {
        InstanceId id = new InstanceId(idMost, idLeast);
        long now = now();
        ClientInstance instance = live.get(id);
        while (instance == null || !instance.seen(client, pushIntervalMs, now)) {
            if (instance != null) {
                // An instance is ended first and removed from the map afterwards.
                live.remove(id, instance);
            }
            instance = live.get(id);
            if (instance == null) {
                instance = terminating ? null : added(id, client, now);
                if (instance == null) {
                    return pushedWithoutEntry(id, client, pushIntervalMs, terminating, now);
                }
            }
        }
        if (terminating) {
            instance.terminate();
            if (instance.end()) {
                size.decrementAndGet();
                metrics.instancesEnded().increment(InstanceEnd.TERMINATED);
                live.remove(id, instance);
            }
        }
        return instance;
    }

    /** Returns the new instance, or the one that another thread added meanwhile; null if there is no entry for it. */
    private ClientInstance added(InstanceId id, Client client, long now) {
        if (!reserveEntry()) {
            return null;
        }
        ClientInstance created = new ClientInstance(id.most(), id.least(), client, now);
        ClientInstance existing = live.putIfAbsent(id, created);
        if (existing == null) {
            return created;
        }
        size.decrementAndGet();
        return existing;
    }

    private ClientInstance pushedWithoutEntry(
            InstanceId id, Client client, int pushIntervalMs, boolean terminating, long now) {
        ClientInstance instance = new ClientInstance(id.most(), id.least(), client, now);
        instance.seen(client, pushIntervalMs, now);
        if (terminating) {
            instance.terminate();
        } else {
            latestWithoutEntry = client;
        }
        instance.end();
        metrics.instancesEnded().increment(terminating ? InstanceEnd.TERMINATED : InstanceEnd.TABLE_FULL);
        return instance;
    }

    /**
     * Finds an instance, so that a request thread can compare its client with the request's context before it creates
     * another {@link Client}. Never blocks.
     *
     * @param idMost upper half of the client instance id
     * @param idLeast lower half of the client instance id
     * @return the live instance with that id, or null
     */
    public ClientInstance live(long idMost, long idLeast) {
        return live.get(new InstanceId(idMost, idLeast));
    }

    /**
     * Ends the instances that expired, and reports each instance that expired or was evicted since the last call, once.
     * Instances that ended with a terminating push or got no entry are not reported: the conversion of that push drops
     * their state. For one thread, about once a second.
     *
     * @param ended called for each, on the calling thread
     */
    public void expire(Consumer<ClientInstance> ended) {
        long now = now();
        boolean nearlyFull = size.get() >= max - max / 8;
        List<Overdue> missedPush = new ArrayList<>();
        for (ClientInstance instance : live.values()) {
            // Read once: a push may change it at any time.
            long lastPush = instance.lastPushNanos();
            long silence = now - lastPush;
            if (silence > instance.retentionNanos() && instance.endUnlessSeenSince(lastPush)) {
                size.decrementAndGet();
                live.remove(idOf(instance), instance);
                metrics.instancesEnded().increment(InstanceEnd.EXPIRED);
                ended.accept(instance);
            } else if (nearlyFull && instance.missedPush(silence)) {
                missedPush.add(new Overdue(instance, lastPush));
            }
        }
        missedPush.sort(Comparator.comparingLong(Overdue::lastPushNanos));
        overdue = new ConcurrentLinkedQueue<>(missedPush);
        for (ClientInstance instance = evicted.poll(); instance != null; instance = evicted.poll()) {
            ended.accept(instance);
        }
    }

    /** Returns the most instances remembered. */
    public int max() {
        return max;
    }

    /** Returns the number of live instances, at most the table's bound. */
    public int size() {
        return size.get();
    }

    /**
     * Returns the client whose push most recently found no entry, for an operator's message; null if there was none.
     * {@link InstanceEnd#TABLE_FULL} counts such pushes.
     */
    public Client latestWithoutEntry() {
        return latestWithoutEntry;
    }

    /** Takes a free entry, or that of an instance that missed its push. */
    private boolean reserveEntry() {
        int current = size.get();
        while (current < max) {
            if (size.compareAndSet(current, current + 1)) {
                return true;
            }
            current = size.get();
        }
        return evictOne();
    }

    private boolean evictOne() {
        Queue<Overdue> candidates = overdue;
        for (Overdue next = candidates.poll(); next != null; next = candidates.poll()) {
            ClientInstance instance = next.instance;
            if (instance.endUnlessSeenSince(next.lastPushNanos)) {
                live.remove(idOf(instance), instance);
                metrics.instancesEnded().increment(InstanceEnd.EVICTED);
                evicted.add(instance);
                return true;
            }
        }
        return false;
    }

    private long now() {
        return nanoClock.getAsLong() - origin;
    }

    private static InstanceId idOf(ClientInstance instance) {
        return new InstanceId(instance.idMostSignificantBits(), instance.idLeastSignificantBits());
    }

    /**
     * Comparable, because clients choose their ids: colliding ones then cost the search of a tree instead of a list.
     */
    private record InstanceId(long most, long least) implements Comparable<InstanceId> {
        @Override
        public int compareTo(InstanceId other) {
            int byMost = Long.compare(most, other.most);
            return byMost != 0 ? byMost : Long.compare(least, other.least);
        }
    }
}
