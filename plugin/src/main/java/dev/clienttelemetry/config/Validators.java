/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.config;

import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.name.MetricPrefixes;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.config.ConfigDef.LambdaValidator;
import org.apache.kafka.common.config.ConfigDef.Validator;
import org.apache.kafka.common.config.ConfigException;

/** Creates the validators that Kafka does not provide. */
final class Validators {
    private static final List<String> LABELS =
            Arrays.stream(Label.values()).map(Label::key).toList();

    private Validators() {}

    static Validator exporters() {
        List<String> known =
                List.of(ClientTelemetryConfig.OTLP, ClientTelemetryConfig.TOPIC, ClientTelemetryConfig.PROMETHEUS);
        return noEmptyEntryAnd(that(
                "one or more of " + String.join(", ", known),
                value -> value instanceof List<?> names && !names.isEmpty() && known.containsAll(names)));
    }

    static Validator labels() {
        return noEmptyEntryAnd(LambdaValidator.with(
                (key, value) -> {
                    for (String label : strings(value)) {
                        if (!LABELS.contains(label)) {
                            throw new ConfigException(
                                    key,
                                    value,
                                    "'" + label + "' is not a label; expected " + NearestName.expected(label, LABELS));
                        }
                    }
                },
                () -> "a list of labels"));
    }

    static Validator staticLabels() {
        return LambdaValidator.with(
                (key, value) -> StaticLabels.parse(value.toString(), List.of()),
                () -> "key=value pairs separated by commas");
    }

    static Validator serviceName() {
        return that(
                "a label, or = and a literal, for example =kafka-client",
                value -> value instanceof String name && (LABELS.contains(name) || name.matches("=.+")));
    }

    static Validator applicationRules() {
        return LambdaValidator.with(
                (key, value) -> {
                    try {
                        ApplicationRules.parse(value.toString());
                    } catch (IllegalArgumentException e) {
                        throw new ConfigException(key, value, e.getMessage());
                    }
                },
                () -> "rules separated by semicolons");
    }

    static Validator includedPrefixes() {
        Predicate<String> valid = entry -> {
            String prefix = MetricPrefixes.parse(entry);
            return !prefix.contains(MetricPrefixes.WILDCARD) && !IncludedMetrics.isReserved(prefix);
        };
        return noEmptyEntryAnd(that(
                "* or one or more literal prefixes that are not reserved",
                value -> !strings(value).isEmpty() && strings(value).stream().allMatch(valid)));
    }

    static Validator names() {
        return noEmptyEntryAnd(that("a list of names that are not labels", value -> strings(value).stream()
                .noneMatch(LABELS::contains)));
    }

    /**
     * Rejects an attribute that Prometheus maps to the same label as another attribute or one of the plugin's labels.
     */
    static Validator distinctInPrometheus() {
        return LambdaValidator.with(
                (key, value) -> {
                    Set<String> taken = new HashSet<>(LABELS);
                    taken.addAll(
                            List.of("principal_hash", "job", "instance", "le", "service_name", "service_instance_id"));
                    for (String attribute : strings(value)) {
                        String label = attribute.replaceAll("[^A-Za-z0-9]+", "_");
                        if (!Character.isLetter(label.charAt(0)) || !taken.add(label)) {
                            throw new ConfigException(
                                    key,
                                    attribute,
                                    "becomes the label " + label
                                            + " in Prometheus, which is invalid or already in use");
                        }
                    }
                },
                () -> "distinct in Prometheus");
    }

    static Validator topicName() {
        return that("a valid topic name", value -> value.toString().matches("(?!\\.{1,2}$)[a-zA-Z0-9._-]{1,249}"));
    }

    static Validator unsetOr(Validator validator) {
        return LambdaValidator.with(
                (key, value) -> {
                    if (value != null) {
                        validator.ensureValid(key, value);
                    }
                },
                validator::toString);
    }

    static Validator unlimitedOrAtLeast(long min) {
        return that("-1 for no limit, or at least " + min, value -> value instanceof Long n && (n == -1 || n >= min));
    }

    /** Names a list's empty entry first, because the other validator's message would not point to a stray comma. */
    private static Validator noEmptyEntryAnd(Validator validator) {
        return LambdaValidator.with(
                (key, value) -> {
                    int index = ((List<?>) value).indexOf("");
                    if (index >= 0) {
                        throw new ConfigException(
                                key, value, "entry " + (index + 1) + " is empty; remove the extra comma");
                    }
                    validator.ensureValid(key, value);
                },
                validator::toString);
    }

    private static Validator that(String description, Predicate<Object> valid) {
        return LambdaValidator.with(
                (key, value) -> {
                    if (!valid.test(value)) {
                        throw new ConfigException(key, value, "must be " + description);
                    }
                },
                () -> description);
    }

    private static List<String> strings(Object list) {
        return ((List<?>) list).stream().map(String::valueOf).distinct().toList();
    }
}
