/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyOutputStream;

class CodecTest {
    private static final int LIMIT = 1_000_000;

    @Test
    void acceptsExactlyTheLimitButNotOneByteMore() throws Exception {
        assertThat(Codec.GZIP.decompress(gzip(new byte[LIMIT]), LIMIT)).hasSize(LIMIT);
        byte[] bomb = gzip(new byte[LIMIT + 1]);
        assertThat(Codec.GZIP.decompress(bomb, LIMIT)).isNull();
    }

    @Test
    void manyEmptyGzipMembersDoNotKillTheThread() throws Exception {
        byte[] member = gzip(new byte[0]);
        ByteBuffer members = ByteBuffer.allocate(member.length * 50_000);
        while (members.hasRemaining()) {
            members.put(member);
        }
        assertThatThrownBy(() -> Codec.GZIP.decompress(members.array(), LIMIT)).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatFlushesEveryKilobyteIsRead(Codec compression) throws Exception {
        byte[] bytes = random(LIMIT);

        assertThat(compression.decompress(compress(compression, bytes, 1024), LIMIT))
                .isEqualTo(bytes);
    }

    @Test
    void theWindowOfAZstdFrameIsBounded() throws Exception {
        // Empty, RFC 8878, 3.1.1.1.2: a window of 2 to the power of 10 and the upper five bits.
        byte[] frame = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd, 0, 13 << 3, 1, 0, 0};
        assertThat(Codec.ZSTD.decompress(frame, LIMIT)).isEmpty();

        frame[5] = 14 << 3;
        assertThatThrownBy(() -> Codec.ZSTD.decompress(frame, LIMIT)).isInstanceOf(IOException.class);
    }

    @Test
    void theChunksOfASnappyStreamAreBoundedTogether() throws Exception {
        byte[] stream = compress(Codec.SNAPPY, new byte[LIMIT + 1], LIMIT + 1);

        assertThat(Codec.SNAPPY.decompress(stream, LIMIT)).isNull();
    }

    @Test
    void aRawSnappyBlockIsReadToo() throws Exception {
        byte[] bytes = random(5_000);

        assertThat(Codec.SNAPPY.decompress(Snappy.compress(bytes), LIMIT)).isEqualTo(bytes);
    }

    @Test
    void joinedSnappyStreamsAreReadToTheEnd() throws Exception {
        byte[] first = random(70_000);
        byte[] second = random(300);
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (byte[] part : new byte[][] {first, second}) {
            try (SnappyOutputStream out = new SnappyOutputStream(joined)) {
                out.write(part);
            }
        }

        byte[] read = Codec.SNAPPY.decompress(joined.toByteArray(), LIMIT);

        assertThat(Arrays.copyOf(read, first.length)).isEqualTo(first);
        assertThat(Arrays.copyOfRange(read, first.length, read.length)).isEqualTo(second);
    }

    @Test
    void aSnappyChunkThatClaimsTwoGigabytesAllocatesNothing() {
        // The length of a block is its first varint: 0x7fffffff.
        byte[] block = {(byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 7, 0};
        byte[] stream = ByteBuffer.allocate(26)
                .put(new byte[] {(byte) 0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0, 0, 0, 0, 1, 0, 0, 0, 1})
                .putInt(block.length)
                .put(block)
                .array();

        assertThatThrownBy(() -> Codec.SNAPPY.decompress(block, LIMIT)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> Codec.SNAPPY.decompress(stream, LIMIT)).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @EnumSource
    void malformedInputThrowsOnlyIoException(Codec compression) {
        Random random = new Random(7);
        byte[][] heads = {
            {},
            {0x1f, (byte) 0x8b, 8, 0},
            {(byte) 0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0, 0, 0, 0, 1, 0, 0, 0, 1},
            {4, 0x22, 0x4d, 0x18},
            {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd}
        };
        int refused = 0;
        for (int i = 0; i < 2_000; i++) {
            byte[] head = heads[i % heads.length];
            byte[] bytes = Arrays.copyOf(head, head.length + random.nextInt(60));
            for (int j = head.length; j < bytes.length; j++) {
                bytes[j] = (byte) random.nextInt();
            }
            try {
                compression.decompress(bytes, LIMIT);
            } catch (IOException expected) {
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(1_500);
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(bytes);
        }
        return out.toByteArray();
    }

    private static byte[] compress(Codec compression, byte[] bytes, int flushEvery) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out =
                switch (compression) {
                    case GZIP -> new GZIPOutputStream(compressed, true);
                    case LZ4 -> new LZ4FrameOutputStream(compressed, LZ4FrameOutputStream.BLOCKSIZE.SIZE_64KB);
                    case ZSTD -> new ZstdOutputStreamNoFinalizer(compressed);
                    default -> new SnappyOutputStream(compressed);
                }) {
            for (int at = 0; at < bytes.length; at += flushEvery) {
                out.write(bytes, at, Math.min(flushEvery, bytes.length - at));
                out.flush();
            }
        }
        return compressed.toByteArray();
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }
}
