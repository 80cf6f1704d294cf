/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Stores a retention of 30 days as a cluster's dynamic default, and checks that it is in effect. A broker that ignores
 * its dynamic defaults deletes records after seven days instead.
 */
public final class StoredRetention {
    /** The stored value of {@code log.retention.ms}. */
    public static final String RETENTION_MS = Long.toString(Duration.ofDays(30).toMillis());

    /** The settings with which a broker enforces the retention without delay. */
    public static final Map<String, String> PROMPT_DELETION =
            Map.of("log.initial.task.delay.ms", "0", "log.retention.check.interval.ms", "100");

    private static final TopicPartition KEPT = new TopicPartition("orders", 0);
    private static final TopicPartition EXPIRED = new TopicPartition("orders", 1);
    private static final int RECORDS = 100;

    private final String servers;

    private StoredRetention(String servers) {
        this.servers = servers;
    }

    /**
     * Stores the retention, and creates a topic. A broker applies metadata in order, so it has seen the retention by the
     * time that it knows the topic.
     */
    public static StoredRetention store(String bootstrapServers) throws Exception {
        StoredRetention retention = new StoredRetention(bootstrapServers);
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry("log.retention.ms", RETENTION_MS), AlterConfigOp.OpType.SET);
        try (Admin admin = retention.admin()) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                    .all()
                    .get();
            admin.createTopics(List.of(new NewTopic(KEPT.topic(), 2, (short) 1)))
                    .all()
                    .get();
        }
        return retention;
    }

    /** Writes records that are ten days old, and returns the offset of the first. */
    public long produceOldRecords() throws Exception {
        return produce(KEPT, Duration.ofDays(10));
    }

    /** Asserts that the retention is in effect, and has kept the latest old records, which begin at an offset. */
    public void assertKeeps(long firstOffset) throws Exception {
        // Records beyond either retention show when the broker has enforced it.
        long firstExpired = produce(EXPIRED, Duration.ofDays(40));
        try (Admin admin = admin()) {
            await().until(() -> offset(admin, EXPIRED, OffsetSpec.earliest()) == firstExpired + RECORDS);

            assertThat(offset(admin, KEPT, OffsetSpec.earliest()))
                    .as("the first record that is kept")
                    .isBetween(0L, firstOffset);
            assertThat(offset(admin, KEPT, OffsetSpec.latest())).isEqualTo(firstOffset + RECORDS);
            ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, KEPT.topic());
            Config config = admin.describeConfigs(List.of(topic)).all().get().get(topic);
            assertThat(config.get("retention.ms").value()).isEqualTo(RETENTION_MS);
        }
    }

    private long produce(TopicPartition partition, Duration age) throws Exception {
        long timestamp = System.currentTimeMillis() - age.toMillis();
        ProducerRecord<String, String> record =
                new ProducerRecord<>(partition.topic(), partition.partition(), timestamp, "key", "value");
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                servers,
                "linger.ms",
                "0",
                "enable.idempotence",
                "false",
                "enable.metrics.push",
                "false");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            long first = producer.send(record).get().offset();
            for (int i = 1; i < RECORDS; i++) {
                producer.send(record).get();
            }
            return first;
        }
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", servers));
    }

    private static long offset(Admin admin, TopicPartition partition, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get()
                .offset();
    }
}
