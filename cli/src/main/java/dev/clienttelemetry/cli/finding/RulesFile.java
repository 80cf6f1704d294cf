/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import dev.clienttelemetry.cli.finding.RuleSettings.Section;
import dev.clienttelemetry.cli.finding.RuleSettings.Silence;
import dev.clienttelemetry.core.message.NearestName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Parses the rules file. Every error is an {@link IllegalArgumentException} that names the place and what is expected. */
final class RulesFile {
    private static final String RULES = "rules";
    private static final String OVERRIDES = "overrides";
    private static final String SILENCE = "silence";
    private static final String MAX_LAG = "max-lag";
    private static final String RULE = "rule";
    private static final String TOPICS = "topics";
    private static final int MAX_ALIASES = 20;
    private static final Pattern PERIOD = Pattern.compile("([1-9][0-9]{0,6})([smhd])");

    /** An error repeats only a single name or number, because the option may point to a file with secrets by mistake. */
    private static final Pattern NAME = Pattern.compile("[\\w.*-]{1,40}");

    private RulesFile() {}

    static RuleSettings parse(String yaml) {
        Object root;
        try {
            root = new Load(LoadSettings.builder()
                            .setMaxAliasesForCollections(MAX_ALIASES)
                            .build())
                    .loadFromString(yaml);
        } catch (YamlEngineException e) {
            String position = e instanceof MarkedYamlEngineException marked
                    ? marked.getProblemMark()
                            .map(mark -> " in line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1))
                            .orElse("")
                    : "";
            throw new IllegalArgumentException("invalid YAML" + position + "; check for wrong indentation, duplicate"
                    + " keys, and missing quotes around a value that starts with *");
        }
        Map<?, ?> file = map("the file", root instanceof Map ? root : null, List.of(RULES, OVERRIDES, SILENCE));
        List<Section> sections = new ArrayList<>(List.of(section(new Selector(Map.of()), file)));
        for (Object entry : list(OVERRIDES, file.get(OVERRIDES))) {
            Map<?, ?> override = map(OVERRIDES, entry, List.of("application", "group", "topic", MAX_LAG, RULES));
            sections.add(section(selector(OVERRIDES, override), override));
        }
        List<Silence> silences = new ArrayList<>();
        for (Object entry : list(SILENCE, file.get(SILENCE))) {
            Map<?, ?> silence = map(
                    SILENCE,
                    entry,
                    Stream.concat(Selector.KEYS.stream(), Stream.of(RULE)).toList());
            silences.add(new Silence(
                    selector(SILENCE, silence),
                    silence.containsKey(RULE) ? Rule.named(String.valueOf(silence.get(RULE))) : null));
        }
        return new RuleSettings(sections, silences);
    }

    private static Selector selector(String place, Map<?, ?> entry) {
        Map<String, String> patterns = new HashMap<>();
        Selector.KEYS.stream()
                .filter(entry::containsKey)
                .forEach(key -> patterns.put(key, pattern(place + ": " + key, entry.get(key))));
        return new Selector(patterns);
    }

    private static String pattern(String place, @Nullable Object value) {
        if (value instanceof String || value instanceof Number) {
            return value.toString();
        }
        throw invalid(place, "must be a name or a pattern with *", value);
    }

    private static Section section(Selector selector, Map<?, ?> entry) {
        Map<Rule, Boolean> on = new EnumMap<>(Rule.class);
        Map<Threshold, Double> thresholds = new EnumMap<>(Threshold.class);
        List<String> topics = null;
        if (!(Objects.requireNonNullElse(entry.get(RULES), Map.of()) instanceof Map<?, ?> rules)) {
            throw invalid(RULES, "must be a map from rule names to 'off' or to a map of settings", entry.get(RULES));
        }
        for (Map.Entry<?, ?> each : rules.entrySet()) {
            Rule rule = Rule.named(String.valueOf(each.getKey()));
            String place = "rule '" + rule + "'";
            if ("off".equals(each.getValue()) || "on".equals(each.getValue())) {
                on.put(rule, "on".equals(each.getValue()));
                continue;
            }
            List<String> keys = rule == Rule.DEAD_LETTERS
                    ? List.of(TOPICS)
                    : rule.thresholds().stream().map(Threshold::toString).toList();
            if (keys.isEmpty() || !(each.getValue() instanceof Map)) {
                throw invalid(
                        place,
                        keys.isEmpty() ? "must be 'off' or 'on'" : "must be 'off', 'on' or a map of settings",
                        each.getValue());
            }
            Map<?, ?> settings = map(place, each.getValue(), keys);
            rule.thresholds().stream()
                    .filter(threshold -> settings.containsKey(threshold.toString()))
                    .forEach(threshold -> thresholds.put(
                            threshold, positive(place + ": " + threshold, settings.get(threshold.toString()))));
            if (settings.containsKey(TOPICS)) {
                topics = list(place + ": " + TOPICS, settings.get(TOPICS)).stream()
                        .map(name -> pattern(place + ": " + TOPICS, name))
                        .toList();
            }
        }
        return new Section(
                selector, on, thresholds, entry.containsKey(MAX_LAG) ? period(entry.get(MAX_LAG)) : null, topics);
    }

    private static double positive(String place, @Nullable Object value) {
        if (value instanceof Number number && Double.isFinite(number.doubleValue()) && number.doubleValue() > 0) {
            return number.doubleValue();
        }
        throw invalid(place, "must be a number greater than 0", value);
    }

    private static Duration period(@Nullable Object value) {
        Matcher period = PERIOD.matcher(String.valueOf(value));
        if (!period.matches()) {
            throw invalid(MAX_LAG, "must be a number with a unit, such as 90s, 30m, 6h or 2d", value);
        }
        return Duration.parse((period.group(2).equals("d") ? "P" : "PT") + value);
    }

    private static Map<?, ?> map(String place, @Nullable Object value, List<String> keys) {
        if (!(value instanceof Map<?, ?> map) || map.isEmpty()) {
            throw invalid(place, "must be a map with some of the keys " + String.join(", ", keys), value);
        }
        for (Object key : map.keySet()) {
            if (!keys.contains(String.valueOf(key))) {
                throw invalid(place, "expected " + NearestName.expected(String.valueOf(key), keys), key);
            }
        }
        return map;
    }

    private static List<?> list(String place, @Nullable Object value) {
        if (Objects.requireNonNullElse(value, List.of()) instanceof List<?> list) {
            return list;
        }
        throw invalid(place, "must be a list", value);
    }

    private static IllegalArgumentException invalid(String place, String expectation, @Nullable Object value) {
        boolean isName = value != null && NAME.matcher(value.toString()).matches();
        return new IllegalArgumentException(place + ": " + expectation + (isName ? ", not '" + value + "'" : ""));
    }
}
