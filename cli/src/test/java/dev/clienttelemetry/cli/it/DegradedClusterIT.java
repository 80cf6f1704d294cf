/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.clienttelemetry.cli.command.CommandRun;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.cli.source.live.ClusterSource;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.client.NewPartitions;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.proxy.ApiVersionsProxy;
import dev.clienttelemetry.testing.proxy.EmulatedCluster;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands against an aged cluster of three brokers, of which parts cannot be read. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("extended")
class DegradedClusterIT {
    private static final String TELEMETRY = "client-telemetry";
    private static final long HOUR_MS = 3_600_000;
    private static final int GROUPS = 9;

    private static KafkaCluster cluster;
    private static Admin admin;
    private static KafkaProducer<byte[], byte[]> producer;

    @BeforeAll
    static void start() throws Exception {
        cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .separate(3, 1)
                .property("broker.session.timeout.ms", "900000")
                .property("offsets.topic.num.partitions", "3")
                .property("offsets.topic.replication.factor", "1")
                .property("group.initial.rebalance.delay.ms", "0")
                .property("log.retention.ms", "-1")
                .build();
        cluster.start();
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        admin = Admin.create(settings);
        producer = new KafkaProducer<>(
                NewPartitions.safeFor(settings), new ByteArraySerializer(), new ByteArraySerializer());
        admin.createTopics(List.of(
                        new NewTopic(TELEMETRY, Map.of(0, List.of(1), 1, List.of(2), 2, List.of(3))),
                        new NewTopic("orders", Map.of(0, List.of(1))),
                        new NewTopic("archive", Map.of(0, List.of(2))),
                        new NewTopic("far", Map.of(0, List.of(3)))))
                .all()
                .get();
        long nowMs = System.currentTimeMillis();
        for (int i = 0; i < 10; i++) {
            write("orders", nowMs);
            write("far", nowMs);
        }
        // One record for each hour of a week, and a burst that no even rate explains.
        for (int hours = 168; hours > 0; hours--) {
            for (int i = 0; i < (hours == 90 ? 5_000 : 1); i++) {
                write("archive", nowMs - hours * HOUR_MS);
            }
        }
        producer.flush();
        for (int i = 0; i < GROUPS; i++) {
            commit("near" + i, "orders", 4);
            commit("far" + i, "far", 3);
        }
        commit("week", "archive", 5);
        commit("days", "archive", 3_000);
    }

    private static void write(String topic, long timeMs) {
        producer.send(new ProducerRecord<>(topic, 0, timeMs, null, new byte[1]));
    }

    private static void commit(String group, String topic, long offset) {
        NewPartitions.commit(admin, group, topic, offset);
    }

    @AfterAll
    static void stop() {
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
        cluster.close();
    }

    private static CommandRun run(String... arguments) {
        return CommandRun.of(
                Stream.concat(Stream.of(arguments), Stream.of("--bootstrap-server", cluster.bootstrapServers()))
                        .toArray(String[]::new));
    }

    private static JsonNode top(String... options) throws Exception {
        return Json.mapper()
                .readTree(run(Stream.concat(Stream.of("top", "--once", "--format", "json"), Stream.of(options))
                                .toArray(String[]::new))
                        .out());
    }

    private static Map<String, Double> byApplication(JsonNode top, String field) {
        Map<String, Double> values = new TreeMap<>();
        for (JsonNode row : top.path("applications")) {
            if (row.path(field).isNumber()) {
                values.put(row.path("application").asText(), row.path(field).asDouble());
            }
        }
        return values;
    }

