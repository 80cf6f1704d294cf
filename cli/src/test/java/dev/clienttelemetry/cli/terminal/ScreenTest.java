/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScreenTest {
    private final StringWriter out = new StringWriter();

    @Test
    void isRedrawnInPlaceOnATerminal() {
        Screen screen = new Screen(new PrintWriter(out), true, false);
        screen.show(List.of("a", "bb"));
        assertThat(out.toString())
                .as("without automatic wrap, from an empty screen, each line and the rest erased")
                .isEqualTo("\033[?7l\033[2J\033[Ha\033[K\nbb\033[K\n\033[J\033[?7h");
        out.getBuffer().setLength(0);
        screen.show(List.of("c"));
        assertThat(out.toString()).isEqualTo("\033[?7l\033[Hc\033[K\n\033[J\033[?7h");
    }

    @Test
    void hasNotMoreLinesThanTheTerminal() {
        Screen screen = new Screen(new PrintWriter(out), true, false);
        screen.show(List.of("line ".repeat(2_000).split(" ")));
        assertThat(out.toString().lines().count()).isEqualTo(screen.lines() + 1);
    }

    @Test
    void isAppendedElsewhere() {
        Screen screen = new Screen(new PrintWriter(out), false, false);
        screen.show(List.of("a", "bb"));
        screen.show(List.of("c"));
        assertThat(out.toString()).isEqualTo("a\nbb\n\nc\n");
    }
}
