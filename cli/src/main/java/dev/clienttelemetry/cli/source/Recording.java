/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdOutputStream;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes observations to a file, so that tests can replay what a real cluster reported. The file is compressed with
 * zstd. Each observation is JSON; the value of a topic record follows it as bytes. For one thread.
 */
public final class Recording implements Closeable {
    private static final List<Class<? extends Observation>> TYPES =
            List.of(TopicRecord.class, TopicStatus.class, ClusterSample.class);
    private static final int COMPRESSION_LEVEL = 12;
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .addModule(partitionsAsText())
            .build();

    private final DataOutputStream out;

    /** Creates or replaces a recording. */
    public Recording(Path file) throws IOException {
        out = new DataOutputStream(
                new BufferedOutputStream(new ZstdOutputStream(Files.newOutputStream(file), COMPRESSION_LEVEL)));
    }

    /** Appends an observation. */
    public void add(Observation observation) throws IOException {
        out.write(TYPES.indexOf(observation.getClass()));
        if (observation instanceof TopicRecord record) {
            write(MAPPER.writeValueAsBytes(record.withValue(new byte[0])));
            write(record.record().value());
        } else {
            write(MAPPER.writeValueAsBytes(observation));
        }
    }

    private void write(byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    /** Reads a trusted recording, and closes the stream. */
    public static List<Observation> read(InputStream recording) throws IOException {
        List<Observation> observations = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(new ZstdInputStream(recording)))) {
            for (int type = in.read(); type >= 0; type = in.read()) {
                Observation read = MAPPER.readValue(in.readNBytes(in.readInt()), TYPES.get(type));
                observations.add(
                        read instanceof TopicRecord record ? record.withValue(in.readNBytes(in.readInt())) : read);
            }
        }
        return observations;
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
