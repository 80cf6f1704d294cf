/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.memory.Shares;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/**
 * Limits the series that one owner's applications export, and gives each application at most half of that limit. The
 * state budget alone is not enough, because a series takes little heap but repeats all its labels on every line of a
 * scrape. Series are therefore weighted by their exported size. Thread-safe.
 */
final class SeriesLimit {
    /**
     * The weight of an exported series of ordinary size. At this weight, the default limit of 100,000 series stays
     * below 64 MiB.
     */
    private static final int SERIES_BYTES = 640;

    /** An upper bound for a point's suffix, times and value, its scope, and the OTLP messages that enclose them. */
    private static final int POINT_BYTES = 144;

    /** The tags and lengths of an attribute in OTLP. */
    private static final int ATTRIBUTE_BYTES = 12;

    private final int maxSeries;
    private final long maxWeight;
    private final RateLimitedLog log;

    @GuardedBy("this")
    private final Shares exported = new Shares();

    SeriesLimit(int maxSeries, LongSupplier nanoClock) {
        this.maxSeries = maxSeries;
        this.maxWeight = (long) maxSeries * SERIES_BYTES;
        this.log = new RateLimitedLog(LoggerFactory.getLogger(SeriesLimit.class), nanoClock);
    }

    /**
     * Returns the weight of a series. It is an upper bound for the bytes that the series adds to an interval, assuming
     * that each point repeats the resource.
     */
    static long weight(SeriesKey key, Attributes resource) {
        long bytes = POINT_BYTES + key.metric.stem().length() + bytes(key.attributes()) + bytes(resource);
        return key.metric.exportedSeries() * Math.max(SERIES_BYTES, bytes);
    }

    private static long bytes(Attributes attributes) {
        long bytes = 0;
        for (Map.Entry<AttributeKey<?>, Object> attribute : attributes.asMap().entrySet()) {
            String text = attribute.getKey().getKey() + attribute.getValue();
            bytes += ATTRIBUTE_BYTES + text.getBytes(StandardCharsets.UTF_8).length;
        }
        return bytes;
    }

    /**
     * Counts a new series towards the limit. If the limit has been reached, logs a warning and returns false.
     *
     * @param application the application's {@code service.instance.id}
     * @param applicationWeight the weight of the application's existing series
     */
    boolean acquire(Owner owner, long weight, String application, long applicationWeight) {
        if (applicationWeight + weight > maxWeight / 2) {
            log.warn("application", () -> message("application " + Quoted.text(application), "half of "));
            return false;
        }
        synchronized (this) {
            if (exported.held(owner) + weight <= maxWeight) {
                exported.add(owner, weight);
                return true;
            }
        }
        log.warn("owner", () -> message("the applications of " + owner, ""));
        return false;
    }

    private String message(String subject, String part) {
        return "New series of " + subject + " are dropped, because the existing series have reached " + part
                + ApplicationSettings.MAX_SERIES_KEY + "=" + maxSeries + ". Existing series are still exported. Check"
                + " whether the clients use random or very long topic names, group ids or client ids, or raise the"
                + " limit";
    }

    /** Returns whether an owner and one of its applications each use at most half of their limit. */
    synchronized boolean isHalfFree(Owner owner, long applicationWeight) {
        return exported.held(owner) <= maxWeight / 2 && applicationWeight <= maxWeight / 4;
    }

    synchronized void release(Owner owner, long weight) {
        exported.add(owner, -weight);
    }
}
