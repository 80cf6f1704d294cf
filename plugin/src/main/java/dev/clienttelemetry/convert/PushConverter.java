/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.otlp.Expansion;
import dev.clienttelemetry.core.otlp.LabelBlock;
import dev.clienttelemetry.core.otlp.MetricKind;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.core.otlp.PushWriter;
import dev.clienttelemetry.core.otlp.PushedMetric;
import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.core.otlp.SeriesIdentity;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Labels and timestamps a push, makes its delta sums cumulative, and encodes it. The state of a client instance is kept in the
 * instance. Not thread-safe; all pushes of an instance must reach the same converter, in the order of their reception.
 */
public final class PushConverter {
    /**
     * The maximum number of resources in the output. Each resource repeats the labels, and real clients send only one.
     */
    static final int MAX_RESOURCES = 1024;

    /** The maximum size of the labels of all resources together, unless the push itself is larger. */
    static final int MAX_LABEL_BYTES = 64 * 1024;

    /**
     * The limit of the {@link Expansion} of a push, as a multiple of its size. A Java producer with long labels expands
     * to about ten times its size.
     */
    private static final long MAX_EXPANSION_FACTOR = 16;

    /** A smaller push may expand as much as one of this size, which is Kafka's default limit. */
    private static final int MIN_EXPANDED_PUSH_BYTES = 1024 * 1024;

    private final ConversionSettings settings;
    private final TelemetryMetrics metrics;
    private final AttributeExclusion exclusion;
    private final DroppedPoints dropped;
    private final DistinctPoints distinct;
    private final Timestamps timestamps;

    private boolean started;
    private long startNanos;
    private long elapsedNanos;

    /** How many more bytes the current push may expand to. */
    private long expansionLeft;

    /** Creates the converter for one worker. All workers share the same {@link Timestamps}. */
    public PushConverter(ConversionSettings settings, TelemetryMetrics metrics, Timestamps timestamps) {
        this.settings = settings;
        this.metrics = metrics;
        this.exclusion = new AttributeExclusion(settings.exclusion().attributes());
        this.dropped = new DroppedPoints(metrics);
        this.distinct = new DistinctPoints(dropped);
        this.timestamps = timestamps;
    }

    /**
     * Converts a push.
     *
     * @param client the client as the push's request describes it
     * @param push the result of {@link ClientPushReader}. This method modifies it, so other code must read it first
     * @param receivedNanos when the push was received, by a monotonic clock
     */
    public ConvertedPush convert(ClientInstance instance, Client client, Push push, long receivedNanos) {
        PushTimes times = timestamps.next(instance, receivedNanos);
        if (times == null) {
            dropped.dropAll(push, PointDropReason.TOO_FREQUENT);
            dropped.log(instance, client);
            return new ConvertedPush(new byte[0], 0);
        }
        ConversionState state = ConversionState.of(instance);
        LabelBlock labels = state.labels(settings, client);
        exclusion.apply(push, labels);
        SeriesIdentity identity = new SeriesIdentity(push, labels);
        distinct.apply(push, identity);
        SumConverter sums = new SumConverter(state, push, identity, times, minute(receivedNanos), metrics);
        int maxResources = Math.min(MAX_RESOURCES, Math.max(push.size(), MAX_LABEL_BYTES) / labels.size());
        expansionLeft = MAX_EXPANSION_FACTOR * Math.max(push.size(), MIN_EXPANDED_PUSH_BYTES);
        for (int i = 0; i < push.metrics().size(); i++) {
            PushedMetric metric = push.metrics().get(i);
            convertMetric(metric, labels, sums, times, metric.resourceIndex() >= maxResources);
        }
        sums.finish();
        dropped.log(instance, client);
        PushWriter writer = new PushWriter(push, labels);
        if (writer.points() > 0) {
            times.exported();
        }
        return new ConvertedPush(writer.bytes(), writer.points());
    }

    /** Drops the state of an instance, so that its series start new sequences. */
    public void forget(ClientInstance instance) {
        instance.drop(ConversionState.class);
    }

    /** Counts the series with cumulative state of all live instances. Thread-safe. */
    public static long series(ClientInstances instances) {
        LongAdder series = new LongAdder();
        instances.forEach(instance -> series.add(series(instance)));
        return series.sum();
    }

    static int series(ClientInstance instance) {
        ConversionState state = instance.state(ConversionState.class);
        return state == null ? 0 : state.series();
    }

    private void convertMetric(
            PushedMetric metric, LabelBlock labels, SumConverter sums, PushTimes times, boolean beyondMaxResources) {
        boolean accumulates = metric.isDelta()
                && metric.isNumber()
                && (settings.temporality() == Temporality.CUMULATIVE || !metric.isMonotonic());
        for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
            expansionLeft -= Expansion.bytes(point, labels);
            PointDropReason reason;
            if (beyondMaxResources) {
                reason = sums.lose(point, PointDropReason.RESOURCE_BOUND);
            } else if (expansionLeft < 0) {
                reason = sums.lose(point, PointDropReason.SERIES_BOUND);
            } else if (accumulates) {
                reason = sums.convert(point, metric.isMonotonic());
            } else {
                reason = checkValue(metric, point);
                point.setTimes(start(metric, point, sums, times), times.time());
            }
            if (reason != null) {
                dropped.drop(point, reason);
            } else if (!metric.isNumber()) {
                metrics.counter(Instrument.POINTS_PASSED_THROUGH).increment();
            }
        }
        if (accumulates) {
            metric.setCumulative();
        }
    }

    /** Returns the exported start time of a point that is not accumulated. A gauge has none. */
    private static long start(PushedMetric metric, PushedPoint point, SumConverter sums, PushTimes times) {
        if (metric.isDelta()) {
            return times.deltaStart(point, sums.followsPreviousPush(point));
        }
        return metric.kind() == MetricKind.GAUGE ? 0 : times.cumulativeStart(point);
    }

    /** Returns why the value of a point that is not accumulated must be dropped. */
    private @Nullable PointDropReason checkValue(PushedMetric metric, PushedPoint point) {
        if (point.isBaseline()) {
            return PointDropReason.BASELINE;
        }
        if (!metric.isNumber() || point.isFinite()) {
            return null;
        }
        if (metric.isDelta()) {
            return PointDropReason.NON_FINITE;
        }
        boolean nanGauge = metric.kind() == MetricKind.GAUGE && !Double.isFinite(point.doubleValue());
        return nanGauge && settings.dropNanGauges() ? PointDropReason.NAN_GAUGE : null;
    }

    /**
     * Returns the minutes since the first push. The result never decreases, even though the pushes of different
     * instances may be converted out of order.
     */
    private long minute(long receivedNanos) {
        if (!started) {
            started = true;
            startNanos = receivedNanos;
        }
        elapsedNanos = Math.max(elapsedNanos, receivedNanos - startNanos);
        return TimeUnit.NANOSECONDS.toMinutes(elapsedNanos);
    }
}
