/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards.it;

import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * Makes a minute as long as two hours, so that rules that look back an hour can be tried: the times of all points move away from
 * the end. A push interval of half a second becomes a minute.
 *
 * @param end what stays as it is
 */
record StretchedTime(Instant end) {
    private static final int FACTOR = 120;

    /** What a minute of stretched time takes. */
    static final int MINUTE_MILLIS =
            (int) Duration.ofMinutes(1).dividedBy(FACTOR).toMillis();

    Instant of(Instant time) {
        return end.minus(Duration.between(time, end).multipliedBy(FACTOR));
    }

    ExportMetricsServiceRequest of(ExportMetricsServiceRequest request) {
        ExportMetricsServiceRequest.Builder stretched = request.toBuilder();
        for (ResourceMetrics.Builder resource : stretched.getResourceMetricsBuilderList()) {
            for (ScopeMetrics.Builder scope : resource.getScopeMetricsBuilderList()) {
                scope.getMetricsBuilderList().forEach(this::stretch);
            }
        }
        return stretched.build();
    }

    private void stretch(Metric.Builder metric) {
        switch (metric.getDataCase()) {
            case GAUGE ->
                metric.getGaugeBuilder()
                        .getDataPointsBuilderList()
                        .forEach(point -> point.setTimeUnixNano(nanos(point.getTimeUnixNano())));
            case SUM ->
                metric.getSumBuilder().getDataPointsBuilderList().forEach(point -> point.setStartTimeUnixNano(
                                nanos(point.getStartTimeUnixNano()))
                        .setTimeUnixNano(nanos(point.getTimeUnixNano())));
            case HISTOGRAM ->
                metric.getHistogramBuilder().getDataPointsBuilderList().forEach(point -> point.setStartTimeUnixNano(
                                nanos(point.getStartTimeUnixNano()))
                        .setTimeUnixNano(nanos(point.getTimeUnixNano())));
            default -> throw new IllegalArgumentException("unexpected kind of metric: " + metric);
        }
    }

    private long nanos(long unixNanos) {
        long endNanos = TimeUnit.MILLISECONDS.toNanos(end.toEpochMilli());
        return endNanos - (endNanos - unixNanos) * FACTOR;
    }
}
