/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A table in columns of text. Escapes the cells, see {@link TerminalText}. */
public final class TextTable {
    private static final String GAP = "  ";
    /** The narrowest that a column of text becomes on a narrow terminal. */
    private static final int MIN_TEXT_WIDTH = 8;

    private final List<String> titles = new ArrayList<>();
    private final List<Boolean> right = new ArrayList<>();
    private final List<Integer> maxWidths = new ArrayList<>();
    private final List<List<String>> rows = new ArrayList<>();
    private List<String> expendable = List.of();

    /** Creates a table without columns. */
    public TextTable() {}

    /** Adds a column of text with its largest width. On a narrow terminal it becomes narrower. */
    public TextTable text(String title, int maxWidth) {
        return column(title, maxWidth, false);
    }

    /** Adds a column of numbers. */
    public TextTable number(String title) {
        return column(title, 12, true);
    }

    private TextTable column(String title, int maxWidth, boolean isRight) {
        titles.add(title);
        maxWidths.add(maxWidth);
        right.add(isRight);
        return this;
    }

    /** Names the columns that a narrow terminal does not show, by their titles; the first is hidden first. */
    public TextTable hideFirst(List<String> expendableTitles) {
        expendable = List.copyOf(expendableTitles);
        return this;
    }

    /** Adds a row with a text for each column. */
    public void row(List<String> cells) {
        if (cells.size() != titles.size()) {
            throw new IllegalArgumentException(cells.size() + " cells for " + titles.size() + " columns");
        }
        rows.add(List.copyOf(cells));
    }

    /**
     * Returns the lines, with the titles first, and a last one that names the columns which are not shown.
     *
     * @param columns the most columns of the terminal that a line may take
     */
    public List<String> lines(int columns) {
        int[] widths = new int[titles.size()];
        List<List<String>> all = new ArrayList<>();
        all.add(titles);
        all.addAll(rows);
        for (List<String> cells : all) {
            for (int i = 0; i < widths.length; i++) {
                int width = TerminalText.width(TerminalText.of(cells.get(i)));
                widths[i] = Math.max(widths[i], Math.min(width, maxWidths.get(i)));
            }
        }
        List<String> hidden = hide(widths, columns);
        shrink(widths, columns);
        List<String> lines = new ArrayList<>();
        for (List<String> cells : all) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                if (widths[i] > 0) {
                    line.append(line.isEmpty() ? "" : GAP).append(cell(cells.get(i), widths[i], right.get(i)));
                }
            }
            lines.add(within(line.toString().stripTrailing(), columns));
        }
        if (!hidden.isEmpty()) {
            lines.add(within("A wider terminal also shows " + String.join(", ", hidden), columns));
        }
        return lines;
    }

    private static String within(String line, int columns) {
        return TerminalText.width(line) <= columns
                ? line
                : TerminalText.fit(line, columns).stripTrailing();
    }

    /** Sets the widths of columns to 0 until a line fits, and returns their titles. */
    private List<String> hide(int[] widths, int columns) {
        List<String> hidden = new ArrayList<>();
        for (String title : expendable) {
            int column = titles.indexOf(title);
            if (column >= 0 && excess(widths, columns) > 0) {
                widths[column] = 0;
                hidden.add(title);
            }
        }
        return hidden;
    }

    private static int excess(int[] widths, int columns) {
        int shown = (int) IntStream.of(widths).filter(width -> width > 0).count();
        return IntStream.of(widths).sum() + GAP.length() * (shown - 1) - columns;
    }

    /** Takes columns from the widest text until the line fits, because a cut number would be wrong. */
    private void shrink(int[] widths, int columns) {
        int excess = excess(widths, columns);
        while (excess > 0) {
            int widest = -1;
            for (int i = 0; i < widths.length; i++) {
                if (!right.get(i) && widths[i] > (widest < 0 ? MIN_TEXT_WIDTH : widths[widest])) {
                    widest = i;
                }
            }
            if (widest < 0) {
                return;
            }
            widths[widest]--;
            excess--;
        }
    }

    private static String cell(String text, int width, boolean isRight) {
        String fitted = TerminalText.fit(text, width);
        if (!isRight) {
            return fitted;
        }
        String content = fitted.stripTrailing();
        return " ".repeat(width - TerminalText.width(content)) + content;
    }
}
