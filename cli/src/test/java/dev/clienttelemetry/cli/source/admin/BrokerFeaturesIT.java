/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.cli.command.inspection.RunningConsole;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.connection.ClusterClock;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.client.NewPartitions;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the sources and the console on one broker with compaction, tiered storage, a quota and a topic that grows. */
@Tag("extended")
class BrokerFeaturesIT {
    private static final ClusterSampler.Request ALL = new ClusterSampler.Request(null, Set.of(), false, false);
    private static final long HOUR_MS = 3_600_000;
    private static final int TIERED_PARTITIONS = 150;

    @TempDir
    private static Path storage;

    private static BrokerWithPlugin broker;
    private static Admin admin;
    private static KafkaProducer<String, String> producer;
    private static long startMs;

    private final FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));

    @BeforeAll
    static void start() throws Exception {
        Path jar = GatedStorage.jar(storage.resolve("storage.jar"));
        broker = BrokerWithPlugin.builder()
                .cluster(cluster -> cluster.jars(jar))
                .property("client.telemetry.exporters", "topic")
                .property("log.cleaner.backoff.ms", "200")
                .property("log.initial.task.delay.ms", "0")
                .property("log.retention.check.interval.ms", "500")
                .property("remote.log.storage.system.enable", "true")
                .property("remote.log.storage.manager.class.name", GatedStorage.class.getName())
                .property("remote.log.manager.task.interval.ms", "500")
                .property("remote.log.metadata.manager.listener.name", KafkaCluster.DEFAULT_LISTENER)
                .property("rsm.config.directory", storage.toString())
                .property("rlmm.config.remote.log.metadata.topic.num.partitions", "1")
                .property("rlmm.config.remote.log.metadata.topic.replication.factor", "1")
                .property("rlmm.config.remote.log.metadata.topic.min.isr", "1")
                .start();
        admin = broker.admin();
        producer = broker.producer("shop", Map.of("enable.metrics.push", false));
        startMs = System.currentTimeMillis();
        // The broker uploads these records while other tests run.
        create("archive", TIERED_PARTITIONS, Map.of("remote.storage.enable", "true", "local.retention.ms", "1"));
        for (int partition = 0; partition < TIERED_PARTITIONS; partition++) {
            producer.send(new ProducerRecord<>("archive", partition, startMs - 3 * HOUR_MS, "key", ""));
            producer.send(new ProducerRecord<>("archive", partition, startMs - 2 * HOUR_MS, "key", ""));
        }
        producer.flush();
    }

    @AfterAll
    static void stop() {
        producer.close();
        admin.close();
        broker.close();
    }

    private static void create(String topic, int partitions, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
                .all()
                .get();
    }

    private static String address() {
        return broker.cluster().bootstrapServers();
    }

    private static ClusterSampler sampler(String topic) {
        Selection.Patterns only = new Selection.Patterns(List.of(topic), List.of());
        return new ClusterSampler(
                new Connection(Map.of("bootstrap.servers", address()), Throwable::toString),
                new Selection(only, only),
                new ClusterClock(Clock.systemUTC()));
    }

    private Snapshot sample(ClusterSampler sampler) {
        ClusterSample sample = sampler.sample(ALL);
        fleet.add(sample);
        return fleet.snapshot(sample.timeMs());
    }

    /** Returns the partitions of a topic with their offsets. */
    private static Map<TopicPartition, ListOffsetsResultInfo> offsets(String topic, int partitions, OffsetSpec spec)
            throws Exception {
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        IntStream.range(0, partitions).forEach(partition -> specs.put(new TopicPartition(topic, partition), spec));
        return admin.listOffsets(specs).all().get();
    }

    /** The first keys are written only once, so that they survive, and the other records share 50 keys. */
    @ParameterizedTest
    @ValueSource(ints = {0, 80})
    void theTimeLagInACompactedTopicIsTheAgeOfTheFirstSurvivingRecord(int survivors) throws Exception {
        String topic = "compacted-" + survivors;
        create(
                topic,
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "3600000", "min.cleanable.dirty.ratio", "0"));
        LongUnaryOperator timeMs = offset -> startMs - 4 * HOUR_MS + offset * 2 * HOUR_MS / 20_000;
        for (int offset = 0; offset < 20_000; offset++) {
            String key = offset < survivors ? "once-" + offset : "key-" + offset % 50;
            producer.send(new ProducerRecord<>(topic, 0, timeMs.applyAsLong(offset), key, ""));
        }
        producer.flush();
        // This record closes the segment.
        producer.send(new ProducerRecord<>(topic, "last", "")).get();
        await().until(() -> offsets(topic, 1, OffsetSpec.forTimestamp(timeMs.applyAsLong(100))).values().stream()
                .allMatch(first -> first.offset() == 19_950));
        NewPartitions.commit(admin, topic, topic, 100);

        try (ClusterSampler sampler = sampler(topic)) {
            Snapshot snapshot = sample(sampler);

            assertThat(snapshot.groups().get(topic).lagSeconds())
                    .isCloseTo((snapshot.timeMs() - timeMs.applyAsLong(19_950)) / 1000.0, within(1.0));
        }
    }

    @Test
    void fewLookupsReadTieredStorageAtOnceAndSamplesDoNotWaitForThem() throws Exception {
        await().until(() -> offsets("archive", TIERED_PARTITIONS, OffsetSpec.earliestLocal()).values().stream()
                .allMatch(first -> first.offset() == 2));
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        IntStream.range(0, TIERED_PARTITIONS)
                .forEach(
                        partition -> committed.put(new TopicPartition("archive", partition), new OffsetAndMetadata(0)));
        admin.alterConsumerGroupOffsets("archive", committed).all().get();
        Path gate = Files.createFile(storage.resolve(GatedStorage.GATE));
        Path reads = storage.resolve(GatedStorage.READS);

        try (ClusterSampler sampler = sampler("archive")) {
            sample(sampler);
            await().until(() -> Files.exists(reads));
            Snapshot blocked = sample(sampler);
            Files.delete(gate);

            assertThat(broker.node().log().contains("RejectedExecutionException"))
                    .as("the broker's pool of readers has overflowed")
                    .isFalse();
            assertThat(blocked.groups().get("archive").lag()).isEqualTo(2 * TIERED_PARTITIONS);
            assertThat(blocked.groups().get("archive").lagSeconds()).isNaN();
            assertThat(blocked.coverage().readFailed()).isFalse();
            assertThat(blocked.coverage().gaps().toString()).contains("150 partitions", "tiered storage");

            Snapshot done = await().pollInSameThread()
                    .until(() -> sample(sampler), each -> each.coverage().gaps().isEmpty());

            assertThat(done.groups().get("archive").partitions())
                    .hasSize(TIERED_PARTITIONS)
                    .allSatisfy(partition -> assertThat(partition.lagSeconds())
                            .isCloseTo((done.timeMs() - startMs + 3 * HOUR_MS) / 1000.0, within(1.0)));
            assertThat(Files.readAllLines(reads).stream()
                            .mapToInt(Integer::parseInt)
                            .max()
                            .orElseThrow())
                    .as("concurrent reads")
                    .isLessThanOrEqualTo(4);
        }
    }

    @Test
    void theConsoleExportsLagAndNamesTheQuotaWhileItIsLoadingPushes() throws Exception {
        create("backlog", 1, Map.of());
        for (int i = 0; i < 5_000; i++) {
            producer.send(new ProducerRecord<>("backlog", "x".repeat(1000)));
        }
        producer.flush();
        NewPartitions.commit(admin, "billing", "backlog", 0);
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "throttled")),
                        List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 2_000.0)))))
                .all()
                .get();
        Path config = Files.writeString(storage.resolve("client.properties"), "client.id=throttled");

        try (RunningConsole console = new RunningConsole(
                "--bootstrap-server=" + address(),
                "--command-config=" + config,
                "--topic=backlog",
                "--include-topics=backlog",
                "--interval=1s")) {
            awaitLag(console, 5_000);
            producer.send(new ProducerRecord<>("backlog", "")).get();
            awaitLag(console, 5_001);

            await().untilAsserted(() -> assertThat(console.log()).contains("still loading", "consumer_byte_rate"));
            assertThat(console.get("metrics")).containsPattern("client_metrics_console_ready\\{.*} 0");
        }
    }

    private static void awaitLag(RunningConsole console, int lag) {
        await().ignoreExceptions().untilAsserted(() -> assertThat(console.get("metrics"))
                .containsPattern("client_metrics_group_lag_records\\{.*group_id=\"billing\"} " + lag));
    }

    @Test
    void theConsoleNamesTheRecordsThatAConsumerHasSkippedInAnAddedPartition() throws Exception {
        create("growing", 1, Map.of());

        Map<String, Object> settings = Map.of(
                "auto.offset.reset", "latest", "metadata.max.age.ms", HOUR_MS, "allow.auto.create.topics", false);
        try (RunningConsole console = new RunningConsole(
                        "--bootstrap-server=" + address(), "--include-topics=growing", "--interval=1s");
                KafkaConsumer<String, String> consumer = broker.consumer("shipping", settings)) {
            console.awaitReadiness();
            consumer.subscribe(List.of("growing"));
            pollUntil(consumer, () -> {
                producer.send(new ProducerRecord<>("growing", 0, "key", "")).get();
                // The console also lists the consumers of the other tests.
                return new ObjectMapper()
                        .readTree(console.get("api/v1/instances")).findParents("consumed_per_second").stream()
                                .anyMatch(instance -> instance.path("client_id")
                                                .asText()
                                                .equals("shipping")
                                        && instance.get("consumed_per_second").asDouble() >= 1);
            });
            admin.createPartitions(Map.of("growing", org.apache.kafka.clients.admin.NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            for (int i = 0; i < 389; i++) {
                producer.send(new ProducerRecord<>("growing", 1, "key", ""));
            }
            producer.flush();
            pollUntil(consumer, () -> console.get("api/v1/findings").contains("no-assignment"));

            // A new subscription makes the consumer refresh its metadata.
            consumer.subscribe(List.of("growing", "missing"));
            pollUntil(consumer, () -> consumer.assignment().size() == 2);
            assertThat(consumer.position(new TopicPartition("growing", 1))).isEqualTo(389);
            // After a rebalance, the consumer may report no position for a partition until its next record.
            producer.send(new ProducerRecord<>("growing", 0, "key", "")).get();
            producer.send(new ProducerRecord<>("growing", 1, "key", "")).get();
            pollUntil(consumer, () -> console.log().contains("offsets-reset"));

            assertThat(console.log()).contains("389 records", "offsets 0 to 388 of growing-1", "--topic growing:1");
        }
    }

    private static void pollUntil(KafkaConsumer<?, ?> consumer, Callable<Boolean> condition) {
        await().pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100));
            return condition.call();
        });
    }
}
