/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import dev.clienttelemetry.cli.finding.HumanFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lays out rows in columns, and escapes the cells. A column without any value is omitted. If the table is too wide,
 * optional columns are hidden first and names are abbreviated next, because a truncated number would be wrong.
 */
final class TextTable<T> {
    private static final String GAP = "  ";
    private static final int MIN_NAME_WIDTH = 12;
    private static final int MAX_NAME_WIDTH = 64;
    /** Names are abbreviated to this width before a column is hidden. */
    private static final int COMFORTABLE_NAME_WIDTH = 32;

    private final List<Column<T>> columns = new ArrayList<>();
    private List<String> optional = List.of();

    private enum Style {
        NAME,
        WHOLE,
        NUMBER
    }

    private record Column<T>(String title, Style style, Function<T, String> cell) {}

    /** Adds a column whose texts may be abbreviated. */
    TextTable<T> name(String title, Function<T, String> cell) {
        columns.add(new Column<>(title, Style.NAME, cell));
        return this;
    }

    /** Adds a column whose texts are never abbreviated. */
    TextTable<T> whole(String title, Function<T, String> cell) {
        columns.add(new Column<>(title, Style.WHOLE, cell));
        return this;
    }

    /** Adds a right-aligned column. */
    TextTable<T> right(String title, Function<T, String> cell) {
        columns.add(new Column<>(title, Style.NUMBER, cell));
        return this;
    }

    TextTable<T> number(String title, ToDoubleFunction<T> value) {
        return right(title, row -> HumanFormat.compact(value.applyAsDouble(row)));
    }

    TextTable<T> seconds(String title, ToDoubleFunction<T> value) {
        return right(title, row -> HumanFormat.compactSeconds(value.applyAsDouble(row)));
    }

    /** Names the optional columns, in the order in which they are hidden. */
    TextTable<T> hideFirst(String... titles) {
        optional = List.of(titles);
        return this;
    }

    /** Returns the header and a line for each row, or no lines if there are no rows. */
    List<String> lines(List<T> rows, int width) {
        if (rows.isEmpty()) {
            return List.of();
        }
        List<String> titles = columns.stream().map(Column::title).toList();
        List<List<String>> cells = rows.stream()
                .map(row ->
                        columns.stream().map(column -> column.cell().apply(row)).toList())
                .toList();
        int[] widths = IntStream.range(0, columns.size())
                .map(column -> naturalWidth(column, cells))
                .toArray();
        for (String title : optional) {
            if (titles.contains(title) && total(shrink(widths, width, COMFORTABLE_NAME_WIDTH)) > width) {
                widths[titles.indexOf(title)] = 0;
            }
        }
        int[] fitted = shrink(widths, width, MIN_NAME_WIDTH);
        return Stream.concat(Stream.of(titles), cells.stream())
                .map(row -> line(row, fitted))
                .toList();
    }

    private int naturalWidth(int index, List<List<String>> cells) {
        Column<T> column = columns.get(index);
        int widest = cells.stream()
                .map(row -> row.get(index))
                .filter(cell -> column.style() != Style.NUMBER || !cell.equals("-"))
                .mapToInt(cell -> TerminalText.width(TerminalText.of(cell)))
                .max()
                .orElse(0);
        return widest == 0
                ? 0
                : Math.max(
                        column.title().length(),
                        column.style() == Style.NAME ? Math.min(widest, MAX_NAME_WIDTH) : widest);
    }

    private static int total(int[] widths) {
        return IntStream.of(widths)
                        .filter(width -> width > 0)
                        .map(width -> width + GAP.length())
                        .sum()
                - GAP.length();
    }

    /** Narrows the widest names until the table fits, or all have the minimum width. */
    private int[] shrink(int[] natural, int width, int minimum) {
        int[] widths = natural.clone();
        for (int limit = MAX_NAME_WIDTH; limit >= minimum; limit--) {
            for (int i = 0; i < widths.length && total(widths) > width; i++) {
                if (columns.get(i).style() == Style.NAME) {
                    widths[i] = Math.min(widths[i], limit);
                }
            }
        }
        return widths;
    }

    private String line(List<String> cells, int[] widths) {
        StringJoiner line = new StringJoiner(GAP);
        for (int i = 0; i < widths.length; i++) {
            if (widths[i] > 0) {
                String cell = cells.get(i);
                line.add(
                        columns.get(i).style() == Style.NUMBER
                                ? " ".repeat(widths[i] - cell.length()) + cell
                                : TerminalText.abbreviate(cell, widths[i]));
            }
        }
        return line.toString().stripTrailing();
    }
}
