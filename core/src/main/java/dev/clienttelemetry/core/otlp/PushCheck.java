/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.util.Arrays;

/**
 * Validates the structure of a payload in a single pass, on the request thread. Code that runs after this check can
 * trust every length, wire type and string.
 *
 * <p>It accepts everything that the official serializers write for any {@code MetricsData}, including unknown fields,
 * fields in any order, and packed or unpacked repeated scalars. The contents of unknown length-delimited fields are not
 * checked.
 *
 * <p>It rejects everything that the official {@code MetricsData.parseFrom} rejects. It also rejects the following
 * encodings, which no serializer writes and which backends interpret differently:
 *
 * <ul>
 *   <li>a singular field that occurs twice, or two members of a oneof;
 *   <li>a known field with the wrong wire type;
 *   <li>groups;
 *   <li>more than 32 levels of nested messages;
 *   <li>tags, lengths and varints that overflow, which some parsers truncate and others reject.
 * </ul>
 */
public final class PushCheck {
    /** The maximum nesting depth of messages, counting {@code MetricsData} as the first level. */
    private static final int MAX_DEPTH = 32;

    /** The position of a scope's name in the schema. */
    private static final int SCOPE_NAME = Schema.INSTRUMENTATION_SCOPE + 1;

    /** What to do with a scope's name that is not UTF-8. */
    private enum InvalidScopeName {
        REJECT,
        NOTE,
        OVERWRITE
    }

    private final byte[] bytes;
    private final InvalidScopeName onInvalidScopeName;
    private boolean hasInvalidScopeName;

    /**
     * The position of the previous resource. The Java
     * client repeats the same resource before each metric, and comparing bytes is several times faster than walking
     * them.
     */
    private int resourceStart;

    private int resourceSize;

    /** The position after the varint that {@link #longVarint} has read. */
    private int afterVarint;

    private PushCheck(byte[] bytes, InvalidScopeName onInvalidScopeName) {
        this.bytes = bytes;
        this.onInvalidScopeName = onInvalidScopeName;
    }

    /**
     * Checks that bytes are well-formed OTLP MetricsData. Thread-safe.
     *
     * @param payload the buffer that starts with the payload
     * @param length the payload's length in bytes
     * @throws MalformedPushException if the bytes are malformed
     */
    public static void check(byte[] payload, int length) throws MalformedPushException {
        new PushCheck(payload, InvalidScopeName.REJECT).metricsData(length);
    }

    /**
     * Checks a payload like {@link #check}, but replaces each invalid byte in the name of a scope with {@code ?}. librdkafka
     * names its scope after the client id, and cuts that name at 127 bytes, even inside a character. Only such a payload
     * is walked a second time.
     *
     * @param payload the caller's own copy. It is unchanged if it is rejected, so it can still be decompressed
     * @throws MalformedPushException if the bytes are malformed in any other way
     */
    public static void checkAndRepair(byte[] payload) throws MalformedPushException {
        PushCheck check = new PushCheck(payload, InvalidScopeName.NOTE);
        check.metricsData(payload.length);
        if (check.hasInvalidScopeName) {
            new PushCheck(payload, InvalidScopeName.OVERWRITE).metricsData(payload.length);
        }
    }

    // Each common message has its own method that expects the fields in the usual order, which is faster than using the
    // schema tables. Any remaining fields are passed to the general method.

    private void metricsData(int end) throws MalformedPushException {
        byte[] b = bytes;
        int at = 0;
        while (at < end && b[at] == Tag.RESOURCE_METRICS) {
            int start = content(at + 1, end);
            at = fieldEnd(at + 1, end);
            resourceMetrics(start, at);
        }
        message(Schema.METRICS_DATA, at, end, 1, 0);
    }

    private void resourceMetrics(int start, int end) throws MalformedPushException {
        byte[] b = bytes;
        int at = start;
        int seen = 0;
        if (at < end && b[at] == Tag.RESOURCE) {
            int size = resourceSize;
            if (size > 0
                    && size <= end - at
                    && Arrays.equals(b, at, at + size, b, resourceStart, resourceStart + size)) {
                at += size;
            } else {
                int resource = content(at + 1, end);
                at = fieldEnd(at + 1, end);
                message(Schema.RESOURCE, resource, at, 3, 0);
                resourceStart = start;
                resourceSize = at - start;
            }
            seen = 1 << 1;
        }
        while (at < end && b[at] == Tag.SCOPE_METRICS) {
            int scopeMetrics = content(at + 1, end);
            at = fieldEnd(at + 1, end);
            scopeMetrics(scopeMetrics, at);
        }
        if (at < end) {
            message(Schema.RESOURCE_METRICS, at, end, 2, seen);
        }
    }

