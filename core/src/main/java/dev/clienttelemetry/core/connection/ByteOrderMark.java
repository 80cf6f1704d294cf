/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import java.util.Arrays;

/** Removes the UTF-8 byte order mark with which some editors start a file of settings or credentials. */
public final class ByteOrderMark {
    private static final byte[] MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private ByteOrderMark() {}

    /** Returns the content of a file without a leading mark, or the same array if it has none. */
    public static byte[] strip(byte[] content) {
        return Arrays.equals(MARK, Arrays.copyOf(content, MARK.length))
                ? Arrays.copyOfRange(content, MARK.length, content.length)
                : content;
    }
}
