/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import static dev.clienttelemetry.testing.proxy.ApiVersionsProxy.MISSING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.clienttelemetry.cli.command.CommandRun;
import dev.clienttelemetry.cli.command.inspection.RunningConsole;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Topic;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.Transaction;
import dev.clienttelemetry.cli.source.connection.ClusterClock;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.cli.source.topic.TopicFollower;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.NewPartitions;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.proxy.ApiVersionsProxy;
import dev.clienttelemetry.testing.proxy.EmulatedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads one broker through a proxy that hides APIs, or their newer versions. By default, each API is tested once as
 * missing and once limited to its oldest version. {@code -Pmatrix} tests all versions.
 */
@Tag("extended")
class LimitedClusterIT {
    private static final String TELEMETRY = "client-telemetry";
    private static final String OFFSETS_TOPIC = "__consumer_offsets";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String RACK = "zone-a";
    private static final int RECORDS = 10;
    private static final int COMMITTED = 4;
    private static final int LAG = RECORDS - COMMITTED;

    /** The APIs without which no client works, and the oldest versions that the sources support. */
    private static final Map<ApiKeys, Integer> INDISPENSABLE =
            Map.of(ApiKeys.API_VERSIONS, 0, ApiKeys.METADATA, 4, ApiKeys.FETCH, 4);

    /** Each API that the sources call, with the features that are lost without it. */
    private static final Map<ApiKeys, Set<Feature>> NEEDED_BY = new EnumMap<>(ApiKeys.class);

    static {
        INDISPENSABLE.keySet().forEach(api -> needs(api));
        needs(ApiKeys.DESCRIBE_CLUSTER);
        needs(ApiKeys.DESCRIBE_QUORUM);
        needs(ApiKeys.DESCRIBE_TOPIC_PARTITIONS);
        needs(ApiKeys.CONSUMER_GROUP_DESCRIBE);
        needs(ApiKeys.LIST_GROUPS, Feature.CONSUMER_LAG, Feature.STREAMS_LAG, Feature.SHARE_LAG);
        needs(ApiKeys.DESCRIBE_GROUPS, Feature.CONSUMER_LAG);
        needs(ApiKeys.OFFSET_FETCH, Feature.CONSUMER_LAG, Feature.STREAMS_LAG);
        needs(ApiKeys.STREAMS_GROUP_DESCRIBE, Feature.STREAMS_LAG);
        needs(ApiKeys.SHARE_GROUP_DESCRIBE, Feature.SHARE_LAG);
        needs(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, Feature.SHARE_LAG);
        needs(ApiKeys.LIST_TRANSACTIONS, Feature.TRANSACTIONS);
        needs(ApiKeys.DESCRIBE_TRANSACTIONS, Feature.TRANSACTIONS);
        needs(ApiKeys.DESCRIBE_CONFIGS, Feature.TOPIC_CONFIGS);
        needs(ApiKeys.DESCRIBE_PRODUCERS, Feature.PRODUCERS);
        needs(
                ApiKeys.FIND_COORDINATOR,
                Feature.CONSUMER_LAG,
                Feature.STREAMS_LAG,
                Feature.SHARE_LAG,
                Feature.TRANSACTIONS);
        needs(
                ApiKeys.LIST_OFFSETS,
                Feature.CONSUMER_LAG,
                Feature.STREAMS_LAG,
                Feature.SHARE_LAG,
                Feature.LAST_STABLE_OFFSETS,
                Feature.PRODUCERS,
                Feature.PUSHES);
    }

    @TempDir
    private static Path directory;

    private static KafkaCluster cluster;
    private static KafkaProducer<byte[], byte[]> transactional;

    /** A feature whose result a snapshot of the test cluster can show. */
    private enum Feature {
        CONSUMER_LAG,
        STREAMS_LAG,
        SHARE_LAG,
        TRANSACTIONS,
        LAST_STABLE_OFFSETS,
        TOPIC_CONFIGS,
        PRODUCERS,
        RACKS,
        IN_SYNC_REPLICAS,
        PUSHES;

