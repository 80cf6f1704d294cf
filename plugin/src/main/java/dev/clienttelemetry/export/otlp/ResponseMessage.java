/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.message.KnownSecrets;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.export.ExportResult;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.regex.Pattern;
import okhttp3.Response;
import okio.Buffer;
import okio.BufferedSource;
import okio.GzipSource;
import okio.Okio;
import org.jspecify.annotations.Nullable;

/**
 * The decompressed message in the body of a response, or the reason why it cannot be read. Immutable.
 */
final class ResponseMessage {
    /** The limit before and after decompression. */
    private static final int MAX_BYTES = 256 * 1024;

    /** Any other Content-Encoding is ignored, because some servers put their charset there. */
    private static final Pattern COMPRESSIONS =
            Pattern.compile("gzip|deflate|compress|br|zstd|snappy", Pattern.CASE_INSENSITIVE);

    private static final String TOO_LONG = "is longer than " + MAX_BYTES / 1024 + " KiB";
    private static final String TRUNCATED = "is truncated";

    /** A message that has arrived completely, but cannot be parsed. */
    static final ResponseMessage CORRUPT = unreadable("is corrupt");

    private final byte[] bytes;
    private final @Nullable String defect;

    private ResponseMessage(byte[] bytes, @Nullable String defect) {
        this.bytes = bytes;
        this.defect = defect;
    }

    /**
     * Reads the body of a response to OTLP over HTTP.
     *
     * @throws InterruptedIOException if the request times out meanwhile
     */
    static ResponseMessage ofHttp(Response response, KnownSecrets secrets) throws InterruptedIOException {
        try {
            ResponseMessage message = bounded(response.body().source());
            String encoding = response.header("content-encoding");
            return encoding != null && COMPRESSIONS.matcher(encoding).find()
                    ? message.decoded(encoding, secrets)
                    : message;
        } catch (InterruptedIOException timeout) {
            throw timeout;
        } catch (IOException e) {
            return unreadable(TRUNCATED);
        }
    }

    /**
     * Reads the first message of a gRPC response. A missing message is treated as an empty one.
     *
     * @throws IOException if the stream breaks, in which case the status in its trailers is lost too
     */
    static ResponseMessage ofGrpc(Response response, KnownSecrets secrets) throws IOException {
        BufferedSource source = response.body().source();
        if (source.exhausted()) {
            return new ResponseMessage(new byte[0], null);
        }
        if (!source.request(GrpcTransport.FRAME_HEADER_BYTES)) {
            return unreadable(TRUNCATED);
        }
        boolean compressed = source.readByte() != 0;
        long length = Integer.toUnsignedLong(source.readInt());
        if (length > MAX_BYTES) {
            return unreadable(TOO_LONG);
        }
        if (!source.request(length)) {
            return unreadable(TRUNCATED);
        }
        ResponseMessage message = new ResponseMessage(source.readByteArray(length), null);
        return compressed ? message.decoded(response.header("grpc-encoding"), secrets) : message;
    }

    private static ResponseMessage bounded(BufferedSource source) throws IOException {
        return source.request(MAX_BYTES + 1)
                ? new ResponseMessage(source.readByteArray(MAX_BYTES), TOO_LONG)
                : new ResponseMessage(source.readByteArray(), null);
    }

    private ResponseMessage decoded(@Nullable String encoding, KnownSecrets secrets) {
        if (bytes.length == 0 || encoding == null || encoding.isEmpty() || encoding.equalsIgnoreCase("identity")) {
            return this;
        }
        if (!encoding.equalsIgnoreCase("gzip")) {
            return unreadable("has the unsupported encoding '" + Quoted.text(secrets.hidden(encoding)) + "'");
        }
        // JDK 17's GZIPInputStream recurses for each empty member, so a response could overflow the stack.
        try (BufferedSource gzip = Okio.buffer(new GzipSource(new Buffer().write(bytes)))) {
            return bounded(gzip);
        } catch (IOException e) {
            return defect == null ? CORRUPT : unreadable(defect);
        }
    }

    private static ResponseMessage unreadable(String defect) {
        return new ResponseMessage(new byte[0], defect);
    }

    boolean isReadable() {
        return defect == null;
    }

    /** Returns the message, which the caller must not change. Of an unreadable one, it returns at most the beginning. */
    byte[] bytes() {
        return bytes;
    }

    /**
     * Returns the result if this unreadable message has a success status. The backend has stored the request, so a retry
     * would deliver it twice.
     */
    ExportResult acceptedWithWarning() {
        return ExportResult.accepted(
                0,
                "the plugin cannot read the response, which " + defect + ". The request counts as delivered;"
                        + " check in the backend's log whether any data points were rejected");
    }
}
