/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

/** Bounds and measures the texts that clients choose. */
public final class Texts {
    private static final int MAX_LENGTH = 1024;

    private Texts() {}

    public static String truncate(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH);
    }

    /** Returns an upper estimate of the heap that texts retain. */
    public static long bytes(String... texts) {
        long bytes = 0;
        for (String text : texts) {
            bytes += text.isEmpty() ? 0 : 48 + 2L * text.length();
        }
        return bytes;
    }
}
