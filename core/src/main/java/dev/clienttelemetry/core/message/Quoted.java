/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import org.jspecify.annotations.Nullable;

/**
 * Makes untrusted text safe for a message or a log line. It limits the length, and escapes characters that are
 * invisible, end the line or change the text direction.
 */
public final class Quoted {
    private static final int MAX_LENGTH = 120;
    private static final int MAX_LINE_LENGTH = 300;

    private Quoted() {}

    /** Returns the escaped text, truncated to about {@value #MAX_LENGTH} characters. */
    public static String text(@Nullable String value) {
        return text(value, MAX_LENGTH);
    }

    /** Returns the same as {@link #text}, but {@code unknown} for null. */
    public static String orUnknown(@Nullable String value) {
        return value == null ? "unknown" : text(value);
    }

    /** Returns the escaped text without truncating it. Use this only for text whose length is already bounded. */
    public static String whole(@Nullable String value) {
        return text(value, Integer.MAX_VALUE);
    }

    /**
     * Returns another program's message as one line, truncated to about {@value #MAX_LINE_LENGTH} characters. Line
     * breaks and tabs become spaces.
     *
     * @param message the text; null is treated as empty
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
            // FORMAT includes the marks that change the text direction, and zero-width characters.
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
