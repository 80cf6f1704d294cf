/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.AttributedString;
import org.jline.utils.Display;
import org.jline.utils.InfoCmp.Capability;
import org.jspecify.annotations.Nullable;

/**
 * Redraws tables and progress in place on a terminal. If the output is not a terminal, it appends tables and shows no
 * progress. Not thread-safe.
 */
public final class Screen implements AutoCloseable {
    private static final int UNLIMITED = 10_000;

    private final PrintWriter out;
    private final @Nullable Terminal terminal;
    private @Nullable Display display;
    private Size size = Size.of(UNLIMITED, UNLIMITED);
    private boolean resized;

    Screen(PrintWriter out, @Nullable Terminal terminal) {
        this.out = out;
        this.terminal = terminal;
        measure();
    }

    /** Opens the process's terminal, if standard input and output are one. */
    public static Screen open(PrintWriter out) {
        if (System.console() == null) {
            return new Screen(out, null);
        }
        try {
            Terminal terminal = TerminalBuilder.builder()
                    .system(true)
                    .systemOutput(TerminalBuilder.SystemOutput.SysOut)
                    .provider(TerminalBuilder.PROP_PROVIDER_EXEC)
                    .nativeSignals(false)
                    .graphemeCluster(false)
                    .dumb(true)
                    .build();
            if (!terminal.getType().startsWith(Terminal.TYPE_DUMB)) {
                return new Screen(out, terminal);
            }
            terminal.close();
        } catch (IOException e) {
            // The output is still correct without a terminal.
        }
        return new Screen(out, null);
    }

    /** Reads the terminal's size again, which the user may change at any time. */
    public void measure() {
        if (terminal != null) {
            Size reported = terminal.getSize();
            Size current = reported.getColumns() > 0 && reported.getRows() > 0 ? reported : Size.of(80, 24);
            resized |= !current.equals(size);
            size = current;
        }
    }

    public int columns() {
        return size.getColumns();
    }

    /** Returns how many lines {@link #redraw} shows. The cursor needs the last row. */
    public int lines() {
        return terminal == null ? Integer.MAX_VALUE : size.getRows() - 1;
    }

    /** Replaces the current line of a terminal. An empty text clears it. */
    public void progress(String text) {
        if (terminal != null) {
            terminal.puts(Capability.carriage_return);
            terminal.writer().print(text.substring(0, Math.min(text.length(), columns() - 1)));
            terminal.puts(Capability.clr_eol);
            terminal.flush();
        }
    }

    /** Replaces the whole screen. The lines must be safe, see {@link TerminalText}. */
    public void redraw(List<String> lines) {
        if (terminal == null) {
            lines.forEach(out::println);
            out.println();
            out.flush();
            return;
        }
        if (display == null || resized) {
            display = new Display(terminal, true);
            display.resize(size);
            display.clear();
            resized = false;
        }
        List<AttributedString> visible = new ArrayList<>();
        lines.stream()
                .limit(lines())
                .forEach(line -> visible.add(new AttributedString(line).columnSubSequence(0, columns())));
        visible.add(AttributedString.EMPTY);
        display.update(visible, size.cursorPos(visible.size() - 1, 0));
    }

    @Override
    public void close() {
        try {
            if (terminal != null) {
                terminal.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
