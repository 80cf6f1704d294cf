/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A change to one of a cluster's subscriptions.
 *
 * @param name the subscription
 * @param kind whether it is created, updated or deleted
 * @param fields the fields that change, in the order of {@link Subscription#KEYS}
 */
public record SubscriptionChange(String name, Kind kind, List<Field> fields) {

    /** Whether a subscription is created, updated or deleted. */
    public enum Kind {
        /** The subscription does not exist in the cluster yet. */
        CREATE,
        /** The subscription exists with different values. */
        UPDATE,
        /** The subscription exists but should not. */
        DELETE
    }

    /**
     * One field that changes.
     *
     * @param key the config key
     * @param from the cluster's value, null if it has none
     * @param to the new value, null to remove the field
     */
    public record Field(
            String key, @Nullable String from, @Nullable String to) {}

    /** Copies the list. */
    public SubscriptionChange {
        fields = List.copyOf(fields);
    }

    /** Returns whether the subscription is deleted, which is safe even during a migration from ZooKeeper. */
    public boolean isDeletion() {
        return kind == Kind.DELETE;
    }

    /**
     * Returns the changes that make a cluster's subscriptions match a set. Values that mean the same to Kafka are
     * treated as equal: the order of a list is ignored, and an empty value or the default interval equals an absent
     * value.
     *
     * @param wanted the set
     * @param cluster the configs of the cluster's subscriptions by name, dynamic entries only
     * @param prune whether subscriptions that are not in the set are deleted; otherwise they are left alone
     * @return the changes, sorted by name
     */
    public static List<SubscriptionChange> between(
            SubscriptionSet wanted, Map<String, Map<String, String>> cluster, boolean prune) {
        List<SubscriptionChange> changes = new ArrayList<>();
        Set<String> names = new TreeSet<>(wanted.byName().keySet());
        names.addAll(cluster.keySet());
        for (String name : names) {
            Subscription subscription = wanted.byName().get(name);
            Map<String, String> present = cluster.get(name);
            if (subscription == null && !prune) {
                continue;
            }
            Map<String, String> values = subscription == null ? Map.of() : subscription.toConfig();
            List<Field> fields = fields(present == null ? Map.of() : present, values);
            if (subscription == null) {
                changes.add(new SubscriptionChange(name, Kind.DELETE, fields));
            } else if (present == null) {
                changes.add(new SubscriptionChange(name, Kind.CREATE, fields));
            } else if (!fields.isEmpty()) {
                changes.add(new SubscriptionChange(name, Kind.UPDATE, fields));
            }
        }
        return changes;
    }

    private static List<Field> fields(Map<String, String> from, Map<String, String> to) {
        List<Field> fields = new ArrayList<>();
        Set<String> keys = new LinkedHashSet<>(Subscription.KEYS);
        // A later Kafka version may have more keys. Those that are not supplied are removed.
        keys.addAll(new TreeSet<>(from.keySet()));
        for (String key : keys) {
            String present = from.get(key);
            String wanted = to.get(key);
            boolean same = meaning(key, present).equals(meaning(key, wanted));
            if (!same || (to.isEmpty() && present != null)) {
                fields.add(new Field(key, present, wanted));
            }
        }
        return fields;
    }

    private static Object meaning(String key, @Nullable String value) {
        String text = value == null ? "" : value.trim();
        if (text.isEmpty()) {
            return key.equals(Subscription.INTERVAL_MS) ? OptionalInt.of(Subscription.DEFAULT_INTERVAL_MS) : Set.of();
        }
        try {
            Subscription subscription = Subscription.fromConfig(key, Map.of(key, text));
            return switch (key) {
                case Subscription.METRICS -> Set.copyOf(subscription.metrics());
                case Subscription.MATCH -> Set.copyOf(subscription.match());
                default -> subscription.intervalMs();
            };
        } catch (InvalidSubscriptionException e) {
            // The value comes from an older Kafka version, which is more lenient, or a newer one, which has more keys.
            return text;
        }
    }
}
