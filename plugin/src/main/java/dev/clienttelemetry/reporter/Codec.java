/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/**
 * The compressions of a push. Kafka 3.7 hands pushes over as the client compressed them, without the compression type:
 * their first bytes show it. Kafka's own classes decompress them; their package differs between versions.
 */
public enum Codec {
    GZIP(0x1f, 0x8b),
    /** In snappy-java's blocks, as Kafka writes it. */
    SNAPPY(0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0),
    LZ4(0x04, 0x22, 0x4d, 0x18),
    ZSTD(0x28, 0xb5, 0x2f, 0xfd);

    private static final Codec[] ALL = values();

    private static final String SINCE_KAFKA_38 = "org.apache.kafka.common.compress.Compression";

    /** The longest element of snappy, a copy of 64 bytes, takes three bytes. */
    private static final int MAX_SNAPPY_RATIO = 22;

    private final byte[] magic;

    Codec(int... magic) {
        this.magic = new byte[magic.length];
        for (int i = 0; i < magic.length; i++) {
            this.magic[i] = (byte) magic[i];
        }
    }

    /**
     * Returns whether this host hands pushes over as clients compressed them, as 3.7 does. 3.7 is detected by the
     * absence of a class added in 3.8, because distributions have version numbers of their own.
     */
    public static boolean isLeftToPlugins() {
        try {
            Class.forName(SINCE_KAFKA_38, false, Codec.class.getClassLoader());
            return false;
        } catch (ClassNotFoundException kafka37) {
            return true;
        }
    }

    /** Returns the codec whose streams begin as these bytes do, or null. */
    public static Codec recognise(byte[] bytes) {
        for (Codec codec : ALL) {
            int length = codec.magic.length;
            if (bytes.length >= length && Arrays.equals(bytes, 0, length, codec.magic, 0, length)) {
                return codec;
            }
        }
        return null;
    }

    /**
     * Decompresses without ever holding more than the bound.
     *
     * @param compressed the bytes
     * @param maxBytes the bound
     * @return what the bytes decompress to, or null if that is more than the bound
     * @throws IOException if they do not decompress
     * @throws LinkageError if this host has no classes for it; not the bytes' fault
     */
    public byte[] decompress(byte[] compressed, int maxBytes) throws IOException {
        return this != SNAPPY || snappyWithin(compressed, maxBytes) ? read(compressed, maxBytes) : null;
    }

    private byte[] read(byte[] compressed, int maxBytes) throws IOException {
        try (InputStream in = KafkaStreams.open(this, compressed)) {
            byte[] bytes = in.readNBytes(maxBytes);
            return in.read() < 0 ? bytes : null;
        } catch (RuntimeException | StackOverflowError invalid) {
            // Kafka's streams wrap what their constructors find, lz4 has unchecked exceptions of its own, and the JDK's
            // gzip stream calls itself for each of several members.
            throw new IOException(invalid);
        }
    }

    /**
     * Decompresses one raw block of snappy, as franz-go sends it: without the header by which {@link #SNAPPY} is
     * recognised.
     *
     * @param bytes the bytes, which may be anything
     * @param maxBytes the bound
     * @return what the bytes decompress to, or null if that is more than the bound
     * @throws IOException if the bytes are no raw block
     */
    public static byte[] decompressRawSnappy(byte[] bytes, int maxBytes) throws IOException {
        long declared = snappyLength(ByteBuffer.wrap(bytes));
        if (declared > (long) bytes.length * MAX_SNAPPY_RATIO) {
            throw new IOException("no raw snappy block: it cannot have the length that it declares");
        }
        if (declared > maxBytes) {
            return null;
        }
        // Kafka's stream takes bytes without the header for one raw block.
        return SNAPPY.read(bytes, maxBytes);
    }

    /** Reads the length that a snappy block declares. */
    private static long snappyLength(ByteBuffer block) throws IOException {
        long declared = 0;
        int shift = 0;
        byte part;
        do {
            if (shift > 28 || !block.hasRemaining()) {
                throw new IOException("a block without a length");
            }
            part = block.get();
            declared |= (part & 0x7fL) << shift;
            shift += 7;
        } while (part < 0);
        return declared;
    }

    /**
     * Adds up the lengths that snappy's blocks declare. Snappy's stream allocates what a block declares before it reads
     * the block.
     */
    private static boolean snappyWithin(byte[] compressed, int maxBytes) throws IOException {
        ByteBuffer blocks = ByteBuffer.wrap(compressed);
        long total = 0;
        if (blocks.remaining() < 16) {
            throw new IOException("shorter than its header");
        }
        blocks.position(16);
        while (blocks.hasRemaining()) {
            int length = blocks.remaining() < 4 ? -1 : blocks.getInt();
            if (length < 1 || length > blocks.remaining()) {
                throw new IOException("a block runs past the end");
            }
            int next = blocks.position() + length;
            total += snappyLength(blocks.slice(blocks.position(), length));
            if (total > maxBytes) {
                return false;
            }
            blocks.position(next);
        }
        return true;
    }

    /** Kafka's decompressing streams, looked up once. */
    private static final class KafkaStreams {
        private static final byte RECORD_MAGIC = 2;
        private static final Map<Codec, MethodHandle> OPENERS = new EnumMap<>(Codec.class);

        static {
            for (Codec codec : ALL) {
                try {
                    OPENERS.put(codec, opener(codec.name().toLowerCase(Locale.ROOT)));
                } catch (ReflectiveOperationException | RuntimeException missing) {
                    throw new LinkageError("This version of Kafka does not decompress " + codec, missing);
                }
            }
        }

        static InputStream open(Codec codec, byte[] compressed) throws IOException {
            try {
                return (InputStream) OPENERS.get(codec).invokeExact(ByteBuffer.wrap(compressed));
            } catch (IOException | RuntimeException | Error thrown) {
                throw thrown;
            } catch (Throwable thrown) {
                throw new IOException(thrown);
            }
        }

        private static MethodHandle opener(String codec) throws ReflectiveOperationException {
            Object compression;
            try {
                Class<?> type = Class.forName(SINCE_KAFKA_38);
                Class<?> builder = Class.forName(SINCE_KAFKA_38 + "$Builder");
                compression = builder.getMethod("build")
                        .invoke(type.getMethod("of", String.class).invoke(null, codec));
            } catch (ClassNotFoundException beforeKafka38) {
                Class<?> type = Class.forName("org.apache.kafka.common.record.CompressionType");
                compression = type.getMethod("forName", String.class).invoke(null, codec);
            }
            for (Method method : compression.getClass().getMethods()) {
                if (method.getName().equals("wrapForInput") && method.getParameterCount() == 3) {
                    // 3.7's compressions are private subclasses.
                    method.setAccessible(true);
                    Object noBuffers =
                            method.getParameterTypes()[2].getField("NO_CACHING").get(null);
                    return MethodHandles.insertArguments(
                                    MethodHandles.lookup().unreflect(method).bindTo(compression),
                                    1,
                                    RECORD_MAGIC,
                                    noBuffers)
                            .asType(MethodType.methodType(InputStream.class, ByteBuffer.class));
                }
            }
            throw new NoSuchMethodException("wrapForInput");
        }
    }
}