        boolean worksIn(Snapshot snapshot) {
            return switch (this) {
                case CONSUMER_LAG -> hasLag(snapshot, "billing") && hasLag(snapshot, "audit");
                case STREAMS_LAG -> hasLag(snapshot, "streams");
                case SHARE_LAG -> hasLag(snapshot, "share");
                case TRANSACTIONS -> snapshot.transactions().values().stream().anyMatch(Transaction::open);
                case LAST_STABLE_OFFSETS ->
                    anyPartition(
                            snapshot,
                            log -> log.lastStable().latest() < log.end().latest());
                case TOPIC_CONFIGS ->
                    snapshot.topics().get(ORDERS.topic()).configs().containsKey("retention.ms");
                case PRODUCERS -> anyPartition(snapshot, log -> log.producers() != null);
                case RACKS -> snapshot.nodes().get(1).rack().equals(RACK);
                case IN_SYNC_REPLICAS ->
                    anyPartition(snapshot, log -> log.inSyncReplicas().equals(List.of(1)));
                case PUSHES -> snapshot.coverage().pushes() > 0;
            };
        }

        private static boolean hasLag(Snapshot snapshot, String groupId) {
            Group group = snapshot.groups().get(groupId);
            return group != null && group.lag() == LAG;
        }

        private static boolean anyPartition(Snapshot snapshot, Predicate<Partition> condition) {
            return snapshot.topics().values().stream()
                    .map(Topic::partitions)
                    .flatMap(partitions -> partitions.values().stream())
                    .anyMatch(condition);
        }
    }

    private static void needs(ApiKeys api, Feature... features) {
        NEEDED_BY.put(api, Set.of(features));
    }

    @BeforeAll
    static void start() throws Exception {
        cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .property("broker.rack", RACK)
                .property("share.coordinator.state.topic.num.partitions", "1")
                .property("transaction.max.timeout.ms", "3600000")
                .start();
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        writeOrders(cluster);
        try (Admin admin = Admin.create(settings);
                RawClient streams = new RawClient(cluster.bootstrapServers(), "streams")) {
            admin.createTopics(List.of(new NewTopic(TELEMETRY, 1, (short) 1), new NewTopic("payments", 1, (short) 1)))
                    .all()
                    .get();
            NewPartitions.commit(admin, "audit", ORDERS.topic(), COMMITTED);
            admin.alterShareGroupOffsets("share", Map.of(ORDERS, (long) COMMITTED))
                    .all()
                    .get();
            // An empty classic group becomes a streams group, with its offsets, when a member joins.
            NewPartitions.commit(admin, "streams", ORDERS.topic(), COMMITTED);
            joinStreamsGroup(streams, "streams");
        }
        try (KafkaProducer<byte[], byte[]> producer = producer(cluster, Map.of())) {
            producer.send(Records.of(1, "pusher")
                            .toTopic(
                                    TELEMETRY, System.currentTimeMillis(), PushBytes.recorded("java-4.4.0-producer-1")))
                    .get();
        }
        transactional = producer(cluster, Map.of("transactional.id", "open", "transaction.timeout.ms", 3_600_000));
        transactional.initTransactions();
        transactional.beginTransaction();
        transactional.send(new ProducerRecord<>("payments", new byte[1])).get();
    }

