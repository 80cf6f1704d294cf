/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.admin.ClusterSampler;
import dev.clienttelemetry.cli.source.connection.ClusterClock;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.cli.source.live.ClusterSource;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the telemetry topic on real clusters, and reads it with the command line's own code. */
@Tag("extended")
class TopicIT {
    private static final String TOPIC = "client-telemetry";

    @Test
    void bothExportersHaveEveryPointAndNoAcknowledgedRecordIsLostWithABroker() throws Exception {
        try (BrokerWithPlugin brokers = BrokerWithPlugin.builder()
                .property("client.telemetry.exporters", "otlp,topic")
                .property("client.telemetry.topic.partitions", "3")
                .property("client.telemetry.applications.interval.ms", "1000")
                .cluster(cluster -> cluster.combined(3))
                .start()) {
            Set<Uuid> first = pushFor(brokers, 3, () -> {});
            awaitEqual(brokers, point -> true);
            Set<String> acknowledged = keysAndTimes(brokers);
            assertThat(clients(brokers)).containsAll(texts(first));

            KafkaNode killed;
            try (Admin admin = brokers.admin()) {
                TopicDescription topic = describe(admin);
                assertThat(topic.partitions()).hasSize(3).allSatisfy(partition -> assertThat(partition.replicas())
                        .hasSize(3));
                killed = brokers.cluster()
                        .node(topic.partitions().get(0).leader().id());
            }
            Set<Uuid> second = pushFor(brokers, 3, () -> {
                killed.kill();
                awaitAnotherLeader(brokers, killed);
            });

            String gone = String.valueOf(killed.id());
            awaitEqual(brokers, point -> !gone.equals(point.resource().get("broker_id")));
            assertThat(keysAndTimes(brokers)).containsAll(acknowledged);
            assertThat(clients(brokers)).containsAll(texts(second));
        }
    }

    /** Also covers a rolling restart, in which the first broker creates a topic while the second one is down. */
    @Test
    void aBrokerThatStartsLateOrIsDownGetsAReplicaToo() throws Exception {
        try (KafkaCluster cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .separate(2, 1)
                .jars(BrokerWithPlugin.pluginJar())
                .property("metric.reporters", BrokerWithPlugin.REPORTER)
                .property("client.telemetry.exporters", "topic")
                .build()) {
            KafkaNode first = cluster.node(1);
            KafkaNode late = cluster.node(2);
            late.properties().remove("metric.reporters");
            cluster.node(3).start();
            first.start();
            await().until(() -> first.log().contains("INVALID_REPLICATION_FACTOR")
                    || first.log().contains("Created the topic"));

            late.start();

            assertThat(awaitCreation(first)).contains("client-telemetry with 6 partitions and 2 replicas");
            assertThat(first.log()).containsOnlyOnce("client.telemetry.topic.replication.factor");

            late.stop();
            first.properties().put("client.telemetry.topic.name", "other");
            first.restart();

            assertThat(awaitCreation(first)).contains("other with 6 partitions and 2 replicas");
        }
    }

