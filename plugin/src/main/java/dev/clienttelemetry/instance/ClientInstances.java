/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.instance;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.memory.StateBudget;
import dev.clienttelemetry.metrics.InstanceEnd;
import dev.clienttelemetry.metrics.ReasonCounter;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the client instances that push, within the state budget. Thread-safe.
 *
 * <p>A push from a known instance costs one lookup and one compare-and-set on that instance. If the budget has no room
 * for a new instance, each of its pushes is converted statelessly, as if it were the only one. Established instances
 * therefore keep their state no matter how many other instances push.
 */
public final class ClientInstances {
    private final StateBudget budget;
    private final LongSupplier nanoClock;
    private final long origin;
    private final ReasonCounter<InstanceEnd> ends;
    private final ConcurrentMap<InstanceId, ClientInstance> live = new ConcurrentHashMap<>();
    /** Instances that keep their state until their terminating push is converted, or their end is reported. */
    private final Set<ClientInstance> terminating = ConcurrentHashMap.newKeySet();

    /**
     * Creates an empty table.
     *
     * @param budget bounds the instances and their state
     * @param nanoClock a monotonic clock in nanoseconds
     * @param metrics counts the instances that end, by reason
     */
    public ClientInstances(StateBudget budget, LongSupplier nanoClock, TelemetryMetrics metrics) {
        this.budget = budget;
        this.nanoClock = nanoClock;
        this.origin = nanoClock.getAsLong();
        this.ends = metrics.instancesEnded();
    }

    /** Creates an empty table without a memory limit. Use it only for synthetic clients, as the warm-up does. */
    public static ClientInstances unbounded(LongSupplier nanoClock, TelemetryMetrics metrics) {
        return new ClientInstances(new StateBudget(Long.MAX_VALUE, metrics, nanoClock), nanoClock, metrics);
    }

    /**
     * Records an admitted push. Called on request threads; takes the budget's lock only for a new instance or a changed
     * client.
     *
     * @param idMost upper half of the client instance id
     * @param idLeast lower half of the client instance id
     * @param client the client as the host knows it
     * @param pushIntervalMs the push interval in milliseconds if the host reports it, else 0
     * @param last whether this is the instance's terminating push
     * @return the instance that pushed. It has {@linkplain ClientInstance#ended() ended} if the push was terminating,
     *     or if the instance is not tracked
     */
    public ClientInstance pushed(long idMost, long idLeast, Client client, int pushIntervalMs, boolean last) {
        InstanceId id = new InstanceId(idMost, idLeast);
        long now = now();
        while (true) {
            ClientInstance instance = live.get(id);
            if (instance == null && !last) {
                instance = add(id, client, now);
            }
            if (instance == null || !Objects.equals(instance.client().principal(), client.principal())) {
                InstanceEnd reason = instance == null ? InstanceEnd.STATE_FULL : InstanceEnd.ID_IN_USE;
                return withoutState(id, client, pushIntervalMs, last ? InstanceEnd.TERMINATED : reason);
            }
            if (instance.seen(client, pushIntervalMs, now)) {
                if (last) {
                    terminate(instance);
                }
                return instance;
            }
            // Another thread has ended the instance and has not removed it yet.
            live.remove(id, instance);
        }
    }

    /**
     * Records that a known instance's push was not admitted. This refreshes or ends the instance, but creates no state.
     */
    public void notAdmitted(ClientInstance instance, int pushIntervalMs, boolean last) {
        if (instance.seen(instance.client(), pushIntervalMs, now()) && last) {
            instance.dropLastPush();
            terminate(instance);
        }
    }

    private void terminate(ClientInstance instance) {
        instance.terminate();
        terminating.add(instance);
        end(instance, InstanceEnd.TERMINATED);
    }

    /** Adds an instance and returns it, or returns the one that another thread has added in the meantime. */
    private @Nullable ClientInstance add(InstanceId id, Client client, long now) {
        ClientInstance created = new ClientInstance(id.most(), id.least(), client, now);
        if (!created.lease(budget, () -> evict(created))) {
            return null;
        }
        ClientInstance existing = live.putIfAbsent(id, created);
        if (existing == null) {
            return created;
        }
        created.release();
        return existing;
    }

