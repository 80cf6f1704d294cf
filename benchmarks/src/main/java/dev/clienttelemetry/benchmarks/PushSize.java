/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * Measures the decompressed size of a Java consumer's push by its number of partitions, with a real broker. The arguments are
 * topic names. The system property {@code plugin.jar} names the plugin.
 */
public final class PushSize {
    private PushSize() {}

    /** Prints one line for each topic and number of partitions. */
    public static void main(String[] topics) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                        .property("telemetry.max.bytes", "16777216")
                        .property("otel.metric.export.interval", "500")
                        .start();
                Admin admin = broker.admin()) {
            for (String topic : topics) {
                admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                        .all()
                        .get();
                for (int partitions : List.of(10, 100, 300, 1_000)) {
                    admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions)))
                            .all()
                            .get();
                    System.out.printf(
                            "%s, %,d partitions: %,.0f bytes%n", topic, partitions, measure(broker, topic, partitions));
                }
            }
        }
    }

    private static double measure(BrokerWithPlugin broker, String topic, int partitions) {
        try (KafkaConsumer<String, String> consumer =
                broker.consumer("consumer-archiver-1", Map.of("group.id", "archiver", "metadata.max.age.ms", 1_000))) {
            consumer.subscribe(List.of(topic));
            while (partitionsWithLag(consumer, topic) < partitions) {
                consumer.poll(Duration.ofMillis(200));
            }
            Totals before = afterTwoPushes(broker, consumer);
            Totals after = afterTwoPushes(broker, consumer);
            return (after.bytes() - before.bytes()) / (after.pushes() - before.pushes());
        }
    }

    private static long partitionsWithLag(KafkaConsumer<?, ?> consumer, String topic) {
        return consumer.metrics().keySet().stream()
                .filter(name -> name.name().equals("records-lag")
                        && topic.equals(name.tags().get("topic")))
                .count();
    }

    private static Totals afterTwoPushes(BrokerWithPlugin broker, KafkaConsumer<?, ?> consumer) {
        Totals totals = Totals.of(broker);
        double target = totals.pushes() + 2;
        while (totals.pushes() < target) {
            consumer.poll(Duration.ofMillis(500));
            totals = Totals.of(broker);
        }
        return totals;
    }

    private record Totals(double pushes, double bytes) {
        static Totals of(BrokerWithPlugin broker) {
            Map<String, Double> latest = new HashMap<>();
            for (ReceivedPoint point : broker.points(any -> any.name().startsWith("client_telemetry.push."))) {
                latest.merge(point.name(), point.value(), Math::max);
            }
            return new Totals(
                    latest.getOrDefault("client_telemetry.push.received", 0.0),
                    latest.getOrDefault("client_telemetry.push.size", 0.0));
        }
    }
}
