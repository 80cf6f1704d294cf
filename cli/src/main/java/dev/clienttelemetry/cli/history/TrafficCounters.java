/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.ClientStrings;
import dev.clienttelemetry.cli.fleet.Identity;
import dev.clienttelemetry.cli.fleet.RetainedPushes;
import dev.clienttelemetry.cli.fleet.Route;
import dev.clienttelemetry.cli.fleet.Route.Direction;
import dev.clienttelemetry.cli.fleet.SeriesKey;
import dev.clienttelemetry.cli.fleet.Traffic;
import dev.clienttelemetry.cli.fleet.Traffic.Total;
import dev.clienttelemetry.cli.fleet.Zones;
import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.label.Label;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Adds up the bytes of each push by application and route, within a memory budget. The sums are kept apart from the
 * instances, so that they do not fall when an instance stops. Not thread-safe.
 */
final class TrafficCounters {
    private static final long IDLE_MS = 3_600_000;

    /** In the order of creation. */
    private final Map<Key, Counter> counters = new LinkedHashMap<>();

    private final long maxBytes;
    private long startMs = Long.MAX_VALUE;
    private long bytes;
    private long evicted;

    private record Key(String application, Route route) {}

    private static final class Counter {
        /** The principal that created the counter, and is charged for it. */
        private final String owner;

        private final long size;
        private double total;
        private long increasedMs;

        Counter(String owner, Key key) {
            this.owner = owner;
            size = 192 + ClientStrings.bytes(owner, key.application());
        }
    }

    TrafficCounters(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Counts the pushes that brokers receive from this time on. Later calls have no effect. */
    void start(long nowMs) {
        startMs = Math.min(startMs, nowMs);
    }

    /**
     * Counts only the pushes from this time on, because earlier ones are replayed after a clock step. The sums are
     * kept.
     */
    void restart(long nowMs) {
        startMs = startMs == Long.MAX_VALUE ? startMs : nowMs;
        counters.values().forEach(counter -> counter.increasedMs = nowMs);
    }

    /**
     * Adds the last push of a history.
     *
     * @param newSinceMs see {@link Instances.Listener}
     */
    void add(RetainedPushes history, long newSinceMs, Zones zones, long nowMs) {
        if (history.last().timeMs() < startMs) {
            return;
        }
        Identity client = history.identity();
        String clientZone = zones.ofClient(client.label(Label.CLIENT_SOURCE_ADDRESS), client.rack());
        for (Direction direction : Direction.values()) {
            for (SeriesKey node : history.last().keys()) {
                if (node.signal() == direction.signal() && zones.isBroker(node.number())) {
                    Route route = new Route(direction, clientZone, zones.ofBroker(node.number()));
                    add(client.application(), route, history.lastIncrease(node, Math.max(startMs, newSinceMs)), nowMs);
                }
            }
        }
        if (bytes > maxBytes) {
            evict();
        }
    }

    private void add(ApplicationId application, Route route, double increase, long nowMs) {
        if (increase > 0 && increase <= Traffic.MAX_BYTES) {
            Counter counter = counters.computeIfAbsent(new Key(application.name(), route), key -> {
                Counter created = new Counter(application.principal(), key);
                bytes += created.size;
                return created;
            });
            counter.total += increase;
            counter.increasedMs = nowMs;
        }
    }

    /**
     * Frees a tenth of the budget, so that sorting is rare. The newest counters of the principals that use the most
     * memory are evicted first.
     */
    private void evict() {
        Map<String, Long> byOwner = new HashMap<>();
        Map<Key, Long> heldUpTo = new HashMap<>();
        counters.forEach((key, counter) -> heldUpTo.put(key, byOwner.merge(counter.owner, counter.size, Long::sum)));
        Iterator<Key> victims = heldUpTo.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .iterator();
        while (bytes > maxBytes - maxBytes / 10) {
            bytes -= Objects.requireNonNull(counters.remove(victims.next())).size;
            evicted++;
        }
    }

    /** Forgets the counters that have not increased for an hour, and returns the others. */
    List<Total> totals(long nowMs) {
        counters.values().removeIf(counter -> nowMs - counter.increasedMs > IDLE_MS);
        bytes = counters.values().stream().mapToLong(counter -> counter.size).sum();
        return counters.entrySet().stream()
                .map(each ->
                        new Total(each.getKey().application(), each.getKey().route(), each.getValue().total))
                .toList();
    }

    long bytes() {
        return bytes;
    }

    long evicted() {
        return evicted;
    }
}
