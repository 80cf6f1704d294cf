/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.message.Quoted;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** All subscriptions that are active together, by name. Immutable and thread-safe. */
public final class SubscriptionSet {
    /** The empty set. */
    public static final SubscriptionSet EMPTY = new SubscriptionSet(List.of());

    private final Map<String, Subscription> byName;

    /**
     * Creates a set.
     *
     * @param subscriptions the subscriptions, in any order
     * @throws IllegalArgumentException if two have the same name
     */
    public SubscriptionSet(Collection<Subscription> subscriptions) {
        Map<String, Subscription> sorted = new TreeMap<>();
        for (Subscription subscription : subscriptions) {
            if (sorted.put(subscription.name(), subscription) != null) {
                throw new IllegalArgumentException("two subscriptions are named " + Quoted.text(subscription.name()));
            }
        }
        byName = Collections.unmodifiableMap(sorted);
    }

    /** Returns the subscriptions by name, sorted. */
    public Map<String, Subscription> byName() {
        return byName;
    }

    /** Returns the subscriptions, sorted by name. */
    public Collection<Subscription> subscriptions() {
        return byName.values();
    }

    /**
     * Compiles the set for a client (KIP-714, "Client metrics subscription"). The result has the metrics of all
     * matching subscriptions, and the shortest of their intervals.
     *
     * @param id the client instance id
     * @param client the client
     * @return the metrics and the interval for the client; no metrics and the default interval if nothing matches
     */
    public CompiledSubscription compile(@Nullable Uuid id, Client client) {
        List<Subscription> matching = new ArrayList<>();
        for (Subscription subscription : byName.values()) {
            if (subscription.matches(id, client)) {
                matching.add(subscription);
            }
        }
        return compiled(matching);
    }

    static CompiledSubscription compiled(Collection<Subscription> matching) {
        TreeSet<String> prefixes = new TreeSet<>();
        int intervalMs = Subscription.DEFAULT_INTERVAL_MS;
        for (Subscription subscription : matching) {
            prefixes.addAll(subscription.metrics());
            intervalMs = Math.min(intervalMs, subscription.effectiveIntervalMs());
        }
        return new CompiledSubscription(withoutCovered(prefixes), intervalMs);
    }

    private static List<String> withoutCovered(SortedSet<String> sorted) {
        if (sorted.contains(Subscription.ALL_METRICS)) {
            return List.of(Subscription.ALL_METRICS);
        }
        List<String> kept = new ArrayList<>(sorted.size());
        String last = null;
        for (String prefix : sorted) {
            // In sorted order, all strings that start with a prefix come directly after it.
            if (last == null || !prefix.startsWith(last)) {
                kept.add(prefix);
                last = prefix;
            }
        }
        return kept;
    }

    /**
     * Returns this set together with the cluster's subscriptions that are not in it, which is the active set if nothing
     * is pruned. Configs that Kafka 4.4 would reject are omitted.
     *
     * @param cluster the configs of the cluster's subscriptions by name
     */
    public SubscriptionSet with(Map<String, Map<String, String>> cluster) {
        Map<String, Subscription> all = new TreeMap<>(byName);
        cluster.forEach((name, config) -> {
            if (!all.containsKey(name)) {
                try {
                    all.put(name, Subscription.fromConfig(name, config));
                } catch (InvalidSubscriptionException e) {
                    // An older, more lenient Kafka version accepted this config. It cannot be reviewed or compiled
                    // reliably.
                    return;
                }
            }
        });
        return new SubscriptionSet(all.values());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SubscriptionSet set && set.byName.equals(byName);
    }

    @Override
    public int hashCode() {
        return byName.hashCode();
    }

    @Override
    public String toString() {
        return byName.values().toString();
    }
}
