/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Runs the clients of {@link TrafficIT}. It uses only methods that the clients of Kafka 3.7 have too. */
final class ZonedClients {
    private static final Duration POLL = Duration.ofMillis(200);

    private ZonedClients() {}

    /** Runs a producer and a consumer until the process is killed. The arguments are the brokers, a name and a rack. */
    public static void main(String[] arguments) {
        KafkaProducer<byte[], byte[]> producer = producer(settings(arguments[0], arguments[1] + "producer", ""));
        // The partitions get different amounts, so that a mix-up of zones shows.
        for (int record = 0; record < 600; record++) {
            producer.send(record(arguments[1], record < 100 ? 0 : record < 300 ? 1 : 2));
        }
        consume(settings(arguments[0], arguments[1] + "consumer", arguments[2]), arguments[1], () -> true);
    }

    static Map<String, Object> settings(String bootstrapServers, String name, String rack) {
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", bootstrapServers, "client.id", name));
        if (!rack.isEmpty()) {
            settings.put("client.rack", rack);
        }
        return settings;
    }

    static KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
        // See NewPartitions, which is not on the class path of the older clients.
        settings.put("max.in.flight.requests.per.connection", 1);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    static ProducerRecord<byte[], byte[]> record(String topic, int partition) {
        return new ProducerRecord<>(topic, partition, null, new byte[10_000]);
    }

    static void consume(Map<String, Object> settings, String topic, BooleanSupplier running) {
        settings.put("group.id", settings.get("client.id"));
        settings.put("auto.offset.reset", "earliest");
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (running.getAsBoolean()) {
                consumer.poll(POLL);
            }
        }
    }
}
