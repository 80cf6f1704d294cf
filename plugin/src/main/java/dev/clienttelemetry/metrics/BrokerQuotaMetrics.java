/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.label.Redaction;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.KafkaMetric;

/**
 * Exports the broker's quota throttle times. The throttle times that clients push are not enough, because a throttled
 * producer's backlog delays its pushes, and librdkafka does not push a throttle time for fetches. Thread-safe.
 */
final class BrokerQuotaMetrics {
    static final int MAX_SERIES = 100;
    static final int MAX_TRACKED = 20_000;

    private static final Set<String> GROUPS = Set.of("Produce", "Fetch", "Request");

    /** Kafka's throttle time metrics. With a default quota, there is one for each client id seen in the last hour. */
    private final Map<MetricName, KafkaMetric> throttleTimes = new ConcurrentHashMap<>();

    private final Redaction redaction;

    BrokerQuotaMetrics(Redaction redaction) {
        this.redaction = redaction;
    }

    void changed(KafkaMetric metric) {
        MetricName name = metric.metricName();
        if (name.name().equals("throttle-time")
                && GROUPS.contains(name.group())
                && throttleTimes.size() < MAX_TRACKED) {
            throttleTimes.put(name, metric);
        }
    }

    void removed(KafkaMetric metric) {
        throttleTimes.remove(metric.metricName(), metric);
    }

    void register(Meter meter) {
        meter.gaugeBuilder("client_telemetry.broker.throttle.time")
                .ofLongs()
                .setUnit("ms")
                .setDescription("The average time for which requests were throttled because they exceeded a quota")
                .buildWithCallback(this::observe);
    }

    private void observe(ObservableLongMeasurement measurement) {
        Map<MetricName, Long> delays = new HashMap<>();
        throttleTimes.forEach((name, metric) -> {
            long delayMs = BrokerClientMetrics.value(metric);
            if (delayMs > 0) {
                delays.put(name, delayMs);
            }
        });
        // Truncation can give two quotas the same attributes, and the SDK would warn about the duplicate.
        Map<Attributes, Long> longest = new HashMap<>();
        delays.entrySet().stream()
                .sorted(Map.Entry.<MetricName, Long>comparingByValue().reversed())
                .limit(MAX_SERIES)
                .forEach(delay -> longest.putIfAbsent(attributes(delay.getKey()), delay.getValue()));
        longest.forEach((attributes, delayMs) -> measurement.record(delayMs, attributes));
    }

    private Attributes attributes(MetricName name) {
        return Attributes.builder()
                .put(BrokerNetworkMetrics.REQUEST, name.group())
                .put(redaction.key(Label.PRINCIPAL, "user"), value(Label.PRINCIPAL, name, "user"))
                .put(redaction.key(Label.CLIENT_ID, "client_id"), value(Label.CLIENT_ID, name, "client-id"))
                .build();
    }

    private String value(Label label, MetricName name, String tag) {
        // A quota callback, such as Strimzi's, omits the tags of a quota that all clients share.
        return name.tags().containsKey(tag) ? redaction.value(label, BrokerNetworkMetrics.truncatedTag(name, tag)) : "";
    }
}
