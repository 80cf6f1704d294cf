/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.cli.command.CommandRun;
import dev.clienttelemetry.cli.command.inspection.ExaminationLoop;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.source.ClientCounter;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.source.admin.ClusterSampler;
import dev.clienttelemetry.cli.source.connection.ClusterClock;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.cli.source.live.ClusterSource;
import dev.clienttelemetry.cli.source.topic.TopicFollower;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.cli.web.Viewer;
import dev.clienttelemetry.core.client.Software;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.product.ClientMetricsScript;
import dev.clienttelemetry.testing.product.Recipe;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands against real clients, as principals with all, some or none of the documented ACLs. */
class LiveIT {
    private static final String TELEMETRY = "client-telemetry";
    private static final String ORDERS = "orders.v1";
    private static final String LOGIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final Map<String, Predicate<AclBinding>> USERS = Map.of(
            "operator", acl -> true,
            "reader", acl -> acl.entry().operation() == AclOperation.READ,
            "describer", acl -> acl.entry().operation() == AclOperation.DESCRIBE,
            "notopics",
                    acl -> acl.entry().operation() == AclOperation.READ
                            || acl.pattern().resourceType() != ResourceType.TOPIC,
            "nogroups", acl -> acl.pattern().resourceType() != ResourceType.GROUP,
            "notransactions", acl -> acl.pattern().resourceType() != ResourceType.TRANSACTIONAL_ID,
            "noconfigs", acl -> acl.entry().operation() != AclOperation.DESCRIBE_CONFIGS,
            "lateguest", acl -> false,
            "latedescriber", acl -> acl.entry().operation() == AclOperation.DESCRIBE,
            "guest", acl -> false);
    private static final String HOSTILE_ID = "\u001b[2J\u001b]0;gone\u0007\u009b31m\r\n\u202e" + "x".repeat(32_000);
    private static final Deque<AutoCloseable> RESOURCES = new ArrayDeque<>();

    @TempDir
    static Path dir;

    private static BrokerWithPlugin broker;
    private static long writtenMs;

    @BeforeAll
    static void start() throws Exception {
        broker = closeLater(BrokerWithPlugin.builder()
                .cluster(cluster -> cluster.listener("PLAINTEXT", "PLAINTEXT").listener("SECURE", "SASL_PLAINTEXT"))
                .property("client.telemetry.exporters", "topic")
                .property("client.telemetry.topic.replication.factor", "1")
                .property("otel.metric.export.interval", "1000")
                .property("group.consumer.heartbeat.interval.ms", "500")
                .property("group.consumer.min.heartbeat.interval.ms", "500")
                .property("listener.name.secure.sasl.enabled.mechanisms", "PLAIN")
                .property(
                        "listener.name.secure.plain.sasl.jaas.config",
                        USERS.keySet().stream()
                                .map(user -> "user_" + user + "=secret")
                                .collect(Collectors.joining(" ", LOGIN_MODULE, ";")))
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("group.streams.heartbeat.interval.ms", "500")
                .property("group.streams.min.heartbeat.interval.ms", "500")
                .property("group.streams.initial.rebalance.delay.ms", "0")
                .property("super.users", "User:ANONYMOUS")
                .start());
        try (Admin admin = broker.admin()) {
            for (String user : USERS.keySet()) {
                admin.createAcls(documentedAcls(user).stream()
                                .filter(USERS.get(user))
                                .toList())
                        .all()
                        .get();
                Files.write(
                        dir.resolve(user),
                        settings(user).entrySet().stream().map(Object::toString).toList());
            }
            admin.createTopics(List.of(new NewTopic(ORDERS, 1, (short) 1), new NewTopic("payments", 1, (short) 1)))
                    .all()
                    .get();
        }
        startProducers();
        closeLater(new RawClient(broker.cluster().bootstrapServers(), "old", "apache-kafka-java", "3.6.2"));
        consume("billing", 100, Map.of("group.protocol", "classic"));
        consume("shipping", 900, Map.of("group.protocol", "consumer"));
        consume("legacy-erp", 700, Map.of("enable.metrics.push", "false"));
        try (FleetReader reader = reader("operator")) {
            await().pollInSameThread().atMost(BrokerWithPlugin.ARRIVAL).until(() -> isComplete(reader.nextSample()));
        }
        writeHostileRecords();
    }

