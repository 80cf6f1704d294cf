/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A CLIENT_METRICS subscription (KIP-714), which specifies which clients push which metrics, and how often. Immutable.
 *
 * @param name the subscription's name, not empty
 * @param metrics prefixes of metric names; {@code *} stands for all. An empty list requests no metrics, but the
 *     interval still applies
 * @param intervalMs the push interval in milliseconds, {@value #MIN_INTERVAL_MS} to {@value #MAX_INTERVAL_MS}; empty if
 *     the subscription does not set it, which means {@value #DEFAULT_INTERVAL_MS}
 * @param match the selectors, at most one for an attribute, all of which a client must match; empty matches every
 *     client
 */
public record Subscription(String name, List<String> metrics, OptionalInt intervalMs, List<MatchSelector> match) {
    /** The config key of the metrics. */
    public static final String METRICS = "metrics";
    /** The config key of the interval. */
    static final String INTERVAL_MS = "interval.ms";
    /** The config key of the selectors. */
    public static final String MATCH = "match";
    /** The entry of {@link #METRICS} that requests every metric. */
    static final String ALL_METRICS = "*";
    /** The default interval in milliseconds, which is also the longest interval that ever takes effect. */
    static final int DEFAULT_INTERVAL_MS = 300_000;
    /** The shortest interval that Kafka accepts, in milliseconds. */
    static final int MIN_INTERVAL_MS = 100;
    /** The longest interval that Kafka accepts, in milliseconds. */
    static final int MAX_INTERVAL_MS = 3_600_000;

    /** The keys of a subscription's config, in the order in which they are shown. */
    public static final List<String> KEYS = List.of(METRICS, INTERVAL_MS, MATCH);

    /** The replacements for characters that Kafka's {@code match} syntax cannot contain. */
    static final String INSTEAD_OF_COMMA = "write \\x2C for a comma, and x{2}|x{3} for x{2,3}";

    static final String INSTEAD_OF_EQUALS = "write \\x3D for an equals sign";

    static final List<String> ATTRIBUTE_KEYS =
            Arrays.stream(ClientAttribute.values()).map(ClientAttribute::key).toList();

    private static final String INTERVAL_EXPECTED =
            "a whole number of milliseconds, " + MIN_INTERVAL_MS + " to " + MAX_INTERVAL_MS;

    // This is how ConfigDef splits a list.
    private static final Pattern COMMA = Pattern.compile("\\s*,\\s*");

    /** Copies the lists. */
    public Subscription {
        metrics = List.copyOf(metrics);
        match = List.copyOf(match);
    }

    /** Returns the interval that takes effect if only this subscription matches, in milliseconds. */
    int effectiveIntervalMs() {
        return Math.min(intervalMs.orElse(DEFAULT_INTERVAL_MS), DEFAULT_INTERVAL_MS);
    }

    /**
     * Returns whether every selector matches.
     *
     * @param id the client instance id
     * @param client the client
     */
    public boolean matches(@Nullable Uuid id, Client client) {
        for (MatchSelector selector : match) {
            if (!selector.matches(selector.attribute().value(id, client))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Parses a subscription in Kafka's own syntax, and accepts the same input as Apache Kafka 4.4. Duplicate entries
     * are ignored, and if {@code match} names an attribute twice, the last selector applies.
     *
     * @param name the subscription's name
     * @param config the config of the CLIENT_METRICS resource
     * @return the subscription
     * @throws InvalidSubscriptionException if Kafka would reject the config; the message lists every problem
     */
    public static Subscription fromConfig(String name, Map<String, String> config) {
        List<String> problems = new ArrayList<>();
        if (name == null || name.isEmpty()) {
            problems.add(problem("name", "an empty name", "a name"));
        }
        for (String key : config.keySet()) {
            if (!KEYS.contains(key)) {
                problems.add(problem(Quoted.text(key), "an unknown key", NearestName.expected(key, KEYS)));
            }
        }
        List<String> metrics = list(METRICS, config.get(METRICS), problems);
        OptionalInt intervalMs = interval(config.get(INTERVAL_MS), problems);
        List<MatchSelector> match = selectors(list(MATCH, config.get(MATCH), problems), problems);
        if (!problems.isEmpty()) {
            throw new InvalidSubscriptionException(name, problems);
        }
        return new Subscription(name, metrics, intervalMs, match);
    }

    /**
     * Checks that all Kafka versions accept the selectors, which must be valid both in Java and in RE2/J.
     *
     * @throws InvalidSubscriptionException if a selector is not; the message names the construct
     */
    public void requireSharedSyntax() {
        List<String> problems = new ArrayList<>();
        for (MatchSelector selector : match) {
            String expected = SharedRegexSyntax.problemOf(selector.regex());
            if (expected != null) {
                String key = selector.attribute().key();
                problems.add(problem(MATCH, "'" + Quoted.text(selector.regex()) + "' for " + key, expected));
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidSubscriptionException(name, problems);
        }
    }

    private static String problem(String key, String found, String expected) {
        return key + ": found " + found + ", expected " + expected;
    }

    private static List<String> list(String key, @Nullable String value, List<String> problems) {
        if (value == null || value.trim().isEmpty()) {
            return List.of();
        }
        Set<String> entries = entries(value);
        if (entries.remove("")) {
            problems.add(problem(key, "an empty entry", "an entry on both sides of each comma"));
        }
        return List.copyOf(entries);
    }

    /** Splits a value as Kafka does, and removes duplicates. */
    static Set<String> entries(String value) {
        String text = value.trim();
        return text.isEmpty() ? Set.of() : new LinkedHashSet<>(Arrays.asList(COMMA.split(text, -1)));
    }

    private static OptionalInt interval(@Nullable String value, List<String> problems) {
        if (value == null) {
            return OptionalInt.empty();
        }
        int intervalMs;
        try {
            intervalMs = Integer.parseInt(value.trim());
        } catch (NumberFormatException e) {
            problems.add(problem(INTERVAL_MS, "'" + Quoted.text(value) + "'", INTERVAL_EXPECTED));
            return OptionalInt.empty();
        }
        if (intervalMs < MIN_INTERVAL_MS || intervalMs > MAX_INTERVAL_MS) {
            problems.add(problem(INTERVAL_MS, "'" + intervalMs + "'", INTERVAL_EXPECTED));
        }
        return OptionalInt.of(intervalMs);
    }

    private static List<MatchSelector> selectors(List<String> entries, List<String> problems) {
        Map<ClientAttribute, MatchSelector> selectors = new EnumMap<>(ClientAttribute.class);
        for (int i = 0; i < entries.size(); i++) {
            String entry = entries.get(i);
            int end = i + 1;
            // An entry without '=' is the rest of an expression that contains a comma.
            while (entry.indexOf('=') > 0
                    && end < entries.size()
                    && entries.get(end).indexOf('=') < 0) {
                end++;
            }
            if (end > i + 1) {
                problems.add(problem(
                        MATCH,
                        "the character ',' in '" + Quoted.text(String.join(",", entries.subList(i, end))) + "'",
                        "no ',' within an expression, because it ends the selector; " + INSTEAD_OF_COMMA));
                attribute(entry.substring(0, entry.indexOf('=')).trim(), problems);
                i = end - 1;
                continue;
            }
            // Split as Apache Kafka does: '=' is not allowed inside the expression, but trailing ones are dropped.
            String[] parts = entry.split("=");
            if (parts.length != 2) {
                problems.add(
                        parts.length > 2
                                ? problem(
                                        MATCH,
                                        "the character '=' in the expression of '" + Quoted.text(entry) + "'",
                                        "no '=' within an expression; " + INSTEAD_OF_EQUALS)
                                : problem(MATCH, "'" + Quoted.text(entry) + "'", "attribute=expression"));
                continue;
            }
            String key = parts[0].trim();
            ClientAttribute attribute = attribute(key, problems);
            if (attribute == null) {
                continue;
            }
            String regex = parts[1].trim();
            try {
                selectors.put(attribute, new MatchSelector(attribute, regex));
            } catch (PatternSyntaxException e) {
                problems.add(problem(
                        MATCH,
                        "'" + Quoted.text(regex) + "' for " + key,
                        "a valid regular expression: " + e.getDescription()));
            }
        }
        return List.copyOf(selectors.values());
    }

    /** Returns the attribute with the given name. For an unknown name, it records a problem and returns null. */
    private static @Nullable ClientAttribute attribute(String key, List<String> problems) {
        ClientAttribute attribute = ClientAttribute.forKey(key).orElse(null);
        if (attribute == null) {
            problems.add(problem(
                    MATCH,
                    "the unknown attribute '" + Quoted.text(key) + "'",
                    NearestName.expected(key, ATTRIBUTE_KEYS)));
        }
        return attribute;
    }

    /**
     * Returns the subscription in Kafka's own syntax. Absent and empty fields have no entry, so Kafka's default
     * applies.
     *
     * @return the values by {@link #KEYS}, in that order
     */
    Map<String, String> toConfig() {
        Map<String, String> config = new LinkedHashMap<>();
        if (!metrics.isEmpty()) {
            config.put(METRICS, String.join(",", metrics));
        }
        if (intervalMs.isPresent()) {
            config.put(INTERVAL_MS, Integer.toString(intervalMs.getAsInt()));
        }
        if (!match.isEmpty()) {
            config.put(
                    MATCH,
                    String.join(",", match.stream().map(MatchSelector::toString).toList()));
        }
        return config;
    }
}
