/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

/** Writes a number with its noun. */
final class Counted {
    private Counted() {}

    /** Returns, for example, "1 client" or "2 clients". */
    static String of(long number, String noun) {
        return of(number, noun, noun + "s");
    }

    static String of(long number, String noun, String nouns) {
        return number + " " + (number == 1 ? noun : nouns);
    }
}
