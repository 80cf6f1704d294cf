/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import static dev.clienttelemetry.cli.simulation.Timeline.DAY;
import static dev.clienttelemetry.cli.simulation.Timeline.HOUR;
import static dev.clienttelemetry.cli.simulation.Timeline.MINUTE;
import static dev.clienttelemetry.cli.simulation.Timeline.SECOND;

import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;

/** Simulates a partition and the producers that write to it. */
final class Log {
    private static final long RETENTION_MS = 7 * DAY;
    private static final long SEGMENT_MS = 12 * HOUR;

    final TopicPartition id;
    long start;
    long end;

    /** The offset after the last record that is not a transaction marker. */
    long dataEnd;

    /** The first offset of the open transaction. */
    long openFrom = Long.MAX_VALUE;

    private final Cluster cluster;
    private final DoubleSupplier recordsPerSecond;
    private final NavigableMap<Long, Long> endsByTimeMs = new TreeMap<>();
    private LongSupplier markers = () -> 0;
    private long buffered;

    Log(Cluster cluster, TopicPartition id, DoubleSupplier recordsPerSecond) {
        this.cluster = cluster;
        this.id = id;
        this.recordsPerSecond = recordsPerSecond;
        start = cluster.chance.between(0, 1_000_000);
        end = start;
        dataEnd = start;
        endsByTimeMs.put(cluster.time.nowMs(), end);
        cluster.time.every(() -> SEGMENT_MS, () -> {
            long segmentEnd = end;
            cluster.time.after(RETENTION_MS, () -> start = segmentEnd);
            endsByTimeMs.headMap(cluster.time.nowMs() - RETENTION_MS).clear();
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
        endsByTimeMs.put(cluster.time.nowMs(), end);
    }

    long lastStable() {
        return Math.min(end, openFrom);
    }

    PartitionSample sample(int leader) {
        Map<Long, Long> earlierEnds = new TreeMap<>();
        for (Cursor cursor : cluster.application.cursors) {
            if (cluster.consoleIsStarting && cursor.log == this && cursor.committed < end) {
                lookUp(cursor.committed, earlierEnds);
            }
        }
        return new PartitionSample(id.partition(), leader, start, lastStable(), end, earlierEnds, null);
    }

    /** Dates an offset as a starting console does: it goes back in growing steps, and then bisects to within 20 %. */
    private void lookUp(long offset, Map<Long, Long> results) {
        long youngerMs = 0;
        long olderMs = 15 * SECOND;
        while (endAt(olderMs, results) > offset) {
            youngerMs = olderMs;
            olderMs *= 4;
        }
        while (olderMs - youngerMs > Math.max(MINUTE, youngerMs / 5)) {
            long middleMs = (youngerMs + olderMs) / 2;
            if (endAt(middleMs, results) > offset) {
                youngerMs = middleMs;
            } else {
                olderMs = middleMs;
            }
        }
    }

    /** Returns the end offset of some time ago and adds it to the results, or returns -1 if the log is not that old. */
    private long endAt(long ageMs, Map<Long, Long> results) {
        long timeMs = cluster.time.nowMs() - ageMs;
        Map.Entry<Long, Long> earlier = endsByTimeMs.floorEntry(timeMs);
        if (earlier == null) {
            return -1;
        }
        results.put(timeMs, earlier.getValue());
        return earlier.getValue();
    }
}
