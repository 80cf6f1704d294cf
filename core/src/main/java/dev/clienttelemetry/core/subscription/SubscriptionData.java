/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts between subscriptions and the keys that a ConfigProvider supplies. {@code names} is the complete,
 * comma-separated list of subscriptions, and each name has {@code <name>.metrics}, {@code <name>.interval.ms} and
 * {@code <name>.match} in Kafka's CLIENT_METRICS syntax. {@code names} is required, because otherwise a source that
 * lost its contents would look like one that supplies no subscription.
 */
public final class SubscriptionData {
    private static final String NAMES = "names";
    /** An explicit empty list; an empty value means the same. */
    private static final String NONE = "[]";

    private SubscriptionData() {}

    /** Returns the keys and values that describe a set. */
    public static Map<String, String> of(SubscriptionSet set) {
        Map<String, String> data = new LinkedHashMap<>();
        data.put(NAMES, String.join(",", set.byName().keySet()));
        for (Subscription subscription : set.subscriptions()) {
            subscription.toConfig().forEach((key, value) -> data.put(subscription.name() + "." + key, value));
        }
        return data;
    }

    /**
     * Parses a provider's data. Whitespace around a value is ignored, because the values of DirectoryConfigProvider may
     * end in a newline. Every key must belong to a listed subscription, because a misspelled {@code match} key would
     * otherwise make the subscription match all clients.
     *
     * @throws InvalidSourceException if the data is invalid; the message lists the errors
     */
    public static SubscriptionSet parse(Map<String, String> data) throws InvalidSourceException {
        String list = data.get(NAMES);
        if (list == null) {
            throw new InvalidSourceException(
                    "found no key 'names', expected 'names' with the complete list of subscriptions");
        }
        List<String> problems = new ArrayList<>();
        Set<String> names = list.trim().equals(NONE) ? Set.of() : Subscription.entries(list);
        Map<String, String> unknown = new LinkedHashMap<>(data);
        unknown.remove(NAMES);
        List<String> known = new ArrayList<>(List.of(NAMES));
        List<Subscription> subscriptions = new ArrayList<>();
        for (String name : names) {
            Map<String, String> config = new LinkedHashMap<>();
            for (String key : Subscription.KEYS) {
                known.add(name + "." + key);
                String value = unknown.remove(name + "." + key);
                if (value != null && !value.isBlank()) {
                    config.put(key, value.trim());
                }
            }
            String problem = problemOfName(name);
            if (problem != null) {
                problems.add("names: found '" + Quoted.text(name) + "', expected " + problem);
            } else if (config.isEmpty()) {
                problems.add("found no value for '" + Quoted.text(name) + "', expected at least one of "
                        + String.join(", ", Subscription.KEYS) + "; Kafka cannot store an empty subscription");
            } else {
                try {
                    Subscription subscription = Subscription.fromConfig(name, config);
                    subscription.requireSharedSyntax();
                    subscriptions.add(subscription);
                } catch (InvalidSubscriptionException e) {
                    problems.add(e.getMessage());
                }
            }
        }
        for (String key : unknown.keySet()) {
            problems.add(
                    "found the unknown key '" + Quoted.text(key) + "', expected " + NearestName.expected(key, known));
        }
        if (!problems.isEmpty()) {
            throw new InvalidSourceException(InvalidSourceException.text(problems, "; "));
        }
        return new SubscriptionSet(subscriptions);
    }

    /** Returns the expected form of an invalid name, or null if the name is valid. */
    public static @Nullable String problemOfName(String name) {
        if (name.isEmpty()) {
            return "a name that is not empty";
        }
        if (!name.equals(name.trim())) {
            return "a name without leading or trailing spaces";
        }
        return name.chars().anyMatch(c -> c == ',' || Character.isISOControl(c))
                ? "a name without commas and control characters"
                : null;
    }
}
