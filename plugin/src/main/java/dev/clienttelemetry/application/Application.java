/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.memory.HeapSize;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.memory.StateBudget;
import io.opentelemetry.sdk.resources.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The series of one application. Thread-safe; a worker holds its monitor while it adds a push. */
final class Application {
    /** This object, its empty map, its resource without the values, and its entry in the registry. */
    private static final int BYTES = 512;

    private final Resource resource;
    private final StateBudget budget;

    @GuardedBy("this")
    private StateBudget.@Nullable Lease lease;

    @GuardedBy("this")
    private Map<SeriesKey, ApplicationSeries> series = new HashMap<>();

    @GuardedBy("this")
    private int peakSize;

    Application(Resource resource, StateBudget budget) {
        this.resource = resource;
        this.budget = budget;
    }

    /** Reserves the memory of the application without series; returns false if the budget refuses it. */
    synchronized boolean open(Owner owner, Runnable evict) {
        long bytes = BYTES;
        for (Object value : resource.getAttributes().asMap().values()) {
            bytes += HeapSize.of(value.toString());
        }
        lease = budget.lease(owner, bytes, evict);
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

    /** Adds a series, unless the budget refuses it. */
    @GuardedBy("this")
    @Nullable
    ApplicationSeries create(SeriesKey key, Owner owner, long epochNanos) {
        StateBudget.Lease granted = budget.lease(owner, ApplicationSeries.bytes(key), () -> remove(key));
        if (granted == null) {
            return null;
        }
        ApplicationSeries created = new ApplicationSeries(key, granted, epochNanos);
        series.put(key, created);
        peakSize = Math.max(peakSize, series.size());
        return created;
    }

    private synchronized void remove(SeriesKey key) {
        ApplicationSeries removed = series.remove(key);
        if (removed != null) {
            removed.close();
        }
        if (series.size() < peakSize / 2) {
            // A HashMap never shrinks its table.
            series = new HashMap<>(series);
            peakSize = series.size();
        }
    }

    /**
     * Ends an interval: drops expired series and publishes the others. Closes the application if none is left.
     *
     * @param published called for each published series
     * @return whether all points are published
     */
    synchronized boolean publish(Interval interval, BiConsumer<ApplicationMetric, ApplicationSeries.Cell> published) {
        boolean complete = true;
        List<SeriesKey> expired = new ArrayList<>();
        for (Map.Entry<SeriesKey, ApplicationSeries> entry : series.entrySet()) {
            if (entry.getValue().isExpired(interval.endNanos())) {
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
        series.values().forEach(ApplicationSeries::close);
        series.clear();
        if (lease != null) {
            lease.close();
            lease = null;
        }
    }
}
