/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import java.util.regex.Pattern;

/**
 * Matches patterns in which {@code *} stands for any text. It never backtracks, because clients control the names and
 * could otherwise make matching slow.
 */
public final class Wildcard {
    /** Anchors, {@code .+}, and the characters of escapes, classes, groups, alternatives and quotations. */
    private static final Pattern FOREIGN_SYNTAX = Pattern.compile("^\\^|\\$$|\\.\\+|[\\\\\\[({|?\"']");

    /** A {@code .*} whose dot cannot separate two words of a name, as it does in {@code shop.*}. */
    private static final Pattern STRAY_DOT = Pattern.compile("(^|[-_.:/])\\.\\*");

    private Wildcard() {}

    /** Returns whether a pattern seems to be quoted or a regular expression, which {@link #matches} takes literally. */
    public static boolean hasUnsupportedSyntax(String pattern) {
        return FOREIGN_SYNTAX.matcher(pattern).find()
                || STRAY_DOT.matcher(pattern).find();
    }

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
