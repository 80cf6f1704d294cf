/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

/** Limits the length of strings that clients control, and estimates their size. */
public final class ClientStrings {
    private static final int MAX_LENGTH = 1024;

    private ClientStrings() {}

    /** Returns at most the first 1,024 characters of a string. */
    public static String truncate(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH);
    }

    /** Returns an upper estimate of the heap that the strings retain, in bytes. */
    public static long bytes(String... texts) {
        long bytes = 0;
        for (String text : texts) {
            bytes += text.isEmpty() ? 0 : 48 + 2L * text.length();
        }
        return bytes;
    }
}
