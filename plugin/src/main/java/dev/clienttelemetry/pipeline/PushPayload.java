/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import dev.clienttelemetry.convert.Codec;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.core.otlp.PushCheck;
import dev.clienttelemetry.core.otlp.RejectionReason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Copies a push's payload out of the host's buffer, decompresses it if necessary and checks it. Stateless and
 * thread-safe.
 */
final class PushPayload {
    private final int maxBytes;
    private final boolean maybeCompressed;

    /**
     * Creates the reader for one host.
     *
     * @param maxBytes the maximum size of a decompressed payload, which is {@code telemetry.max.bytes}
     * @param maybeCompressed whether the host passes payloads without decompressing them. If the host does decompress,
     *     compressed bytes count as malformed, because the client either declared them as uncompressed or compressed
     *     them twice
     */
    PushPayload(int maxBytes, boolean maybeCompressed) {
        this.maxBytes = maxBytes;
        this.maybeCompressed = maybeCompressed;
    }

    /**
     * Copies the payload out, decompresses it if the host did not (Kafka 3.7), and checks it.
     *
     * @param data the host's buffer. It is shared and may be a slice of a network buffer, so its position is not
     *     changed and no reference to it is kept
     * @return the payload, or null if it is compressed and larger than the limit
     * @throws MalformedPushException if the bytes are malformed OTLP
     */
    byte @Nullable [] read(ByteBuffer data) throws MalformedPushException {
        int start = data.position();
        byte[] bytes = new byte[data.remaining()];
        data.get(start, bytes);
        if (!maybeCompressed) {
            return checked(bytes);
        }
        // No OTLP message begins with the magic bytes of a codec.
        Codec codec = Codec.recognise(bytes);
        if (codec == null) {
            return readOrDecompressRawSnappy(bytes);
        }
        try {
            return checked(codec.decompress(bytes, maxBytes));
        } catch (IOException undecompressable) {
            throw new MalformedPushException(
                    RejectionReason.UNDECOMPRESSABLE,
                    "looks like " + codec.name().toLowerCase(Locale.ROOT) + " but cannot be decompressed");
        }
    }

    /**
     * Reads a payload that may be a raw snappy block. Such a block has no magic bytes, so bytes that are not valid OTLP
     * are accepted if they decompress to valid OTLP.
     */
    private byte @Nullable [] readOrDecompressRawSnappy(byte[] bytes) throws MalformedPushException {
        try {
            return checked(bytes);
        } catch (MalformedPushException malformed) {
            byte[] decompressed;
            try {
                decompressed = Codec.SNAPPY.decompress(bytes, maxBytes);
            } catch (IOException notSnappy) {
                throw malformed;
            }
            return checked(decompressed);
        }
    }

    private static byte @Nullable [] checked(byte @Nullable [] bytes) throws MalformedPushException {
        if (bytes != null) {
            PushCheck.checkAndRepair(bytes);
        }
        return bytes;
    }
}
