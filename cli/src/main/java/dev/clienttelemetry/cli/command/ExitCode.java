/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

/** The exit codes of all commands. */
final class ExitCode {
    /** Success, or no difference. */
    static final int OK = 0;
    /** A difference, a finding, or invalid input. */
    static final int DIFFERENT_OR_INVALID = 1;
    /** The arguments are invalid. */
    static final int USAGE = 2;
    /** The cluster does not respond, or denies access. */
    static final int UNREACHABLE = 3;
    /** This program has a bug, or has run out of memory. */
    static final int INTERNAL_ERROR = 4;

    private ExitCode() {}
}
