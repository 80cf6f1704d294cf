/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import java.io.PrintStream;

/** Prints lines, and on a terminal one line of progress that is redrawn in place. */
final class Screen {
    private static final String CLEAR_LINE = "\r\u001b[K";
    private static final int DEFAULT_COLUMNS = 120;

    private final PrintStream out;
    private final boolean terminal;
    private final int columns;
    private boolean progressShown;

    Screen(PrintStream out, boolean terminal, int columns) {
        this.out = out;
        this.terminal = terminal;
        this.columns = columns;
    }

    /** Returns the standard output, as the script describes it. */
    static Screen ofProcess() {
        return new Screen(
                System.out,
                Boolean.getBoolean("quickstart.terminal"),
                Integer.getInteger("quickstart.columns", DEFAULT_COLUMNS));
    }

    boolean isTerminal() {
        return terminal;
    }

    void say(String line) {
        out.println(progressShown ? CLEAR_LINE + line : line);
        out.flush();
        progressShown = false;
    }

    void progress(String line) {
        if (terminal) {
            out.print(CLEAR_LINE + (line.length() > columns ? line.substring(0, columns) : line));
            out.flush();
            progressShown = true;
        }
    }
}