    private static Node coordinator(String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group))
                .all()
                .get()
                .get(group)
                .coordinator();
    }

    @Test
    @Order(1)
    void timeLagReachesBackAWeekAndInactiveGroupsAreOnlyCounted() throws Exception {
        Map<String, Double> seconds = byApplication(top(), "lag_seconds");

        assertThat(seconds.get("week")).isCloseTo(163 * 3600.0, withinPercentage(20));
        assertThat(seconds.get("days")).isCloseTo(90 * 3600.0, withinPercentage(20));
        assertThat(run("top", "--once").out())
                .contains("near0", "2 inactive groups")
                .doesNotContain("week");
    }

    @Test
    @Order(2)
    void excludedGroupsAndTopicsAreNeitherShownNorMissed() throws Exception {
        JsonNode top = top("--exclude-groups", "week, near*", "--exclude-topics", "far");

        assertThat(top.findValuesAsText("application")).containsExactly("days");
        assertThat(top.path("not_checked")).isEmpty();
        assertThat(top("--include-groups", "near1").findValuesAsText("application"))
                .containsExactly("near1");
    }

    @ParameterizedTest
    @Order(3)
    @ValueSource(ints = {4, -12})
    void aWrongClockGivesANoteAndComparableTimes(int minutesAhead) throws Exception {
        long shiftMs = minutesAhead * 60_000L;
        long pushedMs = System.currentTimeMillis();
        push(Records.of(100 + minutesAhead, "pusher"), pushedMs);
        Clock clock = Clock.offset(Clock.systemUTC(), Duration.ofMillis(shiftMs));
        Connection connection =
                new Connection(Map.of("bootstrap.servers", cluster.bootstrapServers()), ExceptionText::text);
        Duration window = FleetSettings.DEFAULT_WINDOW;

        try (FleetReader reader = new FleetReader(
                ClusterSource.open(connection, TELEMETRY, window, window, Selection.ALL, clock),
                FleetSettings.of(window),
                clock)) {
            Snapshot snapshot = reader.load((read, remaining) -> {});

            assertThat(snapshot.coverage().gaps())
                    .extracting(CoverageGap::kind)
                    .containsExactly(CoverageGap.Kind.CLOCK);
            assertThat(snapshot.instances().get(Records.id(100 + minutesAhead)).lastMs())
                    .isCloseTo(pushedMs + shiftMs, within(10_000L));
        }
    }

    /** Writes a push to the partition of the first broker. */
    private static void push(Records instance, long timeMs) throws Exception {
        ProducerRecord<byte[], byte[]> push =
                instance.toTopic(TELEMETRY, timeMs, PushBytes.recorded("java-4.4.0-producer-1"));
        producer.send(new ProducerRecord<>(TELEMETRY, 0, timeMs, push.key(), push.value(), push.headers()))
                .get();
    }

    @Test
    @Order(4)
    void aMalformedAssignmentAffectsOnlyItsGroup() throws Exception {
        Node coordinator = coordinator("near0");
        try (RawClient member = new RawClient(coordinator.host() + ":" + coordinator.port(), "hostile")) {
            String memberId = joinWithAssignment(member, "near0", new byte[3]);
            try {
                JsonNode top = top();

                assertThat(byApplication(top, "lag")).hasSize(2 * GROUPS + 1).doesNotContainKey("near0");
                assertThat(top.path("not_checked").toString()).contains("the group near0:");
                assertThat(run("doctor", "--for", "0").exitCode()).isEqualTo(3);
            } finally {
                member.send(new LeaveGroupRequest.Builder("near0", List.of(new MemberIdentity().setMemberId(memberId)))
                        .build());
            }
        }
        assertThat(run("doctor", "--for", "0").exitCode()).isZero();
    }

    @Test
    @Order(4)
    void aCommitWithoutAGroupIdIsNotAFailedRead() throws Exception {
        OffsetCommitRequestData commit = new OffsetCommitRequestData()
                .setGroupId("")
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("orders")
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(1)))));
        // One of the brokers is the coordinator.
        for (KafkaNode broker : cluster.brokers()) {
            try (RawClient client = new RawClient(broker.bootstrapServer(KafkaCluster.DEFAULT_LISTENER), "old")) {
                client.send(OffsetCommitRequest.Builder.forTopicNames(commit).build((short) 2));
            }
        }

        assertThat(admin.listGroups().all().get())
                .anyMatch(group -> group.groupId().isEmpty());
        assertThat(top().path("not_checked")).isEmpty();
    }

    @Test
    @Order(4)
    void recordsThatArriveDuringASampleAreNotAnOpenTransaction() throws Exception {
        admin.createTopics(List.of(new NewTopic("busy", Map.of(0, List.of(1)))))
                .all()
                .get();
        commit("busy", "busy", 0);
        AtomicBoolean writing = new AtomicBoolean(true);
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (writing.get()) {
                write("busy", System.currentTimeMillis());
                producer.flush();
            }
        });
        Connection connection =
                new Connection(Map.of("bootstrap.servers", cluster.bootstrapServers()), ExceptionText::text);
        Duration window = FleetSettings.DEFAULT_WINDOW;
        Clock clock = Clock.systemUTC();

        try (FleetReader reader = new FleetReader(
                ClusterSource.open(connection, TELEMETRY, window, Duration.ofMillis(100), Selection.ALL, clock),
                FleetSettings.of(window),
                clock)) {
            reader.load((read, remaining) -> {});
            for (int sample = 0; sample < 10; sample++) {
                Partition log =
                        reader.nextSample().topics().get("busy").partitions().get(0);

                assertThat(log.lastStable().latest()).isEqualTo(log.end().latest());
            }
        } finally {
            writing.set(false);
            writer.get();
            admin.deleteConsumerGroups(List.of("busy")).all().get();
        }
    }

    private static String joinWithAssignment(RawClient member, String group, byte[] assignment) throws Exception {
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(group)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(600_000)
                .setRebalanceTimeoutMs(600_000);
        join.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[10]));
        // Version 3 needs no second request with the member id.
        JoinGroupResponse joined = (JoinGroupResponse) member.send(new JoinGroupRequest.Builder(join).build((short) 3));
        String memberId = joined.data().memberId();
        member.send(new SyncGroupRequest.Builder(new SyncGroupRequestData()
                        .setGroupId(group)
                        .setMemberId(memberId)
                        .setGenerationId(joined.data().generationId())
                        .setAssignments(List.of(new SyncGroupRequestAssignment()
                                .setMemberId(memberId)
                                .setAssignment(assignment))))
                .build((short) 2));
        return memberId;
    }

    @Test
    @Order(5)
    void anUnresponsiveBrokerIsNamedAndAffectsOnlyItsGroupsAndPartitions() throws Exception {
        List<String> readable = new ArrayList<>();
        for (int i = 0; i < GROUPS; i++) {
            if (coordinator("near" + i).id() != 3) {
                readable.add("near" + i);
            }
        }
        push(Records.of(1, "pusher"), System.currentTimeMillis());
        signal("-STOP");
        try {
            CommandRun doctor = run("doctor", "--for", "0");
            JsonNode top = top();

            assertThat(doctor.exitCode()).isEqualTo(3);
            assertThat(doctor.out() + doctor.err())
                    .contains("Broker 3 (")
                    .doesNotContain("Cannot connect or authenticate");
            assertThat(byApplication(top, "lag").keySet())
                    .containsAll(readable)
                    .noneMatch(name -> name.startsWith("far"));
            assertThat(top.findValuesAsText("application"))
                    .as("%s", top.path("not_checked"))
                    .contains("pusher");
        } finally {
            signal("-CONT");
        }
    }

    /**
     * The sampler detects a silent broker when ListTransactions times out, but that request is never sent to this
     * cluster.
     */
    @Test
    @Order(6)
    void aSilentBrokerIsAlsoNamedIfTheClusterCannotListTransactions() throws Exception {
        Duration window = FleetSettings.DEFAULT_WINDOW;
        try (ApiVersionsProxy proxy =
                        new ApiVersionsProxy(cluster.bootstrapServers(), EmulatedCluster.EVENT_HUBS.maxVersions());
                FleetReader reader = new FleetReader(
                        ClusterSource.open(
                                Map.of("bootstrap.servers", proxy.bootstrapServers(), "request.timeout.ms", 3_000),
                                TELEMETRY,
                                window,
                                Duration.ofMillis(100)),
                        FleetSettings.of(window),
                        Clock.systemUTC())) {
            await().pollInSameThread()
                    .atMost(BrokerWithPlugin.ARRIVAL)
                    .until(() -> !reader.nextSample().coverage().readFailed());
            signal("-STOP");

            await().pollInSameThread().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
                Snapshot snapshot = reader.nextSample();
                assertThat(snapshot.coverage().gaps())
                        .anyMatch(gap -> gap.message().startsWith("Broker 3 ("));
                assertThat(snapshot.groups().values())
                        .anyMatch(group -> group.id().startsWith("near") && group.current());
            });
        } finally {
            signal("-CONT");
        }
    }

    private static void signal(String name) throws Exception {
        assertThat(new ProcessBuilder(
                                "sh",
                                "-c",
                                "kill " + name + " " + cluster.node(3).pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aPartitionWithoutALeaderHasAnUnknownLag() throws Exception {
        cluster.node(3).stop();

        await().pollInSameThread().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
            JsonNode top = top();
            assertThat(top.path("not_checked").toString()).contains("no leader is available");
            assertThat(byApplication(top, "lag").keySet())
                    .anyMatch(name -> name.startsWith("near"))
                    .noneMatch(name -> name.startsWith("far"));
        });
    }
}
