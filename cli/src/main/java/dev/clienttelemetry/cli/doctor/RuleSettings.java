/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Holds the rules file: thresholds, and the rules that are off for all or some applications. Immutable after parsing. */
public final class RuleSettings {
    private static final String RULES = "rules";
    private static final String OFF_FOR = "off-for";
    private static final int MAX_ALIASES = 20;

    private final Set<Rule> off = EnumSet.noneOf(Rule.class);
    private final Map<Rule, List<String>> offFor = new EnumMap<>(Rule.class);
    private final Map<Threshold, Double> thresholds = new EnumMap<>(Threshold.class);

    private RuleSettings() {}

    /** Returns the settings with all rules on and default thresholds. */
    public static RuleSettings defaults() {
        return new RuleSettings();
    }

    /**
     * Parses a rules file.
     *
     * @throws IllegalArgumentException if the text is invalid; the message says what is expected
     */
    public static RuleSettings parse(String yaml) {
        Object root;
        try {
            root = new Load(LoadSettings.builder()
                            .setMaxAliasesForCollections(MAX_ALIASES)
                            .build())
                    .loadFromString(yaml);
        } catch (YamlEngineException e) {
            throw new IllegalArgumentException("invalid YAML: " + Quoted.line(String.valueOf(e.getMessage())), e);
        }
        if (!(root instanceof Map<?, ?> map)
                || !map.keySet().equals(Set.of(RULES))
                || !(map.get(RULES) instanceof Map<?, ?> byName)) {
            throw new IllegalArgumentException(
                    "must be a map 'rules' from rule names to 'off' or to a map of settings");
        }
        RuleSettings settings = new RuleSettings();
        byName.forEach((name, value) -> settings.read(Rule.named(String.valueOf(name)), value));
        return settings;
    }

    private void read(Rule rule, @Nullable Object value) {
        if ("off".equals(value)) {
            off.add(rule);
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, setting) -> read(rule, String.valueOf(key), setting));
        } else {
            throw invalid(rule, "must be 'off' or a map of settings", value);
        }
    }

    private void read(Rule rule, String key, @Nullable Object value) {
        List<String> keys = Stream.concat(rule.thresholds().stream().map(Threshold::toString), Stream.of(OFF_FOR))
                .toList();
        if (!keys.contains(key)) {
            throw invalid(rule, "expected " + NearestName.expected(key, keys), key);
        }
        if (key.equals(OFF_FOR)) {
            if (!(value instanceof List<?> applications)) {
                throw invalid(rule, key + " must be a list of applications", value);
            }
            offFor.put(rule, applications.stream().map(String::valueOf).toList());
        } else if (value instanceof Number number
                && Double.isFinite(number.doubleValue())
                && number.doubleValue() > 0) {
            thresholds.put(rule.thresholds().get(keys.indexOf(key)), number.doubleValue());
        } else {
            throw invalid(rule, key + " must be a number > 0", value);
        }
    }

    private static IllegalArgumentException invalid(Rule rule, String expectation, @Nullable Object value) {
        return new IllegalArgumentException(
                "rule '" + rule + "': " + expectation + ", not '" + Quoted.text(String.valueOf(value)) + "'");
    }

    boolean isOn(Rule rule, @Nullable String application) {
        return !off.contains(rule)
                && (application == null || !offFor.getOrDefault(rule, List.of()).contains(application));
    }

    double of(Threshold threshold) {
        return thresholds.getOrDefault(threshold, (double) threshold.defaultValue());
    }
}
