/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import dev.clienttelemetry.core.name.Truncation;
import java.util.Arrays;

/**
 * Rewrites a push into the one encoding that {@link PushReader} reads: fields in the order of their numbers, the
 * shortest varints, and no default values. Equal messages then have equal bytes. Released clients write this encoding
 * already, so their pushes are not rewritten.
 *
 * <p>Fields that are not {@linkplain Schema#isRead read} are removed, and long strings are
 * {@linkplain Truncation truncated}. No field becomes longer: a negative int32 takes five bytes instead of ten, because
 * parsers read only the low 32 bits.
 */
final class CanonicalForm {
    private final byte[] out;
    private int size;
    /** A stack of the fields of the messages being rewritten. Each entry packs the field number and the position. */
    private long[] fields = new long[64];

    private int fieldCount;

    private CanonicalForm(int maxBytes) {
        out = new byte[maxBytes];
    }

    /** Rewrites a push that {@link PushCheck} accepted. */
    static byte[] of(byte[] push) {
        CanonicalForm form = new CanonicalForm(push.length);
        form.message(Schema.METRICS_DATA, push, 0, push.length);
        return Arrays.copyOf(form.out, form.size);
    }

    /** Returns the shortest varint that parsers read as the same value. */
    private static long normalized(int kind, long value) {
        return switch (kind) {
            case Schema.INT32 -> value & 0xffff_ffffL;
            case Schema.BOOL -> value == 0 ? 0 : 1;
            default -> value;
        };
    }

    private void message(int type, byte[] bytes, int start, int end) {
        int first = fieldCount;
        for (int at = start; at < end; ) {
            int afterTag = Wire.afterVarint(bytes, at);
            long tag = Wire.varint(bytes, at);
            if (fieldCount == fields.length) {
                fields = Arrays.copyOf(fields, fieldCount * 2);
            }
            if (Schema.isRead(type, (int) (tag >>> 3))) {
                fields[fieldCount++] = tag >>> 3 << 32 | at;
            }
            at = Wire.afterValue(bytes, afterTag, (int) tag & 7);
        }
        // Sort by field number. Fields with the same number keep their order, because their positions ascend.
        Arrays.sort(fields, first, fieldCount);
        for (int i = first; i < fieldCount; i++) {
            field(type, bytes, (int) fields[i]);
        }
        fieldCount = first;
    }

    private void field(int type, byte[] bytes, int at) {
        int afterTag = Wire.afterVarint(bytes, at);
        int tag = (int) Wire.varint(bytes, at);
        int number = tag >>> 3;
        int wire = tag & 7;
        int kind = Schema.kind(type + number);
        boolean implicit = Schema.implicit(type, number);
        int next = Wire.afterValue(bytes, afterTag, wire);
        if (wire == Schema.WIRE_VARINT) {
            long value = normalized(kind, Wire.varint(bytes, afterTag));
            if (value != 0 || !implicit) {
                varint(tag);
                varint(value);
            }
        } else if (wire == Schema.WIRE_LENGTH) {
            int content = Wire.afterVarint(bytes, afterTag);
            if (content == next && implicit) {
                return;
            }

            varint(tag);
            if (kind == Schema.MESSAGE) {
                nested(Schema.child(type + number), bytes, content, next);
            } else if ((kind == Schema.STRING || kind == Schema.BYTES) && next - content > Truncation.MAX_BYTES) {
                byte[] truncated = Truncation.truncate(bytes, content, next);
                varint(truncated.length);
                copy(truncated, 0, truncated.length);
            } else {
                varint(next - content);
                copy(bytes, content, next);
            }
        } else if (!implicit || wire != Schema.WIRE_FIXED64 || Wire.fixed64(bytes, afterTag) != 0) {
            varint(tag);
            copy(bytes, afterTag, next);
        }
    }

    /** Writes a nested message and then fills in its length prefix, which is known only afterwards. */
    private void nested(int type, byte[] bytes, int start, int end) {
        int lengthAt = size;
        int reserved = Wire.varintSize(end - start);
        size += reserved;
        message(type, bytes, start, end);
        int length = size - lengthAt - reserved;
        int lengthSize = Wire.varintSize(length);
        if (lengthSize != reserved) {
            System.arraycopy(out, lengthAt + reserved, out, lengthAt + lengthSize, length);
            size += lengthSize - reserved;
        }
        Wire.putVarint(out, lengthAt, length);
    }

    private void varint(long value) {
        size = Wire.putVarint(out, size, value);
    }

    private void copy(byte[] bytes, int start, int end) {
        System.arraycopy(bytes, start, out, size, end - start);
        size += end - start;
    }
}
