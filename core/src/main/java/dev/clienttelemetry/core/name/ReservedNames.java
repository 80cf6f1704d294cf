/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.name;

import static dev.clienttelemetry.core.name.Spelling.matches;

import java.nio.charset.StandardCharsets;

/**
 * Recognizes the metric names that a client may not use, because the shipped alerts and dashboards trust them: those
 * that begin with {@code client_metrics.}, {@code client_telemetry.} or {@code kafka.}.
 *
 * <p>Backends translate names, so a name is compared word by word, in any {@link Spelling}. Prometheus moves the words
 * {@code total} and {@code ratio} to the end of a name, so these words are skipped. It also appends the unit, which the
 * client chooses, so a name that is only the beginning of a reserved prefix, such as {@code client}, is reserved too.
 */
final class ReservedNames {
    private static final byte[] CLIENT = ascii("client");
    private static final byte[] METRICS = ascii("metrics");
    private static final byte[] TELEMETRY = ascii("telemetry");
    private static final byte[] KAFKA = ascii("kafka");
    private static final byte[] TOTAL = ascii("total");
    private static final byte[] RATIO = ascii("ratio");

    private ReservedNames() {}

    /** Returns whether the name in a range of UTF-8 bytes is reserved. The range must not be empty. */
    static boolean contain(byte[] bytes, int start, int end) {
        // The metric names of Kafka's clients begin with "org", so they need no further checks.
        if (bytes[start] == 'o') {
            return false;
        }
        if (containSpelling(bytes, start, end)) {
            return true;
        }
        byte[] plain = Spelling.plainForm(bytes, start, end);
        return plain != null && containSpelling(plain, 0, plain.length);
    }

    private static boolean containSpelling(byte[] bytes, int start, int end) {
        int first = Spelling.afterSeparators(bytes, start, end);
        boolean afterClient = false;
        for (int word = first; word < end; ) {
            int wordEnd = word;
            while (wordEnd < end && !Spelling.isSeparator(bytes[wordEnd])) {
                wordEnd++;
            }
            if (!matches(TOTAL, bytes, word, wordEnd) && !matches(RATIO, bytes, word, wordEnd)) {
                if (afterClient) {
                    return matches(METRICS, bytes, word, wordEnd) || matches(TELEMETRY, bytes, word, wordEnd);
                }
                if (!matches(CLIENT, bytes, word, wordEnd)) {
                    return matches(KAFKA, bytes, word, wordEnd);
                }
                afterClient = true;
            }
            word = Spelling.afterSeparators(bytes, wordEnd, end);
        }
        // A name without any word is invalid, which is counted separately.
        return first < end;
    }

    private static byte[] ascii(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }
}
