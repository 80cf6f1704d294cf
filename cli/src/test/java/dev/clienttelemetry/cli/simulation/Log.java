/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import static dev.clienttelemetry.cli.simulation.Timeline.DAY;
import static dev.clienttelemetry.cli.simulation.Timeline.HOUR;
import static dev.clienttelemetry.cli.simulation.Timeline.SECOND;

import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;

/** Simulates a partition and the producers that write to it. */
final class Log {
    private static final long RETENTION_MS = 7 * DAY;
    private static final long SEGMENT_MS = 12 * HOUR;
    private static final Map<Long, Long> NO_ESTIMATES = Map.of();

    final TopicPartition id;
    long start;
    long end;

    /** The offset after the last record that is not a transaction marker. */
    long dataEnd;

    /** The first offset of the open transaction. */
    long openFrom = Long.MAX_VALUE;

    private final Cluster cluster;
    private final DoubleSupplier recordsPerSecond;
    private LongSupplier markers = () -> 0;
    private long buffered;

    Log(Cluster cluster, TopicPartition id, DoubleSupplier recordsPerSecond) {
        this.cluster = cluster;
        this.id = id;
        this.recordsPerSecond = recordsPerSecond;
        start = cluster.chance.between(0, 1_000_000);
        end = start;
        dataEnd = start;
        cluster.time.every(() -> SEGMENT_MS, () -> {
            long segmentEnd = end;
            cluster.time.after(RETENTION_MS, () -> start = segmentEnd);
        });
    }

    /** Sets the number of transaction markers that follow each write. */
    void endsWritesWith(LongSupplier markers) {
        this.markers = markers;
    }

    /** Produces the records of a period. Producers buffer them while the cluster is down. */
    void produce(long periodMs) {
        buffered += cluster.chance.poisson(recordsPerSecond.getAsDouble() * periodMs / SECOND);
        if (buffered > 0 && cluster.isUp()) {
            append(buffered);
            buffered = 0;
        }
    }

    void append(long records) {
        dataEnd = end + records;
        end = dataEnd + markers.getAsLong();
    }

    long lastStable() {
        return Math.min(end, openFrom);
    }

    PartitionSample sample(int leader) {
        return new PartitionSample(id.partition(), leader, start, lastStable(), end, NO_ESTIMATES, null);
    }
}
