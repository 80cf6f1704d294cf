/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Encodes synthetic pushes for a warm-up, in the forms that Java clients and librdkafka use. */
public final class SyntheticPush {
    private static final byte[] DELTA_AND_MONOTONIC = {Tag.TEMPORALITY, 1, Tag.MONOTONIC, 1};

    private SyntheticPush() {}

    /** Returns a push like a Java client's, with a double value and without a scope name. */
    public static byte[] ofJava() {
        return push("", Tag.DOUBLE_VALUE);
    }

    /** Returns a push like librdkafka's, with an integer value and a scope name. */
    public static byte[] ofLibrdkafka() {
        return push("producer", Tag.INT_VALUE);
    }

    private static byte[] push(String scopeName, byte valueTag) {
        ByteArrayOutputStream point = new ByteArrayOutputStream();
        FieldWriter.fixed64(point, Tag.TIME, 1);
        FieldWriter.fixed64(point, valueTag, 0);
        point.writeBytes(
                field(Tag.POINT_ATTRIBUTES, text(Tag.KEY, "node-id"), field(Tag.VALUE, text(Tag.STRING_VALUE, "1"))));
        byte[] metric = field(
                Tag.METRICS,
                text(Tag.NAME, "org.apache.kafka.warm.up"),
                field(Tag.SUM, field(Tag.DATA_POINTS, point.toByteArray()), DELTA_AND_MONOTONIC));
        byte[] scope = field(Tag.SCOPE, text(Tag.SCOPE_NAME, scopeName));
        return field(Tag.RESOURCE_METRICS, field(Tag.RESOURCE), field(Tag.SCOPE_METRICS, scope, metric));
    }

    private static byte[] text(byte tag, String text) {
        return field(tag, text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] field(byte tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream field = new ByteArrayOutputStream();
        FieldWriter.bytes(field, tag, content.toByteArray());
        return field.toByteArray();
    }
}
