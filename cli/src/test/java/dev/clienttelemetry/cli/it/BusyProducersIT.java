/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.core.topic.MalformedRecordException;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import dev.clienttelemetry.testing.broker.ProducerCounts;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs real producers that are busy enough to push to changing brokers, and compares their own counts with those of the
 * backend and of the command line.
 */
@Tag("extended")
class BusyProducersIT {
    private static final int PRODUCERS = 6;
    private static final int MIN_MOVES = 3;
    private static final String APPLICATION = "busy";
    private static final String TOPIC = "orders";

    private final List<KafkaProducer<String, String>> producers = new ArrayList<>();
    private final ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();
    private final List<TelemetryRecord> records = new ArrayList<>();
    private final FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
    private final Map<String, Integer> brokerOfInstance = new HashMap<>();
    private final Map<String, Integer> movesOfInstance = new HashMap<>();
    private BrokerWithPlugin brokers;
    private KafkaConsumer<byte[], byte[]> telemetry;

    @BeforeEach
    void start() throws Exception {
        brokers = BrokerWithPlugin.builder()
                .cluster(cluster -> cluster.combined(3))
                .property("client.telemetry.exporters", "otlp,topic")
                .property("client.telemetry.topic.partitions", "1")
                .property("client.telemetry.applications.interval.ms", "1000")
                .property("client.telemetry.instances.churn.max", "1")
                .start();
        try (Admin admin = brokers.admin()) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 3, (short) 1))).all().get();
        }
        telemetry = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        brokers.cluster().bootstrapServers(),
                        "allow.auto.create.topics",
                        false,
                        "auto.offset.reset",
                        "earliest",
                        "enable.metrics.push",
                        false),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        telemetry.assign(List.of(new TopicPartition("client-telemetry", 0)));
    }

    @AfterEach
    void stop() {
        sender.shutdownNow();
        producers.forEach(producer -> producer.close(Duration.ZERO));
        telemetry.close();
        brokers.close();
    }

    @Test
    void countersAndInstanceCountsAreRightWhileProducersMove() throws Exception {
        for (int i = 0; i < PRODUCERS; i++) {
            producers.add(brokers.producer(APPLICATION, Map.of("linger.ms", 0)));
        }
        // The command line does not count what a client has sent before its first push.
        eventually(() -> assertThat(instancesOfTheConsole()).hasSize(PRODUCERS));

        sender.scheduleWithFixedDelay(this::sendToAllPartitions, 0, 1, TimeUnit.MILLISECONDS);
        eventually(() -> {
            assertThat(instancesOfTheConsole()).hasSize(PRODUCERS);
            assertThat(movesOfInstance.values()).hasSize(PRODUCERS).allMatch(moves -> moves >= MIN_MOVES);
        });
        // The producers keep moving, so this would never hold if a broker counted them until they expire.
        eventually(() -> assertThat(sumOfLatest("kafka.application.instances", ReceivedPoint::resource))
                .isEqualTo(PRODUCERS));
        sender.shutdown();
        assertThat(sender.awaitTermination(2, TimeUnit.MINUTES)).isTrue();

        double sent =
                producers.stream().mapToDouble(ProducerCounts::recordsSent).sum();
        eventually(() -> {
            assertThat(sumOfLatest("kafka.application." + ProducerCounts.RECORDS_SENT, BusyProducersIT::sequenceOf))
                    .as("the application's counters")
                    .isEqualTo(sent);
            assertThat(sumOfLatest(ProducerCounts.RECORDS_SENT, BusyProducersIT::sequenceOf))
                    .as("the instances' counters")
                    .isEqualTo(sent);
            assertThat(instancesOfTheConsole()).hasSize(PRODUCERS).allMatch(Instance::isActive);
            assertThat(recordsSentInTheConsole())
                    .as("the command line's counters")
                    .isEqualTo(sent);
        });
        assertThat(brokers.cluster().brokers()).noneMatch(broker -> broker.log().contains("short-lived"));
        System.out.printf("%.0f records, moves of each producer: %s%n", sent, movesOfInstance.values());
    }

    /** Waits for the responses, so that the connections are often but not always busy, whatever the machine's speed. */
    private void sendToAllPartitions() {
        for (KafkaProducer<String, String> producer : producers) {
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>(TOPIC, partition, null, "value"));
            }
        }
        producers.forEach(KafkaProducer::flush);
    }

    /** Reads the new records of the telemetry topic. */
    private Collection<Instance> instancesOfTheConsole() throws MalformedRecordException {
        for (ConsumerRecord<byte[], byte[]> consumed : telemetry.poll(Duration.ofMillis(100))) {
            TelemetryRecord record = TelemetryRecord.parse(consumed);
            records.add(record);
            fleet.add(new TopicRecord(record));
            if (!record.isEnd() && record.application().name().equals(APPLICATION)) {
                Integer previous = brokerOfInstance.put(record.key(), record.nodeId());
                movesOfInstance.merge(
                        record.key(), previous == null || previous == record.nodeId() ? 0 : 1, Integer::sum);
            }
        }
        return instancesOf(fleet);
    }

    /**
     * The command line ignores a push that reaches the topic after the client's next push. That takes a delay of a whole
     * push interval, which is only a second here, so the records are read in the order of their reception.
     */
    private double recordsSentInTheConsole() {
        FleetHistory ordered = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        records.stream()
                .sorted(Comparator.comparingLong(TelemetryRecord::receivedMs))
                .forEach(record -> ordered.add(new TopicRecord(record)));
        return instancesOf(ordered).stream()
                .mapToDouble(each -> each.series(Signal.RECORDS_SENT).latest())
                .sum();
    }

    private static Collection<Instance> instancesOf(FleetHistory history) {
        return history.snapshot(System.currentTimeMillis()).instances().values().stream()
                .filter(instance -> instance.clientId().equals(APPLICATION))
                .toList();
    }

    /** Adds up the latest value of each group of points. */
    private double sumOfLatest(String name, Function<ReceivedPoint, Object> group) {
        Map<Object, ReceivedPoint> latest = new HashMap<>();
        for (ReceivedPoint point : brokers.points(each ->
                each.name().equals(name) && APPLICATION.equals(each.resource().get("client_application")))) {
            latest.merge(
                    group.apply(point), point, (one, other) -> one.timeUnixNano() > other.timeUnixNano() ? one : other);
        }
        return latest.values().stream().mapToDouble(ReceivedPoint::value).sum();
    }

    private static Object sequenceOf(ReceivedPoint point) {
        return List.of(point.resource(), point.startTimeUnixNano());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(BrokerWithPlugin.ARRIVAL)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(assertion);
    }
}
