/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

/**
 * Matches patterns in which {@code *} stands for any text. It never backtracks, because clients control the names and
 * could otherwise make matching slow.
 */
public final class Wildcard {
    private Wildcard() {}

    public static boolean matches(String pattern, String name) {
        String[] parts = pattern.split("\\*", -1);
        if (parts.length == 1 || !name.startsWith(parts[0])) {
            return pattern.equals(name);
        }
        int from = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            int found = name.indexOf(parts[i], from);
            if (found < 0) {
                return false;
            }
            from = found + parts[i].length();
        }
        return name.substring(from).endsWith(parts[parts.length - 1]);
    }
}
