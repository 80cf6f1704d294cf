/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.otlp.HashIndex;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.core.otlp.PushedMetric;
import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.core.otlp.SeriesIdentity;
import dev.clienttelemetry.metrics.PointDropReason;

/**
 * Reduces each series in a push to a single point, because all points of a push get the same timestamp. The deltas of a
 * sum are added up, and for all other values the latest point is kept. Not thread-safe.
 */
final class DistinctPoints {
    private final DroppedPoints dropped;
    /** The position of the kept point of each series. */
    private final HashIndex kept = new HashIndex();

    DistinctPoints(DroppedPoints dropped) {
        this.dropped = dropped;
    }

    void apply(Push push, SeriesIdentity identity) {
        try {
            for (int i = 0; i < push.metrics().size(); i++) {
                PushedMetric metric = push.metrics().get(i);
                if (metric.hasUniquePoint()) {
                    continue;
                }
                for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
                    if (isDeltaSum(metric) && !point.isFinite()) {
                        // The conversion drops this point later, and adding it here would corrupt the other deltas.
                        continue;
                    }
                    identity.identify(point);
                    int earlier = kept.put(identity.low(), point.position());
                    if (earlier >= 0) {
                        kept.put(
                                identity.low(),
                                merge(push.point(earlier), point).position());
                    }
                }
            }
        } finally {
            kept.clear();
        }
    }

    /** Drops one of two points of a series, and returns the other. */
    private PushedPoint merge(PushedPoint first, PushedPoint second) {
        if (isDeltaSum(first.metric()) && isDeltaSum(second.metric())) {
            first.add(second);
            second.drop();
            return first;
        }
        boolean keepsSecond = first.metric().isDelta() == second.metric().isDelta()
                && Long.compareUnsigned(second.time(), first.time()) > 0;
        dropped.drop(keepsSecond ? first : second, PointDropReason.REPEAT);
        return keepsSecond ? second : first;
    }

    private static boolean isDeltaSum(PushedMetric metric) {
        return metric.isDelta() && metric.isNumber();
    }
}
