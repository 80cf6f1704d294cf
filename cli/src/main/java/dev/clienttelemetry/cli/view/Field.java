/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.cli.fleet.VersionOrder;
import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A field by which users filter and sort rows. Its value is either a number or any number of strings. Immutable. */
public final class Field<T> {
    private final String name;
    private final @Nullable ToDoubleFunction<T> number;
    private final Function<T, ? extends Collection<String>> texts;

    /** The possible texts from highest to lowest rank, such as critical to advice. Empty if any text is possible. */
    private final List<String> choices;

    private Field(
            String name,
            @Nullable ToDoubleFunction<T> number,
            Function<T, ? extends Collection<String>> texts,
            List<String> choices) {
        this.name = name;
        this.number = number;
        this.texts = texts;
        this.choices = choices;
    }

    /** Returns a numeric field. NaN means that a row does not have it. */
    public static <T> Field<T> number(String name, ToDoubleFunction<T> getter) {
        return new Field<>(name, getter, row -> List.of(), List.of());
    }

    double number(T row) {
        return number == null ? Double.NaN : number.applyAsDouble(row);
    }

    /** Returns a field of one text. An absent or empty text means that a row does not have it. */
    public static <T> Field<T> text(String name, TextGetter<T> getter) {
        return texts(name, row -> {
            String text = Objects.toString(getter.get(row), "");
            return text.isEmpty() ? List.of() : List.of(text);
        });
    }

    /** Returns a field of several texts. */
    public static <T> Field<T> texts(String name, Function<T, ? extends Collection<String>> getter) {
        return new Field<>(name, null, getter, List.of());
    }

    Collection<String> texts(T row) {
        return texts.apply(row);
    }

    /** Returns this field with a fixed set of values, highest first. */
    public Field<T> oneOf(Enum<?>[] values) {
        return new Field<>(
                name, number, texts, Stream.of(values).map(Object::toString).toList());
    }

    /** Adapts this field to an outer row type that contains a row of this field's type. */
    <R> Field<R> within(Function<R, T> part) {
        return new Field<>(name, isNumber() ? row -> number(part.apply(row)) : null, part.andThen(texts), choices);
    }

    /** Rejects a value that no row can have, because a typo would hide all rows. */
    void requirePossible(String value) {
        if (!choices.isEmpty() && !choices.contains(value)) {
            throw new IllegalArgumentException(
                    name + " must be one of " + String.join(", ", choices) + ", not '" + Quoted.text(value) + "'");
        }
    }

    int compare(String left, String right) {
        return choices.isEmpty() ? VersionOrder.compare(left, right) : Integer.compare(rank(right), rank(left));
    }

    private int rank(String text) {
        return choices.contains(text) ? choices.indexOf(text) : choices.size();
    }

    /** Reads the value of a text field. */
    public interface TextGetter<T> {
        @Nullable
        Object get(T row);
    }

    /**
     * Finds a field.
     *
     * @throws IllegalArgumentException if there is none; the message suggests names
     */
    public static <T> Field<T> named(String name, List<Field<T>> fields) {
        List<String> names = fields.stream().map(Field::name).toList();
        if (names.contains(name)) {
            return fields.get(names.indexOf(name));
        }
        String nearest = NearestName.correctionOf(name, names);
        throw new IllegalArgumentException("unknown field '" + Quoted.text(name) + "'; "
                + (nearest == null ? "the fields are " + String.join(", ", names) : "did you mean " + nearest + "?"));
    }

    public String name() {
        return name;
    }

    boolean isNumber() {
        return number != null;
    }

    /**
     * Returns a comparator that sorts rows by this field. Numbers and fixed sets of values are sorted in descending
     * order, with unknown values last. Other texts are sorted in ascending order.
     */
    public Comparator<T> order() {
        return isNumber()
                ? Comparator.comparingDouble(row -> -number(row))
                : Comparator.comparing(
                        row -> String.join(",", texts(row)),
                        choices.isEmpty() ? VersionOrder::compare : Comparator.comparingInt(this::rank));
    }
}