    private ClientInstance withoutState(InstanceId id, Client client, int pushIntervalMs, InstanceEnd reason) {
        long now = now();
        ClientInstance instance = new ClientInstance(id.most(), id.least(), client, now);
        instance.seen(client, pushIntervalMs, now);
        if (reason == InstanceEnd.TERMINATED) {
            instance.terminate();
        }
        instance.end();
        ends.increment(reason);
        return instance;
    }

    private void evict(ClientInstance instance) {
        end(instance, InstanceEnd.EVICTED);
        release(instance);
    }

    private void end(ClientInstance instance, InstanceEnd reason) {
        if (instance.end()) {
            live.remove(idOf(instance), instance);
            ends.increment(reason);
        }
    }

    /** Drops the state of an instance after its terminating push. Without this call, the state expires. Idempotent. */
    public void release(ClientInstance instance) {
        terminating.remove(instance);
        instance.release();
    }

    /**
     * Finds a live instance, so that a request thread can reuse its {@link Client}. Never blocks.
     *
     * @param idMost upper half of the client instance id
     * @param idLeast lower half of the client instance id
     */
    public @Nullable ClientInstance live(long idMost, long idLeast) {
        return live.get(new InstanceId(idMost, idLeast));
    }

    /** Calls an action for each live instance. */
    public void forEach(Consumer<ClientInstance> action) {
        live.values().forEach(action);
    }

    /**
     * Ends the instances that have stopped pushing and drops their state. It then lets the budget restore its reserve
     * and log its evictions. Call this from a single thread, about once a second.
     *
     * @param ended called once for each instance that has expired or whose terminating push was dropped, after its
     *     other pushes have been converted. Its state stays charged until then. Evicted instances are not reported,
     *     because they are still pushing
     */
    public void expire(Consumer<ClientInstance> ended) {
        long now = now();
        for (ClientInstance instance : live.values()) {
            // Read this only once, because a push may change it at any time.
            long lastPush = instance.lastPushNanos();
            if (isExpired(instance, now - lastPush) && instance.endUnlessSeenSince(lastPush)) {
                live.remove(idOf(instance), instance);
                instance.release();
                ends.increment(InstanceEnd.EXPIRED);
                ended.accept(instance);
            }
        }
        for (ClientInstance instance : terminating) {
            if (instance.isLastPushDropped() && !instance.hasUnconverted()) {
                release(instance);
                ended.accept(instance);
            } else if (isExpired(instance, now - instance.lastPushNanos())) {
                release(instance);
            }
        }
        budget.reclaim();
        budget.logLosses();
    }

    private boolean isExpired(ClientInstance instance, long silenceNanos) {
        boolean silent = silenceNanos > instance.retentionNanos()
                || (silenceNanos > instance.overdueNanos() && instance.isUnderPressure());
        return silent && !instance.hasUnconverted();
    }

    /** Returns whether an instance has missed a push, because it has stopped or has moved to another host. */
    public boolean isOverdue(ClientInstance instance) {
        return now() - instance.lastPushNanos() > instance.overdueNanos();
    }

    /** Returns the number of live instances. */
    public int size() {
        return live.size();
    }

    /** Returns the budget that bounds the instances. */
    public StateBudget budget() {
        return budget;
    }

    /** Returns the nanoseconds since the table was created. */
    long now() {
        return nanoClock.getAsLong() - origin;
    }

    private static InstanceId idOf(ClientInstance instance) {
        return new InstanceId(instance.idMostSignificantBits(), instance.idLeastSignificantBits());
    }

    /**
     * A client instance id. Clients choose their ids, so it is comparable to let the map fall back to a tree search
     * when hash codes collide.
     */
    private record InstanceId(long most, long least) implements Comparable<InstanceId> {
        @Override
        public int compareTo(InstanceId other) {
            int byMost = Long.compare(most, other.most);
            return byMost != 0 ? byMost : Long.compare(least, other.least);
        }
    }
}
