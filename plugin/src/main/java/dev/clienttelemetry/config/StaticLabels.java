/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.config;

import dev.clienttelemetry.core.name.Spelling;
import dev.clienttelemetry.core.name.Truncation;
import dev.clienttelemetry.core.otlp.ReservedKeys;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;

/**
 * Parses {@code client.telemetry.static.labels}. Two keys collide if a backend could translate them to the same label,
 * so they are compared in their {@linkplain Spelling#normalized normalized spelling}.
 */
final class StaticLabels {
    private static final int MAX_LABELS = 16;
    private static final Pattern LABEL =
            Pattern.compile("([A-Za-z](?:[A-Za-z0-9._-]{0,126}[A-Za-z0-9])?)\\s*=\\s*(.*)");

    /** The attributes of the plugin's own metrics, and the labels that backends add for scopes, histograms and summaries. */
    private static final List<String> OWN_ATTRIBUTES = List.of(
            "client_id_hash",
            "client_telemetry_exporter",
            "client_telemetry_reason",
            "client_telemetry_request",
            "error_type",
            "gateway",
            "le",
            "otel_component_name",
            "otel_component_type",
            "otel_scope_name",
            "otel_scope_version",
            "quantile",
            "reason",
            "server_address",
            "server_port",
            "service_version",
            "telemetry_sdk_language",
            "telemetry_sdk_name",
            "telemetry_sdk_version",
            "user",
            "user_hash",
            "vmrange");

    private StaticLabels() {}

    /**
     * Returns the labels in their configured order, with decoded values.
     *
     * @param applicationAttributes the attributes that application metrics keep
     * @throws ConfigException if a label is malformed or too large, or if its key is already in use
     */
    static Map<String, String> parse(String text, List<String> applicationAttributes) {
        Map<String, String> inUse = new HashMap<>();
        applicationAttributes.forEach(
                key -> inUse.put(Spelling.normalized(key), "a key of " + Keys.APPLICATIONS_ATTRIBUTES));
        // A static label would replace a standard attribute, and thereby merge its series.
        StandardAttributes.KEYS.forEach(key -> inUse.put(key, "an attribute that clients push"));
        Stream.concat(ReservedKeys.NAMES.stream(), OWN_ATTRIBUTES.stream())
                .forEach(key -> inUse.put(key, "a label that the plugin or the backend adds"));

        Map<String, String> labels = new LinkedHashMap<>();
        for (String entry : text.split(",", -1)) {
            if (entry.isBlank()) {
                continue;
            }
            Matcher label = LABEL.matcher(entry.strip());
            if (!label.matches()) {
                throw invalid(
                        text,
                        "'" + entry.strip() + "' is not key=value. A key has up to 128 ASCII letters, digits, dots,"
                                + " hyphens and underscores, begins with a letter, and ends with a letter or a digit");
            }
            String key = label.group(1);
            String other = inUse.put(Spelling.normalized(key), "another static label");
            if (other != null) {
                throw invalid(text, "the key '" + key + "' collides with " + other + "; choose another key");
            }
            labels.put(key, decoded(text, label.group(2)));
        }
        if (labels.size() > MAX_LABELS) {
            throw invalid(text, "must have at most " + MAX_LABELS + " labels");
        }
        return Collections.unmodifiableMap(labels);
    }

    private static String decoded(String text, String encoded) {
        String value;
        try {
            // Unlike in an HTML form, a plus sign does not stand for a space.
            value = URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw invalid(text, "values must be percent-encoded, so write a percent sign as %25");
        }
        // The decoder replaces invalid UTF-8 with U+FFFD.
        if (value.isEmpty() || value.chars().anyMatch(c -> Character.isISOControl(c) || c == 0xFFFD)) {
            throw invalid(text, "a value must not be empty, and must be UTF-8 without control characters");
        }
        if (value.getBytes(StandardCharsets.UTF_8).length > Truncation.MAX_BYTES) {
            throw invalid(text, "a value must have at most " + Truncation.MAX_BYTES + " bytes");
        }
        return value;
    }

    private static ConfigException invalid(String text, String message) {
        return new ConfigException(Keys.STATIC_LABELS, text, message);
    }
}
