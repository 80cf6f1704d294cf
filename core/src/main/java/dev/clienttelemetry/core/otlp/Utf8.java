/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import dev.clienttelemetry.core.name.Spelling;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** A string of a {@link Push}, as a range of its bytes. Only {@link #toString} allocates. */
public final class Utf8 {
    private final Push push;
    int start;
    int end;

    Utf8(Push push) {
        this.push = push;
    }

    Utf8 set(int newStart, int newEnd) {
        start = newStart;
        end = newEnd;
        return this;
    }

    /** Points this object at the key of the {@code KeyValue} in a range. */
    Utf8 setToKey(int from, int to) {
        byte[] b = bytes();
        return from < to && b[from] == Tag.KEY
                ? set(Wire.content(b, from + 1), Wire.fieldEnd(b, from + 1))
                : set(from, from);
    }

    byte[] bytes() {
        return push.bytes;
    }

    /** Encodes strings for {@link #is} and {@link #startsWith}. */
    public static byte[][] encode(List<String> texts) {
        return texts.stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new);
    }

    /** Returns the length in bytes. */
    public int length() {
        return end - start;
    }

    /** Returns the byte at an index below {@link #length}. */
    public byte byteAt(int index) {
        return push.bytes[start + index];
    }

    /** Returns whether the string equals another one. */
    public boolean is(byte[] utf8) {
        return length() == utf8.length && startsWith(utf8);
    }

    /** Returns whether the string starts with another one. */
    public boolean startsWith(byte[] utf8) {
        return length() >= utf8.length && Arrays.equals(bytes(), start, start + utf8.length, utf8, 0, utf8.length);
    }

    /** Returns whether the string has an ASCII letter or digit, from which a backend can make a name. */
    public boolean hasLetterOrDigit() {
        for (int at = start; at < end; at++) {
            if (!Spelling.isSeparator(push.bytes[at])) {
                return true;
            }
        }
        return false;
    }

    /** Returns a hash of the seed and the string, using the secret key of this process. */
    public long hash(long seed) {
        return KeyedHash.quick(seed, bytes(), start, end);
    }

    @Override
    public String toString() {
        return new String(bytes(), start, length(), StandardCharsets.UTF_8);
    }
}
