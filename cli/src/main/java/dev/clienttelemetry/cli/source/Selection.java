/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import java.util.List;

/** Selects the groups and topics to observe. */
public record Selection(Patterns groups, Patterns topics) {
    public static final Selection ALL =
            new Selection(new Patterns(List.of(), List.of()), new Patterns(List.of(), List.of()));

    /**
     * Selects the names that match an included {@link Wildcard} pattern and no excluded pattern. If {@code included} is
     * empty, every name is included.
     */
    public record Patterns(List<String> included, List<String> excluded) {
        public boolean selects(String name) {
            return (included.isEmpty() || matches(included, name)) && (excluded.isEmpty() || !matches(excluded, name));
        }

        private static boolean matches(List<String> patterns, String name) {
            return patterns.stream().anyMatch(pattern -> Wildcard.matches(pattern, name));
        }
    }
}
