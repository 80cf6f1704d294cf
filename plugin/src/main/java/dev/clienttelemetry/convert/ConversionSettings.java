/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.label.Redaction;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.Labels;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings for converting pushes.
 *
 * @param labels the labels to add
 * @param staticLabels the operator's labels, which are added to every resource
 * @param serviceName the source of {@code service.name}: a label's key, or {@code =} and a literal
 * @param brokerId the host's node id
 * @param clusterId the host's cluster id
 * @param temporality how monotonic delta sums are converted
 * @param dropNanGauges whether gauge points that are NaN or infinite are dropped
 * @param exclusion the metrics and attributes to drop
 * @param applicationRules the source of {@code client_application}
 */
public record ConversionSettings(
        Set<Label> labels,
        Map<String, String> staticLabels,
        String serviceName,
        @Nullable String brokerId,
        @Nullable String clusterId,
        Temporality temporality,
        boolean dropNanGauges,
        Exclusion exclusion,
        ApplicationRules applicationRules) {
    /** The value of {@code service.name} when its source label has no value. */
    public static final String UNKNOWN_SERVICE = "unknown_service";

    /** Returns the value to export for a label: a hash if the label is hidden, or an empty string if it is unknown. */
    public String value(Label label, ClientInstance instance, Client client) {
        String value = Objects.requireNonNullElse(Labels.value(label, brokerId, clusterId, instance, client), "");
        return label == Label.CLIENT_APPLICATION && instance.isApplicationHidden()
                ? Redaction.hash(value)
                : exclusion.redaction().value(label, value);
    }

    /**
     * Returns the attributes that the host adds to a resource, except {@code service.instance.id}.
     *
     * @param exported the labels to add. A hidden principal is always added as a hash, because different principals
     *     must never share a series
     * @param nameSource the source of {@code service.name}
     */
    public Map<String, String> attributes(
            Set<Label> exported, String nameSource, ClientInstance instance, Client client) {
        Redaction redaction = exclusion.redaction();
        Map<String, String> attributes = new LinkedHashMap<>();
        for (Label label : Label.values()) {
            if (redaction.hides(label) ? label == Label.PRINCIPAL : exported.contains(label)) {
                attributes.put(redaction.key(label, label.key()), value(label, instance, client));
            }
        }
        attributes.values().removeIf(String::isEmpty);
        attributes.putAll(staticLabels);

        Label source = Label.of(nameSource);
        String name = source == null ? nameSource.substring(1) : value(source, instance, client);
        attributes.put("service.name", name.isEmpty() ? UNKNOWN_SERVICE : name);
        return attributes;
    }
}
