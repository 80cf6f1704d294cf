/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import dev.clienttelemetry.core.message.Quoted;
import java.text.Normalizer;

/**
 * Escapes text from clients for a terminal: each character that moves the cursor, changes the direction of text or has
 * no width of its own. So a text is exactly as wide as {@link #width} says.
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

    /** Returns a safe text that takes exactly so many columns: cut, or filled with spaces. */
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

    /** Returns how many columns a text takes. */
    public static int width(String text) {
        return text.codePoints().map(TerminalText::width).sum();
    }

    private static int width(int codePoint) {
        int type = Character.getType(codePoint);
        if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK) {
            return 0;
        }
        // Unicode's East Asian Width: the blocks whose characters are wide or full-width. Hangul vowels and final
        // consonants combine with the consonant before them.
        if (codePoint >= 0x1160 && codePoint <= 0x11ff) {
            return 0;
        }
        boolean wide = codePoint >= 0x1100 && codePoint <= 0x115f
                || codePoint >= 0x2e80 && codePoint <= 0xa4cf
                || codePoint >= 0xac00 && codePoint <= 0xd7a3
                || codePoint >= 0xf900 && codePoint <= 0xfaff
                || codePoint >= 0xfe30 && codePoint <= 0xfe6f
                || codePoint >= 0xff00 && codePoint <= 0xff60
                || codePoint >= 0xffe0 && codePoint <= 0xffe6
                || codePoint >= 0x1f300 && codePoint <= 0x1f64f
                || codePoint >= 0x1f680 && codePoint <= 0x1f6ff
                || codePoint >= 0x1f900 && codePoint <= 0x1f9ff
                || codePoint >= 0x20000 && codePoint <= 0x3fffd;
        return wide ? 2 : 1;
    }
}
