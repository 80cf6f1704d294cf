/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Finds the known name that the user probably meant. A known name qualifies if it begins with the given name (which
 * must have at least three characters), or differs from it by a few insertions, deletions, substitutions or swaps of
 * adjacent characters. Letter case is ignored. If several names are equally near, the shortest is returned.
 */
public final class NearestName {
    /** Longer names are unlikely to be typos, and are expensive to compare. */
    private static final int MAX_LENGTH = 128;

    private NearestName() {}

    /** Returns the nearest known name, or null if every known name differs in more than a third of the characters. */
    public static @Nullable String of(String name, Collection<String> known) {
        String nearest = null;
        int least = Math.max(2, name.length() / 3) + 1;
        if (name.length() > MAX_LENGTH) {
            return null;
        }
        for (String candidate : known) {
            boolean beginning = name.length() >= 3 && candidate.startsWith(name);
            if (!beginning && Math.abs(candidate.length() - name.length()) > least) {
                // The lengths differ too much for the comparison to be worth its memory.
                continue;
            }
            int distance = beginning ? 1 : distance(name, candidate);
            if (distance < least || (distance == least && nearest != null && candidate.length() < nearest.length())) {
                least = distance;
                nearest = candidate;
            }
        }
        return nearest;
    }

    /**
     * Returns the known name within an edit distance of two from a misspelled name, or null if the name is itself known
     * or none is that close.
     */
    public static @Nullable String correctionOf(String name, Collection<String> known) {
        if (known.contains(name)) {
            return null;
        }
        String nearest = of(name, known);
        return nearest != null && distance(name, nearest) <= 2 ? nearest : null;
    }

    /**
     * Describes what was expected instead of an unknown name: the nearest known name, or else up to ten known names.
     */
    public static String expected(String name, Collection<String> known) {
        String nearest = of(name, known);
        if (nearest != null) {
            return "'" + Quoted.text(nearest) + "'";
        }
        String some =
                String.join(", ", known.stream().limit(10).map(Quoted::text).toList());
        return (known.size() == 1 ? "" : "one of ") + some + (known.size() > 10 ? ", ..." : "");
    }

    private static int distance(String left, String right) {
        String a = left.toLowerCase(Locale.ROOT);
        String b = right.toLowerCase(Locale.ROOT);
        int[][] d = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    d[i][j] = i + j;
                    continue;
                }
                int cost = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                d[i][j] = Math.min(Math.min(d[i - 1][j] + 1, d[i][j - 1] + 1), d[i - 1][j - 1] + cost);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    d[i][j] = Math.min(d[i][j], d[i - 2][j - 2] + 1);
                }
            }
        }
        return d[a.length()][b.length()];
    }
}
