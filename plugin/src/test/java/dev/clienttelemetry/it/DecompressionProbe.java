/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import com.github.luben.zstd.Zstd;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.client.RawClient;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import net.jpountz.lz4.LZ4FrameOutputStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.xerial.snappy.Snappy;

/** Finds out how much memory a client can make a broker with a heap of 512 MiB allocate for decompression. */
record DecompressionProbe(KafkaNode broker) {
    static final List<CompressionType> CODECS =
            List.of(CompressionType.GZIP, CompressionType.SNAPPY, CompressionType.LZ4, CompressionType.ZSTD);

    /** A block of snappy that declares 1,500 MiB of content. */
    private static final byte[] HUGE_BLOCK = HexFormat.of().parseHex("808080ee05000000");

    /** A stream of snappy-java whose first chunk declares a compressed size of 512 MiB. */
    private static final byte[] HUGE_CHUNK =
            HexFormat.of().parseHex("82534e41505059000000000100000001" + "2000000000000000");

    // Positions in a record batch of version 2.
    private static final int LENGTH_AT = 8;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int RECORDS_AT = 61;

    /** Pushes valid OTLP with a string of this length, and returns the broker's answer. */
    Errors push(CompressionType codec, int length) throws IOException {
        byte[] otlp = MetricsData.newBuilder()
                .addResourceMetrics(ResourceMetrics.newBuilder().setSchemaUrl("x".repeat(length)))
                .build()
                .toByteArray();
        return push(codec, compress(codec, otlp));
    }

    /** Returns whether a push of a few bytes of snappy causes an OutOfMemoryError. */
    boolean snappyPushExhaustsTheHeap() throws IOException {
        int logged = broker.log().length();
        push(CompressionType.SNAPPY, HUGE_BLOCK);
        push(CompressionType.SNAPPY, HUGE_CHUNK);
        return hasLoggedOutOfMemory(logged);
    }

    /** Returns whether the same bytes cause it as the records of a produce request. */
    boolean snappyRecordsExhaustTheHeap(String topic) throws IOException {
        int logged = broker.log().length();
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(30_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(
                                List.of(new ProduceRequestData.PartitionProduceData().setRecords(hugeBatch()))));
        try (RawClient client = connect()) {
            client.send(new ProduceRequest(request, (short) 9));
        }
        return hasLoggedOutOfMemory(logged);
    }

    /** Kafka catches the error and logs it before it answers. */
    private boolean hasLoggedOutOfMemory(int from) {
        return broker.log().indexOf("OutOfMemoryError", from) >= 0;
    }

    private static MemoryRecords hugeBatch() {
        ByteBuffer valid = MemoryRecords.withRecords(Compression.snappy().build(), new SimpleRecord(new byte[1]))
                .buffer();
        ByteBuffer batch = ByteBuffer.allocate(RECORDS_AT + HUGE_BLOCK.length);
        batch.put(valid.limit(RECORDS_AT)).put(HUGE_BLOCK).flip();
        batch.putInt(LENGTH_AT, batch.limit() - LENGTH_AT - Integer.BYTES);
        CRC32C crc = new CRC32C();
        crc.update(batch.array(), ATTRIBUTES_AT, batch.limit() - ATTRIBUTES_AT);
        return MemoryRecords.readableRecords(batch.putInt(CRC_AT, (int) crc.getValue()));
    }

    private Errors push(CompressionType codec, byte[] compressed) throws IOException {
        try (RawClient client = connect()) {
            client.subscribe();
            return client.push(compressed, codec.id, false);
        }
    }

    private RawClient connect() throws IOException {
        return new RawClient(broker.bootstrapServer(KafkaCluster.DEFAULT_LISTENER), "probe");
    }

    private static byte[] compress(CompressionType codec, byte[] bytes) throws IOException {
        return switch (codec) {
            case GZIP -> RawClient.gzip(bytes);
            case SNAPPY -> Snappy.compress(bytes);
            case ZSTD -> Zstd.compress(bytes);
            case NONE -> bytes;
            case LZ4 -> {
                ByteArrayOutputStream frame = new ByteArrayOutputStream();
                try (OutputStream out = new LZ4FrameOutputStream(frame)) {
                    out.write(bytes);
                }
                yield frame.toByteArray();
            }
        };
    }
}
