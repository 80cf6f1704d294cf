/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.application.ApplicationSettings;
import dev.clienttelemetry.application.InstanceExport;
import dev.clienttelemetry.convert.Exclusion;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.subscription.InvalidSubscriptionException;
import dev.clienttelemetry.core.subscription.Subscription;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;

/**
 * The keys that select the exported series: those of applications, those of instances, and the exclusions from both.
 *
 * @param applications the settings of application metrics
 * @param export which instances are exported individually
 * @param exclusion the metrics and attributes that are excluded from both
 */
public record ApplicationConfig(ApplicationSettings applications, InstanceExport export, Exclusion exclusion) {
    private static final String PREFIX = ClientTelemetryConfig.PREFIX;
    static final String LABELS = PREFIX + "applications.labels";
    static final String ATTRIBUTES = PREFIX + "applications.attributes";
    static final String HISTOGRAMS = PREFIX + "applications.histograms";
    static final String METRICS = PREFIX + "applications.metrics";
    static final String INTERVAL_MS = PREFIX + "applications.interval.ms";
    static final String INSTANCES_EXPORT = PREFIX + "instances.export";
    static final String INSTANCES_MATCH = PREFIX + "instances.match";
    static final String METRICS_EXCLUDE = PREFIX + "metrics.exclude";
    static final String ATTRIBUTES_EXCLUDE = PREFIX + "attributes.exclude";

    private static final String ALL = "all";
    private static final String NONE = "none";
    private static final String SELECTED = "selected";

    /** Adds the keys to a definition. */
    static void define(ConfigDef definition) {
        definition
                .define(
                        LABELS,
                        Type.LIST,
                        List.of(Label.CLIENT_APPLICATION.key(), Label.PRINCIPAL.key()),
                        AllowedValues.labels(),
                        Importance.HIGH,
                        "The labels that identify an application. The principal always does."
                                + " If the list is empty, there are no application metrics.")
                .define(
                        ATTRIBUTES,
                        Type.LIST,
                        List.of("group_id", "topic"),
                        names("a list of attributes that are not labels"),
                        Importance.MEDIUM,
                        "The attributes of resources and data points that application metrics keep. All others"
                                + " are dropped, and series that become equal are added up.")
                .define(
                        HISTOGRAMS,
                        Type.LIST,
                        List.of(),
                        names("a list of names or prefixes of metrics"),
                        Importance.MEDIUM,
                        "Gauges, by name or prefix, that application metrics also export as a histogram.")
                .define(
                        METRICS,
                        Type.LIST,
                        List.of(ApplicationSettings.DEFAULT_METRICS),
                        names("a list of prefixes of names of metrics"),
                        Importance.MEDIUM,
                        "Prefixes of the metrics that application metrics aggregate. The entry default selects"
                                + " those that dashboards and alerts need, and * selects all.")
                .define(
                        INTERVAL_MS,
                        Type.LONG,
                        60_000L,
                        AllowedValues.wholeNumber(100, Integer.MAX_VALUE - 1L, "milliseconds"),
                        Importance.MEDIUM,
                        "How often application metrics are sent. Gauges cover the samples of this time, so it"
                                + " should be at least the push interval.")
                .define(
                        INSTANCES_EXPORT,
                        Type.STRING,
                        ALL,
                        AllowedValues.that("all, none or selected", value -> List.of(ALL, NONE, SELECTED)
                                .contains(value)),
                        Importance.HIGH,
                        "Which client instances are exported individually, in addition to application metrics.")
                .define(
                        INSTANCES_MATCH,
                        Type.STRING,
                        null,
                        AllowedValues.that(
                                "selectors as in the match of a subscription, for example client_id=orders-.*",
                                value -> value == null || !((String) value).isBlank()),
                        Importance.MEDIUM,
                        "The instances that are exported individually if " + INSTANCES_EXPORT + " is selected.")
                .define(
                        METRICS_EXCLUDE,
                        Type.LIST,
                        List.of(),
                        names("a list of prefixes of names of metrics"),
                        Importance.MEDIUM,
                        "Prefixes of metrics that are dropped, for instances and applications.")
                .define(
                        ATTRIBUTES_EXCLUDE,
                        Type.LIST,
                        List.of(),
                        names("a list of attributes that are not labels"),
                        Importance.MEDIUM,
                        "Attributes of resources and data points that are dropped, for instances and"
                                + " applications. If points become equal, sums are added up, and the maximum of gauges is"
                                + " kept.");
    }

