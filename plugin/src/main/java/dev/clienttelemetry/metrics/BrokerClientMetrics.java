/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import dev.clienttelemetry.core.label.Redaction;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.KafkaMetric;

/**
 * Provides the KIP-714 metrics that only the broker can count, by reading the broker's {@code client-metrics} metric
 * group (Kafka 3.8 and later). Without that group, these metrics are absent. Thread-safe; the methods take constant
 * time, because the broker calls them on network threads.
 *
 * <p>The broker counts throttled requests in a separate metric for each client instance, and removes that metric when
 * the client disconnects (4.0 and later) or expires. KIP-714 specifies a total since startup, so the last value of a
 * removed metric stays in the sum.
 */
public final class BrokerClientMetrics {
    private static final String GROUP = "client-metrics";
    private static final String INSTANCE_COUNT = "instance-count";
    private static final String UNKNOWN_SUBSCRIPTION_REQUESTS = "unknown-subscription-request-count";
    private static final String THROTTLES = "throttle-count";

    private final TelemetryMetrics metrics;
    private final BrokerNetworkMetrics network;
    private final BrokerQuotaMetrics quotas;
    private final ConcurrentMap<MetricName, KafkaMetric> throttles = new ConcurrentHashMap<>();
    private final LongAdder removedThrottles = new LongAdder();
    private final AtomicLong highestThrottled = new AtomicLong();
    private volatile boolean hasGroup;

    /**
     * Registers the instruments. It must be called before the pipeline starts to export {@code metrics}.
     *
     * @param zstdWorks if false, rejected pushes are not logged, because their cause has already been logged
     */
    public BrokerClientMetrics(TelemetryMetrics metrics, Redaction redaction, boolean zstdWorks) {
        this.metrics = metrics;
        this.network = new BrokerNetworkMetrics(metrics, redaction, zstdWorks);
        this.quotas = new BrokerQuotaMetrics(redaction);
        metrics.addHostInstruments((meter, temporality) -> network.register(meter));
        metrics.addHostInstruments((meter, temporality) -> quotas.register(meter));
        metrics.addHostInstruments(new BrokerWriteMetrics(redaction, network::hasSocketServer)::register);
    }

    /** Tracks a new or changed metric of the broker, if it is relevant. */
    public void changed(KafkaMetric metric) {
        network.changed(metric);
        quotas.changed(metric);
        MetricName name = metric.metricName();
        if (!GROUP.equals(name.group())) {
            return;
        }
        if (!hasGroup) {
            hasGroup = true;
            metrics.provide(Instrument.THROTTLED, this::throttled);
        }
        switch (name.name()) {
            case INSTANCE_COUNT -> metrics.provide(Instrument.INSTANCES, () -> value(metric));
            case UNKNOWN_SUBSCRIPTION_REQUESTS ->
                metrics.provide(Instrument.UNKNOWN_SUBSCRIPTIONS, () -> value(metric));
            case THROTTLES -> throttles.put(name, metric);
            default -> {
                // Ignore the group's rates, and the metrics that the plugin counts itself.
            }
        }
    }

    /** Stops tracking a metric that the broker removed. */
    public void removed(KafkaMetric metric) {
        network.removed(metric);
        quotas.removed(metric);
        MetricName name = metric.metricName();
        if (!GROUP.equals(name.group())) {
            return;
        }
        switch (name.name()) {
            case INSTANCE_COUNT -> metrics.withdraw(Instrument.INSTANCES);
            case UNKNOWN_SUBSCRIPTION_REQUESTS -> metrics.withdraw(Instrument.UNKNOWN_SUBSCRIPTIONS);
            case THROTTLES -> {
                if (throttles.remove(name, metric)) {
                    removedThrottles.add(value(metric));
                }
            }
            default -> {
                // Ignore the group's rates, and the metrics that the plugin counts itself.
            }
        }
    }

    /**
     * Returns the total number of throttled requests, which never decreases. A metric that is being removed
     * concurrently may be missed, but it is never counted twice, because the removed total is read first.
     */
    private long throttled() {
        long total = removedThrottles.sum();
        for (KafkaMetric throttle : throttles.values()) {
            total += value(throttle);
        }
        return highestThrottled.accumulateAndGet(total, Math::max);
    }

    static long value(KafkaMetric metric) {
        return metric.metricValue() instanceof Number number ? number.longValue() : 0;
    }
}
