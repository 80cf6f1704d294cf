/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import com.yammer.metrics.core.Metered;
import dev.clienttelemetry.core.label.Redaction;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.core.name.Truncation;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.slf4j.LoggerFactory;

/**
 * Exports what the broker knows about clients even if they do not push: connections by client software, request counts
 * and rejected pushes. These metrics go only to OpenTelemetry, because Kafka already has them in JMX. Thread-safe.
 */
final class BrokerNetworkMetrics {
    static final int MAX_SOFTWARE_VERSIONS = 200;
    static final AttributeKey<String> REQUEST = AttributeKey.stringKey("client_telemetry.request");
    static final AttributeKey<String> ERROR = AttributeKey.stringKey(Instrument.ERROR_TYPE);

    private static final String GROUP = "socket-server-metrics";
    private static final String NAME_TAG = "clientSoftwareName";
    private static final String VERSION_TAG = "clientSoftwareVersion";
    private static final AttributeKey<String> NAME = AttributeKey.stringKey("client_software_name");
    private static final AttributeKey<String> VERSION = AttributeKey.stringKey("client_software_version");

    /** No client can claim this name, because Kafka allows no underscore in it. */
    private static final String OVERFLOW = "_OTHER";

    private static final List<String> REQUESTS = List.of("InitProducerId", "GetTelemetrySubscriptions");
    private static final String PUSH = "PushTelemetry";
    private static final List<String> PUSH_ERRORS = List.of(
            "INVALID_RECORD",
            "TELEMETRY_TOO_LARGE",
            "INVALID_REQUEST",
            "UNSUPPORTED_COMPRESSION_TYPE",
            "THROTTLING_QUOTA_EXCEEDED",
            "UNKNOWN_SUBSCRIPTION_ID");

    private final TelemetryMetrics metrics;
    private final Redaction redaction;
    private final boolean logRejections;
    private final RateLimitedLog log =
            new RateLimitedLog(LoggerFactory.getLogger(BrokerNetworkMetrics.class), System::nanoTime);
    /** Kafka's connection metrics. The broker keeps at most 100 of them per network thread. */
    private final Map<MetricName, KafkaMetric> connections = new ConcurrentHashMap<>();

    private final AtomicLong loggedRejections = new AtomicLong();
    /** A host without a socket server is not a broker, and may lack the Yammer classes. */
    private volatile boolean hasSocketServer;

    BrokerNetworkMetrics(TelemetryMetrics metrics, Redaction redaction, boolean logRejections) {
        this.metrics = metrics;
        this.redaction = redaction;
        this.logRejections = logRejections;
    }

    void changed(KafkaMetric metric) {
        MetricName name = metric.metricName();
        if (GROUP.equals(name.group())) {
            hasSocketServer = true;
            if (name.name().equals("connections") && name.tags().containsKey(NAME_TAG)) {
                connections.put(name, metric);
            }
        }
    }

    void removed(KafkaMetric metric) {
        connections.remove(metric.metricName(), metric);
    }

    boolean hasSocketServer() {
        return hasSocketServer;
    }

    void register(Meter meter) {
        meter.upDownCounterBuilder("client_telemetry.broker.connections")
                .setUnit("{connection}")
                .setDescription("Open connections by client software, including those of brokers")
                .buildWithCallback(this::observeConnections);
        meter.counterBuilder("client_telemetry.broker.requests")
                .setUnit("{request}")
                .setDescription("Successful InitProducerId and GetTelemetrySubscriptions requests")
                .buildWithCallback(this::observeRequests);
        meter.counterBuilder("client_telemetry.broker.push.errors")
                .setUnit("{request}")
                .setDescription("PushTelemetry requests that the broker rejected with an error")
                .buildWithCallback(this::observePushErrors);
    }

    private void observeConnections(ObservableLongMeasurement measurement) {
        Map<Attributes, Long> bySoftware = new HashMap<>();
        connections.forEach((name, metric) -> bySoftware.merge(
                software(truncatedTag(name, NAME_TAG), truncatedTag(name, VERSION_TAG)),
                BrokerClientMetrics.value(metric),
                Long::sum));
        List<Map.Entry<Attributes, Long>> ranked = new ArrayList<>(bySoftware.entrySet());
        ranked.sort(Map.Entry.<Attributes, Long>comparingByValue().reversed());
        ranked.stream()
                .limit(MAX_SOFTWARE_VERSIONS)
                .forEach(entry -> measurement.record(entry.getValue(), entry.getKey()));
        if (ranked.size() > MAX_SOFTWARE_VERSIONS) {
            long rest = ranked.stream()
                    .skip(MAX_SOFTWARE_VERSIONS)
                    .mapToLong(Map.Entry::getValue)
                    .sum();
            measurement.record(rest, software(OVERFLOW, OVERFLOW));
        }
    }

    private Attributes software(String name, String version) {
        return Attributes.of(NAME, name, VERSION, version).toBuilder()
                .removeIf(key -> redaction.keys().contains(key.getKey()))
                .build();
    }

    static String truncatedTag(MetricName name, String tag) {
        return Truncation.ofTag(Objects.requireNonNullElse(name.tags().get(tag), "unknown"));
    }

    private void observeRequests(ObservableLongMeasurement measurement) {
        if (hasSocketServer) {
            REQUESTS.forEach(
                    request -> measurement.record(responses(request, "NONE"), Attributes.of(REQUEST, request)));
        }
    }

    private void observePushErrors(ObservableLongMeasurement measurement) {
        if (!hasSocketServer) {
            return;
        }
        PUSH_ERRORS.forEach(error -> measurement.record(responses(PUSH, error), Attributes.of(ERROR, error)));
        // Pushes that the plugin rejects also count as INVALID_RECORD, but they need a different remedy.
        long rejected = responses(PUSH, "INVALID_RECORD")
                + responses(PUSH, "TELEMETRY_TOO_LARGE")
                - metrics.rejections().total();
        if (logRejections && rejected > loggedRejections.getAndAccumulate(rejected, Math::max)) {
            log.warn(
                    "refused",
                    "Kafka rejected pushes as too large or malformed (" + rejected
                            + " since startup), so the metrics of their clients are missing. If Kafka logged 'Error"
                            + " exporting client metrics' without TelemetryTooLargeException, a push was malformed."
                            + " Otherwise the usual cause is a Java consumer with several hundred partitions, or a"
                            + " producer with about 900 topics or more: raise telemetry.max.bytes to 8 KiB per partition"
                            + " of the consumer or topic of the producer, then restart the brokers and that client");
        }
    }

    /**
     * Returns the number of responses with an error code. A missing meter counts as 0, because Kafka creates it on the
     * first such response.
     */
    static long responses(String request, String error) {
        LinkedHashMap<String, String> tags = new LinkedHashMap<>();
        tags.put("request", request);
        tags.put("error", error);
        Object meter = KafkaYammerMetrics.defaultRegistry()
                .allMetrics()
                .get(KafkaYammerMetrics.getMetricName("kafka.network", "RequestMetrics", "ErrorsPerSec", tags));
        return meter instanceof Metered metered ? metered.count() : 0;
    }
}
