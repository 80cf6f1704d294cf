/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static dev.clienttelemetry.cli.drill.Clients.FOREVER;
import static dev.clienttelemetry.cli.drill.Clients.IGNORE;
import static dev.clienttelemetry.cli.drill.Clients.MANUAL_COMMIT;
import static dev.clienttelemetry.cli.drill.Clients.NEW_PROTOCOL;
import static dev.clienttelemetry.cli.drill.Clients.NO_PUSH;
import static dev.clienttelemetry.cli.drill.Clients.VALUE;
import static dev.clienttelemetry.cli.drill.Clients.work;
import static dev.clienttelemetry.cli.drill.Scenario.healthy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.KafkaStreams;

/** Healthy applications that look like an incident. */
final class HealthyCases {
    private HealthyCases() {}

    static List<Scenario> all() {
        return List.of(
                healthy(
                        "catching-up",
                        c -> c.input(4, 4, 4).backlog(9000, 9000, 9000).consume(work(12))),
                healthy(
                        "catching-up-no-push",
                        c -> c.input(4, 4, 4).backlog(9000, 9000, 9000).consume(work(12), NO_PUSH)),
                healthy("busy", c -> c.input(10).consume(work(85))),
                healthy("deployment", c -> deploy(c)),
                healthy("deployment-new-protocol", c -> deploy(c, NEW_PROTOCOL)),
                healthy(
                        "burst",
                        c -> c.input(5).fork(() -> c.consume(work(20))).every(140_000, () -> c.write(VALUE, 4000))),
                healthy("periodic-job", c -> c.input(5).every(60_000, () -> c.consumeUntil(c.seconds() + 15, IGNORE))),
                healthy("producer-pool", c -> {
                    c.topic(1);
                    IntStream.range(0, 12).forEach(i -> c.producer().send(c.record()));
                }),
                healthy(
                        "standby",
                        c -> c.input(10).fork(() -> c.consume(IGNORE)).consume(IGNORE)),
                healthy(
                        "scale-down",
                        c -> c.input(10, 10).fork(() -> c.consume(IGNORE)).crashAt(200)),
                healthy("scale-down-python", c -> c.input(10, 10)
                        .fork(() -> c.python("healthy", FOREVER))
                        .python("healthy", 200)),
                healthy("batch-job", c -> c.topic(1)
                        .write(VALUE, 1000)
                        .fork(() -> writeBatch(c))
                        .crashAt(150)),
                healthy("sink", c -> c.input(10, 10).consume(IGNORE, "auto.commit.interval.ms=120000")),
                healthy("sink-no-push", c -> c.input(10, 10)
                        .consume(IGNORE, "auto.commit.interval.ms=120000", NO_PUSH)),
                healthy("sink-python", c -> c.input(10, 10).python("sink", FOREVER)),
                healthy("exactly-once", HealthyCases::exactlyOnce),
                healthy("exactly-once-streams", c -> c.input(10)
                        .streams(() -> {}, "processing.guarantee=exactly_once_v2", "transaction.timeout.ms=60000")),
                healthy("stopped-streams", c -> {
                    KafkaStreams streams = c.input(10).streams(() -> {});
                    c.idleUntil(125);
                    streams.close();
                }),
                healthy("transaction-marker", HealthyCases::transactionMarker),
                healthy("broker-restart", HealthyCases::restartBroker),
                healthy("connect-configs", HealthyCases::readLikeConnect),
                healthy("commit-each-record", c -> c.input(1).consume(HealthyCases::commit, MANUAL_COMMIT)),
                healthy("old-version", HealthyCases::oldProducerWithDefaultId));
    }

    private static void commit(KafkaConsumer<String, String> consumer, ConsumerRecords<String, String> records) {
        if (!records.isEmpty()) {
            consumer.commitSync();
        }
    }

    private static void deploy(Clients c, String... settings) throws Exception {
        c.input(5, 5, 5);
        for (int second : List.of(220, 245, 270)) {
            c.fork(() -> {
                c.consumeUntil(second, IGNORE, settings);
                c.idleUntil(second + 8);
                c.consume(IGNORE, settings);
            });
        }
    }

    private static void writeBatch(Clients c) throws InterruptedException {
        try (KafkaProducer<String, String> producer = c.producer()) {
            while (c.seconds() < 120) {
                producer.send(c.record());
                Thread.sleep(1000);
            }
        }
    }

    private static void exactlyOnce(Clients c) throws Exception {
        String output = c.input(10).outputTopic();
        KafkaProducer<String, String> producer = c.producer("transactional.id=" + c.name());
        producer.initTransactions();
        c.consume(
                (consumer, records) -> {
                    if (!records.isEmpty()) {
                        producer.beginTransaction();
                        records.forEach(record -> producer.send(new ProducerRecord<>(output, record.value())));
                        producer.flush();
                        producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
                        producer.commitTransaction();
                    }
                },
                MANUAL_COMMIT,
                "isolation.level=read_committed");
    }

    /** Leaves a permanent lag of 1, because the consumer commits the offset of the marker. */
    private static void transactionMarker(Clients c) throws Exception {
        KafkaProducer<String, String> producer = c.topic(1).producer("transactional.id=" + c.name());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(c.record());
        producer.commitTransaction();
        c.consume(
                (consumer, records) -> records.forEach(record -> consumer.commitSync(
                        Map.of(new TopicPartition(c.name(), 0), new OffsetAndMetadata(record.offset() + 1)))),
                MANUAL_COMMIT,
                "isolation.level=read_committed");
    }

    private static void restartBroker(Clients c) throws Exception {
        c.topic(c.name(), List.of(List.of(Drill.RESTARTED_BROKER, 1), List.of(1, Drill.RESTARTED_BROKER)));
        c.fork(() -> c.produce(2, VALUE)).fork(() -> c.consume(IGNORE)).idleUntil(130);
        c.drill().cluster().node(Drill.RESTARTED_BROKER).restart();
        c.idleUntil(c.seconds() + 15);
        c.drill()
                .admin()
                .electLeaders(ElectionType.PREFERRED, null)
                .partitions()
                .get();
    }

    /** Connect reads its internal topics with a group id, without joining the group, in one endless poll. */
    private static void readLikeConnect(Clients c) throws Exception {
        try (KafkaConsumer<String, String> consumer = c.topic(1).write(VALUE, 5).consumer(MANUAL_COMMIT)) {
            consumer.assign(List.of(new TopicPartition(c.name(), 0)));
            c.every(1, () -> consumer.poll(Duration.ofMillis(Integer.MAX_VALUE)));
        }
    }

    /** Runs the producer of a release that is in the table of harmful versions. */
    private static void oldProducerWithDefaultId(Clients c) throws Exception {
        c.topic(1).tool("3.7.2", "org.apache.kafka.tools.VerifiableProducer", "--topic", c.name(), "--throughput", "1");
    }
}
