/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.cli.source.live.ClusterSource;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.NewPartitions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures the console's traffic with a real broker that has thousands of inactive groups. Each sample advances the
 * clock by 15 s.
 */
@Tag("extended")
class InactiveGroupsIT {
    private static final int GROUPS = 3_000;
    private static final int TOPICS = 20;
    private static final int PARTITIONS = 24;
    private static final int SAMPLES_PER_MINUTE = 4;
    private static final int MINUTES = 5;
    private static final int NEW_RECORDS = 5_000;

    private final AtomicLong aheadMs = new AtomicLong();

    /** Collects the byte counters of the console's Kafka clients, which Kafka creates by class. */
    public static final class Traffic implements MetricsReporter {
        private static final Collection<KafkaMetric> COUNTERS = new ConcurrentLinkedQueue<>();

        static double bytes() {
            return COUNTERS.stream()
                    .mapToDouble(counter -> (double) counter.metricValue())
                    .sum();
        }

        @Override
        public void metricChange(KafkaMetric metric) {
            if (metric.metricName().name().matches("(incoming|outgoing)-byte-total")
                    && !metric.metricName().group().contains("node")) {
                COUNTERS.add(metric);
            }
        }

        @Override
        public void init(List<KafkaMetric> metrics) {}

        @Override
        public void metricRemoval(KafkaMetric metric) {}

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void close() {}
    }

    @Test
    void inactiveGroupsCostAtMostTwoMegabytesAMinute() throws Exception {
        try (KafkaCluster cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .property("log.retention.ms", "-1")
                .start()) {
            populate(Map.of("bootstrap.servers", cluster.bootstrapServers()));
            Connection connection = new Connection(
                    Map.of(
                            "bootstrap.servers",
                            cluster.bootstrapServers(),
                            "metric.reporters",
                            List.of(Traffic.class.getName())),
                    ExceptionText::text);
            InstantSource time = () -> Instant.now().plusMillis(aheadMs.get());
            Clock clock = time.withZone(ZoneOffset.UTC);
            Duration window = FleetSettings.DEFAULT_WINDOW;
            try (FleetReader reader = new FleetReader(
                    ClusterSource.open(
                            connection, "client-telemetry", window, Duration.ofSeconds(1), Selection.ALL, clock),
                    FleetSettings.of(window),
                    clock)) {
                follow(reader, 2);
                double before = Traffic.bytes();

                Snapshot snapshot = follow(reader, MINUTES);

                double perMinute = (Traffic.bytes() - before) / MINUTES;
                System.out.printf("Traffic with %d inactive groups: %.2f MB a minute%n", GROUPS, perMinute / 1e6);
                assertThat(perMinute).isBetween(1e5, 2e6);
                assertThat(snapshot.groups().values())
                        .hasSize(GROUPS)
                        .allMatch(group -> group.inactive() && group.lag() == PARTITIONS);

                long writtenMs = write(cluster, clock);
                while (snapshot.coverage().admin().lastSuccessMs() <= writtenMs) {
                    snapshot = reader.nextSample();
                }
                assertThat(snapshot.groups().get("console-consumer-10000").lag())
                        .as("the lag in the first sample after new records")
                        .isEqualTo(PARTITIONS + NEW_RECORDS);
            }
        }
    }

    /** Writes to the topic of the first group, and returns the time by which the records had arrived. */
    private static long write(KafkaCluster cluster, Clock clock) {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < NEW_RECORDS; i++) {
                producer.send(new ProducerRecord<>("orders-0", new byte[1]));
            }
        }
        return clock.millis();
    }

    private Snapshot follow(FleetReader reader, int minutes) throws InterruptedException {
        long startMs = System.currentTimeMillis() + aheadMs.get();
        Snapshot snapshot = null;
        for (int sample = 1; sample <= minutes * SAMPLES_PER_MINUTE; sample++) {
            aheadMs.set(startMs + sample * 60_000L / SAMPLES_PER_MINUTE - System.currentTimeMillis());
            snapshot = reader.nextSample();
        }
        return snapshot;
    }

    private static void populate(Map<String, Object> settings) throws Exception {
        try (Admin admin = Admin.create(settings);
                KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                        NewPartitions.safeFor(settings), new ByteArraySerializer(), new ByteArraySerializer())) {
            List<NewTopic> topics = new ArrayList<>(List.of(new NewTopic("client-telemetry", 1, (short) 1)));
            IntStream.range(0, TOPICS).forEach(i -> topics.add(new NewTopic("orders-" + i, PARTITIONS, (short) 1)));
            admin.createTopics(topics).all().get();
            long writtenMs = System.currentTimeMillis() - Duration.ofDays(2).toMillis();
            for (int i = 0; i < 2 * TOPICS * PARTITIONS; i++) {
                producer.send(new ProducerRecord<>(
                        "orders-" + i / PARTITIONS % TOPICS, i % PARTITIONS, writtenMs, null, new byte[1]));
            }
            producer.flush();
            for (int group = 0; group < GROUPS; group++) {
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    offsets.put(new TopicPartition("orders-" + group % TOPICS, partition), new OffsetAndMetadata(1));
                }
                admin.alterConsumerGroupOffsets("console-consumer-" + (10_000 + group), offsets)
                        .all()
                        .get();
            }
        }
    }
}
