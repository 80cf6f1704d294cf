/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * An application that uses no compression, on the Kafka jars of any version from 3.7 on. It sends and polls until it is killed or a
 * client throws an exception. It prints {@value #HEALTHY} if it still works after its first pushes were due.
 *
 * <p>Arguments: bootstrap servers, the name of the topic and prefix of the client ids, whether it has a producer.
 */
final class PlainApplication {
    static final String HEALTHY = "the application is healthy";
    static final Duration PUSH_INTERVAL = Duration.ofMillis(500);

    private static final Duration POLL = Duration.ofMillis(100);
    /** Each round polls for {@link #POLL}, so together they last four push intervals or longer. The first push is due after 1.5. */
    private static final int ROUNDS = 20;

    private final TopicPartition partition;
    private final KafkaConsumer<String, String> consumer;
    private final @Nullable KafkaProducer<String, String> producer;

    private PlainApplication(String servers, String name, boolean produces) {
        partition = new TopicPartition(name, 0);
        producer = produces
                ? new KafkaProducer<>(
                        Map.of("bootstrap.servers", servers, "client.id", name + "-producer"),
                        new StringSerializer(),
                        new StringSerializer())
                : null;
        consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", servers, "client.id", name + "-consumer", "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(List.of(partition));
    }

    public static void main(String[] arguments) throws Exception {
        PlainApplication application =
                new PlainApplication(arguments[0], arguments[1], Boolean.parseBoolean(arguments[2]));
        do {
            application.round();
        } while (!application.hasSubscriptions());
        for (int i = 0; i < ROUNDS; i++) {
            application.round();
        }
        System.out.println(HEALTHY);
        while (true) {
            application.round();
        }
    }

    /** A client gets its id with its subscription, even if the subscription is empty. */
    private boolean hasSubscriptions() {
        return consumer.clientInstanceId(Duration.ZERO) != null
                && (producer == null || producer.clientInstanceId(Duration.ZERO) != null);
    }

    /** Sends a record and reads it, and then polls an empty partition. */
    private void round() throws Exception {
        if (producer != null) {
            Future<?> sent = producer.send(new ProducerRecord<>(partition.topic(), 0, "key", "value"));
            boolean read = false;
            while (!read || !sent.isDone()) {
                read |= !consumer.poll(POLL).isEmpty();
            }
            sent.get();
        }
        consumer.poll(POLL);
    }
}
