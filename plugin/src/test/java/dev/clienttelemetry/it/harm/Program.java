/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it.harm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/**
 * A small application with one Kafka client. It runs with every release since 3.7, so it uses only the API that they share, and
 * each kind of client has its own class, which is loaded only if it is used.
 */
interface Program {
    /** The number of records in one unit of work. */
    int RECORDS = 10;

    /** The topic to which programs write. Each record's value is the name of its run. */
    String OUTPUT = "output";

    /** The default of consumers, and Kubernetes' default grace period. */
    Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    Duration POLL = Duration.ofSeconds(1);

    /** Does one unit of work, and returns its result. */
    Object work() throws Exception;

    /** Keeps the client running for about {@link #POLL}. */
    default void idle() throws InterruptedException {
        Thread.sleep(POLL.toMillis());
    }

    /** Closes the client with {@link #CLOSE_TIMEOUT}. */
    void close();

    /** Creates a program whose client id, group id and transactional id are {@code name}. */
    static Program of(String kind, String servers, String name, String input) {
        Properties settings = new Properties();
        settings.putAll(Map.of("bootstrap.servers", servers, "client.id", name, "auto.offset.reset", "earliest"));
        return switch (kind) {
            case "producer", "transactional" -> new Producing(settings, name, kind.equals("transactional"));
            case "admin" -> new Administering(settings, input);
            case "offsets", "assign", "classic", "kip848" -> new Consuming(settings, name, input, kind);
            case "share" -> new Sharing(settings, name, input);
            case "streams" -> new Streaming(settings, name, input);
            default -> throw new IllegalArgumentException(kind);
        };
    }

    /** Does not flush, so that {@code close} has to deliver the records. */
    final class Producing implements Program {
        private final KafkaProducer<String, String> producer;
        private final String name;
        private final boolean transactional;

        Producing(Properties settings, String name, boolean transactional) {
            this.name = name;
            this.transactional = transactional;
            if (transactional) {
                settings.put("transactional.id", name);
            }
            producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
            if (transactional) {
                producer.initTransactions();
            }
        }

        @Override
        public Object work() {
            if (transactional) {
                producer.beginTransaction();
            }
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(OUTPUT, name), (metadata, e) -> {
                    if (e != null) {
                        ProgramRun.reportException(e);
                    }
                });
            }
            if (transactional) {
                producer.commitTransaction();
            }
            return RECORDS;
        }

        @Override
        public void close() {
            producer.close(CLOSE_TIMEOUT);
        }
    }

    final class Administering implements Program {
        private final Admin admin;
        private final String input;

        Administering(Properties settings, String input) {
            this.input = input;
            // Only admin clients disable this by default.
            settings.put("enable.metrics.push", "true");
            admin = Admin.create(settings);
        }

        @Override
        public Object work() throws Exception {
            return admin.describeTopics(List.of(input)).allTopicNames().get().keySet();
        }

        @Override
        public void close() {
            admin.close(CLOSE_TIMEOUT);
        }
    }

    final class Consuming implements Program {
        private final KafkaConsumer<String, String> consumer;
        private final List<TopicPartition> partitions;
        private final boolean onlyEndOffsets;
        private final List<Long> offsets = new ArrayList<>();
        private int expected;

        Consuming(Properties settings, String name, String input, String kind) {
            partitions = List.of(new TopicPartition(input, 0));
            onlyEndOffsets = kind.equals("offsets");
            boolean inGroup = kind.equals("classic") || kind.equals("kip848");
            if (inGroup) {
                settings.put("group.id", name);
                settings.put("group.protocol", kind.equals("classic") ? "classic" : "consumer");
            }
            consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            if (inGroup) {
                consumer.subscribe(List.of(input));
            } else if (!onlyEndOffsets) {
                consumer.assign(partitions);
            }
        }

        @Override
        public Object work() throws InterruptedException {
            if (onlyEndOffsets) {
                return consumer.endOffsets(partitions);
            }
            expected += RECORDS;
            while (offsets.size() < expected) {
                idle();
            }
            return offsets;
        }

        @Override
        public void idle() throws InterruptedException {
            if (onlyEndOffsets) {
                Program.super.idle();
            } else {
                consumer.poll(POLL).forEach(record -> offsets.add(record.offset()));
            }
        }

        @Override
        public void close() {
            consumer.close();
        }
    }

    final class Sharing implements Program {
        private final KafkaShareConsumer<String, String> consumer;
        private final List<Long> offsets = new ArrayList<>();
        private int expected;

        Sharing(Properties settings, String name, String input) {
            settings.remove("auto.offset.reset");
            settings.put("group.id", name);
            consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of(input));
        }

        @Override
        public Object work() {
            expected += RECORDS;
            while (offsets.size() < expected) {
                idle();
            }
            return offsets;
        }

        @Override
        public void idle() {
            consumer.poll(POLL).forEach(record -> offsets.add(record.offset()));
        }

        @Override
        public void close() {
            consumer.close();
        }
    }

    /** Counts the input in RocksDB, and writes one record for each record that it reads. */
    final class Streaming implements Program {
        private final Semaphore processed = new Semaphore(0);
        private final KafkaStreams streams;

        Streaming(Properties settings, String name, String input) {
            settings.put("application.id", name);
            settings.put("state.dir", name);
            settings.put("statestore.cache.max.bytes", "0");
            // Otherwise, chance would decide whether a commit is pending when the broker goes down.
            settings.put("commit.interval.ms", "1000");
            // With rebootstrapping, close() hangs at random while the broker is down, even without the plugin.
            settings.put("main.consumer.metadata.recovery.strategy", "none");
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream(input, Consumed.with(Serdes.String(), Serdes.String()))
                    .groupByKey()
                    .count()
                    .toStream()
                    .mapValues(count -> name)
                    .peek((key, value) -> processed.release())
                    .to(OUTPUT, Produced.with(Serdes.String(), Serdes.String()));
            streams = new KafkaStreams(builder.build(), settings);
            streams.setUncaughtExceptionHandler(e -> {
                ProgramRun.reportException(e);
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
        }

        @Override
        public Object work() throws InterruptedException {
            processed.acquire(RECORDS);
            return RECORDS;
        }

        @Override
        public void close() {
            streams.close(CLOSE_TIMEOUT);
        }
    }
}
