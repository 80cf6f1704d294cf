/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import dev.clienttelemetry.core.message.Quoted;
import java.text.Normalizer;
import org.jline.utils.WCWidth;

/**
 * Escapes text from clients for display on a terminal. It escapes each character that moves the cursor, changes the
 * text direction or has no width of its own, so the result is exactly as wide as {@link #width} reports.
 */
public final class TerminalText {
    private static final String CUT = "..";

    private TerminalText() {}

    /** Returns a text that is safe on a terminal. */
    public static String of(String text) {
        String composed = Normalizer.normalize(Quoted.whole(text), Normalizer.Form.NFC);
        StringBuilder out = new StringBuilder(composed.length());
        composed.codePoints().forEach(c -> {
            if (width(c) == 0) {
                for (char unit : Character.toChars(c)) {
                    out.append(String.format("\\u%04x", (int) unit));
                }
            } else {
                out.appendCodePoint(c);
            }
        });
        return out.toString();
    }

    /** Returns a safe text of an exact width, truncated or padded. */
    public static String fit(String text, int columns) {
        String safe = of(text);
        int width = width(safe);
        if (width <= columns) {
            return safe + " ".repeat(columns - width);
        }
        StringBuilder out = new StringBuilder();
        int left = Math.max(0, columns - CUT.length());
        for (int i = 0; i < safe.length(); ) {
            int c = safe.codePointAt(i);
            if (width(c) > left) {
                break;
            }
            left -= width(c);
            out.appendCodePoint(c);
            i += Character.charCount(c);
        }
        out.append(CUT, 0, Math.min(columns, CUT.length()));
        return out + " ".repeat(Math.max(0, columns - width(out.toString())));
    }

    /** Returns a safe text of an exact width. It omits the middle, because names often differ only at their end. */
    static String abbreviate(String text, int columns) {
        String safe = of(text);
        if (width(safe) <= columns) {
            return fit(text, columns);
        }
        int start = safe.length();
        int tailWidth = 0;
        while (tailWidth + width(safe.codePointBefore(start)) <= (columns - CUT.length()) * 2 / 5) {
            tailWidth += width(safe.codePointBefore(start));
            start = safe.offsetByCodePoints(start, -1);
        }
        return fit(text, columns - tailWidth) + safe.substring(start);
    }

    /** Returns how many columns a text takes. */
    public static int width(String text) {
        return text.codePoints().map(TerminalText::width).sum();
    }

    private static int width(int codePoint) {
        int type = Character.getType(codePoint);
        // The JDK and JLine may know different versions of Unicode.
        return type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK
                ? 0
                : Math.max(0, WCWidth.wcwidth(codePoint));
    }
}
