/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import java.util.regex.Pattern;

/**
 * Counts the unbounded quantifiers ({@code *} and {@code +}) of a regular expression. If they are nested, or if there
 * are more than two, the work of a match can grow with the cube of the value's length or faster. Possessive quantifiers
 * are not counted, because they do not backtrack. This is a heuristic, so not every expression that it flags is slow.
 */
final class UnboundedQuantifiers {
    private static final int MAX = 2;

    private static final Pattern CHARACTER_CLASS =
            Pattern.compile("\\[\\^?]?(?:\\\\.|[^\\]\\[\\\\]|\\[(?:\\\\.|[^\\]\\\\])*])*]");
    /** Quoted text, an escape or a character class. */
    static final Pattern CHARACTERS = Pattern.compile("\\\\Q.*?(?:\\\\E|$)|\\\\.|" + CHARACTER_CLASS);

    private static final Pattern POSSESSIVE = Pattern.compile("(?:[*+?]|\\{\\d+})\\+");
    private static final Pattern INNERMOST_GROUP = Pattern.compile("\\([^()]*\\)");
    private static final Pattern NESTED = Pattern.compile("(?:\\([^()]*\\*[^()]*\\)|\\*)[*{]");

    private UnboundedQuantifiers() {}

    /**
     * Returns whether an expression has more than two unbounded quantifiers, or one inside another.
     *
     * @param regex a valid expression
     */
    static boolean areTooMany(String regex) {
        String text = CHARACTERS.matcher(regex).replaceAll("x");
        text = POSSESSIVE.matcher(text).replaceAll("").replace('+', '*');
        if (text.chars().filter(c -> c == '*').count() > MAX) {
            return true;
        }
        while (!NESTED.matcher(text).find()) {
            String outer = INNERMOST_GROUP
                    .matcher(text)
                    .replaceAll(group -> group.group().indexOf('*') < 0 ? "x" : "x*");
            if (outer.equals(text)) {
                return false;
            }
            text = outer;
        }
        return true;
    }
}
