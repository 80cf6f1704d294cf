/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.connection.ConfigText;
import dev.clienttelemetry.core.connection.ListenerProbe;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.export.Destination;
import dev.clienttelemetry.export.otlp.OtelProperties;
import dev.clienttelemetry.export.otlp.OtlpDestination;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.export.topic.TopicDestination;
import dev.clienttelemetry.export.topic.TopicSettings;
import dev.clienttelemetry.instance.Labels;
import dev.clienttelemetry.metrics.ServiceIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Creates the destinations that {@code client.telemetry.exporters} names. */
final class Destinations {
    private static final Duration LOOK_TIMEOUT = Duration.ofMillis(300);

    private Destinations() {}

    /**
     * Creates the destinations in the order of the configuration; connects to nothing.
     *
     * @throws org.apache.kafka.common.config.ConfigException if a setting of one is invalid; none is left open then
     */
    static List<Destination> open(ClientTelemetryConfig config, OtelProperties otel) {
        List<Destination> opened = new ArrayList<>();
        try {
            for (String exporter : config.exporters()) {
                switch (exporter) {
                    case ExporterKeys.OTLP -> opened.add(OtlpDestination.open(otel));
                    case ExporterKeys.TOPIC -> opened.add(topic(config.topic(), otel));
                    default -> {
                        // The exporter for scrapes takes no pushes.
                    }
                }
            }
            return List.copyOf(opened);
        } catch (RuntimeException | Error e) {
            opened.forEach(Destination::close);
            throw e;
        }
    }

    private static Destination topic(TopicSettings settings, OtelProperties otel) {
        String addresses = ConfigText.of(settings.producer().get("bootstrap.servers"));
        return TopicDestination.open(
                settings, Destinations::labels, otel.temporalityPreference(), () -> new ListenerProbe(LOOK_TIMEOUT)
                        .refusal(addresses));
    }

    /** Returns all labels of a push, also those that are not configured for the payload. */
    private static Map<String, String> labels(ServiceIdentity host, OutgoingPush push) {
        Map<String, String> labels = new LinkedHashMap<>();
        for (Label label : Label.values()) {
            String value = Labels.value(label, host.nodeId(), host.clusterId(), push.instance(), push.client());
            if (value != null && !value.isEmpty()) {
                labels.put(label.key(), value);
            }
        }
        return labels;
    }
}
