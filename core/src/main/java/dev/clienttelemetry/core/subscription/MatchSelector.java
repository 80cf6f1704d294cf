/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * One condition of a subscription: an attribute and a regular expression ({@link Pattern}'s syntax) that must match the
 * attribute's whole value. Immutable and thread-safe; two selectors are equal when attribute and expression are.
 *
 * <p>A match is limited to {@value #MAX_STEPS} character accesses and by the size of the thread's stack. If it exceeds
 * either limit, the value does not match. Apache Kafka has no such limit.
 */
public final class MatchSelector {
    /**
     * The maximum number of character accesses in one match, which take a few milliseconds at worst. It is enough for
     * an expression that takes quadratic time on a client id of 300 characters.
     */
    public static final int MAX_STEPS = 100_000;

    private final ClientAttribute attribute;
    private final String regex;
    private final Pattern pattern;

    /** The result of matching a value. */
    public enum Outcome {
        /** The whole value matches. */
        MATCH,
        /** The value does not match. */
        NO_MATCH,
        /** The host does not know the attribute, so the selector does not match. */
        UNKNOWN_VALUE,
        /** The match exceeded the step limit or overflowed the stack, so the selector does not match. */
        BOUND_EXCEEDED
    }

    /**
     * Creates a selector.
     *
     * @param attribute the client attribute to match
     * @param regex the regular expression
     * @throws PatternSyntaxException if the expression is invalid
     */
    public MatchSelector(ClientAttribute attribute, String regex) {
        this.attribute = Objects.requireNonNull(attribute);
        this.regex = regex;
        this.pattern = Pattern.compile(regex);
    }

    /** Returns the attribute that the selector matches against. */
    public ClientAttribute attribute() {
        return attribute;
    }

    /** Returns the regular expression. */
    public String regex() {
        return regex;
    }

    /**
     * Returns whether a value matches; false if it is unknown or the step limit is exceeded.
     *
     * @param value the value of the attribute, null if unknown
     */
    public boolean matches(@Nullable String value) {
        return test(value) == Outcome.MATCH;
    }

    /**
     * Matches a value.
     *
     * @param value the value of the attribute, null if unknown
     */
    public Outcome test(@Nullable String value) {
        return test(value, MAX_STEPS);
    }

    Outcome test(@Nullable String value, long maxSteps) {
        if (value == null) {
            return Outcome.UNKNOWN_VALUE;
        }
        try {
            return new MatchBudget(maxSteps).matcher(pattern, value).matches() ? Outcome.MATCH : Outcome.NO_MATCH;
        } catch (MatchBudget.BoundExceededException | StackOverflowError e) {
            // A group under a quantifier recurses for each character, so a long value overflows the stack before it
            // reaches the step limit.
            return Outcome.BOUND_EXCEEDED;
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MatchSelector selector
                && selector.attribute == attribute
                && selector.regex.equals(regex);
    }

    @Override
    public int hashCode() {
        return Objects.hash(attribute, regex);
    }

    /** Returns the selector as an entry of Kafka's {@code match}. */
    @Override
    public String toString() {
        return attribute.key() + "=" + regex;
    }
}
