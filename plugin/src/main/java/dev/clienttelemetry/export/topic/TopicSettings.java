/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the telemetry topic and of its clients.
 *
 * @param name the topic's name
 * @param create whether the plugin creates the topic if it does not exist
 * @param partitions the number of partitions of a topic that the plugin creates
 * @param replicationFactor its replication factor, or null for that of the cluster's offsets topic
 * @param retentionMs its {@code retention.ms}
 * @param retentionBytes its {@code retention.bytes}, which applies to each partition
 * @param producer the complete settings of the producer; they may contain secrets
 */
public record TopicSettings(
        String name,
        boolean create,
        int partitions,
        @Nullable Integer replicationFactor,
        long retentionMs,
        long retentionBytes,
        Map<String, Object> producer) {
    /** The broker setting that provides the replication factor unless the operator sets one. */
    public static final String OFFSETS_REPLICATION_FACTOR = "offsets.topic.replication.factor";

    /** Kafka's default for {@value #OFFSETS_REPLICATION_FACTOR}. */
    public static final int DEFAULT_REPLICATION_FACTOR = 3;

    private static final String PREFIX = "client.telemetry.producer.";
    private static final long BUFFER_MEMORY = 8L * 1024 * 1024;
    private static final String REQUEST_TIMEOUT_MS = "10000";
    private static final long DELIVERY_TIMEOUT_MS = 15_000;
    private static final String LINGER_MS = "5";
    /** Twice the default of telemetry.max.bytes, because the producer applies this limit before compression. */
    private static final String MAX_REQUEST_SIZE = String.valueOf(2 * 1024 * 1024);

    /** The settings that operators must not change. */
    private static final Set<String> FIXED = Set.of(
            ProducerConfig.ACKS_CONFIG,
            ProducerConfig.MAX_BLOCK_MS_CONFIG,
            ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG,
            ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG,
            ProducerConfig.TRANSACTIONAL_ID_CONFIG);

    /**
     * Completes the settings of the producer.
     *
     * @param derived the settings of the connection, and those of the operator
     * @param bufferMaxBytes {@code client.telemetry.buffer.max.bytes}, of which {@code buffer.memory} is a part
     * @throws ConfigException if the operator sets a key that the plugin sets itself, or too much memory
     */
    public static Map<String, Object> producer(Map<String, Object> derived, long bufferMaxBytes) {
        for (String key : FIXED) {
            if (derived.containsKey(key)) {
                throw new ConfigException(PREFIX + key + " must not be set: the plugin sets it");
            }
        }
        Map<String, Object> settings = new HashMap<>(derived);
        settings.putIfAbsent(
                ProducerConfig.BUFFER_MEMORY_CONFIG, String.valueOf(Math.min(BUFFER_MEMORY, bufferMaxBytes / 4)));
        settings.putIfAbsent(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, MAX_REQUEST_SIZE);
        // The plugin does its own retries and keeps the order within a client instance, and consumers recognize a
        // duplicate record by its timestamp. A retrying producer would log a warning for each retry, and an idempotent
        // one can end up in a fatal error state.
        settings.putIfAbsent(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, "false");
        if (String.valueOf(settings.get(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG))
                .equals("false")) {
            settings.putIfAbsent(ProducerConfig.RETRIES_CONFIG, "0");
        }
        // While a topic is missing, the producer logs a warning at each attempt to find it.
        settings.putIfAbsent(ProducerConfig.RETRY_BACKOFF_MS_CONFIG, "200");
        settings.putIfAbsent(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG, "10000");
        settings.putIfAbsent(ProducerConfig.LINGER_MS_CONFIG, LINGER_MS);
        settings.putIfAbsent(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS);
        settings.putIfAbsent(
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                String.valueOf(Math.max(
                        DELIVERY_TIMEOUT_MS,
                        number(settings, ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG)
                                + number(settings, ProducerConfig.LINGER_MS_CONFIG))));
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, "0");
        long bytes = number(settings, ProducerConfig.BUFFER_MEMORY_CONFIG);
        if (bytes > bufferMaxBytes / 4) {
            throw new ConfigException(
                    PREFIX + ProducerConfig.BUFFER_MEMORY_CONFIG,
                    bytes,
                    "must be at most " + bufferMaxBytes / 4 + ", a quarter of client.telemetry.buffer.max.bytes");
        }
        return settings;
    }

    private static long number(Map<String, Object> settings, String key) {
        try {
            return Long.parseLong(String.valueOf(settings.get(key)).strip());
        } catch (NumberFormatException e) {
            throw new ConfigException(PREFIX + key, settings.get(key), "must be a whole number");
        }
    }

    /**
     * Returns the heap that the producer's records may occupy, in bytes. {@code buffer.memory} counts only the length
     * of each record's array, and G1 needs up to twice that for a large array.
     */
    long producerHeapBytes() {
        return 2 * number(producer, ProducerConfig.BUFFER_MEMORY_CONFIG);
    }

    /**
     * Returns the settings of the Admin client that prepares the topic. It connects in the same way as the producer.
     */
    Map<String, Object> admin() {
        Map<String, Object> settings = new HashMap<>(producer);
        // Keep the keys that Kafka does not define, because login modules and callback handlers may read them.
        settings.keySet()
                .removeIf(key -> ProducerConfig.configNames().contains(key)
                        && !AdminClientConfig.configNames().contains(key));
        settings.keySet().removeAll(List.of(ProducerConfig.RETRIES_CONFIG, ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG));
        settings.put(
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                String.valueOf(Math.max(20_000, number(producer, ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG))));
        return settings;
    }

    /** Describes the settings without those of the producer, which may contain secrets. */
    @Override
    public String toString() {
        return "topic " + name;
    }
}
