/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.core.otlp.PushedMetric;
import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.instance.PreviousPush;
import dev.clienttelemetry.metrics.PointDropReason;
import java.util.concurrent.TimeUnit;

/**
 * Compares a push with the instance's previous push to find values that must not count as new activity. It drops a push
 * that duplicates the previous one. It also marks baselines, which are first deltas that contain the lifetime total of
 * a long-running client.
 */
final class RepeatsAndBaselines {
    /**
     * A first delta that covers more than this is a baseline. The limit is generous because an instance expires during
     * an outage, after which the delta that covers the outage looks like a first delta.
     */
    private static final long MAX_FIRST_DELTA_NANOS = TimeUnit.DAYS.toNanos(1);

    private static final long HASH_MULTIPLIER = 0x9e3779b97f4a7c15L;

    private RepeatsAndBaselines() {}

    static void apply(Push push, PreviousPush previous, DroppedPoints dropped) {
        if (push.metrics().isEmpty()) {
            return;
        }
        long hash = 0;
        for (int i = 0; i < push.metrics().size(); i++) {
            PushedMetric metric = push.metrics().get(i);
            for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
                hash += mix(mix(metric.nameHash() + point.time()) + Double.doubleToRawLongBits(point.doubleValue()));
                if (metric.isDelta() && isBaseline(point, previous)) {
                    point.markBaseline();
                }
            }
        }
        if (previous.hasHash(hash)) {
            dropped.dropAll(push, PointDropReason.REPEAT);
        }
        previous.set(hash, push.earliestTime(), push.latestTime());
    }

    private static long mix(long bits) {
        long product = (bits ^ bits >>> 32) * HASH_MULTIPLIER;
        return product ^ product >>> 29;
    }

    /**
     * A delta that continues the previous push is not a baseline, even if a jump of the client's clock makes it long.
     */
    private static boolean isBaseline(PushedPoint delta, PreviousPush previous) {
        return delta.startTime() != 0
                && delta.time() - delta.startTime() > MAX_FIRST_DELTA_NANOS
                && !previous.covers(delta.startTime());
    }
}
