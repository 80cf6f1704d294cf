/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.label;

import dev.clienttelemetry.core.subscription.MatchBudget;
import dev.clienttelemetry.core.subscription.MatchSelector;
import dev.clienttelemetry.core.subscription.MistakenGlob;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Derives a client's application name from its client id, group id and principal. The operator's rules come first, then
 * the built-in ones, and the first match wins. For each client, all of the operator's rules together get the same step
 * budget as a single {@link MatchSelector}. Immutable and thread-safe.
 */
public final class ApplicationRules {
    /** The plugin's key for the operator's rules. */
    public static final String CONFIG_KEY = "client.telemetry.application.rules";

    /** Only the built-in rules. */
    public static final ApplicationRules BUILT_IN = new ApplicationRules(List.of());

    /** The application name of clients that no rule identifies. */
    public static final String UNNAMED = "unnamed";

    /** Names are truncated to this many characters. */
    public static final int MAX_NAME_LENGTH = 255;

    private static final int MAX_INPUT_LENGTH = 1024;
    private static final List<String> INPUTS = List.of("client_id", "group_id", "principal");
    private static final Pattern CONDITION_START = Pattern.compile("[\\s,]\\s*(?=[a-z]+[_.][a-z_.]+=|principal=)");
    private static final Pattern REFERENCE = Pattern.compile("\\$([0-9])");

    private final List<Rule> rules;

    /**
     * The name of a client's application.
     *
     * @param name the name, never empty
     * @param rule the name of the built-in rule that matched, or the text of the operator's rule
     * @param sources the keys of the labels and attributes from which the name is copied, such as {@code group_id}
     */
    public record Match(String name, String rule, Set<String> sources) {
        /** Truncates a name that is too long. */
        public Match {
            name = cut(name, MAX_NAME_LENGTH);
        }
    }

    private record Condition(int input, Pattern pattern) {}

    private record Rule(String text, List<Condition> conditions, String name, Set<String> sources) {
        /** Returns the name, or an empty string if the rule does not match. */
        String apply(List<String> inputs, MatchBudget budget) {
            List<String> groups = new ArrayList<>();
            for (Condition condition : conditions) {
                MatchResult match = budget.match(condition.pattern, inputs.get(condition.input));
                if (match == null) {
                    return "";
                }
                for (int group = 1; group <= match.groupCount(); group++) {
                    groups.add(Matcher.quoteReplacement(Objects.toString(match.group(group), "")));
                }
            }
            return REFERENCE.matcher(name).replaceAll(reference -> groups.get(number(reference) - 1));
        }
    }

    private ApplicationRules(List<Rule> rules) {
        this.rules = rules;
    }

    /**
     * Parses the operator's rules, for example {@code client_id=(.+)-canary principal=User:shop => $1}.
     *
     * @param text rules separated by semicolons or line breaks; may be empty
     * @throws IllegalArgumentException if a rule is invalid; the message says which and why
     */
    public static ApplicationRules parse(String text) {
        return new ApplicationRules(Arrays.stream(text.split("[;\n]"))
                .map(String::strip)
                .filter(rule -> !rule.isEmpty())
                .map(ApplicationRules::parseRule)
                .toList());
    }

    /** Derives the application name of a client. An unknown value is treated as empty. */
    public Match match(@Nullable String clientId, @Nullable String groupId, @Nullable String principal) {
        return match(clientId, groupId, principal, false);
    }

    /**
     * Derives the application name of a client that has pushed.
     *
     * @param streams whether the push has metrics of Kafka Streams
     */
    public Match match(
            @Nullable String clientId, @Nullable String groupId, @Nullable String principal, boolean streams) {
        List<String> inputs = List.of(
                cut(clientId, MAX_INPUT_LENGTH), cut(groupId, MAX_INPUT_LENGTH), cut(principal, MAX_INPUT_LENGTH));
        MatchBudget budget = new MatchBudget(MatchSelector.MAX_STEPS);
        for (Rule rule : rules) {
            String name = rule.apply(inputs, budget);
            if (!name.isBlank()) {
                return new Match(name, rule.text, rule.sources);
            }
        }
        return new BuiltInRules().match(inputs.get(0), inputs.get(1), inputs.get(2), streams);
    }

    /** Returns the expressions in the operator's rules that were probably meant as globs. */
    public List<MistakenGlob> mistakenGlobs() {
        return rules.stream()
                .flatMap(rule -> rule.conditions.stream())
                .flatMap(condition -> MistakenGlob.find(condition.pattern.pattern()).stream())
                .distinct()
                .toList();
    }

    private static Rule parseRule(String rule) {
        int arrow = rule.lastIndexOf("=>");
        if (arrow < 0 || rule.endsWith("=>")) {
            throw invalid(rule, "must end with => and a name, as in client_id=(.+)-canary => $1");
        }
        List<Condition> conditions = Arrays.stream(CONDITION_START.split(rule.substring(0, arrow)))
                .map(condition -> parseCondition(rule, condition.strip()))
                .toList();
        List<String> groupInputs = new ArrayList<>();
        for (Condition condition : conditions) {
            int groups = condition.pattern.matcher("").groupCount();
            groupInputs.addAll(Collections.nCopies(groups, INPUTS.get(condition.input)));
        }
        Set<String> sources = new HashSet<>();
        String name = rule.substring(arrow + 2).strip();
        for (Matcher reference = REFERENCE.matcher(name); reference.find(); ) {
            if (number(reference) < 1 || number(reference) > groupInputs.size()) {
                throw invalid(rule, "has no capturing group " + reference.group());
            }
            sources.add(groupInputs.get(number(reference) - 1));
        }
        return new Rule(rule, conditions, name, Set.copyOf(sources));
    }

    private static Condition parseCondition(String rule, String condition) {
        String[] parts = condition.split("=", 2);
        if (parts.length < 2 || !INPUTS.contains(parts[0])) {
            throw invalid(rule, "has a condition that does not start with client_id=, group_id= or principal=");
        }
        try {
            return new Condition(INPUTS.indexOf(parts[0]), Pattern.compile(parts[1]));
        } catch (PatternSyntaxException e) {
            throw invalid(rule, "has an invalid regular expression: " + e.getDescription());
        }
    }

    private static IllegalArgumentException invalid(String rule, String problem) {
        return new IllegalArgumentException("the rule '" + rule + "' " + problem);
    }

    private static int number(MatchResult reference) {
        return Integer.parseInt(reference.group(1));
    }

    private static String cut(@Nullable String text, int maxLength) {
        if (text == null || text.length() <= maxLength) {
            return Objects.toString(text, "");
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(maxLength)) ? maxLength - 1 : maxLength);
    }
}
