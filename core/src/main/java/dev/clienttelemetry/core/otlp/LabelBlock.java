/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import dev.clienttelemetry.core.name.Truncation;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The encoded attributes that the host adds to each resource of a client's pushes. Immutable. */
public final class LabelBlock {
    private static final long HASH_DOMAIN = 1;

    final byte[] bytes;
    final long hashHigh;
    final long hashLow;

    /** Encodes attributes in the order of the map. Long values are {@linkplain Truncation truncated}. */
    public LabelBlock(Map<String, String> attributes) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(512);
        attributes.forEach((key, value) -> attribute(out, key, value));
        bytes = out.toByteArray();
        KeyedHash hash = new KeyedHash();
        hash.hash(HASH_DOMAIN, bytes, 0, bytes.length);
        hashHigh = hash.high;
        hashLow = hash.low;
    }

    /** Returns the encoded size in bytes. */
    public int size() {
        return bytes.length;
    }

    private static void attribute(ByteArrayOutputStream out, String key, String value) {
        ByteArrayOutputStream any = new ByteArrayOutputStream();
        FieldWriter.bytes(any, Tag.STRING_VALUE, Truncation.of(value).getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream keyValue = new ByteArrayOutputStream();
        FieldWriter.bytes(keyValue, Tag.KEY, key.getBytes(StandardCharsets.UTF_8));
        FieldWriter.bytes(keyValue, Tag.VALUE, any.toByteArray());
        FieldWriter.bytes(out, Tag.RESOURCE_ATTRIBUTES, keyValue.toByteArray());
    }
}
