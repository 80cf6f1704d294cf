/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import dev.clienttelemetry.cli.source.Wildcard;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of the rules file. If several overrides match a scope, the last one that contains a setting
 * determines its value. Immutable.
 */
public final class RuleSettings {
    /** The names that Spring, SmallRye and common conventions give to dead-letter topics. */
    public static final List<String> DEAD_LETTER_TOPICS =
            List.of("*-dlt", "*.DLT", "*-dlq", "*.dlq", "*.DLQ", "dead-letter-topic-*");

    private final List<Section> sections;
    private final List<Silence> silences;

    /** The settings for the scopes that one selector matches. */
    record Section(
            Selector selector,
            Map<Rule, Boolean> on,
            Map<Threshold, Double> thresholds,
            @Nullable Duration maxLag,
            @Nullable List<String> deadLetterTopics) {}

    /** Hides the matching findings of one rule, or of all rules if {@code rule} is null. */
    record Silence(Selector selector, @Nullable Rule rule) {}

    RuleSettings(List<Section> sections, List<Silence> silences) {
        this.sections = List.copyOf(sections);
        this.silences = List.copyOf(silences);
    }

    /** Returns the settings with all rules enabled and default thresholds. */
    public static RuleSettings defaults() {
        return new RuleSettings(List.of(), List.of());
    }

    /**
     * Parses a rules file.
     *
     * @throws IllegalArgumentException if the text is invalid; the message says what is expected
     */
    public static RuleSettings parse(String yaml) {
        return RulesFile.parse(yaml);
    }

    public boolean isOn(Rule rule, Scope scope) {
        return find(scope, section -> section.on().get(rule)).orElse(true);
    }

    public double of(Threshold threshold, Scope scope) {
        return find(scope, section -> section.thresholds().get(threshold)).orElse((double) threshold.defaultValue());
    }

    /** Returns the maximum age of an unconsumed record, if the operator has set one. */
    public Optional<Duration> maxLag(Scope scope) {
        return find(scope, Section::maxLag);
    }

    /** Returns whether a topic is a dead-letter topic within a scope. */
    public boolean isDeadLetterTopic(String topic, Scope scope) {
        return find(scope, Section::deadLetterTopics).orElse(DEAD_LETTER_TOPICS).stream()
                .anyMatch(pattern -> Wildcard.matches(pattern, topic));
    }

    /**
     * Returns whether the findings of a rule are silenced. If {@code rule} is null, returns whether all findings are.
     */
    public boolean silences(@Nullable Rule rule, Scope scope) {
        return silences.stream()
                .anyMatch(each -> (each.rule() == null || each.rule() == rule)
                        && each.selector().matches(scope));
    }

    private <T> Optional<T> find(Scope scope, Function<Section, @Nullable T> setting) {
        for (int i = sections.size() - 1; i >= 0; i--) {
            T value = setting.apply(sections.get(i));
            if (value != null && sections.get(i).selector().matches(scope)) {
                return Optional.of(value);
            }
        }
        return Optional.empty();
    }
}