    private void scopeMetrics(int start, int end) throws MalformedPushException {
        byte[] b = bytes;
        int at = start;
        int seen = 0;
        if (at < end && b[at] == Tag.SCOPE) {
            int scope = content(at + 1, end);
            at = fieldEnd(at + 1, end);
            message(Schema.INSTRUMENTATION_SCOPE, scope, at, 4, 0);
            seen = 1 << 1;
        }
        while (at < end && b[at] == Tag.METRICS) {
            int metric = content(at + 1, end);
            at = fieldEnd(at + 1, end);
            metric(metric, at);
        }
        if (at < end) {
            message(Schema.SCOPE_METRICS, at, end, 3, seen);
        }
    }

    private void metric(int start, int end) throws MalformedPushException {
        byte[] b = bytes;
        int at = start;
        int seen = 0;
        if (at < end && b[at] == Tag.NAME) {
            at = fieldEnd(at + 1, end);
            seen = 1 << 1;
        }
        if (at < end && b[at] == Tag.DESCRIPTION) {
            at = fieldEnd(at + 1, end);
            seen |= 1 << 2;
        }
        if (at < end && b[at] == Tag.UNIT) {
            at = fieldEnd(at + 1, end);
            seen |= 1 << 3;
        }
        // Tags and lengths below 128 are valid ASCII too, so one check covers all three strings.
        if (!Wire.isAscii(b, start, at)) {
            message(Schema.METRIC, start, at, 4, 0);
        }
        if (end - at >= 22
                && b[at] == Tag.GAUGE
                && b[at + 1] == end - at - 2
                && b[at + 2] == Tag.DATA_POINTS
                && b[at + 3] == end - at - 4) {
            // This is a gauge that ends with its only point, like most metrics of Kafka's clients.
            numberDataPoint(at + 4, end);
            return;
        }
        if (at < end && (b[at] == Tag.GAUGE || b[at] == Tag.SUM)) {
            int type = b[at] == Tag.GAUGE ? Schema.GAUGE : Schema.SUM;
            int data = content(at + 1, end);
            seen |= 1 << (b[at] >>> 3);
            at = fieldEnd(at + 1, end);
            numbers(type, data, at);
        }
        if (at < end) {
            message(Schema.METRIC, at, end, 4, seen);
        }
    }

    private void numbers(int type, int start, int end) throws MalformedPushException {
        byte[] b = bytes;
        int at = start;
        while (at < end && b[at] == Tag.DATA_POINTS) {
            int point = content(at + 1, end);
            at = fieldEnd(at + 1, end);
            numberDataPoint(point, at);
        }
        // Every sum from Kafka's clients ends with these two fields, which mark it as delta and monotonic.
        if (type == Schema.SUM
                && end - at == 4
                && b[at] == Tag.TEMPORALITY
                && b[at + 1] >= 0
                && b[at + 2] == Tag.MONOTONIC
                && b[at + 3] >= 0) {
            return;
        }
        if (at < end) {
            message(type, at, end, 5, 0);
        }
    }

    private void numberDataPoint(int start, int end) throws MalformedPushException {
        byte[] b = bytes;
        int at = start;
        int seen = 0;
        // Java clients omit the start time of gauges.
        if (end - at >= 9 && b[at] == Tag.START_TIME) {
            at += 9;
            seen = 1 << 2;
        }
        if (end - at >= 18 && b[at] == Tag.TIME && (b[at + 9] == Tag.DOUBLE_VALUE || b[at + 9] == Tag.INT_VALUE)) {
            seen |= 1 << 3 | 1 << (b[at + 9] >>> 3);
            at += 18;
        }
        while (at < end && b[at] == Tag.POINT_ATTRIBUTES) {
            int attribute = content(at + 1, end);
            at = fieldEnd(at + 1, end);
            attribute(attribute, at);
        }
        if (at < end) {
            message(Schema.NUMBER_DATA_POINT, at, end, 6, seen);
        }
    }

