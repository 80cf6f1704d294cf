/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Reads and writes the primitives of the protobuf wire format: little-endian words, varints, UTF-8. */
final class Wire {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

    private Wire() {}

    static long fixed64(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at);
    }

    static void putFixed64(byte[] bytes, int at, long value) {
        LONG.set(bytes, at, value);
    }

    /** Returns the up to seven bytes of a range as the low bytes of a word. */
    static long tail(byte[] bytes, int start, int end) {
        int length = end - start;
        if (length == 0) {
            return 0;
        }
        if (end >= 8) {
            return fixed64(bytes, end - 8) >>> (64 - 8 * length);
        }
        long word = 0;
        for (int i = end - 1; i >= start; i--) {
            word = word << 8 | (bytes[i] & 0xff);
        }
        return word;
    }

    /** Returns how many bytes the shortest varint of a length or a tag takes. */
    static int varintSize(int value) {
        // 1 to 5 bytes of seven bits each; equal to (bits + 6) / 7 without the division.
        return (352 - (Integer.numberOfLeadingZeros(value) * 9)) >>> 6;
    }

    /** Writes the shortest varint and returns the position after it. */
    static int putVarint(byte[] bytes, int at, long value) {
        int position = at;
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes[position++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[position++] = (byte) rest;
        return position;
    }

    /** Returns the value of a varint that the check has accepted. */
    static long varint(byte[] bytes, int at) {
        long value = 0;
        int position = at;
        for (int shift = 0; ; shift += 7) {
            byte b = bytes[position++];
            value |= (long) (b & 0x7f) << shift;
            if (b >= 0) {
                return value;
            }
        }
    }

    /** Returns the position after a varint that the check has accepted. */
    static int afterVarint(byte[] bytes, int at) {
        int position = at;
        while (bytes[position] < 0) {
            position++;
        }
        return position + 1;
    }

    /** Returns the position after a field's value in checked bytes. It handles every wire type except groups. */
    static int afterValue(byte[] bytes, int at, int wireType) {
        return switch (wireType) {
            case Schema.WIRE_VARINT -> afterVarint(bytes, at);
            case Schema.WIRE_FIXED64 -> at + 8;
            case Schema.WIRE_FIXED32 -> at + 4;
            default -> afterVarint(bytes, at) + (int) varint(bytes, at);
        };
    }

    /** Returns where the content of a checked length-delimited field begins, given the position of its length. */
    static int content(byte[] bytes, int lengthAt) {
        return bytes[lengthAt] >= 0 ? lengthAt + 1 : afterVarint(bytes, lengthAt);
    }

    /** Returns where a checked length-delimited field ends, given the position of its length. */
    static int fieldEnd(byte[] bytes, int lengthAt) {
        int length = bytes[lengthAt];
        return length >= 0 ? lengthAt + 1 + length : afterValue(bytes, lengthAt, Schema.WIRE_LENGTH);
    }

    /** Returns whether all bytes of a range are below 128. */
    static boolean isAscii(byte[] bytes, int start, int end) {
        // The last words may overlap earlier ones, which is cheaper than checking the remainder byte by byte.
        if (end - start >= 16) {
            long high = fixed64(bytes, end - 16) | fixed64(bytes, end - 8);
            // The compiler removes the bounds checks of a loop in this form.
            int last = end - 16;
            for (int at = start; at < last; at += 16) {
                high |= fixed64(bytes, at) | fixed64(bytes, at + 8);
            }
            return (high & HIGH_BITS) == 0;
        }
        if (end - start >= 8) {
            return ((fixed64(bytes, start) | fixed64(bytes, end - 8)) & HIGH_BITS) == 0;
        }
        return (tail(bytes, start, end) & HIGH_BITS) == 0;
    }

    /**
     * Returns the position of the first invalid UTF-8 sequence in a range, or the range's end. Validity follows table
     * 3-7 of the Unicode standard, which allows no surrogates, no overlong forms and no code point above U+10FFFF.
     */
    static int validUtf8(byte[] bytes, int start, int end) {
        int at = isAscii(bytes, start, end) ? end : start;
        while (true) {
            while (at + 8 <= end && (fixed64(bytes, at) & HIGH_BITS) == 0) {
                at += 8;
            }
            while (at < end && bytes[at] >= 0) {
                at++;
            }
            if (at == end) {
                return end;
            }
            int length = sequenceLength(bytes, at, end);
            if (length == 0) {
                return at;
            }
            at += length;
        }
    }

    /** Replaces each byte of a range that is not part of a valid UTF-8 sequence with a question mark. */
    static void overwriteInvalidUtf8(byte[] bytes, int start, int end) {
        int at = start;
        while (at < end) {
            int length = bytes[at] >= 0 ? 1 : sequenceLength(bytes, at, end);
            if (length == 0) {
                bytes[at++] = '?';
            } else {
                at += length;
            }
        }
    }

    /** Returns the length of the well-formed multi-byte sequence at a position, or 0 if there is none. */
    private static int sequenceLength(byte[] bytes, int at, int end) {
        int lead = bytes[at] & 0xff;
        int available = end - at;
        if (lead < 0xc2 || lead > 0xf4) {
            return 0;
        }
        if (lead < 0xe0) {
            return available >= 2 && continues(bytes[at + 1]) ? 2 : 0;
        }
        if (lead < 0xf0) {
            if (available < 3 || !continues(bytes[at + 1]) || !continues(bytes[at + 2])) {
                return 0;
            }
            int second = bytes[at + 1] & 0xff;
            boolean overlong = lead == 0xe0 && second < 0xa0;
            boolean surrogate = lead == 0xed && second >= 0xa0;
            return overlong || surrogate ? 0 : 3;
        }
        if (available < 4 || !continues(bytes[at + 1]) || !continues(bytes[at + 2]) || !continues(bytes[at + 3])) {
            return 0;
        }
        int second = bytes[at + 1] & 0xff;
        boolean overlong = lead == 0xf0 && second < 0x90;
        boolean aboveUnicode = lead == 0xf4 && second >= 0x90;
        return overlong || aboveUnicode ? 0 : 4;
    }

    private static boolean continues(byte value) {
        return (value & 0xc0) == 0x80;
    }
}
