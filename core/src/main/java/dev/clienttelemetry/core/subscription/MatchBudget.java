/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of steps that one or more regular expressions may take, where a step is one access to a character
 * of the input. {@link Pattern} has no limit of its own, and backtracking can take time exponential in the length of a
 * string that a client chose. Not thread-safe.
 */
public final class MatchBudget {
    private long remainingSteps;

    /** Thrown when the budget is exhausted. It has no stack trace, which would cost more than the match. */
    static final class BoundExceededException extends RuntimeException {
        BoundExceededException() {
            super(null, null, false, false);
        }
    }

    /** Creates a budget of {@code maxSteps} character accesses, including repeated ones. */
    public MatchBudget(long maxSteps) {
        this.remainingSteps = maxSteps;
    }

    /** Matches a whole value. The match fails if it exceeds the budget or the thread's stack. */
    public @Nullable MatchResult match(Pattern pattern, String value) {
        try {
            Matcher matcher = matcher(pattern, value);
            return matcher.matches() ? matcher : null;
        } catch (BoundExceededException | StackOverflowError e) {
            return null;
        }
    }

    /** Removes all matches from a value; removes nothing if that exceeds the budget. */
    public String removeAll(Pattern pattern, String value) {
        try {
            return matcher(pattern, value).replaceAll("");
        } catch (BoundExceededException e) {
            return value;
        }
    }

    /** Returns a matcher that throws {@link BoundExceededException} when the budget is exhausted. */
    Matcher matcher(Pattern pattern, String value) {
        return pattern.matcher(new CountedText(value));
    }

    private final class CountedText implements CharSequence {
        private final String text;

        CountedText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (--remainingSteps < 0) {
                throw new BoundExceededException();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
