/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Holds an HTTP response. Its body is streamed, so that a slow reader holds no copy of it. */
record Reply(int status, String contentType, Body body) {
    interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    static Reply text(int status, String text) {
        return of(status, "text/plain", text + "\n");
    }

    static Reply of(int status, String mediaType, String text) {
        return new Reply(
                status, mediaType + "; charset=utf-8", out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }
}
