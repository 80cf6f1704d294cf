/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.io.ByteArrayOutputStream;

/** Appends single fields to a message. It is meant for code outside the hot path, which uses {@link PushWriter}. */
final class FieldWriter {
    private FieldWriter() {}

    /** Appends a length-delimited field: a string, bytes or a message. */
    static void bytes(ByteArrayOutputStream out, byte tag, byte[] content) {
        out.write(tag);
        byte[] length = new byte[5];
        out.write(length, 0, Wire.putVarint(length, 0, content.length));
        out.write(content, 0, content.length);
    }

    /** Appends a field of eight bytes: a time, an integer or a double's bits. */
    static void fixed64(ByteArrayOutputStream out, byte tag, long value) {
        byte[] encoded = new byte[Long.BYTES];
        Wire.putFixed64(encoded, 0, value);
        out.write(tag);
        out.write(encoded, 0, encoded.length);
    }
}
