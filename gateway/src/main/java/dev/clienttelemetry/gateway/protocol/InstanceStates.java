/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.subscription.CompiledSubscription;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;

/**
 * Tracks each client instance for MAX(60*1000, PushIntervalMs * 3) ms after its last request (KIP-714). If there are
 * too many instances, the least recently seen one is evicted. Thread-safe.
 */
final class InstanceStates {
    private final int max;
    private final Supplier<SubscriptionSet> subscriptions;

    @GuardedBy("itself")
    private final Map<Uuid, InstanceState> live = new LinkedHashMap<>(16, 0.75f, true);

    InstanceStates(int max, Supplier<SubscriptionSet> subscriptions) {
        this.max = max;
        this.subscriptions = subscriptions;
    }

    /** Returns a new id that no live instance has. */
    Uuid newId(long nowMs) {
        while (true) {
            Uuid id = Uuid.randomUuid();
            if (!known(id, nowMs)) {
                return id;
            }
        }
    }

    /** Returns whether an id belongs to a live instance. */
    boolean known(Uuid id, long nowMs) {
        synchronized (live) {
            InstanceState state = live.get(id);
            return state != null && !state.expired(nowMs);
        }
    }

    /** Returns the state of an instance with its current subscription, creating the state if the id is unknown. */
    InstanceState seen(Uuid id, Client client, long nowMs) {
        SubscriptionSet active = subscriptions.get();
        InstanceState known;
        synchronized (live) {
            known = live.get(id);
            if (known != null && known.expired(nowMs)) {
                live.remove(id);
                known = null;
            }
            if (known != null && known.compiledFrom(active)) {
                known.seen(nowMs);
                return known;
            }
        }
        // Compile outside the lock, because match selectors are regular expressions.
        Client identity = known == null ? client : known.client();
        CompiledSubscription compiled = active.compile(id, identity);
        synchronized (live) {
            InstanceState other = live.get(id);
            if (other != null && other.compiledFrom(active)) {
                other.seen(nowMs);
                return other;
            }
            InstanceState state = new InstanceState(identity, active, compiled, other != null && other.terminated());
            state.seen(nowMs);
            live.put(id, state);
            if (live.size() > max) {
                // Do not search for expired instances here, because that would slow down every request in a flood of
                // new ids.
                live.remove(live.keySet().iterator().next());
            }
            return state;
        }
    }

    /** Removes expired instances. */
    void expire(long nowMs) {
        synchronized (live) {
            live.values().removeIf(state -> state.expired(nowMs));
        }
    }

    /** Returns the number of live instances. */
    int count(long nowMs) {
        return count(state -> !state.expired(nowMs));
    }

    /** Returns the number of live instances with a non-empty subscription. */
    int activeCount(long nowMs) {
        return count(state ->
                !state.expired(nowMs) && !state.subscription().metrics().isEmpty());
    }

    private int count(Predicate<InstanceState> counted) {
        synchronized (live) {
            return (int) live.values().stream().filter(counted).count();
        }
    }
}
