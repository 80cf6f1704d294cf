/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ScreenTest {
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    @Test
    void aLineReplacesTheProgressOnATerminal() {
        Screen screen = screen(true);

        screen.progress("1 downloaded");
        screen.say("one");
        screen.say("two");

        assertThat(text()).isEqualTo("\r\u001b[K1 downloaded\r\u001b[Kone\ntwo\n");
    }

    @Test
    void omitsProgressWithoutATerminal() {
        Screen screen = screen(false);

        screen.progress("1 downloaded");
        screen.say("one");

        assertThat(text()).isEqualTo("one\n");
    }

    private Screen screen(boolean terminal) {
        return new Screen(new PrintStream(written, true, StandardCharsets.UTF_8), terminal, 80);
    }

    private String text() {
        return written.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }
}
