/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.otlp;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** The payloads recorded from real clients. */
public final class Payloads {
    private Payloads() {}

    /** Returns a payload by its name, for example {@code java-4.4.0-consumer-1}. */
    public static byte[] read(String name) {
        try (InputStream in = Payloads.class.getResourceAsStream("/payloads/" + name + ".otlp")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
