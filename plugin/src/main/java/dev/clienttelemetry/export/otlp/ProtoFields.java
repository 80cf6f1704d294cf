/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the small protobuf messages in a backend's responses, field by field. A malformed field simply ends the
 * message, because the status of a response is still valid if its body is malformed.
 */
final class ProtoFields {
    private final byte[] bytes;
    private int position;
    private int field;
    private long number;
    private byte @Nullable [] content;
    private boolean broken;

    ProtoFields(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Advances to the next field, and returns false at the end. */
    boolean next() {
        number = 0;
        content = null;
        if (broken || position >= bytes.length) {
            return false;
        }
        broken = !read();
        return !broken;
    }

    private boolean read() {
        long tag = varint();
        field = (int) (tag >>> 3);
        switch ((int) (tag & 7)) {
            case 0 -> number = varint();
            case 1 -> position += 8;
            case 2 -> {
                long length = varint();
                if (position < 0 || length < 0 || length > bytes.length - position) {
                    return false;
                }
                content = Arrays.copyOfRange(bytes, position, position + (int) length);
                position += (int) length;
            }
            case 5 -> position += 4;
            default -> {
                return false;
            }
        }
        return position >= 0 && position <= bytes.length && field > 0;
    }

    /** Returns whether the last field ended with the last byte. Call it after {@link #next} returned false. */
    boolean isWellFormed() {
        return position == bytes.length && !broken;
    }

    int field() {
        return field;
    }

    /** Returns the value of a varint field, else 0. */
    long number() {
        return number;
    }

    /** Returns whether the field is length-delimited. */
    boolean hasContent() {
        return content != null;
    }

    /** Returns the value of a length-delimited field, else an empty array. */
    byte[] content() {
        return content == null ? new byte[0] : content;
    }

    String text() {
        return new String(content(), StandardCharsets.UTF_8);
    }

    /**
     * Reads a varint. If it is incomplete, returns -1 and moves the position past the end, so that the caller stops.
     */
    private long varint() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            if (position >= bytes.length) {
                break;
            }
            byte b = bytes[position++];
            value |= (long) (b & 0x7F) << shift;
            if (b >= 0) {
                return value;
            }
        }
        position = bytes.length + 1;
        return -1;
    }
}
