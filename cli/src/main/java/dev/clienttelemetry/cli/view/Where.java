/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.ClientAttribute;
import dev.clienttelemetry.core.subscription.MatchSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Parses and evaluates {@code --where}, which takes conditions joined by {@code and}. A condition is a field, an
 * operator and a value.
 *
 * <p>{@code <}, {@code <=}, {@code >} and {@code >=} compare texts as versions. {@code ~} and {@code !~} match a whole
 * text with a regular expression. A field with several texts matches if one of them does. A condition on a field that a
 * row does not have is false. Immutable.
 */
public final class Where<T> implements Predicate<T> {
    private static final Pattern CONDITION = Pattern.compile(
            "\\s*([a-z_]+)\\s*(<=|>=|!=|!~|=|<|>|~)\\s*(?:'([^']*)'|\"([^\"]*)\"|([^\\s'\"]\\S*))(?=\\s|$)");
    private static final Pattern AND = Pattern.compile("\\s+and\\s+", Pattern.CASE_INSENSITIVE);

    private final List<Predicate<T>> conditions;

    private Where(List<Predicate<T>> conditions) {
        this.conditions = conditions;
    }

    /** Returns a condition that every row satisfies. */
    public static <T> Where<T> everything() {
        return new Where<>(List.of());
    }

    /**
     * Parses conditions.
     *
     * @throws IllegalArgumentException if the text is invalid; the message has the position and a valid example
     */
    public static <T> Where<T> parse(String text, List<Field<T>> fields) {
        List<Predicate<T>> conditions = new ArrayList<>();
        Matcher condition = CONDITION.matcher(text);
        Matcher and = AND.matcher(text);
        int at = 0;
        while (true) {
            if (!condition.find(at) || condition.start() != at) {
                throw new IllegalArgumentException("expected a condition such as lag>1000 or client_id~billing-.* at '"
                        + Quoted.text(text.substring(at).strip()) + "'");
            }
            conditions.add(condition(condition, fields));
            at = condition.end();
            if (text.substring(at).isBlank()) {
                return new Where<>(conditions);
            }
            if (!and.find(at) || and.start() != at) {
                throw new IllegalArgumentException(
                        "expected 'and' at '" + Quoted.text(text.substring(at).strip()) + "'");
            }
            at = and.end();
        }
    }

    private static <T> Predicate<T> condition(Matcher parsed, List<Field<T>> fields) {
        String name = parsed.group(1);
        String operator = parsed.group(2);
        String value =
                parsed.group(3) != null ? parsed.group(3) : parsed.group(4) != null ? parsed.group(4) : parsed.group(5);
        Field<T> field = Field.named(name, fields);
        if (field.isNumber()) {
            double number = number(name, operator, value);
            return row -> satisfies(field.number(row), operator, number);
        }
        if (!operator.endsWith("~")) {
            field.requirePossible(value);
        }
        boolean negated = operator.startsWith("!");
        Predicate<String> matches = operator.endsWith("~")
                ? regex(value)::matches
                : operator.equals("=") || negated
                        ? value::equals
                        : text -> satisfies(field.compare(text, value), operator, 0);
        return row -> !field.texts(row).isEmpty() && field.texts(row).stream().anyMatch(matches) != negated;
    }

    private static double number(String name, String operator, String value) {
        if (operator.endsWith("~")) {
            throw new IllegalArgumentException(
                    name + " is a number; it can be compared by =, !=, <, <=, > and >=, not by " + operator);
        }
        try {
            return Double.parseDouble(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " is a number, but '" + Quoted.text(value) + "' is not");
        }
    }

    /** Uses a selector's bounded matching, because a client chooses the text. */
    private static MatchSelector regex(String value) {
        try {
            return new MatchSelector(ClientAttribute.CLIENT_ID, value);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'" + Quoted.text(value) + "' is not a regular expression: " + Quoted.line(e.getDescription()));
        }
    }

    private static boolean satisfies(double number, String operator, double value) {
        return !Double.isNaN(number)
                && switch (operator) {
                    case "=" -> number == value;
                    case "!=" -> number != value;
                    case "<" -> number < value;
                    case "<=" -> number <= value;
                    case ">" -> number > value;
                    default -> number >= value;
                };
    }

    @Override
    public boolean test(T row) {
        for (Predicate<T> condition : conditions) {
            if (!condition.test(row)) {
                return false;
            }
        }
        return true;
    }
}
