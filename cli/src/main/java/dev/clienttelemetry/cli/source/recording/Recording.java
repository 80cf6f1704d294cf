/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.recording;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import com.github.luben.zstd.ZstdOutputStream;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes the observations of a cluster and the times of snapshots to a file, so that a replay gives the same findings.
 * If the file reaches its size limit or cannot be written, the recording stops with a log message and the command
 * continues. Not thread-safe.
 *
 * <p>The file starts with {@link #MAGIC} and the version. A zstd stream of entries follows: a type, a length and JSON.
 * The value of a topic record follows its JSON as bytes.
 */
public final class Recording implements AutoCloseable {
    public static final long MAX_BYTES = 1L << 30;

    static final byte[] MAGIC = "client-metrics recording\n".getBytes(StandardCharsets.US_ASCII);
    static final int VERSION = 1;
    static final int MAX_ENTRY_BYTES = 64 << 20;
    /** The type of the last entry, which has no content. A file without it is truncated. */
    static final int END = 255;

    static final List<Class<?>> TYPES =
            List.of(TopicRecord.class, TopicStatus.class, ClusterSample.class, Start.class, Mark.class);
    static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .addModule(partitionsAsText())
            .build();

    private static final int COMPRESSION_LEVEL = 6;
    /** A window of 32 MiB reaches back to the previous sample, which is almost the same. */
    private static final int WINDOW_LOG = 25;

    private final Path file;
    private final long maxBytes;
    private final Consumer<String> log;
    private final FileOutputStream target;
    private final DataOutputStream out;
    private boolean stopped;

    /**
     * The first entry.
     *
     * @param windowMs the length of the model's history
     * @param state the doctor's saved state when the recording started; empty if it had none
     */
    public record Start(long windowMs, byte[] state) {}

    /** Records that a snapshot was taken after the preceding observations. */
    record Mark(long timeMs) {}

    /**
     * Creates or replaces a recording, which only its owner may read.
     *
     * @param maxBytes the size at which the recording stops; the entries in the compressor's buffer are still added
     * @param log receives the reason if the recording stops
     */
    public Recording(Path file, Start start, long maxBytes, Consumer<String> log) throws IOException {
        this.file = file;
        this.maxBytes = maxBytes;
        this.log = log;
        target = PrivateFile.create(file);
        target.write(MAGIC);
        target.write(VERSION);
        out = new DataOutputStream(new BufferedOutputStream(new ZstdOutputStream(target, COMPRESSION_LEVEL)
                .setLong(WINDOW_LOG)
                .setChecksum(true)));
        append(start);
    }

    /** Appends an observation. */
    public void add(Observation observation) {
        append(observation);
    }

    /** Appends the time of a snapshot. Everything up to here survives if the process is killed. */
    public void mark(long timeMs) {
        append(new Mark(timeMs));
    }

    private void append(Object entry) {
        if (stopped) {
            return;
        }
        try {
            out.write(TYPES.indexOf(entry.getClass()));
            if (entry instanceof TopicRecord record) {
                write(MAPPER.writeValueAsBytes(record.withValue(new byte[0])));
                write(record.record().value());
            } else {
                write(MAPPER.writeValueAsBytes(entry));
            }
            if (entry instanceof Mark || entry instanceof Start) {
                out.flush();
            }
            if (file.toFile().length() >= maxBytes) {
                close();
                logStop("it has reached " + (maxBytes >> 20) + " MiB");
            }
        } catch (IOException e) {
            stopped = true;
            logStop(ExceptionText.text(e));
        }
    }

    private void write(byte[] bytes) throws IOException {
        if (bytes.length > MAX_ENTRY_BYTES) {
            throw new IOException("an entry has more than " + MAX_ENTRY_BYTES + " bytes");
        }
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private void logStop(String reason) {
        log.accept("The recording " + Quoted.text(file.toString()) + " has stopped: " + reason
                + ". It can be replayed up to here.");
    }

    @Override
    public void close() {
        try (target) {
            if (!stopped) {
                stopped = true;
                out.write(END);
                out.close();
            }
        } catch (IOException e) {
            logStop(ExceptionText.text(e));
        }
    }

    private static SimpleModule partitionsAsText() {
        StdConverter<String, TopicPartition> parser = new StdConverter<>() {
            @Override
            public TopicPartition convert(String text) {
                int dash = text.lastIndexOf('-');
                return new TopicPartition(text.substring(0, dash), Integer.parseInt(text.substring(dash + 1)));
            }
        };
        return new SimpleModule()
                .addSerializer(TopicPartition.class, ToStringSerializer.instance)
                .addDeserializer(TopicPartition.class, new StdDelegatingDeserializer<>(parser))
                .addKeyDeserializer(TopicPartition.class, new KeyDeserializer() {
                    @Override
                    public Object deserializeKey(String key, DeserializationContext context) {
                        return parser.convert(key);
                    }
                });
    }
}
