/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.option;

import java.util.Locale;

/** The output formats of a command. */
enum OutputFormat {
    /** Human-readable text. */
    TEXT,
    /** One JSON object. */
    JSON;

    /** Returns the name as it is written on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
