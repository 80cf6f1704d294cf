/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.memory.StateBudget;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.resources.Resource;
import java.util.DoubleSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the points of one series and publishes its values once per interval. Guarded by the monitor of its
 * application.
 */
final class ApplicationSeries {
    /**
     * The heap size of this object, its key, metric and attributes (without their text), its values, and its entries in
     * the map and the snapshot.
     */
    private static final int BYTES = 672;
    /** The heap size of the current, the published and the previous histogram when all their buckets are in use. */
    private static final int HISTOGRAM_BYTES = 3 * Buckets.MAX_BYTES;
    /** Above this total, a double can no longer represent an increment of 1. */
    private static final double MAX_EXACT_TOTAL = 0x1p53;

    private static final long MIN_RETENTION_NANOS = TimeUnit.MINUTES.toNanos(5);
    /**
     * Extends the minimum retention to an hour. A client that has moved to another broker often returns within that time, and a
     * new counter would delay the client's increments by one interval.
     */
    private static final long IDLE_COUNTER_NANOS = TimeUnit.HOURS.toNanos(1) - MIN_RETENTION_NANOS;
    /** Never modified. */
    private static final DoubleSummaryStatistics NO_SAMPLES = new DoubleSummaryStatistics();

    /**
     * Snapshots and instances refer to the series only through this cell, so that they retain no memory once the series
     * has been removed.
     */
    final Cell cell = new Cell();

    /** The {@linkplain SeriesLimit#weight weight} with which this series counts towards the series limit. */
    final long weight;

    private final ApplicationMetric metric;
    private final Attributes attributes;
    private final StateBudget.Lease lease;
    private final @Nullable Buckets histogram;
    private final @Nullable RecentExtreme minimum;
    private final @Nullable RecentExtreme maximum;
    private DoubleSummaryStatistics pending = new DoubleSummaryStatistics();
    private long startEpochNanos;
    /** The timestamp of the zero with which the series was first published. */
    private long zeroEpochNanos;

    private double total;
    private long overdueAtNanos;
    private long expiresAtNanos;

    static final class Cell {
        volatile @Nullable SeriesValues values;
        /** The number of instances counted in this series. Used only by the thread that ends intervals. */
        int instances;
    }

    ApplicationSeries(SeriesKey key, StateBudget.Lease lease, long weight, long startEpochNanos) {
        this.metric = key.metric;
        this.attributes = key.attributes();
        this.lease = lease;
        this.weight = weight;
        this.minimum = metric.has(Aggregate.MIN) ? RecentExtreme.minimum() : null;
        this.maximum = metric.has(Aggregate.MAX) ? RecentExtreme.maximum() : null;
        this.histogram = metric.has(Aggregate.HISTOGRAM) ? new Buckets() : null;
        this.startEpochNanos = startEpochNanos;
    }

    /** Returns an upper bound for the heap that a series retains. */
    static long bytes(SeriesKey key) {
        return BYTES
                + key.textBytes()
                + (key.metric.has(Aggregate.HISTOGRAM) ? HISTOGRAM_BYTES : 0)
                + (key.metric.has(Aggregate.MIN) ? RecentExtreme.BYTES : 0)
                + (key.metric.has(Aggregate.MAX) ? RecentExtreme.BYTES : 0);
    }

    /** Adds a delta or a sample, and keeps the series alive for as long as the instance is retained after this push. */
    void add(double value, ClientInstance instance, long nowNanos) {
        pending.accept(value);
        if (histogram != null) {
            histogram.add(value);
        }
        overdueAtNanos = Math.max(overdueAtNanos, nowNanos + instance.overdueNanos());
        expiresAtNanos = Math.max(expiresAtNanos, nowNanos + Math.max(MIN_RETENTION_NANOS, instance.retentionNanos()));
    }

    /**
     * Returns whether the series can be dropped because all its points are published and no instance updates it. A
     * count of instances is published as zero first, because a backend shows the last value for minutes.
     *
     * @param keepsIdleCounters whether there is room for the idle counters of an owner
     */
    boolean isExpired(long nowNanos, Predicate<Owner> keepsIdleCounters) {
        return pending.getCount() == 0
                && cell.instances == 0
                && (total == 0 || !metric.has(Aggregate.INSTANCES))
                && (nowNanos > expiresAtNanos || (nowNanos > overdueAtNanos && lease.isUnderPressure()))
                && !(metric.has(Aggregate.TOTAL)
                        && nowNanos <= expiresAtNanos + IDLE_COUNTER_NANOS
                        && keepsIdleCounters.test(lease.owner()));
    }

    /**
     * Publishes the values of an interval. A new counter or histogram is published as zero first, because Prometheus
     * does not count a series' first value as an increase.
     *
     * @return whether all points are published
     */
    boolean publish(Resource resource, Interval interval) {
        SeriesValues previous = cell.values;
        boolean counter = metric.has(Aggregate.TOTAL);
        boolean zeroFirst = previous == null && (counter || histogram != null);
        Buckets before = previous == null ? Buckets.EMPTY : previous.histogram();
        Buckets after = before;
        DoubleSummaryStatistics samples = NO_SAMPLES;
        if (!zeroFirst && pending.getCount() > 0) {
            samples = pending;
            pending = new DoubleSummaryStatistics();
            after = histogram == null ? before : histogram.since(Buckets.EMPTY);
        } else if (!counter && previous != null && interval.endNanos() <= overdueAtNanos) {
            samples = previous.samples();
        }
        if (total >= MAX_EXACT_TOTAL) {
            total = 0;
            startEpochNanos = interval.startEpochNanos();
        }
        total = counter ? total + samples.getSum() : cell.instances;
        cell.instances = 0;
        // If the host's clock has stepped back, the initial zero may lie in the future, in which case the backend has
        // rejected it.
        boolean repeatsZero = zeroEpochNanos >= interval.endEpochNanos();
        if (previous == null || repeatsZero) {
            startEpochNanos =
                    Math.min(startEpochNanos, repeatsZero ? interval.startEpochNanos() : interval.endEpochNanos());
            zeroEpochNanos = repeatsZero ? interval.repeatedZeroEpochNanos() : interval.endEpochNanos();
        }
        double min = recent(minimum, samples.getMin(), interval);
        double max = recent(maximum, samples.getMax(), interval);
        cell.values = new SeriesValues(
                metric, resource, attributes, startEpochNanos, repeatsZero, total, samples, min, max, after, before);
        return !zeroFirst;
    }

    /**
     * Returns the recent minimum or maximum. An interval's value is taken into account until the instances that pushed
     * in that interval are overdue.
     */
    private double recent(@Nullable RecentExtreme extreme, double ofInterval, Interval interval) {
        return extreme == null ? ofInterval : extreme.update(ofInterval, overdueAtNanos, interval.endNanos());
    }

    void close(SeriesLimit limit) {
        cell.values = null;
        limit.release(lease.owner(), weight);
        lease.close();
    }
}
