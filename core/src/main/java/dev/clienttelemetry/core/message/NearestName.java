/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Finds the known name that was probably meant: one that begins with the given name (of at least three characters), or
 * one that differs from it by a few characters inserted, omitted, replaced or swapped with their neighbour. Ignores
 * letter case. Of several equally near names it returns the shortest.
 */
public final class NearestName {
    /** Nobody types longer names, and comparing them takes long. */
    private static final int MAX_LENGTH = 128;

    private NearestName() {}

    /** Returns the nearest of the known names, null if none is near: more than a third of the characters differ. */
    public static @Nullable String of(String name, Collection<String> known) {
        String nearest = null;
        int least = Math.max(2, name.length() / 3) + 1;
        if (name.length() > MAX_LENGTH) {
            return null;
        }
        for (String candidate : known) {
            boolean beginning = name.length() >= 3 && candidate.startsWith(name);
            if (!beginning && Math.abs(candidate.length() - name.length()) > least) {
                // So different in length that it is not worth the memory.
                continue;
            }
            int distance = beginning ? 1 : distance(name, candidate);
            if (distance < least || distance == least && nearest != null && candidate.length() < nearest.length()) {
                least = distance;
                nearest = candidate;
            }
        }
        return nearest;
    }

    /**
     * Returns the known name that a misspelt one probably means, at most two characters away; null if the name is known
     * itself or none is near.
     */
    public static @Nullable String correctionOf(String name, Collection<String> known) {
        if (known.contains(name)) {
            return null;
        }
        String nearest = of(name, known);
        return nearest != null && distance(name, nearest) <= 2 ? nearest : null;
    }

    /** Returns the names to expect instead of an unknown one: the nearest known name, or up to ten known names. */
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
