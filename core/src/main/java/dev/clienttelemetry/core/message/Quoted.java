/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import org.jspecify.annotations.Nullable;

/**
 * Makes text from outside safe for a message or a log line: bounded, with characters escaped that are invisible, end
 * the line or change the direction of the text.
 */
public final class Quoted {
    private static final int MAX_LENGTH = 120;
    private static final int MAX_LINE_LENGTH = 300;

    private Quoted() {}

    /**
     * Returns a text for one line of a message, cut after {@value #MAX_LENGTH} characters or a few more.
     */
    public static String text(@Nullable String value) {
        return text(value, MAX_LENGTH);
    }

    /** Returns a text as {@link #text}, and {@code unknown} for null. */
    public static String orUnknown(@Nullable String value) {
        return value == null ? "unknown" : text(value);
    }

    /**
     * Returns a whole text in one line. For texts whose length is already bounded.
     */
    public static String whole(@Nullable String value) {
        return text(value, Integer.MAX_VALUE);
    }

    /**
     * Returns the text of another program in one line, cut after {@value #MAX_LINE_LENGTH} characters or a few more:
     * its line breaks and tabs are spaces.
     *
     * @param message the text; null gives an empty one
     */
    public static String line(@Nullable String message) {
        if (message == null) {
            return "";
        }
        String line = message.length() > 2 * MAX_LINE_LENGTH ? message.substring(0, 2 * MAX_LINE_LENGTH) : message;
        return text(line.replace('\n', ' ').replace('\r', ' ').replace('\t', ' '), MAX_LINE_LENGTH)
                .strip();
    }

    private static String text(@Nullable String value, int maxLength) {
        if (value == null) {
            return "null";
        }
        StringBuilder out = new StringBuilder(Math.min(value.length(), maxLength) + 16);
        for (int i = 0; i < value.length(); ) {
            if (out.length() >= maxLength) {
                return out.append("...").toString();
            }
            int c = value.codePointAt(i);
            int next = i + Character.charCount(c);
            switch (c) {
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> {
                    if (isPrintable(c)) {
                        out.appendCodePoint(c);
                    } else {
                        for (; i < next; i++) {
                            out.append(String.format("\\u%04x", (int) value.charAt(i)));
                        }
                    }
                }
            }
            i = next;
        }
        return out.toString();
    }

    private static boolean isPrintable(int codePoint) {
        return switch (Character.getType(codePoint)) {
            // FORMAT has the marks that turn the direction of text, and those of no width.
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED -> false;
            default -> true;
        };
    }
}