    private static String awaitCreation(KafkaNode broker) {
        return await().until(
                        () -> broker.log()
                                .lines()
                                .filter(line -> line.contains("Created the topic"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    @Test
    void aBrokerOf39WritesToItsOwnTopicAndStopsAtOnce() throws Exception {
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                .version("3.9.2")
                .property("log.message.timestamp.type", "LogAppendTime")
                .property("client.telemetry.exporters", "topic")
                .property("client.telemetry.topic.replication.factor", "1")
                .property("otel.metric.export.interval", "1000")
                .start()) {
            Set<Uuid> ids = pushFor(broker, 1, () -> {});

            await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
                List<TelemetryRecord> records = records(broker);
                assertThat(records).anyMatch(record -> isOf(record, ids) && !record.isEnd());
                assertThat(records)
                        .anyMatch(record -> record.isOfBroker() && record.key().equals("broker-1"));
            });
            TelemetryRecord record = records(broker).stream()
                    .filter(one -> isOf(one, ids) && !one.isEnd())
                    .findFirst()
                    .orElseThrow();
            assertThat(record.labels().get(Label.CLIENT_ID)).startsWith("producer-");
            assertThat(record.labels().get(Label.CLIENT_SOFTWARE_NAME)).isEqualTo("apache-kafka-java");
            assertThat(record.labels().get(Label.CLUSTER_ID))
                    .as("no label of the payload")
                    .isEqualTo(broker.clusterId());
            assertThat(record.labels().get(Label.LISTENER_NAME)).isEqualTo(KafkaCluster.DEFAULT_LISTENER);
            assertThat(record.nodeId()).isEqualTo(1);
            assertThat(rawRecords(broker)).map(ConsumerRecord::timestampType).containsOnly(TimestampType.CREATE_TIME);
            assertThat(broker.node().log())
                    .contains("Created the topic client-telemetry with 6 partitions and 1 replicas")
                    .contains("because the cluster has no authorizer");
            broker.node().stop();
            assertThat(broker.node().log()).contains("Client telemetry has stopped");
        }
    }

    @Test
    void recordsThatWereMirroredFromAnotherClusterAreSkipped() throws Exception {
        try (BrokerWithPlugin source = BrokerWithPlugin.builder()
                        .property("client.telemetry.exporters", "topic")
                        .property("otel.metric.export.interval", "1000")
                        .start();
                KafkaCluster target = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                        .start()) {
            Set<String> clients = texts(pushFor(source, 1, () -> {}));
            await().until(() -> clients(source).contains("broker-1"));
            List<ConsumerRecord<byte[], byte[]>> records = rawRecords(source);
            // A gateway can have any clusterId, so this label must not decide.
            records.forEach(record -> record.headers()
                    .remove("cluster_id")
                    .add("cluster_id", "production".getBytes(StandardCharsets.UTF_8)));

            Snapshot own = copyAndLoad(records, source.cluster());
            Snapshot mirrored = copyAndLoad(records, target);

            assertThat(own.instances().keySet()).containsAll(clients);
            assertThat(own.brokers()).isNotEmpty();
            assertThat(mirrored.instances()).isEmpty();
            assertThat(mirrored.brokers()).isEmpty();
            assertThat(mirrored.coverage().gaps())
                    .singleElement()
                    .asString()
                    .contains("another cluster: " + records.size());
        }
    }

    private static Snapshot copyAndLoad(List<ConsumerRecord<byte[], byte[]>> records, KafkaCluster cluster)
            throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            admin.createTopics(List.of(new NewTopic("copy", 1, (short) 1)))
                    .all()
                    .get();
            for (ConsumerRecord<byte[], byte[]> each : records) {
                producer.send(new ProducerRecord<>(
                                "copy", 0, each.timestamp(), each.key(), each.value(), each.headers()))
                        .get();
            }
        }
        Duration window = FleetSettings.DEFAULT_WINDOW;
        try (FleetReader reader = new FleetReader(
                ClusterSource.open(settings, "copy", window, window), FleetSettings.of(window), Clock.systemUTC())) {
            return reader.load((read, remaining) -> {});
        }
    }

    /** This also holds after the topic was deleted, and with a size limit that every push exceeds. */
    @Test
    void pushesWaitWhileTheTopicCannotBeWrittenTo() throws Exception {
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                        .property("client.telemetry.exporters", "topic")
                        .property("client.telemetry.topic.replication.factor", "1")
                        .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .property("allow.everyone.if.no.acl.found", "true")
                        .start();
                Admin admin = broker.admin();
                KafkaProducer<String, String> producer = broker.producer("producer")) {
            String client = producer.clientInstanceId(BrokerWithPlugin.ARRIVAL).toString();
            awaitPush(broker, client, 0, Long.MAX_VALUE);

            // As soon as an ACL exists, every principal that it does not name is denied.
            AclBinding readOnly = new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                    new AccessControlEntry("User:*", "*", AclOperation.READ, AclPermissionType.ALLOW));
            admin.createAcls(List.of(readOnly)).all().get();
            awaitLine(broker, "Topic client-telemetry: TOPIC_AUTHORIZATION_FAILED");
            long until = System.currentTimeMillis();
            // The rejected push may have arrived before the ACL, but after the last one in the topic.
            long since = 1
                    + records(broker).stream()
                            .filter(record -> record.key().equals(client))
                            .mapToLong(TelemetryRecord::receivedMs)
                            .max()
                            .orElseThrow();
            admin.deleteAcls(List.of(readOnly.toFilter())).all().get();
            awaitPush(broker, client, since, until);
            awaitLine(broker, "Topic client-telemetry is reachable again");

            admin.deleteTopics(List.of(TOPIC)).all().get();
            awaitPush(broker, client, System.currentTimeMillis(), Long.MAX_VALUE);

            configure(admin, "max.message.bytes", "100");
            awaitLine(broker, "Raise client.telemetry.producer.max.request.size, and the topic's max.message.bytes");
            configure(admin, "max.message.bytes", "1000000");
            awaitPush(broker, client, System.currentTimeMillis(), Long.MAX_VALUE);

            theFirstAclOfATopicCausesNoFinding(broker, admin, producer);
        }
    }

    /** Shares the open cluster of its caller, on which the ACL hides the topic and the offsets of an empty group. */
    private static void theFirstAclOfATopicCausesNoFinding(
            BrokerWithPlugin broker, Admin admin, KafkaProducer<String, String> producer) throws Exception {
        AclBinding first = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("User:billing", "*", AclOperation.READ, AclPermissionType.ALLOW));
        Connection connection =
                new Connection(Map.of("bootstrap.servers", broker.cluster().bootstrapServers()), Throwable::toString);
        FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        Doctor doctor = new Doctor(RuleSettings.defaults());
        List<Finding> findings = new ArrayList<>();
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
        try (ClusterSampler sampler =
                new ClusterSampler(connection, Selection.ALL, new ClusterClock(Clock.systemUTC()))) {
            Callable<Boolean> showsOffsets = () -> {
                ClusterSample sample = sampler.sample(admin, new ClusterSampler.Request(null, Set.of(), false, false));
                fleet.add(sample);
                findings.addAll(doctor.examine(fleet.snapshot(sample.timeMs())).findings());
                return sample.groups().stream()
                        .anyMatch(group -> !group.committed().isEmpty());
            };
            produceAndCommit(admin, producer);
            await().pollInSameThread().until(showsOffsets);

            admin.createAcls(List.of(first)).all().get();
            await().pollInSameThread().until(() -> !showsOffsets.call());
            admin.deleteAcls(List.of(first.toFilter())).all().get();
            await().until(() -> admin.listTopics().names().get().contains("orders"));
            produceAndCommit(admin, producer);
            await().pollInSameThread().until(showsOffsets);
        }

        assertThat(findings).isEmpty();
    }

    private static void produceAndCommit(Admin admin, KafkaProducer<String, String> producer) throws Exception {
        long end = 0;
        for (int i = 0; i < 20; i++) {
            end = producer.send(new ProducerRecord<>("orders", "order")).get().offset() + 1;
        }
        admin.alterConsumerGroupOffsets("billing", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(end)))
                .all()
                .get();
    }

    private static void configure(Admin admin, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private static void awaitPush(BrokerWithPlugin broker, String client, long sinceMs, long untilMs) {
        await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> records(broker).stream()
                .anyMatch(record -> record.key().equals(client)
                        && record.receivedMs() >= sinceMs
                        && record.receivedMs() <= untilMs));
    }

    private static void awaitLine(BrokerWithPlugin broker, String text) {
        await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> broker.node().log().contains(text));
    }

    /** Lets clients push until the event and another client push after it, and then closes them. */
    private static Set<Uuid> pushFor(BrokerWithPlugin brokers, int clients, Event event) throws Exception {
        List<KafkaProducer<String, String>> producers = new ArrayList<>();
        Set<Uuid> ids = new HashSet<>();
        try {
            for (int i = 0; i < clients; i++) {
                ids.add(start(brokers, producers));
            }
            awaitPushes(brokers, ids);
            event.happens();
            // If a broker dies before it has answered a push, the client is silent for minutes.
            ids.add(start(brokers, producers));
            awaitPushes(brokers, ids);
        } finally {
            producers.forEach(producer -> producer.close(Duration.ofSeconds(10)));
        }
        return ids;
    }

    private static Uuid start(BrokerWithPlugin brokers, List<KafkaProducer<String, String>> producers) {
        KafkaProducer<String, String> producer = brokers.producer("producer-" + producers.size());
        producers.add(producer);
        return producer.clientInstanceId(BrokerWithPlugin.ARRIVAL);
    }

    private static void awaitPushes(BrokerWithPlugin brokers, Set<Uuid> ids) {
        await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> clients(brokers).containsAll(texts(ids)));
    }

    private interface Event {
        void happens() throws Exception;
    }

    private static void awaitAnotherLeader(BrokerWithPlugin brokers, KafkaNode killed) {
        await().atMost(BrokerWithPlugin.ARRIVAL).ignoreExceptions().until(() -> {
            try (Admin admin = brokers.admin()) {
                return describe(admin).partitions().stream()
                        .allMatch(partition ->
                                partition.leader() != null && partition.leader().id() != killed.id());
            }
        });
    }

    private static TopicDescription describe(Admin admin) throws Exception {
        return admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC);
    }

    private static void awaitEqual(BrokerWithPlugin brokers, Predicate<ReceivedPoint> which) {
        await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
            Set<ReceivedPoint> inTopic = new HashSet<>();
            for (TelemetryRecord record : records(brokers)) {
                inTopic.addAll(ReceivedPoint.of(ExportMetricsServiceRequest.parseFrom(record.value())));
            }
            inTopic.removeIf(which.and(TopicIT::isOfClient).negate());
            Set<ReceivedPoint> received = new HashSet<>(brokers.points(which.and(TopicIT::isOfClient)));
            // Only the otlp exporter gets application metrics.
            received.removeIf(point -> point.name().startsWith("kafka.application."));
            assertThat(received).isNotEmpty();
            assertThat(inTopic.size()).isEqualTo(received.size());
            assertThat(inTopic.equals(received)).isTrue();
        });
    }

    private static boolean isOfClient(ReceivedPoint point) {
        return !point.resource().containsKey("kafka.node.id");
    }

    private static boolean isOf(TelemetryRecord record, Set<Uuid> ids) {
        return texts(ids).contains(record.key());
    }

    private static Set<String> texts(Set<Uuid> ids) {
        return ids.stream().map(Uuid::toString).collect(Collectors.toSet());
    }

    private static Set<String> clients(BrokerWithPlugin brokers) {
        return records(brokers).stream().map(TelemetryRecord::key).collect(Collectors.toSet());
    }

    private static Set<String> keysAndTimes(BrokerWithPlugin brokers) {
        return records(brokers).stream()
                .map(record -> record.key() + " " + record.receivedMs())
                .collect(Collectors.toSet());
    }

    private static List<TelemetryRecord> records(BrokerWithPlugin brokers) {
        return rawRecords(brokers).stream()
                .map(record -> assertDoesNotThrow(() -> TelemetryRecord.parse(record)))
                .toList();
    }

    /** Reads the whole topic; it is empty as long as it does not exist. */
    private static List<ConsumerRecord<byte[], byte[]>> rawRecords(BrokerWithPlugin brokers) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();

        String alive = brokers.cluster().nodes().stream()
                .filter(KafkaNode::isAlive)
                .map(node -> node.bootstrapServer(KafkaCluster.DEFAULT_LISTENER))
                .collect(Collectors.joining(","));
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", alive,
                        "enable.metrics.push", "false",
                        "allow.auto.create.topics", "false"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        try (consumer) {
            if (Stream.ofNullable(consumer.partitionsFor(TOPIC))
                            .mapToInt(List::size)
                            .sum()
                    == 0) {
                return List.of();
            }
            List<TopicPartition> partitions = consumer.partitionsFor(TOPIC).stream()
                    .map(each -> new TopicPartition(TOPIC, each.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(BrokerWithPlugin.ARRIVAL)
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(200)).forEach(records::add);
                        return partitions.stream().allMatch(each -> consumer.position(each) >= ends.get(each));
                    });
        }

        return records;
    }
}