    private static ConfigDef.Validator names(String description) {
        return AllowedValues.that(description, value -> ((List<?>) value)
                .stream().allMatch(name -> name instanceof String text && !text.isBlank() && !isLabel(text)));
    }

    private static boolean isLabel(String name) {
        for (Label label : Label.values()) {
            if (label.key().equals(name)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the settings for checked values.
     *
     * @throws ConfigException if values contradict each other
     */
    static ApplicationConfig of(Map<String, Object> values) {
        Exclusion exclusion = new Exclusion(list(values, METRICS_EXCLUDE), list(values, ATTRIBUTES_EXCLUDE));
        List<String> attributes = new ArrayList<>(new LinkedHashSet<>(list(values, ATTRIBUTES)));
        attributes.removeAll(exclusion.attributes());
        requireDistinctInPrometheus(attributes);
        ApplicationSettings applications = new ApplicationSettings(
                ClientTelemetryConfig.labels(values, LABELS),
                list(values, METRICS),
                List.copyOf(attributes),
                list(values, HISTOGRAMS),
                (Long) values.get(INTERVAL_MS));
        return new ApplicationConfig(applications, export(values, applications.isEnabled()), exclusion);
    }

    /** A client's attribute must not become the same label as another one, or as a label of the plugin. */
    private static void requireDistinctInPrometheus(List<String> attributes) {
        Set<String> taken = new HashSet<>(List.of("job", "instance", "le", "service_name", "service_instance_id"));
        for (String attribute : attributes) {
            String label = attribute.replaceAll("[^A-Za-z0-9]+", "_");
            if (!Character.isLetter(label.charAt(0)) || isLabel(label) || !taken.add(label)) {
                throw new ConfigException(
                        ATTRIBUTES,
                        attribute,
                        "becomes the label " + label + " in Prometheus, which is invalid or already in use");
            }
        }
    }

    private static InstanceExport export(Map<String, Object> values, boolean hasApplications) {
        String export = (String) values.get(INSTANCES_EXPORT);
        String match = (String) values.get(INSTANCES_MATCH);
        if (match != null && !export.equals(SELECTED)) {
            throw new ConfigException(INSTANCES_MATCH + " is set, but " + INSTANCES_EXPORT + " is " + export
                    + ": it must be " + SELECTED);
        }
        switch (export) {
            case NONE:
                if (!hasApplications) {
                    throw new ConfigException(
                            INSTANCES_EXPORT,
                            export,
                            "must be all or selected, because " + LABELS + " is empty: nothing would be exported");
                }
                return InstanceExport.NONE;
            case SELECTED:
                if (match == null) {
                    throw new ConfigException(
                            INSTANCES_MATCH + " must be set, because " + INSTANCES_EXPORT + " is " + SELECTED);
                }
                try {
                    return new MatchedInstances(
                            Subscription.fromConfig(INSTANCES_MATCH, Map.of(Subscription.MATCH, match)));
                } catch (InvalidSubscriptionException e) {
                    throw new ConfigException(INSTANCES_MATCH, match, e.getMessage());
                }
            default:
                return InstanceExport.ALL;
        }
    }

    @SuppressWarnings("unchecked")
    private static List<String> list(Map<String, Object> values, String key) {
        return List.copyOf((List<String>) values.get(key));
    }
}
