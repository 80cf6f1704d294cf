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
import org.jspecify.annotations.Nullable;

/** A property of rows by which users select and sort: a number, or any number of texts. Immutable. */
public final class Field<T> {
    private final String name;
    private final @Nullable ToDoubleFunction<T> number;
    private final Function<T, ? extends Collection<String>> texts;

    private Field(String name, @Nullable ToDoubleFunction<T> number, Function<T, ? extends Collection<String>> texts) {
        this.name = name;
        this.number = number;
        this.texts = texts;
    }

    /** Returns a numeric field. NaN means that a row does not have it. */
    public static <T> Field<T> number(String name, ToDoubleFunction<T> getter) {
        return new Field<>(name, getter, row -> List.of());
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
        return new Field<>(name, null, getter);
    }

    Collection<String> texts(T row) {
        return texts.apply(row);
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

    /** Returns the order of rows: numbers descending with unknown ones last, texts ascending. */
    public Comparator<T> order() {
        return isNumber()
                ? Comparator.comparingDouble(row -> -number(row))
                : Comparator.comparing(row -> String.join(",", texts(row)), VersionOrder::compare);
    }
}
