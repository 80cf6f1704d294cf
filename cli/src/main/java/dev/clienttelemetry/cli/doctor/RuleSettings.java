/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Which rules run, and with which thresholds. Immutable after parsing. */
public final class RuleSettings {
    private static final String RULES = "rules";
    private static final String OFF = "off";
    private static final int MAX_ALIASES = 20;

    private final Set<Rule> off = new HashSet<>();
    private final Map<Threshold, Double> thresholds = new HashMap<>();

    private RuleSettings() {}

    /** Returns the settings of a user without a file: all rules, with their defaults. */
    public static RuleSettings defaults() {
        return new RuleSettings();
    }

    /**
     * Parses YAML: a map {@code rules} from names of rules to {@code off} or to a map from thresholds to numbers.
     *
     * @param yaml the text
     * @throws IllegalArgumentException if the text is invalid; the message says what would be right
     */
    public static RuleSettings parse(String yaml) {
        Object root;
        try {
            root = new Load(LoadSettings.builder()
                            .setMaxAliasesForCollections(MAX_ALIASES)
                            .build())
                    .loadFromString(yaml);
        } catch (YamlEngineException e) {
            throw new IllegalArgumentException("invalid YAML: " + Quoted.line(e.getMessage()), e);
        }
        if (!(root instanceof Map<?, ?> map)
                || !map.keySet().equals(Set.of(RULES))
                || !(map.get(RULES) instanceof Map<?, ?> byName)) {
            throw new IllegalArgumentException(
                    "must be a map 'rules' from names of rules to 'off' or to a map of thresholds");
        }
        RuleSettings settings = new RuleSettings();
        byName.forEach((name, value) -> settings.read(Rules.named(String.valueOf(name)), value));
        return settings;
    }

    private void read(Rule rule, Object value) {
        if (OFF.equals(value)) {
            off.add(rule);
        } else if (value instanceof Map<?, ?> map) {
            map.forEach(
                    (key, number) -> thresholds.put(threshold(rule, String.valueOf(key)), number(rule, key, number)));
        } else {
            throw new IllegalArgumentException("rule '" + rule.name() + "' must be 'off' or a map of thresholds, not '"
                    + Quoted.text(String.valueOf(value)) + "'");
        }
    }

    private static Threshold threshold(Rule rule, String key) {
        List<String> known = rule.thresholds().stream().map(Threshold::key).toList();
        return rule.thresholds().stream()
                .filter(one -> one.key().equals(key))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "rule '" + rule.name() + "' has no threshold '" + Quoted.text(key) + "'; expected "
                                + (known.isEmpty() ? "'off', because it has none" : NearestName.expected(key, known))));
    }

    private static double number(Rule rule, Object key, Object value) {
        if (value instanceof Number number && Double.isFinite(number.doubleValue()) && number.doubleValue() >= 0) {
            return number.doubleValue();
        }
        throw new IllegalArgumentException("rule '" + rule.name() + "': " + key + " must be a number >= 0, not '"
                + Quoted.text(String.valueOf(value)) + "'");
    }

    /** Returns whether a rule runs. */
    public boolean isOn(Rule rule) {
        return !off.contains(rule);
    }

    /** Returns the value of a threshold. */
    public double of(Threshold threshold) {
        return thresholds.getOrDefault(threshold, threshold.value());
    }
}
