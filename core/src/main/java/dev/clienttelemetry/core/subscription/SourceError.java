/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import dev.clienttelemetry.core.message.Quoted;
import java.nio.file.Path;

/**
 * One error in the files that subscriptions are read from.
 *
 * @param file the file's path
 * @param line the one-based line number; 0 if the error concerns the whole file
 * @param column the one-based column number; 0 if the error concerns the whole file
 * @param found the invalid content, escaped and truncated
 * @param expected the valid form
 */
public record SourceError(String file, int line, int column, String found, String expected) {
    /** Creates an error that concerns a whole file. */
    SourceError(Path file, String found, String expected) {
        this(file.toString(), 0, 0, found, expected);
    }

    /** Returns the error as {@code file:line:column: found ..., expected ...}. */
    @Override
    public String toString() {
        String name = Quoted.whole(file);
        return (line == 0 ? name : name + ":" + line + ":" + column) + ": found " + found + ", expected " + expected;
    }
}
