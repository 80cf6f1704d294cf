/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.name;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Compares names and keys in UTF-8 as backends translate them: case is ignored, and each run of characters other than
 * ASCII letters and digits is one separator. Thread-safe.
 */
public final class Spelling {
    /** Longer texts are not normalized, because that takes time and memory. */
    private static final int MAX_NORMALIZED_BYTES = 128;

    private Spelling() {}

    /** Returns whether a range of bytes is a spelling of the key, which must be in lower case with underscores. */
    public static boolean matches(byte[] key, byte[] bytes, int start, int end) {
        int at = start;
        for (byte expected : key) {
            if (at == end) {
                return false;
            }
            if (expected != '_') {
                if (lowerCase(bytes[at++]) != expected) {
                    return false;
                }
            } else {
                if (!isSeparator(bytes[at++])) {
                    return false;
                }
                at = afterSeparators(bytes, at, end);
            }
        }
        return afterSeparators(bytes, at, end) == end;
    }

    /** Returns the form of a key that {@link #matches} expects, which is equal for all its spellings in ASCII. */
    public static String normalized(String key) {
        return key.replaceAll("[^A-Za-z0-9]+", " ").strip().replace(' ', '_').toLowerCase(Locale.ROOT);
    }

    /** Converts an ASCII letter to lower case, and returns any other byte unchanged. */
    public static int lowerCase(byte b) {
        return b >= 'A' && b <= 'Z' ? b | 0x20 : b;
    }

    /**
     * Normalizes a key or a name to NFKC and lower case, and removes invisible characters. Returns null if the text is
     * ASCII, or too long to be normalized.
     */
    public static byte @Nullable [] plainForm(byte[] bytes, int start, int end) {
        if (end - start > MAX_NORMALIZED_BYTES || isAscii(bytes, start, end)) {
            return null;
        }
        StringBuilder plain = new StringBuilder();
        Normalizer.normalize(new String(bytes, start, end - start, StandardCharsets.UTF_8), Normalizer.Form.NFKC)
                .codePoints()
                .filter(c -> Character.getType(c) != Character.FORMAT)
                .map(c -> Character.toLowerCase(Character.toUpperCase(c)))
                .forEach(plain::appendCodePoint);
        return plain.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the position of the first ASCII letter or digit in a range, or the end of the range. */
    public static int afterSeparators(byte[] bytes, int start, int end) {
        int at = start;
        while (at < end && isSeparator(bytes[at])) {
            at++;
        }
        return at;
    }

    /** Returns whether a byte is an underscore or part of a character that backends translate to an underscore. */
    public static boolean isSeparator(byte b) {
        return !((b >= 'a' && b <= 'z') || (b >= 'A' && b <= 'Z') || (b >= '0' && b <= '9'));
    }

    private static boolean isAscii(byte[] bytes, int start, int end) {
        for (int at = start; at < end; at++) {
            if (bytes[at] < 0) {
                return false;
            }
        }
        return true;
    }
}
