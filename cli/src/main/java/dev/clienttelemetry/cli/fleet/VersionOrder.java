/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.core.client.Software;
import java.util.Comparator;

/**
 * Compares version strings. Numbers are compared by value, so 3.10 comes after 3.9. A version with a suffix after a
 * hyphen comes before the version itself, so 4.0.0-rc1 comes before 4.0.0.
 */
public final class VersionOrder {
    /** Sorts by name, and then by version. */
    public static final Comparator<Software> SOFTWARE = Comparator.comparing(Software::name)
            .thenComparing(Software::version, VersionOrder::compare)
            .thenComparing(Software::version);

    private VersionOrder() {}

    /** Returns a negative number, zero or a positive one, as {@link Comparator} does. */
    public static int compare(String a, String b) {
        int i = 0;
        int j = 0;
        while (i < a.length() && j < b.length()) {
            if (isDigit(a.charAt(i)) && isDigit(b.charAt(j))) {
                int endA = endOfNumber(a, i);
                int endB = endOfNumber(b, j);
                int order = compareNumbers(a.substring(i, endA), b.substring(j, endB));
                if (order != 0) {
                    return order;
                }
                i = endA;
                j = endB;
            } else if (a.charAt(i) != b.charAt(j)) {
                // A separator before a qualifier comes first: 4.0-rc1, 4.0.1.
                return rank(a.charAt(i)) - rank(b.charAt(j));
            } else {
                i++;
                j++;
            }
        }
        if (i == a.length() && j == b.length()) {
            return 0;
        }
        boolean aIsLonger = i < a.length();
        char next = aIsLonger ? a.charAt(i) : b.charAt(j);
        int longerIs = next == '-' ? -1 : 1;
        return aIsLonger ? longerIs : -longerIs;
    }

    private static int rank(char c) {
        return c == '-' ? -1 : c;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static int endOfNumber(String text, int start) {
        int end = start;
        while (end < text.length() && isDigit(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private static int compareNumbers(String a, String b) {
        String left = a.replaceFirst("^0+", "");
        String right = b.replaceFirst("^0+", "");
        return left.length() != right.length() ? Integer.compare(left.length(), right.length()) : left.compareTo(right);
    }
}