    private static boolean isComplete(Snapshot snapshot) {
        return snapshot.instances().values().stream()
                                .filter(each -> each.series(Signal.ASSIGNED_PARTITIONS)
                                                        .last(2)
                                                        .values()
                                                        .sum()
                                                == 2
                                        || each.byTopic(Signal.TOPIC_RECORDS_SENT).values().stream()
                                                .anyMatch(series -> series.size() > 1))
                                .count()
                        == 4
                && snapshot.brokers().values().stream()
                        .anyMatch(each -> each.connections().containsKey(new Software("apache-kafka-java", "3.6.2")));
    }

    private static <T extends AutoCloseable> T closeLater(T resource) {
        RESOURCES.push(resource);
        return resource;
    }

    @AfterAll
    static void stop() throws Exception {
        while (!RESOURCES.isEmpty()) {
            RESOURCES.pop().close();
        }
    }

    private static List<AclBinding> documentedAcls(String user) throws IOException {
        List<AclBinding> acls = new ArrayList<>();
        for (String command : Recipe.read("installation.md", "console-acls").split("kafka-acls.sh")) {
            List<MatchResult> resources = Pattern.compile("--(topic|group|transactional-id) '?([^'\\s]+)")
                    .matcher(command)
                    .results()
                    .toList();
            Pattern.compile("--operation (\\w+)")
                    .matcher(command)
                    .results()
                    .map(operation -> AclOperation.fromString(operation.group(1).replace("Configs", "_Configs")))
                    .forEach(operation -> resources.forEach(resource -> acls.add(new AclBinding(
                            new ResourcePattern(
                                    ResourceType.fromString(resource.group(1).replace('-', '_')),
                                    resource.group(2),
                                    PatternType.LITERAL),
                            new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW)))));
        }
        return acls;
    }

    private static Map<String, String> settings(String user) {
        return Map.of(
                "bootstrap.servers", broker.cluster().bootstrapServers("SECURE"),
                "default.api.timeout.ms", "60000",
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", LOGIN_MODULE + "username=" + user + " password=secret;");
    }

    /** Writes one order for each of the last 1,000 seconds, and leaves a transaction open. */
    private static void startProducers() throws Exception {
        KafkaProducer<String, String> shop = closeLater(broker.producer("shop-1"));
        writtenMs = System.currentTimeMillis();
        for (long age = 1000; age > 0; age--) {
            shop.send(new ProducerRecord<>(ORDERS, 0, writtenMs - age * 1000, "key", "order"));
        }
        shop.flush();
        KafkaProducer<String, String> payments = closeLater(broker.producer(
                "checkout", Map.of("transactional.id", "checkout-tx", "transaction.timeout.ms", "900000")));
        payments.initTransactions();
        payments.beginTransaction();
        payments.send(new ProducerRecord<>("payments", "payment")).get();
    }

    /** Joins a group and commits an offset. The consumer's background thread then keeps it in the group, and pushes. */
    private static void consume(String group, long offset, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(Map.of(
                "group.id",
                group,
                "enable.auto.commit",
                "false",
                "auto.offset.reset",
                "earliest",
                "max.poll.interval.ms",
                "900000"));
        KafkaConsumer<String, String> consumer = closeLater(broker.consumer("consumer-" + group + "-1", settings));
        consumer.subscribe(List.of(ORDERS));
        assertThat(consumer.poll(BrokerWithPlugin.ARRIVAL)).isNotEmpty();
        consumer.commitSync(Map.of(new TopicPartition(ORDERS, 0), new OffsetAndMetadata(offset)));
    }

    private static void writeHostileRecords() {
        long nowMs = System.currentTimeMillis();
        byte[] push = PushBytes.recorded("java-4.4.0-producer-1");
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.cluster().bootstrapServers(), "enable.metrics.push", "false"),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(TELEMETRY, null, null));
            producer.send(Records.of(5, "forged")
                    .with(Label.CLIENT_INSTANCE_ID, Records.id(1))
                    .toTopic(TELEMETRY, nowMs, push));
            producer.send(
                    Records.of(6, "malformed").toTopic(TELEMETRY, nowMs, PushBytes.recorded("franz-go-malformed")));
            producer.send(Records.of(7, "future").toTopic(TELEMETRY, nowMs + 3_000_000, push));
            producer.send(
                    Records.of(8, HOSTILE_ID).with("push_interval_ms", "300000").toTopic(TELEMETRY, nowMs, push));
        }
    }

    private static FleetReader reader(String user) {
        Duration window = FleetSettings.DEFAULT_WINDOW;
        return new FleetReader(
                ClusterSource.open(settings(user), TELEMETRY, window, Duration.ofMillis(300)),
                FleetSettings.of(window),
                Clock.systemUTC());
    }

    private static CommandRun run(String user, String... arguments) {
        CommandRun run = CommandRun.of(Stream.concat(
                        Stream.of(arguments),
                        Stream.of("--command-config", dir.resolve(user).toString()))
                .toArray(String[]::new));
        assertThat(run.out() + run.err()).doesNotContainPattern("[^ -~\n]");
        return run;
    }

    @Test
    void documentedAclsSufficeForTheWholeModel() throws Exception {
        Snapshot snapshot;
        try (FleetReader reader = reader("operator")) {
            snapshot = reader.load((read, remaining) -> {});
        }

        assertThat(snapshot.coverage().gaps()).extracting(CoverageGap::kind).containsExactly(CoverageGap.Kind.SKIPPED);
        assertThat(snapshot.coverage().skipped()).isEqualTo(4);
        assertThat(snapshot.groups().values())
                .extracting(Group::id, Group::lag)
                .contains(tuple("billing", 900.0), tuple("shipping", 100.0), tuple("legacy-erp", 300.0));
        for (String id : List.of("billing", "shipping")) {
            Group group = snapshot.groups().get(id);
            Member member = group.members().get(0);
            assertThat(snapshot.instances().get(member.instanceId()).memberIds())
                    .contains(member.id());
        }
        Group billing = snapshot.groups().get("billing");
        assertThat(billing.lagSeconds()).isCloseTo(900 + (billing.lastSampleMs() - writtenMs) / 1000.0, within(5.0));
        assertThat(snapshot.transactions().get("checkout-tx").partitions())
                .containsExactly(new TopicPartition("payments", 0));
        assertThat(snapshot.instances().values())
                .extracting(Instance::transactionalId)
                .contains("checkout-tx");
        Partition payments = snapshot.topics().get("payments").partitions().get(0);
        assertThat(List.of(payments.lastStable().latest(), payments.end().latest()))
                .containsExactly(0.0, 1.0);
    }

    @Test
    @Tag("extended")
    void readsStreamsAndShareGroups() throws Exception {
        String bootstrap = broker.cluster().bootstrapServers();
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream("payments", Consumed.with(Serdes.String(), Serdes.String()))
                .foreach((key, value) -> {});
        StreamsConfig config = new StreamsConfig(Map.of(
                "bootstrap.servers",
                bootstrap,
                "application.id",
                "stats",
                "group.protocol",
                "streams",
                "commit.interval.ms",
                100,
                "state.dir",
                dir.resolve("state").toString()));
        try (KafkaStreams streams = new KafkaStreams(topology.build(), config);
                KafkaShareConsumer<String, String> worker = new KafkaShareConsumer<>(
                        Map.of("bootstrap.servers", bootstrap, "group.id", "workers"),
                        new StringDeserializer(),
                        new StringDeserializer());
                FleetReader reader = reader("operator")) {
            streams.start();
            worker.subscribe(List.of("payments"));

            await().pollInSameThread().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
                worker.poll(Duration.ofMillis(10));
                Map<String, Group> groups = reader.nextSample().groups();
                assertThat(groups.values())
                        .filteredOn(group -> group.members().stream().anyMatch(member -> member.instanceId() != null))
                        .extracting(Group::id, Group::type)
                        .contains(tuple("stats", GroupType.STREAMS), tuple("workers", GroupType.SHARE));
                assertThat(groups.get("stats").partitions())
                        .singleElement()
                        .matches(
                                each -> each.owner() != null && each.committed().latest() == 1);
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "streams"})
    @Tag("extended")
    void aStreamsApplicationThatMergesTopicsOfDifferentSizesHasATotalLag(String protocol) throws Exception {
        String id = "merge-" + protocol;
        List<NewTopic> topics =
                List.of(new NewTopic(id + "-large", 6, (short) 1), new NewTopic(id + "-small", 2, (short) 1));
        StreamsBuilder topology = new StreamsBuilder();
        Consumed<String, String> strings = Consumed.with(Serdes.String(), Serdes.String());
        topology.stream(id + "-large", strings)
                .merge(topology.stream(id + "-small", strings))
                .foreach((key, value) -> {});
        StreamsConfig config = new StreamsConfig(Map.of(
                "bootstrap.servers",
                broker.cluster().bootstrapServers(),
                "application.id",
                id,
                "group.protocol",
                protocol,
                "enable.metrics.push",
                false,
                "state.dir",
                dir.resolve("state").toString()));
        try (Admin admin = broker.admin();
                FleetReader reader = reader("operator")) {
            admin.createTopics(topics).all().get();
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            topics.forEach(topic -> IntStream.range(0, topic.numPartitions())
                    .forEach(i -> offsets.put(new TopicPartition(topic.name(), i), new OffsetAndMetadata(0))));
            write(offsets.keySet(), 3);
            admin.alterConsumerGroupOffsets(id, offsets).all().get();
            try (KafkaStreams streams = new KafkaStreams(topology.build(), config)) {
                streams.pause();
                streams.start();
                await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> streams.state() == KafkaStreams.State.RUNNING);

                await().pollInSameThread().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
                    Group group = reader.nextSample().groups().get(id);
                    assertThat(group).isNotNull();
                    assertThat(group.members().stream().flatMap(member -> member.assignment().stream()))
                            .containsExactlyInAnyOrderElementsOf(offsets.keySet());
                    assertThat(group.lag()).isEqualTo(24);
                });
            } finally {
                admin.deleteTopics(topics.stream().map(NewTopic::name).toList())
                        .all()
                        .get();
            }
        }
    }

    private static void write(Collection<TopicPartition> partitions, int recordsEach) {
        try (KafkaProducer<String, String> producer = broker.producer(
                "writer", Map.of("enable.metrics.push", "false", "max.in.flight.requests.per.connection", "1"))) {
            partitions.forEach(id -> IntStream.range(0, recordsEach)
                    .forEach(i -> producer.send(new ProducerRecord<>(id.topic(), id.partition(), "", ""))));
        }
    }

    @Test
    void forgetsADeletedGroup() throws Exception {
        try (Admin admin = broker.admin();
                FleetReader reader = reader("operator")) {
            admin.alterConsumerGroupOffsets("gone", Map.of(new TopicPartition(ORDERS, 0), new OffsetAndMetadata(1000)))
                    .all()
                    .get();
            await().pollInSameThread()
                    .atMost(BrokerWithPlugin.ARRIVAL)
                    .until(() -> reader.nextSample().groups().containsKey("gone"));

            admin.deleteConsumerGroups(List.of("gone")).all().get();

            await().pollInSameThread()
                    .atMost(BrokerWithPlugin.ARRIVAL)
                    .until(() -> !reader.nextSample().groups().containsKey("gone"));
        }
    }

    @Test
    @Tag("extended")
    void theRemedyForLostOffsetsRestoresEveryPartition() throws Exception {
        List<TopicPartition> partitions = IntStream.range(0, 3)
                .mapToObj(i -> new TopicPartition("refunds", i))
                .toList();
        Function<ToLongFunction<TopicPartition>, Map<TopicPartition, OffsetAndMetadata>> offsets =
                offset -> partitions.stream()
                        .collect(Collectors.toMap(id -> id, id -> new OffsetAndMetadata(offset.applyAsLong(id))));
        Map<TopicPartition, OffsetAndMetadata> old = offsets.apply(id -> 10 + id.partition());
        try (Admin admin = broker.admin();
                FleetReader reader = reader("operator")) {
            ExaminationLoop doctor = new ExaminationLoop(new Doctor(RuleSettings.defaults())).follow(reader.history());
            admin.createTopics(List.of(new NewTopic("refunds", 3, (short) 1)))
                    .all()
                    .get();
            write(partitions, 20);
            admin.alterConsumerGroupOffsets("lost", old).all().get();
            examineUntil(reader, doctor, group -> group != null && group.lag() == 27);
            admin.deleteConsumerGroups(List.of("lost")).all().get();
            examineUntil(reader, doctor, group -> group == null);
            admin.alterConsumerGroupOffsets("lost", offsets.apply(id -> 20))
                    .all()
                    .get();
            String remedy = examineUntil(reader, doctor, group -> group != null && group.lag() == 0).stream()
                    .filter(finding -> finding.id().equals("offsets-reset group lost"))
                    .findFirst()
                    .orElseThrow()
                    .remedy();

            Path file = Files.write(
                    dir.resolve("offsets.csv"),
                    List.of(remedy.substring(remedy.lastIndexOf(": ") + 2).split(" ")));
            String options = remedy.replaceAll(".*'kafka-consumer-groups.sh (.*?)'.*", "$1")
                    .replace("offsets.csv", file.toString());
            assertThat(runTool("ConsumerGroupCommand", "lost", options)).containsPattern("refunds +2 +12");
            assertThat(admin.listConsumerGroupOffsets("lost")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEqualTo(offsets.apply(id -> 20));
            runTool("ConsumerGroupCommand", "lost", options.replace("--dry-run", "--execute"));

            assertThat(admin.listConsumerGroupOffsets("lost")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEqualTo(old);
            admin.deleteConsumerGroups(List.of("lost")).all().get();
        }
    }

    @Test
    @Tag("extended")
    void theRemedyForAShareGroupBeyondTheEndResetsIt() throws Exception {
        List<TopicPartition> partitions = List.of(new TopicPartition("jobs", 0), new TopicPartition("jobs", 1));
        try (Admin admin = broker.admin();
                FleetReader reader = reader("operator")) {
            ExaminationLoop doctor = new ExaminationLoop(new Doctor(RuleSettings.defaults())).follow(reader.history());
            admin.createTopics(List.of(new NewTopic("jobs", 2, (short) 1)))
                    .all()
                    .get();
            write(partitions, 20);
            reader.nextSample();
            admin.alterShareGroupOffsets("queue", Map.of(partitions.get(0), 50L, partitions.get(1), 60L))
                    .all()
                    .get();
            String remedy = await().pollInSameThread()
                    .atMost(BrokerWithPlugin.ARRIVAL)
                    .until(
                            () -> doctor.examine(reader.nextSample()).findings().stream()
                                    .filter(finding -> finding.id().equals("offsets-reset group queue"))
                                    .map(Finding::remedy)
                                    .collect(Collectors.joining()),
                            text -> text.contains("jobs:0,1"));

            String options = remedy.replaceAll(".*'kafka-share-groups.sh (.*?)'.*", "$1");
            runTool("ShareGroupCommand", "queue", options.replace("--dry-run", "--execute"));

            await().pollInSameThread().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> assertThat(
                            reader.nextSample().groups().get("queue").partitions())
                    .extracting(each -> each.committed().latest())
                    .containsExactly(0.0, 0.0));
            admin.deleteShareGroups(List.of("queue")).all().get();
        }
    }

    /** Examines each sample until the group {@code lost}, which is null if it is missing, meets a condition. */
    private static List<Finding> examineUntil(FleetReader reader, ExaminationLoop doctor, Predicate<Group> condition) {
        return await().pollInSameThread()
                .atMost(BrokerWithPlugin.ARRIVAL)
                .until(
                        () -> {
                            Snapshot snapshot = reader.nextSample();
                            List<Finding> findings = doctor.examine(snapshot).findings();
                            return Optional.of(findings)
                                    .filter(all ->
                                            condition.test(snapshot.groups().get("lost")));
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    private static String runTool(String name, String group, String options) throws IOException {
        String all = options + " --group " + group + " --timeout 60000 --bootstrap-server "
                + broker.cluster().bootstrapServers();
        KafkaDistribution.ToolRun run = KafkaDistribution.ofDefaultVersion()
                .run("org.apache.kafka.tools.consumer.group." + name, all.split(" "));
        assertThat(run.exitCode()).as(run.output()).isZero();
        return run.output();
    }

    @Test
    void showCallsAnAbandonedGroupRetiredUnlessItHasAnAlert() throws Exception {
        Path rules = Files.writeString(dir.resolve("abandoned.yaml"), "overrides: [{group: abandoned, max-lag: 10s}]");
        try (Admin admin = broker.admin()) {
            admin.alterConsumerGroupOffsets(
                            "abandoned", Map.of(new TopicPartition(ORDERS, 0), new OffsetAndMetadata(900)))
                    .all()
                    .get();
            try {
                assertThat(run("operator", "show", "abandoned").out()).contains("0 members, retired");
                assertThat(run("operator", "show", "abandoned", "--rules=" + rules)
                                .out())
                        .contains("CRITICAL", "0 members")
                        .doesNotContain("0 members, retired");
            } finally {
                admin.deleteConsumerGroups(List.of("abandoned")).all().get();
            }
        }
    }

    @Test
    void topShowsApplicationsOrInstances() throws Exception {
        assertThat(run("operator", "top", "--once").out())
                .containsPattern("\nbilling .* 900 ")
                .containsPattern("\nlegacy-erp +0\\+1 .* 300 ");
        assertThat(run("operator", "top", "--once", "--by", "instance").out())
                .containsPattern("consumer-legacy-erp-1 +no push ")
                .contains("\\u001b[2J");
        String json = run("operator", "top", "--once", "--where", "lag>200", "--sort", "lag", "--format", "json")
                .out();
        assertThat(Json.mapper().readTree(json).findValuesAsText("application"))
                .containsExactly("billing", "legacy-erp");
    }

    @Test
    void showFindsApplicationsAndInstances() {
        assertThat(run("operator", "show", "billing").out()).containsPattern("orders.v1-0 +100 +1000 +900 ");
        assertThat(run("operator", "show", "shop-1").out())
                .containsPattern(" 1000 +\\S+ +org.apache.kafka.producer.record.send.total\n");
        for (String id :
                List.of("01000000-0000-0000-0000-000000000008", Records.id(8).substring(0, 6))) {
            assertThat(run("operator", "show", id).out()).contains(Records.id(8), "record.send.total");
        }
        assertThat(run("operator", "show", "nobody").exitCode()).isEqualTo(1);
    }

    @Test
    @Tag("extended")
    void topicsNamesProducersAndConsumers() {
        assertThat(run("operator", "topics", ORDERS).out())
                .contains("written by shop")
                .containsPattern("read by +billing .* 900 ")
                .containsPattern("read by +legacy-erp +legacy-erp +0 .* 300 ");
    }

    @Test
    void clientsNamesHarmfulSoftwareThatDoesNotPush() {
        assertThat(run("operator", "clients").out())
                .containsPattern("3.6.2 .* harmful, not pushing")
                .contains("too old", "KAFKA-19012", "legacy-erp");
    }

    @Test
    void thePackagedDoctorReportsTheGroupThatIsTooFarBehind() throws Exception {
        ClientMetricsScript.Run doctor = ClientMetricsScript.in(dir)
                .run("doctor", "--command-config=operator", "--rules=" + maxLagRules(), "--for=0", "--format=json");

        assertThat(doctor.exitCode()).as("%s", doctor).isEqualTo(1);
        assertThat(Json.mapper().readTree(doctor.out()).get("findings"))
                .as(doctor.out())
                .filteredOn(finding -> finding.get("subject").asText().matches("group (billing|shipping)"))
                .filteredOn(finding -> finding.get("severity").asText().equals("critical"))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.get("group_id").asText()).isEqualTo("billing");
                    assertThat(finding.get("offset").asInt()).isEqualTo(100);
                    assertThat(finding.get("instance_ids"))
                            .as("from the telemetry topic")
                            .hasSize(1);
                });
    }

    @Test
    void thePackagedConsoleShowsProducersLagAndFindings() throws Exception {
        int port = FreePorts.next();
        Viewer viewer = new Viewer(URI.create("http://localhost:" + port + "/"));
        Process console = ClientMetricsScript.in(dir)
                .start(
                        dir.resolve("console.out"),
                        "console",
                        "--command-config=operator",
                        "--rules=" + maxLagRules(),
                        "--port=" + port,
                        "--interval=1s");
        try {
            await().atMost(BrokerWithPlugin.ARRIVAL)
                    .failFast(() -> !console.isAlive())
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> {
                        assertThat(viewer.page("").select("#applications a").eachText())
                                .contains("shop", "billing");
                        assertThat(viewer.get("metrics").body())
                                .containsPattern("client_metrics_group_lag_records\\{.*group_id=\"billing\".*} 900.0")
                                .containsPattern("client_metrics_findings\\{.*\"critical\".*\"group billing\"");
                    });
        } finally {
            console.destroyForcibly().waitFor();
        }
    }

    /** When the tests start, the time lag of billing is 900 s, and that of shipping is 100 s. */
    private static Path maxLagRules() throws IOException {
        return Files.writeString(
                dir.resolve("rules.yaml"),
                "overrides: [{group: billing, max-lag: 10m}, {group: shipping, max-lag: 1h}]");
    }

    @Test
    void commandsWorkWithTheRestIfAPermissionIsMissing() {
        assertThat(run("reader", "top", "--once").out())
                .contains("\nbilling ", "needs DESCRIBE")
                .doesNotContain("LAG", "no-commits");
        assertThat(run("notopics", "top", "--once").out())
                .contains("\nbilling ", "needs DESCRIBE")
                .doesNotContain("LAG", "no-commits");
        assertThat(run("describer", "top", "--once").out())
                .contains("READ on the topic client-telemetry")
                .containsPattern("\nbilling +0\\+1 .* 900 ");
        CommandRun guest = run("guest", "top", "--once");
        assertThat(guest.exitCode()).isEqualTo(3);
        assertThat(guest.err()).contains("READ on the topic client-telemetry", "kafka-acls.sh");
    }

    /** Kafka omits what the principal may not describe without an error, and there may be no push that names it. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "guest | DENIED | DESCRIBE on topics. It also needs DESCRIBE on groups and transactional ids,",
                "reader | DENIED | DESCRIBE on topics. It also needs DESCRIBE on groups and transactional ids,",
                "nogroups | DENIED | DESCRIBE on groups.",
                "notransactions | RESTRICTED | DESCRIBE on transactional ids.",
                "noconfigs | RESTRICTED | DESCRIBE_CONFIGS on topics"
            })
    void aSampleNamesEachMissingPermissionWithoutPushes(String user, CoverageGap.Kind kind, String permission) {
        Connection connection = new Connection(settings(user), Throwable::toString);
        try (ClusterSampler sampler =
                new ClusterSampler(connection, Selection.ALL, new ClusterClock(Clock.systemUTC()))) {
            for (int sample = 0; sample < 2; sample++) {
                assertThat(sampler.sample(new ClusterSampler.Request(null, Set.of(), false, false))
                                .gaps())
                        .filteredOn(gap -> gap.kind() == kind)
                        .singleElement()
                        .extracting(CoverageGap::message)
                        .asString()
                        .contains("needs " + permission);
            }
        }
    }

    /** Without any ACL, the Admin client is denied. With DESCRIBE, only the consumer's fetch is. */
    @ParameterizedTest
    @ValueSource(strings = {"lateguest", "latedescriber"})
    @Tag("extended")
    void aDeniedFollowerRarelyAuthenticatesAndStillNoticesAGrant(String user) throws Exception {
        Map<String, String> counted = new HashMap<>(settings(user));
        counted.put("metric.reporters", ClientCounter.class.getName());
        AtomicLong nowMs = new AtomicLong(System.currentTimeMillis());
        InstantSource time = () -> Instant.ofEpochMilli(nowMs.get());
        ClusterClock clock = new ClusterClock(time.withZone(ZoneOffset.UTC));
        try (TopicFollower follower = new TopicFollower(
                        new Connection(counted, Throwable::toString), TELEMETRY, FleetSettings.DEFAULT_WINDOW, clock);
                Admin admin = broker.admin();
                Admin ofUser = Admin.create(new HashMap<String, Object>(settings(user)))) {
            assertDeniedForAMinute(follower, nowMs);
            int clients = ClientCounter.created();

            assertDeniedForAMinute(follower, nowMs);

            // Each of two attempts creates an Admin client, and at most one consumer.
            assertThat(ClientCounter.created() - clients).isBetween(1, 4);

            admin.createAcls(documentedAcls(user)).all().get();
            await().atMost(BrokerWithPlugin.ARRIVAL).ignoreExceptions().until(() -> mayReadTelemetry(ofUser));
            nowMs.addAndGet(40_000);

            await().pollInSameThread().atMost(BrokerWithPlugin.ARRIVAL).until(() -> follower.poll().stream()
                    .anyMatch(TopicRecord.class::isInstance));
        }
    }

    /** Polls every two seconds by the follower's clock, as {@link ClusterSource} does after a failure. */
    private static void assertDeniedForAMinute(TopicFollower follower, AtomicLong nowMs) {
        for (int second = 0; second < 60; second += 2) {
            await().pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .atMost(BrokerWithPlugin.ARRIVAL)
                    .until(() -> follower.poll().get(0) instanceof TopicStatus status
                            && status.failure() != null
                            && status.failure().kind() == CoverageGap.Kind.DENIED);
            nowMs.addAndGet(2_000);
        }
    }

    private static boolean mayReadTelemetry(Admin admin) throws Exception {
        DescribeTopicsOptions options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        return admin.describeTopics(List.of(TELEMETRY), options)
                .allTopicNames()
                .get()
                .get(TELEMETRY)
                .authorizedOperations()
                .contains(AclOperation.READ);
    }

    @Test
    void missingTopicPointsToTheExporter() {
        assertThat(run("operator", "clients", "--topic", "other").err())
                .contains("no topic other", "client.telemetry.exporters");
    }

    @Test
    @Tag("extended")
    void topEndsIfItsOutputCannotBeWritten() throws Exception {
        Process top = ClientMetricsScript.in(dir).start(Path.of("/dev/full"), "top", "--command-config", "operator");
        try {
            assertThat(top.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(top.exitValue()).isZero();
        } finally {
            top.destroyForcibly();
        }
    }
}
