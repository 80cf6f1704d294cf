/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import dev.clienttelemetry.cli.fleet.VersionOrder;
import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.ClientAttribute;
import dev.clienttelemetry.core.subscription.MatchSelector;
import dev.clienttelemetry.otlp.Label;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The language of {@code --where}: conditions joined by {@code and}. A condition is a field, an operator and a value.
 *
 * <p>{@code =}, {@code !=}, {@code <}, {@code <=}, {@code >} and {@code >=} compare columns as numbers and labels as
 * versions; {@code ~} and {@code !~} match a label, as a whole, with a regular expression whose work is bounded. A
 * value with spaces stands between single or double quotes. A condition on a field that a row does not have is false.
 */
public final class Where {
    private static final Pattern CONDITION = Pattern.compile(
            "\\s*([a-z_]+)\\s*(<=|>=|!=|!~|=|<|>|~)\\s*(?:'([^']*)'|\"([^\"]*)\"|([^\\s'\"]\\S*))(?=\\s|$)");
    private static final Pattern AND = Pattern.compile("\\s+and\\s+", Pattern.CASE_INSENSITIVE);

    private final List<Predicate<ClientRow>> conditions;

    private Where(List<Predicate<ClientRow>> conditions) {
        this.conditions = conditions;
    }

    /** Returns a condition that every row fulfils. */
    public static Where everything() {
        return new Where(List.of());
    }

    /**
     * Parses conditions.
     *
     * @throws IllegalArgumentException if the text is invalid; the message has the position and a valid example
     */
    public static Where parse(String text) {
        List<Predicate<ClientRow>> conditions = new ArrayList<>();
        Matcher condition = CONDITION.matcher(text);
        Matcher and = AND.matcher(text);
        int at = 0;
        while (true) {
            if (!condition.find(at) || condition.start() != at) {
                throw new IllegalArgumentException("expected a condition such as lag>1000 or client_id~billing-.* at '"
                        + Quoted.text(text.substring(at).strip()) + "'");
            }
            conditions.add(condition(condition));
            at = condition.end();
            if (text.substring(at).isBlank()) {
                return new Where(conditions);
            }
            if (!and.find(at) || and.start() != at) {
                throw new IllegalArgumentException(
                        "expected 'and' at '" + Quoted.text(text.substring(at).strip()) + "'");
            }
            at = and.end();
        }
    }

    private static Predicate<ClientRow> condition(Matcher parsed) {
        String name = parsed.group(1);
        String operator = parsed.group(2);
        String value =
                parsed.group(3) != null ? parsed.group(3) : parsed.group(4) != null ? parsed.group(4) : parsed.group(5);
        for (Column column : Column.values()) {
            if (column.key().equals(name)) {
                double number = number(name, operator, value);
                return row -> fulfils(row.number(column), operator, number);
            }
        }
        if (name.equals("instances")) {
            double number = number(name, operator, value);
            return row -> fulfils(row.instances(), operator, number);
        }
        Text text = text(name);
        if (operator.endsWith("~")) {
            MatchSelector regex = regex(value);
            boolean wanted = operator.equals("~");
            return row -> !text.of(row).isEmpty() && regex.matches(text.of(row)) == wanted;
        }
        return row -> !text.of(row).isEmpty() && fulfils(VersionOrder.compare(text.of(row), value), operator, 0);
    }

    private interface Text {
        String of(ClientRow row);
    }

    private static Text text(String name) {
        if (name.equals("kind")) {
            return ClientRow::kind;
        }
        if (name.equals("group_id")) {
            return ClientRow::groupId;
        }
        if (name.equals("findings")) {
            return ClientRow::findings;
        }
        for (Label label : Label.values()) {
            if (label.key().equals(name)) {
                return row -> row.label(label);
            }
        }
        String slip = NearestName.correctionOf(name, ClientRow.fields());
        throw new IllegalArgumentException("unknown field '" + Quoted.text(name) + "'; "
                + (slip == null ? "known are " + String.join(", ", ClientRow.fields()) : "the nearest is " + slip));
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

    /** The regular expression of a selector, because its work is bounded: a client chooses the text. */
    private static MatchSelector regex(String value) {
        try {
            return new MatchSelector(ClientAttribute.CLIENT_ID, value);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'" + Quoted.text(value) + "' is not a regular expression: " + Quoted.line(e.getDescription()));
        }
    }

    private static boolean fulfils(double number, String operator, double value) {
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

    /** Returns whether a row fulfils all conditions. */
    public boolean test(ClientRow row) {
        for (Predicate<ClientRow> condition : conditions) {
            if (!condition.test(row)) {
                return false;
            }
        }
        return true;
    }
}
