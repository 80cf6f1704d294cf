/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.otlp.HashIndex;
import dev.clienttelemetry.core.otlp.LabelBlock;
import dev.clienttelemetry.core.otlp.MetricKind;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.core.otlp.PushedMetric;
import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.core.otlp.SeriesIdentity;
import dev.clienttelemetry.core.otlp.Utf8;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Removes excluded attributes from resources, gauges and sums, and merges the points that become one series: sums are
 * added, and a gauge keeps its maximum. Points of histograms and summaries keep their attributes. Immutable.
 */
final class AttributeExclusion {
    private final byte[][] keys;
    private final Predicate<Utf8> excluded = this::isExcluded;

    /**
     * Whether per-client totals could merge with their per-topic or per-partition breakdown, which would count the same
     * records twice.
     */
    private final boolean dropsCoarsePoints;

    AttributeExclusion(List<String> keys) {
        this.keys = Utf8.encode(keys);
        this.dropsCoarsePoints = keys.contains("topic") || keys.contains("partition");
    }

    void apply(Push push, LabelBlock labels) {
        if (keys.length == 0) {
            return;
        }
        push.resources().forEach(resource -> resource.removeAttributes(excluded));
        SeriesIdentity identity = new SeriesIdentity(push, labels);
        HashIndex positions = new HashIndex();
        List<PushedPoint> merged = new ArrayList<>();
        for (PushedMetric metric : push.metrics()) {
            if (!metric.isNumber()) {
                continue;
            }
            for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
                if (dropsCoarsePoints && point.isCoarse()) {
                    point.drop();
                    continue;
                }
                point.removeAttributes(excluded);
                identity.identify(point);
                // A delta must not merge with a cumulative value.
                long series = metric.isDelta() ? identity.low() : identity.high();
                int position = positions.get(series);
                if (position < 0) {
                    positions.put(series, merged.size());
                    merged.add(point);
                } else {
                    merged.set(position, merge(metric.kind(), merged.get(position), point));
                }
            }
        }
    }

    private boolean isExcluded(Utf8 key) {
        for (byte[] candidate : keys) {
            if (key.is(candidate)) {
                return true;
            }
        }
        return false;
    }

    /** Merges two points, drops one of them, and returns the other. */
    private static PushedPoint merge(MetricKind kind, PushedPoint first, PushedPoint second) {
        if (!isMeasured(kind, first)
                || (kind == MetricKind.GAUGE
                        && isMeasured(kind, second)
                        && second.doubleValue() > first.doubleValue())) {
            first.drop();
            return second;
        }
        if (kind == MetricKind.SUM && isMeasured(kind, second)) {
            first.add(second);
        }
        second.drop();
        return first;
    }

    private static boolean isMeasured(MetricKind kind, PushedPoint point) {
        return kind == MetricKind.GAUGE ? point.isFinite() : point.hasValue() && !Double.isNaN(point.doubleValue());
    }
}