    private void attribute(int start, int end) throws MalformedPushException {
        byte[] b = bytes;
        if (start < end && b[start] == Tag.KEY) {
            int keyEnd = fieldEnd(start + 1, end);
            if (keyEnd < end && b[keyEnd] == Tag.VALUE) {
                int value = content(keyEnd + 1, end);
                if (fieldEnd(keyEnd + 1, end) == end
                        && value < end
                        && ((b[value] == Tag.STRING_VALUE && fieldEnd(value + 1, end) == end)
                                || (b[value] == Tag.INT_ATTRIBUTE_VALUE && value + 2 == end))
                        && Wire.isAscii(b, start, end)) {
                    return;
                }
            }
        }
        message(Schema.KEY_VALUE, start, end, 7, 0);
    }

    /** Returns where the content of a length-delimited field begins, given the position of its length. */
    private int content(int lengthAt, int end) throws MalformedPushException {
        byte[] b = bytes;
        if (lengthAt < end && b[lengthAt] >= 0) {
            return lengthAt + 1;
        }
        if (lengthAt + 1 < end && b[lengthAt + 1] >= 0) {
            return lengthAt + 2;
        }
        longLength(lengthAt, end);
        return afterVarint;
    }

    /** Returns where a length-delimited field ends, given the position of its length. */
    private int fieldEnd(int lengthAt, int end) throws MalformedPushException {
        byte[] b = bytes;
        if (lengthAt < end && b[lengthAt] >= 0) {
            return skip(b[lengthAt], lengthAt + 1, end);
        }
        if (lengthAt + 1 < end && b[lengthAt + 1] >= 0) {
            return skip(b[lengthAt + 1] << 7 | (b[lengthAt] & 0x7f), lengthAt + 2, end);
        }
        int length = longLength(lengthAt, end);
        return skip(length, afterVarint, end);
    }

    private void utf8(int field, int start, int end) throws MalformedPushException {
        int valid = Wire.validUtf8(bytes, start, end);
        if (valid < end) {
            invalidUtf8(field, valid, end);
        }
    }

    private void invalidUtf8(int field, int at, int end) throws MalformedPushException {
        if (field != SCOPE_NAME || onInvalidScopeName == InvalidScopeName.REJECT) {
            throw rejection(RejectionReason.INVALID_UTF8, at, "a string that is not UTF-8");
        }
        hasInvalidScopeName = true;
        if (onInvalidScopeName == InvalidScopeName.OVERWRITE) {
            Wire.overwriteInvalidUtf8(bytes, at, end);
        }
    }

    /**
     * Checks the fields of any message.
     *
     * @param depth the nesting depth of this message
     * @param seenBefore a bit set of the field numbers already seen in this message
     */
    private void message(int type, int start, int end, int depth, int seenBefore) throws MalformedPushException {
        byte[] b = bytes;
        int at = start;
        int seen = seenBefore;
        while (at < end) {
            int tagAt = at;
            int tag = b[at++];
            if (tag < 0) {
                tag = longTag(tagAt, end);
                at = afterVarint;
            }
            int number = tag >>> 3;
            int field = type + (number & 15);
            if (number > 15 || Schema.wire(field) != (tag & 7)) {
                at = unknownOrUnpacked(type, tag, tagAt, at, end);
                continue;
            }
            if ((seen & Schema.excludes(field)) != 0) {
                throw duplicate(seen, number, tagAt);
            }
            seen |= 1 << number;
            int kind = Schema.kind(field);
            if (kind == Schema.FIXED64) {
                at = skip(8, at, end);
            } else if (kind <= Schema.BOOL) {
                at = skipVarint(at, end);
            } else {
                int content = content(at, end);
                at = fieldEnd(at, end);
                contents(field, kind, content, at, depth);
            }
        }
    }

    private void contents(int field, int kind, int start, int end, int depth) throws MalformedPushException {
        if (kind == Schema.MESSAGE) {
            if (depth == MAX_DEPTH) {
                throw rejection(
                        RejectionReason.TOO_DEEP, start, "more than " + MAX_DEPTH + " levels of nested messages");
            }
            message(Schema.child(field), start, end, depth + 1, 0);
        } else if (kind == Schema.STRING) {
            utf8(field, start, end);
        } else if (kind == Schema.REPEATED_FIXED64) {
            if ((end - start & 7) != 0) {
                throw truncated(end);
            }
        } else if (kind == Schema.REPEATED_VARINT) {
            int at = start;
            while (at < end) {
                at = skipVarint(at, end);
            }
        }
    }

