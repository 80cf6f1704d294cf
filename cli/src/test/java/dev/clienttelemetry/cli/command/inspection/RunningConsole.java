/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.cli.command.RootCommand;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** Runs {@code client-metrics console} on a free port, in a thread of this JVM. */
public final class RunningConsole implements AutoCloseable {
    private static final String ADDRESS_PREFIX = "Console: ";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final Thread thread;

    /** Starts a console with the given options. */
    public RunningConsole(String... options) {
        String[] arguments = Stream.concat(Stream.of("console", "--port", "0"), Stream.of(options))
                .toArray(String[]::new);
        thread = new Thread(() -> RootCommand.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments));
        thread.start();
    }

    /** Waits until the console has replayed the topic and evaluated its first sample. */
    public void awaitReadiness() {
        await().atMost(BrokerWithPlugin.ARRIVAL)
                .failFast(() -> !thread.isAlive())
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> out.toString().endsWith("\n") && !get("readyz").isEmpty());
    }

    /** Returns the body of a page, and throws an {@link UncheckedIOException} if its status is an error. */
    public String get(String path) {
        URI address = URI.create(out.toString().strip().substring(ADDRESS_PREFIX.length()));
        try (InputStream in = address.resolve(path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns what the console has logged. */
    public String log() {
        return err.toString();
    }

    @Override
    public void close() {
        thread.interrupt();
        await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> !thread.isAlive());
    }
}
