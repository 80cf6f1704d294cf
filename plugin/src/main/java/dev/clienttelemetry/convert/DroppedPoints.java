/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.core.otlp.PushedMetric;
import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Counts dropped points by reason, and logs which client sent them. Not thread-safe. */
final class DroppedPoints {
    /** The reasons that are either normal or already logged by the state budget or {@link MetricInclusion}. */
    private static final Set<PointDropReason> NOT_LOGGED = EnumSet.of(
            PointDropReason.NOT_INCLUDED,
            PointDropReason.RESERVED_NAME,
            PointDropReason.NAN_GAUGE,
            PointDropReason.TOPIC_TWIN,
            PointDropReason.BASELINE,
            PointDropReason.STATE_FULL);

    private final TelemetryMetrics metrics;
    private final RateLimitedLog log =
            new RateLimitedLog(LoggerFactory.getLogger(DroppedPoints.class), System::nanoTime);
    private final Set<PointDropReason> toLog = EnumSet.noneOf(PointDropReason.class);

    DroppedPoints(TelemetryMetrics metrics) {
        this.metrics = metrics;
    }

    void drop(PushedPoint point, PointDropReason reason) {
        point.drop();
        count(reason, 1);
    }

    void dropAll(Push push, PointDropReason reason) {
        for (PushedMetric metric : push.metrics()) {
            for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
                drop(point, reason);
            }
        }
    }

    void count(PointDropReason reason, int points) {
        metrics.pointsDropped().add(reason, points);
        if (points > 0 && !NOT_LOGGED.contains(reason)) {
            toLog.add(reason);
        }
    }

    /** Logs the reasons for which points of the current push were dropped, each reason at most once a minute. */
    void log(ClientInstance instance, Client client) {
        if (toLog.isEmpty()) {
            return;
        }
        for (PointDropReason reason : toLog) {
            log.warn(
                    reason.name(),
                    () -> "Data points of " + describe(instance, client) + " are dropped as "
                            + reason.name().toLowerCase(Locale.ROOT) + ". See \"Points dropped\" in metrics.md.");
        }
        toLog.clear();
    }

    static String describe(ClientInstance instance, Client client) {
        return "client instance " + instance.idText() + " (client id "
                + Quoted.line(Objects.requireNonNullElse(client.clientId(), "")) + ", principal "
                + Quoted.line(Objects.requireNonNullElse(client.principal(), "")) + ")";
    }
}
