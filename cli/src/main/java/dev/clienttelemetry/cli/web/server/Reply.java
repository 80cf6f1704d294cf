/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.server;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Holds an HTTP response. Its body is streamed, so that a slow client holds no copy of it.
 *
 * @param compressible whether the body is sent with gzip to clients that accept it. This must be false for a body that
 *     repeats a part of the request, because its compressed size would reveal the rest (BREACH)
 */
public record Reply(int status, String contentType, boolean compressible, Body body) {
    public Reply(int status, String contentType, Body body) {
        this(status, contentType, false, body);
    }

    /** Writes the body of a response. */
    public interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    public static Reply text(int status, String text) {
        return of(status, "text/plain", text + "\n");
    }

    public static Reply of(int status, String mediaType, String text) {
        return new Reply(
                status, mediaType + "; charset=utf-8", out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }
}
