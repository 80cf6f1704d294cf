/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Instance.State;
import dev.clienttelemetry.cli.fleet.RetainedPushes;
import dev.clienttelemetry.cli.history.SignalReader.PushContent;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the push histories of all instances within a memory budget. Not thread-safe. */
final class Instances {
    private static final int RECENT_PUSHES = 4;
    private static final int STEPS = 10;
    private static final long MIN_SILENCE_MS = 60_000;
    private static final long LATE_PUSH_MS = 15_000;

    private final Map<String, Entry> entries = new HashMap<>();
    private final ThreadLocal<SignalReader> readers = ThreadLocal.withInitial(SignalReader::new);
    private final FleetSettings settings;
    private final Downsampling downsampling;
    private final long maxBytes;
    private long bytes;
    private long pushes;
    private long evicted;
    private long lastEvictionMs;

    /** A history, with the state that its last record reported. */
    record Entry(String id, RetainedPushes history, State reported, long bytes) {
        State state(long nowMs) {
            boolean overdue = nowMs - lastMs() > Math.max(3 * history.intervalMs(), MIN_SILENCE_MS);
            return reported == State.ACTIVE && overdue ? State.SILENT : reported;
        }

        boolean isPushing(long nowMs) {
            return reported == State.ACTIVE && nowMs - lastMs() <= history.intervalMs() + LATE_PUSH_MS;
        }

        String principal() {
            return history.identity().application().principal();
        }

        long lastMs() {
            return history.last().timeMs();
        }
    }

    /** Is notified of each push that starts or extends a history. */
    interface Listener {
        /**
         * Receives the history that ends with the push.
         *
         * @param newSinceMs a counter whose sequence started at or after this time cannot have been part of an earlier
         *     push
         */
        void pushed(RetainedPushes history, long newSinceMs);
    }

    Instances(FleetSettings settings, long maxBytes) {
        this.settings = settings;
        this.maxBytes = maxBytes;
        long windowMs = settings.window().toMillis();
        this.downsampling = new Downsampling(windowMs, Math.max(1, windowMs / STEPS), RECENT_PUSHES);
    }

    /**
     * Returns the signals of a record, or empty if it is malformed. Several threads may call this concurrently, as long
     * as no thread modifies the instances.
     */
    Optional<PushContent> read(TelemetryRecord record) {
        try {
            return Optional.of(readers.get().read(record.value(), !entries.containsKey(record.key())));
        } catch (MalformedPushException e) {
            return Optional.empty();
        }
    }

    void add(TelemetryRecord record, PushContent content, long nowMs, Listener listener) {
        Entry entry = entries.get(record.key());
        if (record.isEnd()) {
            if (entry != null) {
                end(entry, record);
            }
            return;
        }
        RecordOrder order =
                entry == null ? RecordOrder.FIRST : RecordOrder.of(record.receivedMs(), entry.lastMs(), nowMs);
        if (order == RecordOrder.REPEATED) {
            return;
        }
        RetainedPushes previous = entry == null || order == RecordOrder.FIRST ? null : entry.history();
        RetainedPushes history = PushHistory.append(
                previous, record, content, downsampling, settings.keepsMetrics().test(record));
        pushes++;
        // An instance without an entry may have pushed before it was evicted or expired.
        long forgottenMs = Math.max(lastEvictionMs, record.receivedMs() - downsampling.windowMs());
        listener.pushed(history, entry == null ? forgottenMs : entry.lastMs());
        put(new Entry(record.key(), history, record.terminating() ? State.TERMINATED : State.ACTIVE, history.bytes()));
        if (bytes > maxBytes) {
            evict(nowMs);
        }
    }

    private void end(Entry entry, TelemetryRecord end) {
        // After a client has moved to another broker, the old broker still expires it.
        boolean ofCurrentBroker =
                end.nodeId() >= 0 && end.nodeId() == entry.history().identity().nodeId();
        if (entry.reported() == State.ACTIVE
                && end.receivedMs() >= entry.lastMs()
                && (end.terminating() || ofCurrentBroker)) {
            put(new Entry(
                    entry.id(), entry.history(), end.terminating() ? State.TERMINATED : State.SILENT, entry.bytes()));
        }
    }

    private void put(Entry entry) {
        Entry replaced = entries.put(entry.id(), entry);
        bytes += entry.bytes() - (replaced == null ? 0 : replaced.bytes());
    }

    private void remove(Entry entry) {
        entries.remove(entry.id());
        bytes -= entry.bytes();
    }

    /** Frees a tenth of the budget, so that sorting is rare. */
    private void evict(long nowMs) {
        lastEvictionMs = nowMs;
        Iterator<Entry> victims = evictionOrder(nowMs).iterator();
        while (bytes > maxBytes - maxBytes / 10) {
            remove(victims.next());
            evicted++;
        }
    }

    /**
     * Returns the instances in eviction order: first those that were reported as terminated or expired, then those that
     * have gone silent, and then the newest instances of the principals that use the most memory.
     */
    private List<Entry> evictionOrder(long nowMs) {
        List<Entry> order = new ArrayList<>();
        List<Entry> active = new ArrayList<>();
        entries.values().forEach(entry -> (entry.state(nowMs) == State.ACTIVE ? active : order).add(entry));
        order.sort(Comparator.comparing((Entry entry) -> entry.reported() == State.ACTIVE)
                .thenComparingLong(Entry::lastMs));

        active.sort(Comparator.comparingLong(entry -> entry.history().firstMs()));
        Map<String, Long> byPrincipal = new HashMap<>();
        Map<String, Long> heldUpTo = new HashMap<>();
        for (Entry entry : active) {
            heldUpTo.put(entry.id(), byPrincipal.merge(entry.principal(), entry.bytes(), Long::sum));
        }
        active.sort(Comparator.comparingLong(entry -> -heldUpTo.getOrDefault(entry.id(), 0L)));
        order.addAll(active);
        return order;
    }

    /** Forgets the instances that stopped before the window. */
    void expire(long nowMs) {
        entries.values().stream()
                .filter(entry -> nowMs - entry.lastMs() > downsampling.windowMs() && entry.state(nowMs) != State.ACTIVE)
                .toList()
                .forEach(this::remove);
    }

    void clear() {
        entries.clear();
        bytes = 0;
    }

    Collection<Entry> all() {
        return entries.values();
    }

    long bytes() {
        return bytes;
    }

    long pushes() {
        return pushes;
    }

    long evicted() {
        return evicted;
    }
}
