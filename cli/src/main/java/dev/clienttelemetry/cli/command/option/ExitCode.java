/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.option;

import java.io.PrintWriter;

/** The exit codes of all commands. */
public final class ExitCode {
    /** Success, or no difference. */
    public static final int OK = 0;
    /** A difference, a finding, or invalid input. */
    public static final int DIFFERENT_OR_INVALID = 1;
    /** The arguments are invalid. */
    public static final int USAGE = 2;
    /** The cluster does not respond, or denies access. */
    public static final int UNREACHABLE = 3;
    /** This program has a bug, or has run out of memory. */
    static final int INTERNAL_ERROR = 4;

    private ExitCode() {}

    /** Prints an unexpected failure with its stack trace, and returns the exit code. */
    public static int internalError(Throwable failure, PrintWriter err) {
        err.println(
                failure instanceof OutOfMemoryError
                        ? "Out of memory. Raise the heap, for example with CLIENT_METRICS_OPTS=-Xmx2g."
                        : "Internal error. Please report it:");
        failure.printStackTrace(err);
        err.flush();
        return INTERNAL_ERROR;
    }
}
