/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class TopicSettingsTest {
    private static final long BUFFER = 64L << 20;

    @Test
    void theProducerNeverBlocksAndWaitsForAllReplicas() {
        AbstractConfig producer = parsed(Map.of());

        assertThat(producer.getString("acks")).isEqualTo("all");
        assertThat(producer.getLong("max.block.ms")).isZero();
        assertThat(producer.getInt("retries")).isZero();
        assertThat(producer.getBoolean("enable.idempotence")).isFalse();
        assertThat(producer.getLong("buffer.memory")).isEqualTo(8 << 20);
        assertThat(producer.getInt("delivery.timeout.ms")).isEqualTo(15_000);
    }

    @Test
    void configuredValuesWinAndTheDeliveryTimeoutIsAdjusted() {
        AbstractConfig producer =
                parsed(Map.of("compression.type", "lz4", "request.timeout.ms", "40000", "buffer.memory", "1048576"));

        assertThat(producer.getString("compression.type")).isEqualTo("lz4");
        assertThat(producer.getInt("delivery.timeout.ms")).isEqualTo(40_005);
        assertThat(settings(Map.of("buffer.memory", "1048576")).producerHeapBytes())
                .isEqualTo(2 << 20);
    }

    @Test
    void theProducersMemoryCountsTowardsThePluginsBuffer() {
        assertThat(TopicSettings.producer(Map.of(), 1 << 20)).containsEntry("buffer.memory", "262144");
        assertThatThrownBy(() -> TopicSettings.producer(Map.of("buffer.memory", "16777217"), BUFFER))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("client.telemetry.producer.buffer.memory")
                .hasMessageContaining("a quarter of client.telemetry.buffer.max.bytes");
    }

    /** The producer allocates an array for each large record, and counts only its length. */
    @Test
    void theBufferReservesTheRegionsThatLargeRecordsOccupy() {
        int recordBytes = 530_000;
        long records = (8 << 20) / recordBytes;

        try (TopicExporter exporter = TopicExporter.open(settings(Map.of()), () -> null)) {
            assertThat(exporter.descriptor().memoryBytes()).isGreaterThanOrEqualTo(records << 20);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"acks", "max.block.ms", "key.serializer", "value.serializer", "transactional.id"})
    void settingsThatThePluginManagesAreRejected(String key) {
        assertThatThrownBy(() -> TopicSettings.producer(Map.of(key, "1"), BUFFER))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("client.telemetry.producer." + key);
    }

    @Test
    void theAdminClientUsesTheProducersConnectionSettings() {
        Map<String, Object> admin = settings(Map.of(
                        "bootstrap.servers", "broker:9092",
                        "security.protocol", "SSL",
                        "ssl.truststore.location", "/trust",
                        "request.timeout.ms", "40000"))
                .admin();

        assertThat(admin)
                .containsEntry("bootstrap.servers", "broker:9092")
                .containsEntry("security.protocol", "SSL")
                .containsEntry("ssl.truststore.location", "/trust")
                .containsEntry("default.api.timeout.ms", "40000")
                .doesNotContainKeys("acks", "compression.type");
        assertThat(new AdminClientConfig(admin).getInt("request.timeout.ms")).isEqualTo(40_000);
    }

    @Test
    void segmentLimitsAreDerivedFromTheRetention() {
        assertThat(preparation(6 * 3_600_000L, 1L << 30).configs())
                .containsEntry("retention.ms", "21600000")
                .containsEntry("segment.ms", "3600000")
                .containsEntry("retention.bytes", "1073741824")
                .containsEntry("segment.bytes", "134217728");
        assertThat(preparation(60_000, 1 << 20).configs())
                .containsEntry("segment.ms", "60000")
                .containsEntry("segment.bytes", "1048576");
        assertThat(preparation(-1, -1).configs())
                .containsEntry("retention.ms", "-1")
                .containsEntry("segment.bytes", "1073741824");
    }

    @Test
    void theTopicKeepsThePluginsTimestampsWhateverTheBrokersDefaultIs() {
        assertThat(preparation(-1, -1).configs()).containsEntry("message.timestamp.type", "CreateTime");
    }

    @Test
    void anExistingTopicIsComparedWithTheSettings() {
        Node node = new Node(1, "broker", 9092);
        TopicPartitionInfo partition = new TopicPartitionInfo(0, node, List.of(node), List.of(node));
        TopicDescription found = new TopicDescription("telemetry", false, List.of(partition));
        Config config = new Config(List.of(
                new ConfigEntry("retention.ms", "604800000"), new ConfigEntry("retention.bytes", "1073741824")));

        assertThat(preparation(21_600_000, 1L << 30).differences(found, config))
                .containsExactly(
                        "it has 1 partitions, client.telemetry.topic.partitions=6",
                        "it has 1 replicas, client.telemetry.topic.replication.factor=3",
                        "its retention.ms is 604800000, client.telemetry.topic.retention.ms=21600000");
    }

    @Test
    void theSettingsShowNoSecret() {
        assertThat(settings(Map.of("sasl.jaas.config", "s3cret")).toString()).doesNotContain("s3cret");
    }

    private static TopicPreparation preparation(long retentionMs, long retentionBytes) {
        TopicSettings settings = new TopicSettings("telemetry", true, 6, 3, retentionMs, retentionBytes, Map.of());
        return new TopicPreparation(settings, () -> null, LoggerFactory.getLogger("test"), System::nanoTime);
    }

    private static TopicSettings settings(Map<String, Object> own) {
        return new TopicSettings("telemetry", true, 6, 3, -1, -1, TopicSettings.producer(own, BUFFER));
    }

    private static AbstractConfig parsed(Map<String, Object> own) {
        return new AbstractConfig(
                ProducerConfig.configDef(), withSerializers(TopicSettings.producer(own, BUFFER)), false);
    }

    private static Map<String, Object> withSerializers(Map<String, Object> settings) {
        Map<String, Object> complete = new HashMap<>(settings);
        complete.put("bootstrap.servers", "broker:9092");
        complete.put("key.serializer", "org.apache.kafka.common.serialization.ByteArraySerializer");
        complete.put("value.serializer", "org.apache.kafka.common.serialization.ByteArraySerializer");
        return complete;
    }

    @Test
    void theAdminClientGetsTheKeysOfCustomLoginClasses() {
        Map<String, Object> producer = TopicSettings.producer(Map.of("oauth.client.id", "broker"), 64 << 20);

        assertThat(new TopicSettings("t", true, 1, 1, -1, -1, producer).admin())
                .containsEntry("oauth.client.id", "broker")
                .doesNotContainKeys("acks", "retries");
    }
}
