/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.otlp.LabelBlock;
import dev.clienttelemetry.core.otlp.MetricKind;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.core.otlp.PushWriter;
import dev.clienttelemetry.core.otlp.PushedMetric;
import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Labels a push, makes its delta sums cumulative, and encodes it. The state of a client instance is kept in the
 * instance. Not thread-safe; all pushes of an instance must reach the same converter, in the order of their reception.
 */
public final class PushConverter {
    /** The maximum number of resources in the output. Each repeats the labels; clients send one. */
    static final int MAX_RESOURCES = 1024;

    /** The maximum size of the labels of all resources together, unless the push itself is larger. */
    static final int MAX_LABEL_BYTES = 64 * 1024;

    private final ConversionSettings settings;
    private final TelemetryMetrics metrics;
    private final ClientPushReader reader;
    private final AttributeExclusion exclusion;

    private boolean started;
    private long startNanos;
    private long elapsedNanos;

    /** Creates the converter of one worker. */
    public PushConverter(ConversionSettings settings, TelemetryMetrics metrics) {
        this.settings = settings;
        this.metrics = metrics;
        this.reader = new ClientPushReader(settings, metrics);
        this.exclusion = new AttributeExclusion(settings.exclusion().attributes());
    }

    /** Reads and converts a checked payload that has no other consumer. */
    public ConvertedPush convert(ClientInstance instance, Client client, byte[] payload, long receivedNanos) {
        try (Push push = reader.read(instance, client, payload)) {
            return convert(instance, client, push, receivedNanos);
        }
    }

    /**
     * Converts a push.
     *
     * @param client the client as the push's request describes it
     * @param push the result of {@link ClientPushReader}. It is changed, so other consumers must come first
     * @param receivedNanos when the push was received, by a monotonic clock
     */
    public ConvertedPush convert(ClientInstance instance, Client client, Push push, long receivedNanos) {
        InstanceState state = InstanceState.of(instance);
        LabelBlock labels = state.labels(settings, client);
        exclusion.apply(push, labels);
        SumConverter sums =
                new SumConverter(state, push, labels, nowMs(receivedNanos), instance.pushIntervalNanos(), metrics);
        int maxResources = Math.min(MAX_RESOURCES, Math.max(push.size(), MAX_LABEL_BYTES) / labels.size());
        for (int i = 0; i < push.metrics().size(); i++) {
            PushedMetric metric = push.metrics().get(i);
            boolean beyondMaxResources = metric.resourceIndex() >= maxResources;
            if (beyondMaxResources || !metric.isMeasuredGauge()) {
                convertMetric(metric, sums, beyondMaxResources);
            }
        }
        sums.finish();
        PushWriter writer = new PushWriter(push, labels);
        return new ConvertedPush(writer.bytes(), writer.points());
    }

    /** Drops the state of an instance, so that its series start new sequences. */
    public void forget(ClientInstance instance) {
        instance.drop(InstanceState.class);
    }

    /** Counts the series with cumulative state of all live instances. Thread-safe. */
    public static long series(ClientInstances instances) {
        LongAdder series = new LongAdder();
        instances.forEach(instance -> series.add(series(instance)));
        return series.sum();
    }

    static int series(ClientInstance instance) {
        InstanceState state = instance.state(InstanceState.class);
        return state == null ? 0 : state.series();
    }

    private void convertMetric(PushedMetric metric, SumConverter sums, boolean beyondMaxResources) {
        boolean accumulates = metric.isDelta()
                && metric.isNumber()
                && (settings.temporality() == Temporality.CUMULATIVE || !metric.isMonotonic());
        for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
            PointDropReason reason = null;
            if (beyondMaxResources) {
                reason = sums.lose(point, PointDropReason.RESOURCE_BOUND);
            } else if (accumulates) {
                reason = sums.convert(point, metric.isMonotonic());
            } else if (!metric.isNumber()) {
                metrics.counter(Instrument.POINTS_PASSED_THROUGH).increment();
            } else if (metric.isDelta() && !Double.isFinite(point.doubleValue())) {
                reason = PointDropReason.NON_FINITE;
            } else if (Double.isNaN(point.doubleValue())
                    && settings.dropNanGauges()
                    && metric.kind() == MetricKind.GAUGE) {
                reason = PointDropReason.NAN_GAUGE;
            }
            if (reason != null) {
                point.drop();
                metrics.pointsDropped().increment(reason);
            }
        }
        if (accumulates) {
            metric.setCumulative();
        }
    }

    /** Returns the time since the first push. It never decreases, although pushes of different instances are unordered. */
    private long nowMs(long receivedNanos) {
        if (!started) {
            started = true;
            startNanos = receivedNanos;
        }
        elapsedNanos = Math.max(elapsedNanos, receivedNanos - startNanos);
        return TimeUnit.NANOSECONDS.toMillis(elapsedNanos);
    }
}