    /** Writes a topic, on which the group {@code billing} has lag. */
    private static void writeOrders(KafkaCluster target) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", target.bootstrapServers()));
                KafkaProducer<byte[], byte[]> producer = producer(target, Map.of())) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1)))
                    .all()
                    .get();
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), new byte[1])).get();
            }
            NewPartitions.commit(admin, "billing", ORDERS.topic(), COMMITTED);
        }
    }

    private static KafkaProducer<byte[], byte[]> producer(KafkaCluster target, Map<String, ?> more) {
        Map<String, Object> settings = NewPartitions.safeFor(more);
        settings.put("bootstrap.servers", target.bootstrapServers());
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static void joinStreamsGroup(RawClient member, String groupId) throws IOException {
        StreamsGroupHeartbeatRequestData join = new StreamsGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(Uuid.randomUuid().toString())
                .setProcessId("process")
                .setRebalanceTimeoutMs(600_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology()
                        .setSubtopologies(List.of(new StreamsGroupHeartbeatRequestData.Subtopology()
                                .setSubtopologyId("0")
                                .setSourceTopics(List.of(ORDERS.topic())))));
        StreamsGroupHeartbeatResponse response = (StreamsGroupHeartbeatResponse)
                member.send(new StreamsGroupHeartbeatRequest.Builder(join).build((short) 0));
        assertThat(response.data().errorCode()).as("%s", response).isZero();
    }

    @AfterAll
    static void stop() {
        if (transactional != null) {
            transactional.close(Duration.ZERO);
        }
        cluster.close();
    }

    private static ApiVersionsProxy proxy(Map<ApiKeys, Integer> maxVersions) throws IOException {
        return new ApiVersionsProxy(cluster.bootstrapServers(), maxVersions);
    }

    private static CommandRun run(String bootstrapServers, String... arguments) {
        return CommandRun.of(Stream.concat(Stream.of(arguments), Stream.of("--bootstrap-server", bootstrapServers))
                .toArray(String[]::new));
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }

    /** Reads the topic and takes two samples, because some calls are not made for every sample. */
    private static Snapshot read(ApiVersionsProxy proxy) {
        Connection connection =
                new Connection(Map.of("bootstrap.servers", proxy.bootstrapServers()), ExceptionText::text);
        ClusterClock clock = new ClusterClock(Clock.systemUTC());
        Duration window = Duration.ofHours(1);
        FleetHistory fleet = new FleetHistory(FleetSettings.of(window));
        try (ClusterSampler sampler = new ClusterSampler(connection, Selection.ALL, clock);
                TopicFollower follower = new TopicFollower(connection, TELEMETRY, window, clock)) {
            do {
                follower.poll().forEach(fleet::add);
            } while (follower.isConnected() && !follower.isAtEnd());
            for (int sample = 0; sample < 2; sample++) {
                fleet.add(sampler.sample(new ClusterSampler.Request(null, Set.of(), true, false)));
            }
        }
        return fleet.snapshot(clock.millis());
    }

    private static Set<Feature> lostFeatures(Snapshot snapshot) {
        return Stream.of(Feature.values())
                .filter(feature -> !feature.worksIn(snapshot))
                .collect(Collectors.toSet());
    }

    @Test
    void withoutLimitsAllFeaturesWorkAndEveryCalledApiIsTestedHere() throws Exception {
        try (ApiVersionsProxy proxy = proxy(Map.of())) {
            Snapshot snapshot = read(proxy);

            assertThat(snapshot.coverage().gaps()).isEmpty();
            assertThat(lostFeatures(snapshot)).isEmpty();
            assertThat(proxy.requestedApis()).containsExactlyInAnyOrderElementsOf(NEEDED_BY.keySet());
        }
    }

    static Stream<Arguments> aLimitedApiDisablesOnlyTheFeaturesThatNeedIt() {
        boolean allVersions = Boolean.getBoolean("matrix.full");
        List<Arguments> limits = new ArrayList<>();
        for (ApiKeys api : NEEDED_BY.keySet()) {
            if (!INDISPENSABLE.containsKey(api)) {
                limits.add(Arguments.of(api, MISSING));
            }
            IntStream.range(INDISPENSABLE.getOrDefault(api, (int) api.oldestVersion()), api.latestVersion(false))
                    .limit(allVersions ? Integer.MAX_VALUE : 1)
                    .forEach(version -> limits.add(Arguments.of(api, version)));
        }
        return limits.stream();
    }

    @ParameterizedTest(name = "{0} up to version {1}")
    @MethodSource
    void aLimitedApiDisablesOnlyTheFeaturesThatNeedIt(ApiKeys api, int maxVersion) throws Exception {
        try (ApiVersionsProxy proxy = proxy(Map.of(api, maxVersion))) {
            Snapshot snapshot = read(proxy);

            Set<Feature> expected = maxVersion == MISSING ? NEEDED_BY.get(api) : lostWithOldVersion(api, maxVersion);
            List<CoverageGap> gaps = snapshot.coverage().gaps();
            assertThat(gaps).noneMatch(CoverageGap::isFailure);
            assertThat(lostFeatures(snapshot)).as("%s", gaps).isEqualTo(expected);
            if (expected.isEmpty()) {
                assertThat(gaps).isEmpty();
            } else if (maxVersion == MISSING) {
                assertThat(gaps).anyMatch(gap -> gap.message().contains(api.name()));
            } else if (api != ApiKeys.LIST_GROUPS) {
                assertThat(gaps).isNotEmpty();
            }
        }
    }

    private static Set<Feature> lostWithOldVersion(ApiKeys api, int version) {
        return switch (api) {
            // A cluster that cannot list the types of groups has only classic ones, so this needs no note.
            case LIST_GROUPS -> version < 5 ? Set.of(Feature.STREAMS_LAG, Feature.SHARE_LAG) : Set.of();
            case LIST_OFFSETS -> version < 2 ? Set.of(Feature.LAST_STABLE_OFFSETS) : Set.of();
            case OFFSET_FETCH -> version < 2 ? NEEDED_BY.get(api) : Set.of();
            case FIND_COORDINATOR -> version < 1 ? Set.of(Feature.TRANSACTIONS) : Set.of();
            default -> Set.of();
        };
    }

    @ParameterizedTest
    @EnumSource
    void theCommandsShowLagOnAnEmulatedService(EmulatedCluster service) throws Exception {
        try (ApiVersionsProxy proxy = proxy(service.maxVersions())) {
            String servers = proxy.bootstrapServers();

            CommandRun doctor = run(servers, "doctor", "--for", "0", "--where", "group_id = billing");
            CommandRun show = run(servers, "show", "billing", "--topic", "absent", "--format", "json");
            CommandRun topics = run(servers, "topics", TELEMETRY);
            CommandRun traffic = run(servers, "traffic");
            CommandRun clients = run(servers, "clients");
            CommandRun export = run(servers, "export");

            assertThat(traffic.exitCode()).as("%s", traffic).isZero();
            assertThat(topics.exitCode()).as("%s", topics).isZero();
            assertThat(clients.out()).as("%s", clients).contains("apache-kafka-java");
            assertThat(export.err()).contains("does not support subscriptions");
            assertThat(doctor.exitCode()).as("%s", doctor).isZero();
            assertThat(oneLine(doctor.out())).contains("does not support LIST_TRANSACTIONS");
            assertThat(show.exitCode()).as("%s", show).isZero();
            JsonNode group = Json.mapper().readTree(show.out()).path("groups").path(0);
            assertThat(group.path("lag").asInt()).isEqualTo(LAG);
            assertThat(group.path("lag_seconds").isNumber()).isTrue();
            assertThat(lostFeatures(read(proxy)))
                    .doesNotContain(Feature.PUSHES, Feature.TOPIC_CONFIGS, Feature.LAST_STABLE_OFFSETS, Feature.RACKS);
            assertTheConsoleExportsLag(servers);
        }
    }

    @Test
    void theConsoleShowsLagOnKafka362AndDoesNotAdviseThePlugin() throws Exception {
        try (KafkaCluster old =
                KafkaCluster.builder(KafkaDistribution.of("3.6.2")).start()) {
            writeOrders(old);

            CommandRun doctor = run(old.bootstrapServers(), "doctor", "--for", "0");
            CommandRun top = run(old.bootstrapServers(), "top", "--once");
            CommandRun export = run(old.bootstrapServers(), "export");

            assertTheConsoleExportsLag(old.bootstrapServers());
            assertThat(doctor.exitCode()).as("%s", doctor).isZero();
            assertThat(oneLine(top.out())).contains("needs Kafka 3.7").doesNotContain("metric.reporters");
            assertThat(export.err()).contains("does not support subscriptions");
        }
    }

    private static void assertTheConsoleExportsLag(String servers) throws Exception {
        try (RunningConsole console = new RunningConsole("--bootstrap-server", servers, "--partition-lag")) {
            console.awaitReadiness();

            assertThat(console.get("metrics"))
                    .containsPattern("client_metrics_console_ready\\{.*} 1")
                    .containsPattern("kafka_consumergroup_lag\\{.*consumergroup=\"billing\".*} " + LAG)
                    .containsPattern("kafka_brokers\\{.*} 1")
                    .containsPattern("kafka_broker_info\\{.*address=\"" + servers + "\"")
                    .containsPattern("kafka_topic_partition_in_sync_replica\\{.*topic=\"orders\".*} 1")
                    .containsPattern("_under_replicated_partition\\{.*topic=\"orders\".*} 0")
                    .doesNotContainPattern("kind=\"(unavailable|denied|hidden)\"");
            assertThat(Stream.of("", "findings", "topics", "software", "application?name=billing")
                            .map(console::get))
                    .allMatch(page -> page.contains("</html>"));
            assertThat(console.log()).doesNotContain("A read has failed", "Internal error");
        }
    }

    @Test
    void aGroupThatConsumesAnInternalTopicHasLagAndLacksNoPermission() throws Exception {
        assertThat(run(cluster.bootstrapServers(), "topics").out()).doesNotContain(OFFSETS_TOPIC);
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "monitor");
        try (KafkaConsumer<byte[], byte[]> monitor =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            monitor.subscribe(List.of(OFFSETS_TOPIC));
            await().pollInSameThread().atMost(BrokerWithPlugin.ARRIVAL).until(() -> {
                monitor.poll(Duration.ofMillis(100));
                return !monitor.assignment().isEmpty();
            });
            monitor.commitSync(monitor.assignment().stream()
                    .collect(Collectors.toMap(partition -> partition, partition -> new OffsetAndMetadata(0))));

            CommandRun show = run(cluster.bootstrapServers(), "show", "monitor", "--format", "json");

            JsonNode json = Json.mapper().readTree(show.out());
            assertThat(json.path("not_checked")).isEmpty();
            assertThat(json.path("groups").path(0).path("lag").asInt()).isPositive();
        } finally {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                admin.deleteConsumerGroups(List.of("monitor")).all().get();
            }
        }
    }

    @Test
    void ifNeitherTheTopicNorAGroupCanBeReadBothReasonsArePrinted() throws Exception {
        try (ApiVersionsProxy proxy = proxy(Map.of(ApiKeys.LIST_GROUPS, MISSING))) {
            CommandRun top = run(proxy.bootstrapServers(), "top", "--once", "--topic", "absent");

            assertThat(top.exitCode()).isEqualTo(3);
            assertThat(oneLine(top.err())).contains("there is no topic absent", "does not support LIST_GROUPS");
        }
    }

    private static String subscriptionFile(String name) throws IOException {
        String yaml = "subscriptions:\n  - name: " + name + "\n    metrics: [org.apache.kafka.producer.]\n";
        return Files.writeString(directory.resolve(name + ".yaml"), yaml).toString();
    }

    @ParameterizedTest
    @EnumSource(names = {"LIST_CONFIG_RESOURCES", "DESCRIBE_CONFIGS", "INCREMENTAL_ALTER_CONFIGS"})
    void theSubscriptionCommandsNameTheApiThatTheClusterLacks(ApiKeys api) throws Exception {
        assertThat(run(cluster.bootstrapServers(), "apply", subscriptionFile("present"))
                        .exitCode())
                .isZero();
        await().atMost(BrokerWithPlugin.ARRIVAL)
                .until(() -> run(cluster.bootstrapServers(), "export").out().contains("present"));
        try (ApiVersionsProxy proxy = proxy(Map.of(api, MISSING))) {
            String servers = proxy.bootstrapServers();
            String file = subscriptionFile("wanted");

            CommandRun apply = run(servers, "apply", file);
            List<CommandRun> reads = List.of(
                    run(servers, "export"), run(servers, "diff", file), run(servers, "match", "--client-id", "any"));

            if (api == ApiKeys.INCREMENTAL_ALTER_CONFIGS) {
                assertThat(reads).extracting(CommandRun::exitCode).containsExactly(0, 1, 0);
                assertThat(apply.exitCode()).isEqualTo(1);
                assertThat(apply.out()).contains("does not support subscriptions", api.name());
            } else {
                assertThat(Stream.concat(Stream.of(apply), reads.stream())).allSatisfy(run -> {
                    assertThat(run.exitCode()).isEqualTo(3);
                    assertThat(run.err()).hasLineCount(1).contains("does not support subscriptions", api.name());
                });
            }
        }
    }

    @Test
    void theSubscriptionCommandsWorkWithTheOldestVersions() throws Exception {
        Map<ApiKeys, Integer> oldest = Map.of(
                ApiKeys.LIST_CONFIG_RESOURCES, 0, ApiKeys.DESCRIBE_CONFIGS, 1, ApiKeys.INCREMENTAL_ALTER_CONFIGS, 0);
        try (ApiVersionsProxy proxy = proxy(oldest)) {
            String file = subscriptionFile("oldest");

            CommandRun apply = run(proxy.bootstrapServers(), "apply", file);

            assertThat(apply.exitCode()).as("%s", apply).isZero();
            await().atMost(BrokerWithPlugin.ARRIVAL)
                    .until(() -> run(proxy.bootstrapServers(), "export").out().contains("oldest"));
            assertThat(proxy.requestedApis())
                    .filteredOn(api -> !INDISPENSABLE.containsKey(api))
                    .containsExactlyInAnyOrderElementsOf(oldest.keySet());
        }
    }
}
