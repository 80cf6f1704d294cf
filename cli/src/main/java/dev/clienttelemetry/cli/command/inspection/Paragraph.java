/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.terminal.TerminalText;
import java.util.ArrayList;
import java.util.List;

/** Breaks text into lines of at most 100 columns. */
final class Paragraph {
    static final int WIDTH = 100;

    private Paragraph() {}

    /**
     * Returns the lines, safe on a terminal.
     *
     * @param first the beginning of the first line; the others are indented by its length
     */
    static List<String> lines(String first, String text) {
        return lines(first, text, WIDTH);
    }

    /** Returns the lines for a terminal that may be narrower. */
    static List<String> lines(String first, String text, int columns) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder(first);
        boolean isEmpty = true;
        for (String word : text.split(" ")) {
            String safe = TerminalText.of(word);
            if (!isEmpty && TerminalText.width(line + " " + safe) > Math.min(columns, WIDTH)) {
                lines.add(line.toString());
                line = new StringBuilder(" ".repeat(first.length()));
                isEmpty = true;
            }
            line.append(isEmpty ? "" : " ").append(safe);
            isEmpty = false;
        }
        lines.add(line.toString());
        return lines;
    }
}
