/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.security.SecureRandom;

/**
 * Computes SipHash-1-3 with a 128-bit result, using a random key for this process. Resources, metrics and series are
 * identified by such hashes instead of by their content, so an identity takes 16 bytes however long a client's names
 * are. The key is secret, so a client cannot choose names that collide. The hash tables of Rust, Ruby and Python use
 * the same variant, with one round per word and three at the end, against the same attack.
 *
 * <p>A message is a sequence of words and byte ranges. A range is padded with zeros to whole words, and its length goes
 * into the top byte of the last word, whereas standard SipHash pads only the whole message. The first of two
 * ranges must consist of whole protobuf fields. Its padding then marks the boundary, because it starts with a zero or
 * with wire type 7, and neither is a valid tag.
 *
 * <p>Not thread-safe, because the result is left in {@link #high} and {@link #low}.
 */
final class KeyedHash {
    private static final long KEY_0 = new SecureRandom().nextLong();
    private static final long KEY_1 = new SecureRandom().nextLong();

    /** The last result. */
    long high;

    long low;

    /** Hashes a word and a range with the key of this process. */
    void hash(long word, byte[] bytes, int start, int end) {
        hash(KEY_0, KEY_1, word, 0, bytes, start, end, 0, 0);
    }

    /**
     * Hashes words and ranges with an earlier result as the key. This chains identities from labels to resource to
     * scope to metric to point. The second range may be empty.
     */
    void hash(long k0, long k1, long word1, long word2, byte[] bytes, int start1, int end1, int start2, int end2) {
        long v0 = k0 ^ 0x736f6d6570736575L;
        long v1 = k1 ^ 0x646f72616e646f6dL ^ 0xee;
        long v2 = k0 ^ 0x6c7967656e657261L;
        long v3 = k1 ^ 0x7465646279746573L;
        long m = word1;
        int start = start1;
        int end = end1;
        int at = start1;
        int rangesLeft = 3;
        while (true) {
            v3 ^= m;
            v0 += v1;
            v2 += v3;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 = Long.rotateLeft(v0, 32);
            v2 += v1;
            v0 += v3;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v2 = Long.rotateLeft(v2, 32);
            v0 ^= m;
            if (rangesLeft == 3) {
                m = word2;
                rangesLeft = 2;
            } else if (end - at >= 8) {
                m = Wire.fixed64(bytes, at);
                at += 8;
            } else if (rangesLeft == 2) {
                m = (long) (end - start) << 56 | Wire.tail(bytes, at, end);
                start = start2;
                at = start2;
                end = end2;
                rangesLeft = start2 == end2 ? 0 : 1;
            } else if (rangesLeft == 1) {
                m = (long) (end - start) << 56 | Wire.tail(bytes, at, end);
                at = end;
                rangesLeft = 0;
            } else {
                break;
            }
        }
        v2 ^= 0xee;
        for (int i = 0; i < 6; i++) {
            v0 += v1;
            v2 += v3;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 = Long.rotateLeft(v0, 32);
            v2 += v1;
            v0 += v3;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v2 = Long.rotateLeft(v2, 32);
            if (i == 2) {
                low = v0 ^ v1 ^ v2 ^ v3;
                v1 ^= 0xdd;
            }
        }
        high = v0 ^ v1 ^ v2 ^ v3;
    }

    /** Returns a fast, keyed 64-bit hash of a word and a range, for hash tables. It is not cryptographic. */
    static long quick(long word, byte[] bytes, int start, int end) {
        long hash = fold(word ^ KEY_0, (end - start) ^ KEY_1);
        if (end - start >= 32 && end - start <= 80) {
            // Most metric names have a length in this range, which overlapping blocks cover without a loop.
            hash = block(block(hash, bytes, start), bytes, start + 16);
            hash = block(hash, bytes, ((start + end) >>> 1) - 8);
            return block(block(hash, bytes, end - 32), bytes, end - 16);
        }
        int at = start;
        for (; end - at >= 8; at += 8) {
            hash = fold(Wire.fixed64(bytes, at) ^ hash, KEY_0);
        }
        return fold(Wire.tail(bytes, at, end) ^ hash, KEY_1);
    }

    private static long block(long hash, byte[] bytes, int at) {
        return fold(Wire.fixed64(bytes, at) ^ KEY_0, Wire.fixed64(bytes, at + 8) ^ hash);
    }

    private static long fold(long a, long b) {
        return Math.multiplyHigh(a, b) ^ (a * b);
    }
}
