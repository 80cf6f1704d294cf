/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Reads the telemetry topic with a consumer that has no group: all partitions that the topic has when it is opened,
 * from a time on. Needs the operation READ on the topic and nothing else. For one thread.
 *
 * <p>Every method may throw {@link org.apache.kafka.common.KafkaException}.
 */
public final class TelemetryTopic implements AutoCloseable {
    /** Kafka's default push interval, for a topic without any. */
    public static final int DEFAULT_PUSH_INTERVAL_MS = 300_000;

    private static final int MIN_PUSH_INTERVAL_MS = 1_000;
    /** How many records at the end of each partition are read for their push interval. */
    private static final int LOOK_AT = 100;

    private static final Duration LOOK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(200);

    private final org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer;
    private final Clock clock;
    private final SkippedRecords skipped;
    private final List<TopicPartition> partitions = new ArrayList<>();
    private Map<TopicPartition, Long> ends = Map.of();
    private long fromMs;

    /**
     * Opens a topic.
     *
     * @param consumer a consumer without group, which is closed with this
     * @param topic the topic's name
     * @param clock the clock
     * @param skipped counts the records that are invalid
     * @throws UnknownTopicOrPartitionException if there is no such topic
     */
    public TelemetryTopic(
            org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer,
            String topic,
            Clock clock,
            SkippedRecords skipped) {
        this.consumer = consumer;
        this.clock = clock;
        this.skipped = skipped;
        List<PartitionInfo> found = consumer.partitionsFor(topic);
        if (found == null || found.isEmpty()) {
            throw new UnknownTopicOrPartitionException("there is no topic " + topic);
        }
        found.forEach(partition -> partitions.add(new TopicPartition(topic, partition.partition())));
        consumer.assign(partitions);
    }

    /** Returns the longest push interval that the last records name, or Kafka's default if they name none. */
    public int pushIntervalMs() {
        ends = consumer.endOffsets(partitions);
        Map<TopicPartition, Long> begins = consumer.beginningOffsets(partitions);
        for (TopicPartition partition : partitions) {
            consumer.seek(partition, Math.max(begins.get(partition), ends.get(partition) - LOOK_AT));
        }
        int[] longest = {0};
        long deadline = clock.millis() + LOOK_TIMEOUT.toMillis();
        SkippedRecords notCounted = new SkippedRecords();
        while (!hasReachedEnd() && clock.millis() < deadline) {
            for (ConsumerRecord<byte[], byte[]> each : consumer.poll(POLL)) {
                TopicRecord record = TopicRecord.of(each, clock.millis(), notCounted);
                // A longer interval than Kafka's default never takes effect.
                if (record != null && record.pushIntervalMs() <= DEFAULT_PUSH_INTERVAL_MS) {
                    longest[0] = Math.max(longest[0], record.pushIntervalMs());
                }
            }
        }
        return longest[0] == 0 ? DEFAULT_PUSH_INTERVAL_MS : Math.max(longest[0], MIN_PUSH_INTERVAL_MS);
    }

    /** Goes back by so many push intervals, see {@link #pushIntervalMs}. */
    public void seekBackIntervals(int intervals) {
        seekBack(Duration.ofMillis((long) intervals * pushIntervalMs()));
    }

    /** Goes back to the first record of the last period. Earlier records are then ignored. */
    public void seekBack(Duration period) {
        fromMs = clock.millis() - period.toMillis();
        ends = consumer.endOffsets(partitions);
        Map<TopicPartition, Long> times = new HashMap<>();
        partitions.forEach(partition -> times.put(partition, fromMs));
        Map<TopicPartition, OffsetAndTimestamp> found = consumer.offsetsForTimes(times);
        for (TopicPartition partition : partitions) {
            OffsetAndTimestamp at = found.get(partition);
            consumer.seek(partition, at == null ? ends.get(partition) : at.offset());
        }
    }

    /** Returns whether all records that the topic had at the last {@link #seekBack} are read. */
    public boolean hasReachedEnd() {
        return remaining() == 0;
    }

    private long remaining() {
        long remaining = 0;
        for (TopicPartition partition : partitions) {
            remaining += Math.max(0, ends.get(partition) - consumer.position(partition));
        }
        return remaining;
    }

    /**
     * Reads all records that the topic had at the last {@link #seekBack}.
     *
     * @param use gets each valid record; its value is not checked yet
     * @throws LeaderNotAvailableException if no record arrives for 30 s, because a partition has no leader
     */
    public void readToEnd(Consumer<TopicRecord> use) {
        long deadline = clock.millis() + STALL_TIMEOUT.toMillis();
        long before = remaining();
        while (before > 0) {
            poll(POLL, use);
            long after = remaining();
            if (after < before) {
                deadline = clock.millis() + STALL_TIMEOUT.toMillis();
            } else if (clock.millis() > deadline) {
                throw new LeaderNotAvailableException(
                        "no broker delivered the last " + after + " records of the topic within "
                                + STALL_TIMEOUT.toSeconds() + " s. A partition may have no leader");
            }
            before = after;
        }
    }

    /**
     * Reads some records.
     *
     * @param timeout how long to wait for the first one
     * @param use gets each valid record; its value is not checked yet
     */
    public void poll(Duration timeout, Consumer<TopicRecord> use) {
        long now = clock.millis();
        for (ConsumerRecord<byte[], byte[]> each : consumer.poll(timeout)) {
            if (each.timestamp() < fromMs) {
                continue;
            }
            TopicRecord record = TopicRecord.of(each, now, skipped);
            if (record != null) {
                use.accept(record);
            }
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
