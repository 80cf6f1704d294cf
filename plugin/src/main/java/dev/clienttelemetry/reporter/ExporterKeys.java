/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.export.prometheus.PrometheusSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;

/** The keys of the destinations of metrics; a part of {@link ClientTelemetryConfig}. */
public final class ExporterKeys {
    /** The destinations of metrics. */
    public static final String EXPORTERS = ClientTelemetryConfig.PREFIX + "exporters";

    /** The exporter that sends to an OTLP endpoint. */
    public static final String OTLP = "otlp";
    /** The exporter that writes to a topic of the cluster. */
    public static final String TOPIC = "topic";

    /** The exporter that serves scrapes, and takes no pushes. */
    public static final String PROMETHEUS = "prometheus";

    private static final List<String> KNOWN = List.of(OTLP, TOPIC, PROMETHEUS);

    private ExporterKeys() {}

    /** Returns a definition with these keys, to which others may be added. */
    public static ConfigDef definition() {
        return new ConfigDef()
                .define(
                        EXPORTERS,
                        Type.LIST,
                        List.of(OTLP),
                        AllowedValues.that(
                                "a list of " + String.join(", ", KNOWN) + ", each once and at least one",
                                ExporterKeys::areExporters),
                        Importance.HIGH,
                        "The destinations of metrics: otlp sends them to otel.exporter.otlp.endpoint, topic"
                                + " writes them to a topic of the cluster, prometheus serves application metrics and the"
                                + " plugin's own metrics to scrapes. With prometheus alone, pushes are only added to"
                                + " application metrics.")
                .define(
                        PrometheusSettings.HOST_KEY,
                        Type.STRING,
                        "localhost",
                        AllowedValues.that("a name or an address of this host", value -> !((String) value).isBlank()),
                        Importance.MEDIUM,
                        "The address on which scrapes are accepted, 0.0.0.0 for all. There is neither TLS nor"
                                + " authentication.")
                .define(
                        PrometheusSettings.PORT_KEY,
                        Type.INT,
                        9464,
                        AllowedValues.wholeNumber(1, 65_535, "TCP port"),
                        Importance.MEDIUM,
                        "The port on which scrapes are accepted. An OpenTelemetry agent that serves Prometheus"
                                + " also uses 9464 by default.");
    }

    /** Returns the address for scrapes, or null if they are not configured. */
    public static PrometheusSettings prometheus(Map<String, Object> values) {
        return exporters(values).contains(PROMETHEUS)
                ? new PrometheusSettings((String) values.get(PrometheusSettings.HOST_KEY), (Integer)
                        values.get(PrometheusSettings.PORT_KEY))
                : null;
    }

    /** Returns the names of the exporters. */
    public static List<String> exporters(Map<String, Object> values) {
        return ((List<?>) values.get(EXPORTERS)).stream().map(String::valueOf).toList();
    }

    private static boolean areExporters(Object value) {
        List<?> names = (List<?>) value;
        return !names.isEmpty() && KNOWN.containsAll(names) && Set.copyOf(names).size() == names.size();
    }
}
