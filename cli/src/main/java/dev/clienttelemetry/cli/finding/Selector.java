/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import dev.clienttelemetry.cli.source.Wildcard;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects the scopes that match all patterns of one entry of the rules file.
 *
 * @param patterns the patterns by key, where each key is one of {@link #KEYS}
 */
record Selector(Map<String, String> patterns) {
    static final List<String> KEYS = List.of("application", "group", "topic", "subject");

    boolean matches(Scope scope) {
        return matches("application", scope.application())
                && matches("group", scope.group())
                && matches("topic", scope.topic())
                && matches("subject", scope.subject());
    }

    private boolean matches(String key, @Nullable String name) {
        String pattern = patterns.get(key);
        return pattern == null || (name != null && Wildcard.matches(pattern, name));
    }
}
