/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli;

import dev.clienttelemetry.cli.command.RootCommand;
import java.util.List;

/** Starts the command line {@code client-metrics}. */
public final class ClientMetrics {
    private ClientMetrics() {}

    /** Runs the command and ends the JVM with its exit code. */
    public static void main(String[] arguments) {
        // The commands explain failures themselves. The level must be set before any class creates a logger.
        String level = List.of(arguments).contains("--verbose") ? "warn" : "off";
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.defaultLogLevel", level);
        System.exit(RootCommand.commandLine().execute(arguments));
    }
}
