/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares {@link KeyedHash} with a plain SipHash-1-3, and that reference with OpenSSL. */
class KeyedHashTest {
    private static final int MAX_LENGTH = 300;

    /**
     * The key and the messages are the bytes 0, 1, 2 and so on. The expected values are from
     * {@code openssl mac -macopt hexkey:KEY -macopt c-rounds:1 -macopt d-rounds:3 SIPHASH}.
     */
    @ParameterizedTest
    @CsvSource({
        "0, e77ebcb22788a5befd62db6add303001",
        "1, fc6f370460d3eda85e0573cc2b2ff063",
        "7, 1084b923f2aae0c3a62f2ec80848ab77",
        "8, aa12fee1d5e3dab4724f16ab35f9c799",
        "15, c17e5505b2bd526c2921cdec1e7e0109",
        "63, 4c5800e34efe426f079f6b0aa75260ad",
        "200, 59301d38dad5fb4a7d555582d6b70ee6",
        "256, f56c8b243a0c025a6a687aa2b99c707a"
    })
    void theReferenceAgreesWithOpenSsl(int length, String expected) {
        byte[] message = new byte[length];
        for (int i = 0; i < length; i++) {
            message[i] = (byte) i;
        }

        assertThat(sipHash(0x0706050403020100L, 0x0f0e0d0c0b0a0908L, padded(message, 0, length)))
                .isEqualTo(expected);
    }

    @Test
    void agreesWithTheReferenceForRangesOfEveryLength() {
        Random random = new Random(1);
        KeyedHash hash = new KeyedHash();
        for (int first = 0; first <= MAX_LENGTH; first++) {
            for (int second = 0; second <= 2 * Long.BYTES + 1; second++) {
                int start1 = random.nextInt(Long.BYTES);
                int start2 = start1 + first + random.nextInt(Long.BYTES);
                byte[] bytes = new byte[start2 + second + random.nextInt(Long.BYTES)];
                random.nextBytes(bytes);
                long[] key = random.longs(2).toArray();
                long[] words = random.longs(2).toArray();
                LongStream message = LongStream.concat(LongStream.of(words), padded(bytes, start1, first));
                if (second > 0) {
                    message = LongStream.concat(message, padded(bytes, start2, second));
                }

                hash.hash(key[0], key[1], words[0], words[1], bytes, start1, start1 + first, start2, start2 + second);

                assertThat(hex(hash.low) + hex(hash.high))
                        .as("ranges of %d and %d bytes", first, second)
                        .isEqualTo(sipHash(key[0], key[1], message));
            }
        }
    }

    private static LongStream padded(byte[] bytes, int start, int length) {
        int words = length / Long.BYTES + 1;
        ByteBuffer buffer = ByteBuffer.allocate(words * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        buffer.put(0, bytes, start, length).put(buffer.limit() - 1, (byte) length);
        long[] result = new long[words];
        buffer.asLongBuffer().get(result);
        return LongStream.of(result);
    }

    private static String sipHash(long k0, long k1, LongStream message) {
        long[] v = {
            k0 ^ 0x736f6d6570736575L, k1 ^ 0x646f72616e646f6dL, k0 ^ 0x6c7967656e657261L, k1 ^ 0x7465646279746573L
        };
        v[1] ^= 0xee;
        message.forEachOrdered(word -> {
            v[3] ^= word;
            round(v);
            v[0] ^= word;
        });
        v[2] ^= 0xee;
        String firstHalf = finish(v);
        v[1] ^= 0xdd;
        return firstHalf + finish(v);
    }

    private static String finish(long[] v) {
        round(v);
        round(v);
        round(v);
        return hex(v[0] ^ v[1] ^ v[2] ^ v[3]);
    }

    private static void round(long[] v) {
        addRotateXor(v, 0, 1, 13);
        v[0] = Long.rotateLeft(v[0], 32);
        addRotateXor(v, 2, 3, 16);
        addRotateXor(v, 0, 3, 21);
        addRotateXor(v, 2, 1, 17);
        v[2] = Long.rotateLeft(v[2], 32);
    }

    private static void addRotateXor(long[] v, int sum, int rotated, int bits) {
        v[sum] += v[rotated];
        v[rotated] = Long.rotateLeft(v[rotated], bits) ^ v[sum];
    }

    private static String hex(long littleEndian) {
        return HexFormat.of().toHexDigits(Long.reverseBytes(littleEndian));
    }
}
