/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes one screen after the other: on a terminal in place, elsewhere appended. For one thread. */
public final class Screen {
    private static final Pattern SIZE = Pattern.compile("([1-9][0-9]{0,3}) ([1-9][0-9]{0,3})\\s*");
    private static final int DEFAULT_LINES = 24;
    private static final int DEFAULT_COLUMNS = 80;
    /** Lines are cut on a terminal only. */
    private static final int UNLIMITED = 10_000;

    private final PrintWriter out;
    private final boolean onTerminal;
    private final boolean inPlace;
    private boolean isFirst = true;
    private int lines;
    private int columns;

    /**
     * Creates a screen.
     *
     * @param onTerminal whether lines are cut at the width of a terminal
     * @param once whether there is one screen only, which may be longer than the terminal
     */
    public Screen(PrintWriter out, boolean onTerminal, boolean once) {
        this.out = out;
        this.onTerminal = onTerminal;
        this.inPlace = onTerminal && !once;
        this.lines = DEFAULT_LINES;
        this.columns = onTerminal ? DEFAULT_COLUMNS : UNLIMITED;
        measure();
    }

    /** Returns whether standard input and output are a terminal. */
    public static boolean isTerminal() {
        Console console = System.console();
        if (console == null) {
            return false;
        }
        try {
            // Since Java 22 there is always a console.
            return (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException e) {
            return true;
        }
    }

    /** Asks for the terminal's size, which a user may change at any time. */
    public void measure() {
        if (!onTerminal) {
            return;
        }
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .start();
            if (!stty.waitFor(1, TimeUnit.SECONDS)) {
                stty.destroyForcibly();
                return;
            }
            Matcher size = SIZE.matcher(new String(stty.getInputStream().readNBytes(32), StandardCharsets.US_ASCII));
            if (size.matches()) {
                lines = Integer.parseInt(size.group(1));
                columns = Integer.parseInt(size.group(2));
            }
        } catch (IOException e) {
            // There is no stty: the size does not change.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns how many columns a line may take. */
    public int columns() {
        return columns;
    }

    /** Returns how many lines a screen may have; the cursor needs the last one of a terminal. */
    public int lines() {
        return inPlace ? lines - 1 : UNLIMITED;
    }

    /** Writes a screen. The lines must be safe, see {@link TerminalText}. */
    public void show(List<String> screen) {
        StringBuilder text = new StringBuilder();
        if (inPlace) {
            // Without automatic wrap: terminals disagree on the width of some characters.
            text.append("\033[?7l").append(isFirst ? "\033[2J\033[H" : "\033[H");
        } else if (!isFirst) {
            text.append('\n');
        }
        for (String line : screen.subList(0, Math.min(lines(), screen.size()))) {
            // Erases the rest of the previous screen, to the right and below the last line.
            text.append(line).append(inPlace ? "\033[K\n" : "\n");
        }
        text.append(inPlace ? "\033[J\033[?7h" : "");
        isFirst = false;
        out.print(text);
        out.flush();
    }
}
