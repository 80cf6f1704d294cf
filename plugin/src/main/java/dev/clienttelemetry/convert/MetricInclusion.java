/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.core.otlp.PushedMetric;
import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.PointDropReason;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Drops the metrics that are not {@linkplain IncludedMetrics included}, and logs their names. Not thread-safe. */
final class MetricInclusion {
    private static final int MAX_LOGGED_NAMES = 5;

    private final IncludedMetrics included;
    private final DroppedPoints dropped;
    private final Set<PointDropReason> reasons = EnumSet.noneOf(PointDropReason.class);
    private final RateLimitedLog log =
            new RateLimitedLog(LoggerFactory.getLogger(MetricInclusion.class), System::nanoTime);

    MetricInclusion(IncludedMetrics included, DroppedPoints dropped) {
        this.included = included;
        this.dropped = dropped;
    }

    void apply(Push push, ClientInstance instance, Client client) {
        reasons.clear();
        for (int i = 0; i < push.metrics().size(); i++) {
            PushedMetric metric = push.metrics().get(i);
            PointDropReason reason = reasonToDrop(metric);
            if (reason != null) {
                reasons.add(reason);
                for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
                    dropped.drop(point, reason);
                }
            }
        }
        if (reasons.isEmpty()) {
            return;
        }
        for (PointDropReason reason : reasons) {
            log.warn(
                    reason.name(),
                    () -> "Dropping metrics of " + DroppedPoints.describe(instance, client) + ": " + names(push, reason)
                            + ". " + explanation(reason));
        }
    }

    private @Nullable PointDropReason reasonToDrop(PushedMetric metric) {
        if (metric.isIncludedIn(included)) {
            return null;
        }
        return metric.hasReservedName() ? PointDropReason.RESERVED_NAME : PointDropReason.NOT_INCLUDED;
    }

    private String names(Push push, PointDropReason reason) {
        List<String> names = push.metrics().stream()
                .filter(metric -> reasonToDrop(metric) == reason)
                .map(metric -> Quoted.text(metric.name().toString()))
                .distinct()
                .limit(MAX_LOGGED_NAMES + 1)
                .toList();
        return names.size() > MAX_LOGGED_NAMES
                ? String.join(", ", names.subList(0, MAX_LOGGED_NAMES)) + " and others"
                : String.join(", ", names);
    }

    private static String explanation(PointDropReason reason) {
        return reason == PointDropReason.RESERVED_NAME
                ? "The prefixes " + IncludedMetrics.RESERVED_PREFIXES
                        + " are reserved in any spelling, so the application must rename these metrics."
                : "To export them, add their prefix to " + IncludedMetrics.KEY
                        + ". To drop them without this warning, add it to client.telemetry.metrics.exclude.";
    }
}
