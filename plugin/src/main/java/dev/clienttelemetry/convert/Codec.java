/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;
import net.jpountz.lz4.LZ4FrameInputStream;
import org.jspecify.annotations.Nullable;
import org.xerial.snappy.Snappy;

/**
 * Decompresses a push up to a limit, for the gateway and for Kafka 3.7. It calls the libraries of kafka-clients directly,
 * because Kafka's own classes move between releases, and its snappy stream allocates any size that a chunk declares.
 */
public enum Codec {
    /** RFC 1952. */
    GZIP("1f8b"),
    /** The stream of chunks that snappy-java writes, or one raw block as franz-go sends it. */
    SNAPPY("82534e4150505900"),
    /** One LZ4 frame. */
    LZ4("04224d18"),
    /** RFC 8878. */
    ZSTD("28b52ffd");

    private static final Codec[] ALL = values();

    /** Limits the zstd window to the 8 MiB that RFC 8878 recommends. Compression levels up to 19 do not exceed it. */
    private static final int ZSTD_MAX_WINDOW_LOG = 23;

    private static final int SNAPPY_HEADER_BYTES = 16;

    /** The maximum compression ratio: snappy needs at least three bytes for its longest copy, which is 64 bytes. */
    private static final int MAX_SNAPPY_RATIO = 22;

    private final byte[] magic;

    Codec(String magic) {
        this.magic = HexFormat.of().parseHex(magic);
    }

    /** Returns the codec for a compression type in Kafka's protocol, or null if the type is not between 1 and 4. */
    public static @Nullable Codec of(byte compressionType) {
        return compressionType >= 1 && compressionType <= ALL.length ? ALL[compressionType - 1] : null;
    }

    /** Detects the codec by its magic bytes. A raw block of snappy has none. */
    public static @Nullable Codec recognise(byte[] bytes) {
        for (Codec codec : ALL) {
            if (codec.startsAt(bytes, 0)) {
                return codec;
            }
        }
        return null;
    }

    /**
     * Decompresses a payload. Thread-safe.
     *
     * @return the result, or null if it is larger than {@code maxBytes}
     * @throws IOException if the payload is malformed
     * @throws LinkageError if the codec's library is missing on this platform
     */
    public byte @Nullable [] decompress(byte[] compressed, int maxBytes) throws IOException {
        InputStream in = new ByteArrayInputStream(compressed);
        try {
            return switch (this) {
                case GZIP -> read(new GZIPInputStream(in), maxBytes);
                case SNAPPY ->
                    startsAt(compressed, 0)
                            ? snappyStream(compressed, maxBytes)
                            : snappyBlock(compressed, 0, compressed.length, maxBytes);
                // Read only the first frame, as Kafka does, because each frame allocates up to 8 MiB of buffers.
                case LZ4 -> read(new LZ4FrameInputStream(in, true), maxBytes);
                case ZSTD -> read(new ZstdInputStreamNoFinalizer(in).setLongMax(ZSTD_MAX_WINDOW_LOG), maxBytes);
            };
        } catch (RuntimeException | StackOverflowError malformed) {
            // The JDK's gzip stream recurses for each member.
            throw new IOException(this + ": " + malformed.getMessage(), malformed);
        }
    }

    private boolean startsAt(byte[] bytes, int at) {
        return bytes.length - at >= magic.length && Arrays.equals(bytes, at, at + magic.length, magic, 0, magic.length);
    }

    private static byte @Nullable [] read(InputStream decompressing, int maxBytes) throws IOException {
        try (decompressing) {
            byte[] bytes = decompressing.readNBytes(maxBytes);
            return bytes.length < maxBytes || decompressing.read() < 0 ? bytes : null;
        }
    }

    private static byte @Nullable [] snappyStream(byte[] compressed, int maxBytes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteBuffer in = ByteBuffer.wrap(compressed);
        while (in.hasRemaining()) {
            // Streams may be concatenated, so a header may follow a chunk.
            if (SNAPPY.startsAt(compressed, in.position())) {
                in.position(in.position() + SNAPPY_HEADER_BYTES);
                continue;
            }
            int length = in.getInt();
            if (length < 1 || length > in.remaining()) {
                throw new IOException("a snappy chunk has an invalid length");
            }
            byte[] block = snappyBlock(compressed, in.position(), length, maxBytes - out.size());
            if (block == null) {
                return null;
            }
            out.writeBytes(block);
            in.position(in.position() + length);
        }
        return out.toByteArray();
    }

    private static byte @Nullable [] snappyBlock(byte[] compressed, int start, int length, int maxBytes)
            throws IOException {
        int declared = Snappy.uncompressedLength(compressed, start, length);
        if (declared < 0 || declared > (long) length * MAX_SNAPPY_RATIO) {
            throw new IOException("a snappy block declares an impossible length");
        }
        if (declared > maxBytes) {
            return null;
        }
        byte[] block = new byte[declared];
        Snappy.uncompress(compressed, start, length, block, 0);
        return block;
    }
}
