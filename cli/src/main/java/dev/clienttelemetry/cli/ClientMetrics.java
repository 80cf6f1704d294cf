/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli;

import dev.clienttelemetry.cli.command.RootCommand;
import dev.clienttelemetry.cli.command.option.ExitCode;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.List;

/** Starts the command line {@code client-metrics}. */
public final class ClientMetrics {
    private ClientMetrics() {}

    /** Runs the command and ends the JVM with its exit code. */
    public static void main(String[] arguments) {
        // The commands explain failures themselves. The level must be set before any class creates a logger.
        String level = List.of(arguments).contains("--verbose") ? "warn" : "off";
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.defaultLogLevel", level);
        // Picocli handles exceptions, but not errors. The JVM would exit with 1, which means a finding.
        Thread.currentThread()
                .setUncaughtExceptionHandler((thread, failure) -> System.exit(
                        ExitCode.internalError(failure, new PrintWriter(System.err, true, Charset.defaultCharset()))));
        System.exit(RootCommand.commandLine().execute(arguments));
    }
}
