/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;

class ScreenTest {
    private final StringWriter out = new StringWriter();

    @Test
    void appendsTablesAndShowsNoProgressWithoutATerminal() {
        try (Screen screen = new Screen(new PrintWriter(out), null)) {
            screen.progress("Reading");
            screen.redraw(List.of("one"));
            screen.redraw(List.of("two"));
        }

        assertThat(out.toString().lines()).containsExactly("one", "", "two", "");
    }

    @Test
    void redrawsOnlyChangesAndStaysWithinTheTerminal() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Terminal terminal =
                new DumbTerminal("test", "xterm", InputStream.nullInputStream(), bytes, StandardCharsets.UTF_8);
        terminal.setSize(Size.of(10, 3));

        try (Screen screen = new Screen(new PrintWriter(out), terminal)) {
            screen.progress("Reading");
            screen.redraw(List.of("unchanged-beyond", "one", "below"));
            screen.redraw(List.of("unchanged-beyond", "six", "below"));
        }

        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .containsOnlyOnce("unchanged-")
                .contains("Reading", "six")
                .doesNotContain("beyond", "below");
    }
}