    /** Checks a field that is unknown or is an element of an unpacked repeated scalar, and rejects anything else. */
    private int unknownOrUnpacked(int type, int tag, int tagAt, int at, int end) throws MalformedPushException {
        int number = tag >>> 3;
        int wire = tag & 7;
        if (number == 0) {
            throw rejection(RejectionReason.INVALID_TAG, tagAt, "field number 0");
        }
        if (wire > Schema.WIRE_FIXED32) {
            throw rejection(RejectionReason.INVALID_TAG, tagAt, "wire type " + wire + ", which does not exist");
        }
        if (wire == Schema.WIRE_GROUP_START || wire == Schema.WIRE_GROUP_END) {
            throw rejection(RejectionReason.GROUP, tagAt, "a group, which no OTLP message has");
        }
        int kind = number < 16 ? Schema.kind(type + number) : Schema.UNKNOWN;
        boolean unpacked = (kind == Schema.REPEATED_FIXED64 && wire == Schema.WIRE_FIXED64)
                || (kind == Schema.REPEATED_VARINT && wire == Schema.WIRE_VARINT);
        if (kind != Schema.UNKNOWN && !unpacked) {
            throw rejection(
                    RejectionReason.WRONG_WIRE_TYPE,
                    tagAt,
                    "field " + number + " with wire type " + wire + " instead of " + Schema.wire(type + number));
        }
        return switch (wire) {
            case Schema.WIRE_VARINT -> skipVarint(at, end);
            case Schema.WIRE_FIXED64 -> skip(8, at, end);
            case Schema.WIRE_FIXED32 -> skip(4, at, end);
            default -> {
                int length = longLength(at, end);
                yield skip(length, afterVarint, end);
            }
        };
    }

    private static int skip(int length, int at, int end) throws MalformedPushException {
        if (length > end - at) {
            throw truncated(at);
        }
        return at + length;
    }

    private int skipVarint(int at, int end) throws MalformedPushException {
        if (at < end && bytes[at] >= 0) {
            return at + 1;
        }
        longVarint(at, end);
        return afterVarint;
    }

    private int longTag(int at, int end) throws MalformedPushException {
        long tag = longVarint(at, end);
        if (tag >>> 32 != 0) {
            throw rejection(RejectionReason.INVALID_TAG, at, "a field number above 536870911");
        }
        return (int) tag;
    }

    private int longLength(int at, int end) throws MalformedPushException {
        long length = longVarint(at, end);
        if (length >>> 31 != 0) {
            throw truncated(at);
        }
        return (int) length;
    }

    /** Reads a varint of 1 to 10 bytes and leaves the position after it in {@link #afterVarint}. */
    private long longVarint(int start, int end) throws MalformedPushException {
        long value = 0;
        int at = start;
        for (int shift = 0; shift < 64; shift += 7) {
            if (at >= end) {
                throw truncated(start);
            }
            byte b = bytes[at++];
            value |= (long) (b & 0x7f) << shift;
            if (b >= 0) {
                if (shift == 63 && b > 1) {
                    break;
                }
                afterVarint = at;
                return value;
            }
        }
        throw rejection(RejectionReason.INVALID_VARINT, start, "a varint of more than 64 bits");
    }

    private static MalformedPushException duplicate(int seen, int number, int at) {
        return (seen >>> number & 1) != 0
                ? rejection(RejectionReason.REPEATED_SINGULAR, at, "field " + number + " a second time in its message")
                : rejection(
                        RejectionReason.ONEOF_CONFLICT, at, "field " + number + " after another member of its oneof");
    }

    private static MalformedPushException truncated(int at) {
        return rejection(RejectionReason.TRUNCATED, at, "a field that is longer than the rest of its message");
    }

    /** Creates the exception. Its text contains only field numbers and positions, and no client-supplied text. */
    private static MalformedPushException rejection(RejectionReason reason, int at, String found) {
        return new MalformedPushException(reason, "Malformed OTLP at byte " + at + ": " + found);
    }
}
