/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package fleet;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A producer and a consumer of one topic, without a framework. Arguments: servers, group id, topic. */
public class PlainClients {
    public static void main(String[] args) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", args[0], "group.id", args[1], "auto.offset.reset", "earliest");
        CompletableFuture<Void> closed = new CompletableFuture<>();
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                consumer.wakeup();
                closed.join();
            }));
            Executors.newSingleThreadScheduledExecutor()
                    .scheduleWithFixedDelay(() -> send(producer, args[2]), 0, 500, TimeUnit.MILLISECONDS);
            consumer.subscribe(List.of(args[2]));
            while (true) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> System.out.println("CONSUMED"));
            }
        } catch (WakeupException shutdown) {
            System.out.println("Closed");
        } finally {
            closed.complete(null);
        }
    }

    private static void send(KafkaProducer<String, String> producer, String topic) {
        if (!Files.exists(Path.of("paused"))) {
            producer.send(
                    new ProducerRecord<>(topic, "key-" + System.nanoTime(), "a record"),
                    (metadata, failure) -> System.out.println(failure == null ? "SENT" : failure));
        }
    }
}
