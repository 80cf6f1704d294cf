/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import com.google.re2j.PatternSyntaxException;
import dev.clienttelemetry.core.message.Quoted;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a Java regular expression is also valid in RE2/J. Brokers compile selectors with Java's engine up to
 * Kafka 4.4, and reject a new or changed selector that RE2/J cannot compile from 4.5 on (KAFKA-21323). Only the
 * selectors of a source are checked, because those that a cluster already holds stay valid there. Thread-safe.
 */
final class SharedRegexSyntax {
    /**
     * How many elements the counted repetitions may add. RE2/J compiles {@code x{3}} as {@code xxx}, without a limit, and
     * overflows the stack when it matches a few thousand optional elements.
     */
    private static final int MAX_REPEATED_ELEMENTS = 2_000;

    private static final String EXPECTED =
            "a regular expression that is also valid in RE2/J, which Kafka uses from version 4.5";

    /** One token of RE2/J's syntax. A {@code modifier} is not an element, so a count after it repeats the one before. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?<modifier>[*+?]|\\(\\?[a-zA-Z-]*\\)|\\\\Q\\\\E)"
                    + "|\\{(?<count>\\d{1,10})}"
                    + "|\\[(?<members>\\^?+]?+(?:\\\\.|[^]\\\\])*+)]"
                    + "|\\\\Q.*?(?:\\\\E|\\z)|\\\\[pPx]\\{[^}]*}|\\\\.|.",
            Pattern.DOTALL);

    private static final Pattern ESCAPE = Pattern.compile("\\\\.", Pattern.DOTALL);

    private static final Pattern IGNORE_CASE = Pattern.compile("\\(\\?[a-zA-Z]*i[a-zA-Z-]*[:)]");
    private static final Pattern BEYOND_LATIN_1 = Pattern.compile("[^\\x00-\\xFF]|\\\\x\\{0*+\\p{XDigit}{3}");

    private SharedRegexSyntax() {}

    /**
     * Returns the expected form of an expression, with the construct that is wrong, or null if both engines accept it.
     *
     * @param regex an expression that is valid in Java, and has no comma
     */
    static @Nullable String problemOf(String regex) {
        if (IGNORE_CASE.matcher(regex).find() && BEYOND_LATIN_1.matcher(regex).find()) {
            // RE2/J 1.8 loops forever when it folds the case of U+1C80, also as part of a range.
            return EXPECTED + "; it can hang on '(?i)' together with characters above \\xFF";
        }
        String problem = problemOfTokens(regex);
        if (problem != null) {
            return problem;
        }
        try {
            com.google.re2j.Pattern.compile(regex);
            return null;
        } catch (PatternSyntaxException e) {
            return EXPECTED + "; it rejects '" + Quoted.text(e.getPattern()) + "' (" + e.getDescription() + ")";
        } catch (StackOverflowError e) {
            return EXPECTED + "; the groups are nested too deeply for it";
        }
    }

    /** Finds what RE2/J would compile, but with another meaning than Java or with too much memory. */
    private static @Nullable String problemOfTokens(String regex) {
        Deque<Long> groupStarts = new ArrayDeque<>();
        long elements = 0;
        long lastElements = 0;
        long repeated = 0;
        for (Matcher token = TOKEN.matcher(regex); token.find(); ) {
            String members = token.group("members");
            if (members != null && combinesClasses(members)) {
                return EXPECTED + "; it takes '[' and '&&' literally within the class '" + Quoted.text(token.group())
                        + "', unlike Java";
            }
            if (token.group("count") != null) {
                long added = lastElements * Math.max(0, Math.min(MAX_REPEATED_ELEMENTS + 2, count(token)) - 1);
                repeated += added;
                if (repeated > MAX_REPEATED_ELEMENTS) {
                    return "smaller repetitions; with '" + token.group() + "', RE2/J would expand them to more than "
                            + MAX_REPEATED_ELEMENTS + " elements";
                }
                elements += added;
                lastElements += added;
            } else if (token.group().equals("(")) {
                groupStarts.push(elements);
            } else if (token.group().equals(")") && !groupStarts.isEmpty()) {
                elements++;
                lastElements = elements - groupStarts.pop();
            } else if (token.group("modifier") == null) {
                lastElements = token.group().startsWith("\\Q") ? token.group().length() : 1;
                elements += lastElements;
            }
        }
        return null;
    }

    private static long count(Matcher token) {
        return Long.parseLong(token.group("count"));
    }

    private static boolean combinesClasses(String members) {
        String unescaped = ESCAPE.matcher(members).replaceAll("x");
        return unescaped.contains("[") || unescaped.contains("&&");
    }
}
