/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.recording;

import com.github.luben.zstd.ZstdInputStream;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.TopicRecord;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Reads a {@link Recording} entry by entry. The file is not trusted. Not thread-safe. */
public final class Playback implements Closeable {
    private final DataInputStream in;
    private final Recording.Start start;

    /**
     * Reads the start of a recording. The caller closes the stream if this fails.
     *
     * @throws IOException if the stream is not a recording, or has an unsupported version
     */
    public Playback(InputStream file) throws IOException {
        if (!Arrays.equals(file.readNBytes(Recording.MAGIC.length), Recording.MAGIC)) {
            throw new IOException("it is not a recording of client-metrics");
        }
        int version = file.read();
        if (version >= 0 && version != Recording.VERSION) {
            throw new IOException(
                    "it has version " + version + ", but this release reads version " + Recording.VERSION);
        }
        // A continuous stream ends at a truncation without an error.
        in = new DataInputStream(new BufferedInputStream(new ZstdInputStream(file).setContinuous(true)));
        if (!(read(in.read()) instanceof Recording.Start first)) {
            throw new IOException("it does not begin with a start entry");
        }
        start = first;
    }

    public Recording.Start start() {
        return start;
    }

    /**
     * Passes on the observations and the times of snapshots, in their order.
     *
     * @return false if the recording is truncated
     * @throws IOException if it is damaged
     */
    public boolean play(Consumer<Observation> observations, LongConsumer snapshotTimes) throws IOException {
        try {
            for (int type = in.read(); type != Recording.END; type = in.read()) {
                Object entry = read(type);
                if (entry instanceof Observation observation) {
                    observations.accept(observation);
                } else if (entry instanceof Recording.Mark mark) {
                    snapshotTimes.accept(mark.timeMs());
                }
            }
            // Reading to the end of the stream verifies the checksum.
            return in.read() < 0;
        } catch (EOFException e) {
            return false;
        }
    }

    private Object read(int type) throws IOException {
        if (type < 0) {
            throw new EOFException("it is truncated");
        }
        if (type >= Recording.TYPES.size()) {
            throw new IOException("it has an entry of the unknown type " + type);
        }
        Object entry = Recording.MAPPER.readValue(bytes(), Recording.TYPES.get(type));
        return entry instanceof TopicRecord record ? record.withValue(bytes()) : entry;
    }

    private byte[] bytes() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > Recording.MAX_ENTRY_BYTES) {
            throw new IOException("it has an entry of " + Integer.toUnsignedString(length) + " bytes");
        }
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("it is truncated");
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
