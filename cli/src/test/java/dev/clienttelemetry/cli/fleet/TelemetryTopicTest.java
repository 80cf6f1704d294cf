/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.cli.fleet.SkippedRecords.Reason;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class TelemetryTopicTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final String TOPIC = "client-telemetry";
    private static final byte[] PUSH = PushBytes.recorded("franz-go-user-1");

    private long nowMs = NOW;
    private final SkippedRecords skipped = new SkippedRecords();
    private final Broker broker = new Broker();
    private final Clock clock = new Clock() {
        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(nowMs);
        }

        @Override
        public ZoneOffset getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(java.time.ZoneId zone) {
            return this;
        }
    };

    /** A topic of two partitions; the mock of Kafka delivers records once and looks up no times. */
    private final class Broker extends MockConsumer<byte[], byte[]> {
        private final Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> log = new HashMap<>();
        private boolean hasLeader = true;

        Broker() {
            super("earliest");
            List<PartitionInfo> partitions = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                partitions.add(new PartitionInfo(TOPIC, i, null, null, null));
                log.put(new TopicPartition(TOPIC, i), new ArrayList<>());
            }
            updatePartitions(TOPIC, partitions);
            updateEnds();
        }

        void write(int partition, Records records, long atMs) {
            TopicPartition to = new TopicPartition(TOPIC, partition);
            ProducerRecord<byte[], byte[]> record = records.toTopic(TOPIC, atMs, PUSH);
            log.get(to)
                    .add(new ConsumerRecord<>(
                            TOPIC,
                            partition,
                            log.get(to).size(),
                            atMs,
                            TimestampType.CREATE_TIME,
                            0,
                            0,
                            record.key(),
                            record.value(),
                            record.headers(),
                            java.util.Optional.empty()));
            updateEnds();
        }

        private void updateEnds() {
            log.forEach((partition, records) -> {
                updateBeginningOffsets(Map.of(partition, 0L));
                updateEndOffsets(Map.of(partition, (long) records.size()));
            });
        }

        @Override
        public synchronized Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> times) {
            Map<TopicPartition, OffsetAndTimestamp> offsets = new HashMap<>();
            times.forEach((partition, time) -> offsets.put(
                    partition,
                    log.get(partition).stream()
                            .filter(record -> record.timestamp() >= time)
                            .findFirst()
                            .map(record -> new OffsetAndTimestamp(record.offset(), record.timestamp()))
                            .orElse(null)));
            return offsets;
        }

        @Override
        public synchronized org.apache.kafka.clients.consumer.ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            nowMs += timeout.toMillis();
            if (hasLeader) {
                log.forEach((partition, records) -> records.stream()
                        .filter(record -> record.offset() >= position(partition))
                        .forEach(this::addRecord));
            }
            return super.poll(Duration.ZERO);
        }
    }

    private TelemetryTopic open() {
        return new TelemetryTopic(broker, TOPIC, clock, skipped);
    }

    private List<String> read(TelemetryTopic topic) {
        List<String> keys = new ArrayList<>();
        topic.readToEnd(record -> keys.add(record.key()));
        return keys;
    }

    @Test
    void readsFromThePeriodsBeginToTheEndOfEachPartition() {
        broker.write(0, Records.of(1, "old"), NOW - 30_001);
        broker.write(0, Records.of(2, "a"), NOW - 30_000);
        broker.write(0, Records.of(3, "late"), NOW - 40_000);
        broker.write(1, Records.of(4, "b"), NOW);
        TelemetryTopic topic = open();
        topic.seekBack(Duration.ofSeconds(30));
        assertThat(read(topic)).containsExactlyInAnyOrder(Records.id(2), Records.id(4));
        assertThat(topic.hasReachedEnd()).isTrue();
    }

    @Test
    void goesBackByTheLongestPushIntervalOfTheLastRecords() {
        assertThat(open().pushIntervalMs()).as("no record").isEqualTo(300_000);
        broker.write(0, Records.of(1, "a"), NOW);
        broker.write(1, Records.of(2, "b").with("push_interval_ms", "20000"), NOW - 50_000);
        broker.write(1, Records.of(3, "lies").with("push_interval_ms", "999999999"), NOW);
        broker.write(1, Records.of(4, "invalid").with("node_id", "x"), NOW);
        TelemetryTopic topic = open();
        assertThat(topic.pushIntervalMs()).isEqualTo(20_000);
        assertThat(skipped.count(Reason.HEADERS)).as("not counted twice").isZero();
        topic.seekBackIntervals(3);
        assertThat(read(topic)).contains(Records.id(1), Records.id(2));
        assertThat(skipped.count(Reason.HEADERS)).isEqualTo(1);
    }

    @Test
    void aPartitionWithoutLeaderEndsReading() {
        broker.write(0, Records.of(1, "a"), NOW);
        TelemetryTopic topic = open();
        topic.seekBack(Duration.ofSeconds(30));
        broker.hasLeader = false;
        assertThatThrownBy(() -> read(topic))
                .isInstanceOf(LeaderNotAvailableException.class)
                .hasMessage(
                        "no broker delivered the last 1 records of the topic within 30 s. A partition may have no leader");
    }

    @Test
    void thereIsNoTopic() {
        assertThatThrownBy(() -> new TelemetryTopic(broker, "other", clock, skipped))
                .isInstanceOf(UnknownTopicOrPartitionException.class);
    }
}
