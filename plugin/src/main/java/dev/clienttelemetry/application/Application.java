/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.memory.HeapSize;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.memory.StateBudget;
import dev.clienttelemetry.metrics.ApplicationDropReason;
import io.opentelemetry.sdk.resources.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Holds the series of one application. Thread-safe; a worker holds this object's monitor while it adds a push. */
final class Application {
    /** The heap size of this object, its empty map, its resource without the values, and its registry entry. */
    private static final int BYTES = 512;

    /** The owner of the application's first push. Anonymous clients at other addresses may also add series. */
    final Owner owner;

    private final String id;
    private final Resource resource;
    private final StateBudget budget;
    private final SeriesLimit limit;

    @GuardedBy("this")
    private StateBudget.@Nullable Lease lease;

    @GuardedBy("this")
    private Map<SeriesKey, ApplicationSeries> series = new HashMap<>();

    @GuardedBy("this")
    private int peakSize;

    /** The total weight of this application's series, as counted by the {@link SeriesLimit}. */
    @GuardedBy("this")
    private long weight;

    Application(String id, Owner owner, Resource resource, StateBudget budget, SeriesLimit limit) {
        this.id = id;
        this.owner = owner;
        this.resource = resource;
        this.budget = budget;
        this.limit = limit;
    }

    /** Reserves the memory for an empty application, and returns false if the state budget has no room for it. */
    synchronized boolean open(Runnable evict) {
        long bytes = BYTES;
        for (Object value : resource.getAttributes().asMap().values()) {
            bytes += HeapSize.of(value.toString());
        }
        lease = budget.leaseForApplication(owner, bytes, evict);
        return lease != null;
    }

    synchronized boolean isOpen() {
        return lease != null;
    }

    @GuardedBy("this")
    @Nullable
    ApplicationSeries find(SeriesKey key) {
        return series.get(key);
    }

    /** Adds a series. Returns the reason if the series is rejected, or null if it was added. */
    @GuardedBy("this")
    @Nullable
    ApplicationDropReason create(SeriesKey key, Owner charged, long epochNanos) {
        long added = SeriesLimit.weight(key, resource.getAttributes());
        if (!limit.acquire(charged, added, id, weight)) {
            return ApplicationDropReason.SERIES_LIMIT;
        }
        StateBudget.Lease granted =
                budget.leaseForApplication(charged, ApplicationSeries.bytes(key), () -> remove(key));
        if (granted == null) {
            limit.release(charged, added);
            return ApplicationDropReason.STATE_FULL;
        }
        series.put(key, new ApplicationSeries(key, granted, added, epochNanos));
        weight += added;
        peakSize = Math.max(peakSize, series.size());
        return null;
    }

    private synchronized void remove(SeriesKey key) {
        ApplicationSeries removed = series.remove(key);
        if (removed != null) {
            removed.close(limit);
            weight -= removed.weight;
        }
        if (series.size() < peakSize / 2) {
            // A HashMap never shrinks its table.
            series = new HashMap<>(series);
            peakSize = series.size();
        }
    }

    /**
     * Ends an interval by dropping the expired series and publishing the others. Closes the application if no series is
     * left.
     *
     * @param published called for each published series
     * @return whether all points have been published
     */
    synchronized boolean publish(Interval interval, BiConsumer<ApplicationMetric, ApplicationSeries.Cell> published) {
        boolean complete = true;
        List<SeriesKey> expired = new ArrayList<>();
        for (Map.Entry<SeriesKey, ApplicationSeries> entry : series.entrySet()) {
            if (entry.getValue().isExpired(interval.endNanos(), this::hasRoomForIdleCounters)) {
                expired.add(entry.getKey());
            } else {
                complete &= entry.getValue().publish(resource, interval);
                published.accept(entry.getKey().metric, entry.getValue().cell);
            }
        }
        expired.forEach(this::remove);
        if (series.isEmpty()) {
            close();
        }
        return complete;
    }

    /**
     * Returns whether idle counters may stay. They leave half of the state budget and of both series limits free, so that
     * they do not displace live state.
     */
    private synchronized boolean hasRoomForIdleCounters(Owner charged) {
        return budget.isHalfFree() && limit.isHalfFree(charged, weight);
    }

    /** Returns the published values. */
    synchronized List<SeriesValues> values() {
        return series.values().stream()
                .map(one -> one.cell.values)
                .filter(Objects::nonNull)
                .toList();
    }

    synchronized int size() {
        return series.size();
    }

    /** Releases all memory. Idempotent. */
    synchronized void close() {
        series.values().forEach(one -> one.close(limit));
        series.clear();
        if (lease != null) {
            lease.close();
            lease = null;
        }
    }
}
