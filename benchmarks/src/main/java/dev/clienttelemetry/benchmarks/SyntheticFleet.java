/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.BrokerSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.client.RecordedPush;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;

/**
 * Generates a chain of applications. Each has a group that reads a topic of ten partitions, and writes the topic of the
 * next one. Every third instance is a producer. The pushes are those of recorded Java clients, once a minute, in the
 * form that the plugin writes. Each application runs in three zones, and each instance uses all six brokers. Not thread-safe.
 */
final class SyntheticFleet {
    static final String TOPIC = "client-telemetry";
    static final int PARTITIONS = 10;
    static final int INTERVAL_MS = 60_000;
    static final int ZONES = 3;
    static final int BROKERS = 6;

    /** The broker settings that {@link #writeTo} needs, because its members send only one heartbeat. */
    static final Map<String, String> BROKER_SETTINGS = Map.of(
            "group.consumer.session.timeout.ms", "3600000",
            "group.consumer.max.session.timeout.ms", "3600000",
            "group.coordinator.append.linger.ms", "0",
            "log.index.size.max.bytes", "262144");

    private final int applications;
    private final int instancesPerApplication;
    private final int partitionsPerTopic;
    private final int[] restarts;
    private int nextRestart;
    private int minutes;

    /** Creates a fleet of at most 9,999 applications. */
    SyntheticFleet(int applications, int instancesPerApplication) {
        this(applications, instancesPerApplication, PARTITIONS);
    }

    SyntheticFleet(int applications, int instancesPerApplication, int partitionsPerTopic) {
        this.partitionsPerTopic = partitionsPerTopic;
        this.applications = applications;
        this.instancesPerApplication = instancesPerApplication;
        this.restarts = new int[applications * instancesPerApplication];
    }

    /** Gives new ids to the next instances, as a rolling restart does. The old instances stop pushing. */
    void replace(int instances) {
        for (int i = 0; i < instances; i++) {
            restarts[nextRestart++ % restarts.length]++;
        }
    }

    /** Generates one push of each instance, spread over the minute that ends at the given time. */
    void pushes(long timeMs, Consumer<TelemetryRecord> records) {
        minutes++;
        String consumer = template(ConversionBenchmark.CONSUMER, timeMs);
        String producer = template(ConversionBenchmark.PRODUCER, timeMs);
        for (int application = 0; application < applications; application++) {
            String consuming = consumer.replace(name(9999), name(application)).replace(topic(9999), topic(application));
            String producing = producer.replace(topic(9999), topic((application + 1) % applications));
            for (int instance : instancesOf(application).toArray()) {
                String push =
                        isConsumer(instance) ? consuming.replace(Uuid.ZERO_UUID.toString(), id(instance)) : producing;
                long receivedMs = timeMs - INTERVAL_MS + (instance + 1L) * INTERVAL_MS / restarts.length;
                records.accept(new TelemetryRecord(
                        id(instance),
                        receivedMs,
                        labels(instance),
                        INTERVAL_MS,
                        false,
                        1,
                        push.replace(rack(0), rack(instance % instancesPerApplication / 3))
                                .getBytes(StandardCharsets.ISO_8859_1)));
            }
        }
    }

    /** Returns a merged, cumulative push as Latin-1 text, with placeholders that are as long as the real names. */
    private String template(String payload, long timeMs) {
        MetricsData recorded;
        try {
            recorded = MetricsData.parseFrom(new RecordedPush(payload).push(1_000_000_000L, timeMs * 1_000_000));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
        Map<String, Metric.Builder> merged = new LinkedHashMap<>();
        recorded.getResourceMetricsList().stream()
                .flatMap(resource -> resource.getScopeMetricsList().stream())
                .flatMap(scope -> scope.getMetricsList().stream())
                .flatMap(SyntheticFleet::forEachBroker)
                .forEach(metric -> merged.computeIfAbsent(metric.getName(), name -> Metric.newBuilder())
                        .mergeFrom(metric));
        ResourceMetrics.Builder push =
                recorded.getResourceMetrics(0).toBuilder().clearScopeMetrics();
        push.getResourceBuilder().getAttributesBuilderList().forEach(SyntheticFleet::setPlaceholder);
        ScopeMetrics.Builder scope = push.addScopeMetricsBuilder();
        for (Metric.Builder metric : merged.values()) {
            List<NumberDataPoint.Builder> points = metric.hasSum()
                    ? metric.getSumBuilder().getDataPointsBuilderList()
                    : metric.getGaugeBuilder().getDataPointsBuilderList();
            points.forEach(point -> point.getAttributesBuilderList().forEach(SyntheticFleet::setPlaceholder));
            if (metric.hasSum()) {
                metric.getSumBuilder()
                        .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
                points.forEach(point -> point.setAsDouble(point.getAsDouble() * minutes));
            } else if (metric.getName().endsWith(".records.lead")) {
                points.forEach(point -> point.setAsDouble(point.getAsDouble() * minutes));
            }
            scope.addMetrics(metric);
        }
        return MetricsData.newBuilder()
                .addResourceMetrics(push)
                .build()
                .toByteString()
                .toString(StandardCharsets.ISO_8859_1);
    }

    /** Repeats a metric of the recorded client's only broker for each broker. The recorded metrics have one point each. */
    private static Stream<Metric> forEachBroker(Metric metric) {
        return IntStream.rangeClosed(1, BROKERS)
                .mapToObj(broker -> {
                    Metric.Builder copy = metric.toBuilder();
                    NumberDataPoint.Builder point = copy.hasSum()
                            ? copy.getSumBuilder().getDataPointsBuilder(0)
                            : copy.getGaugeBuilder().getDataPointsBuilder(0);
                    point.getAttributesBuilderList().stream()
                            .filter(attribute ->
                                    attribute.getValue().getStringValue().equals("node-1"))
                            .forEach(attribute -> attribute.getValueBuilder().setStringValue("node-" + broker));
                    return copy.build();
                })
                .distinct();
    }

    private static void setPlaceholder(KeyValue.Builder attribute) {
        attribute
                .getValueBuilder()
                .setStringValue(
                        switch (attribute.getKey()) {
                            case "group_id" -> name(9999);
                            case "client_rack" -> rack(0);
                            case "topic" -> topic(9999);
                            case "group_member_id" -> Uuid.ZERO_UUID.toString();
                            default -> attribute.getValue().getStringValue();
                        });
    }

    private Map<Label, String> labels(int instance) {
        String application = name(instance / instancesPerApplication);
        Map<Label, String> labels = new EnumMap<>(Label.class);
        labels.put(Label.CLIENT_INSTANCE_ID, id(instance));
        labels.put(Label.CLIENT_ID, clientId(instance));
        labels.put(Label.CLIENT_APPLICATION, application);
        labels.put(Label.PRINCIPAL, "User:" + application);
        labels.put(Label.CLIENT_SOFTWARE_NAME, "apache-kafka-java");
        labels.put(Label.CLIENT_SOFTWARE_VERSION, instance / instancesPerApplication % 20 == 0 ? "4.1.1" : "4.4.0");
        labels.put(Label.CLIENT_SOURCE_ADDRESS, host(instance));
        labels.put(Label.CLIENT_SOURCE_PORT, "50123");
        labels.put(Label.CLUSTER_ID, "5L6g3nShT-eMCtK--X86sw");
        labels.put(Label.LISTENER_NAME, "CLIENTS");
        labels.put(Label.BROKER_ID, "1");
        return labels;
    }

    /** Returns what the Admin API would report. Each partition gets ten records a second, and each group keeps up. */
    ClusterSample sample(long timeMs) {
        long end = timeMs / 100;
        Map<String, GroupSample> groups = new HashMap<>();
        Map<String, TopicSample> topics = new HashMap<>();
        for (int application = 0; application < applications; application++) {
            List<TopicPartition> partitions = partitions(application);
            int[] consumers = instancesOf(application).filter(this::isConsumer).toArray();
            List<MemberSample> members = IntStream.range(0, consumers.length)
                    .mapToObj(i -> new MemberSample(
                            id(consumers[i]),
                            "",
                            clientId(consumers[i]),
                            host(consumers[i]),
                            partitions.stream()
                                    .filter(each -> each.partition() % consumers.length == i)
                                    .toList()))
                    .toList();
            // The lag varies, because a constant one would need less memory.
            long committed = end - (application + timeMs / 1000) % 29;
            groups.put(
                    name(application),
                    new GroupSample(
                            name(application),
                            GroupType.CONSUMER,
                            GroupState.STABLE,
                            members,
                            partitions.stream().collect(Collectors.toMap(each -> each, each -> committed))));
            topics.put(
                    topic(application),
                    new TopicSample(
                            topic(application),
                            "id",
                            partitions.stream()
                                    .map(each -> new PartitionSample(each.partition(), 1, 0, end, end, Map.of(), null)
                                            .withReplicas(List.of(1, 2, 3), List.of(1, 2, 3)))
                                    .toList(),
                            Map.of()));
        }
        return new ClusterSample(
                        timeMs,
                        Set.copyOf(groups.keySet()),
                        List.copyOf(groups.values()),
                        Set.copyOf(topics.keySet()),
                        List.copyOf(topics.values()),
                        List.of(),
                        List.of(),
                        null)
                .withBrokers(IntStream.rangeClosed(1, BROKERS)
                        .mapToObj(id -> new BrokerSample(id, "kafka-" + id, 9092, rack(id)))
                        .toList());
    }

    /** Creates the topics, offsets and members in a real broker, and writes ten minutes of pushes. Every tenth group has lag. */
    void writeTo(String bootstrap) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap, "default.api.timeout.ms", 600_000))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 6, (short) 1))).all().get();
            for (int from = 0; from < applications; from += 100) {
                createTopicsAndOffsets(
                        admin,
                        IntStream.range(from, Math.min(applications, from + 100))
                                .boxed()
                                .toList());
            }
        }
        join(bootstrap);
        try (KafkaProducer<byte[], byte[]> producer = producer(bootstrap)) {
            for (int application = 0; application < applications; application += 10) {
                partitions(application)
                        .forEach(each -> producer.send(
                                new ProducerRecord<>(each.topic(), each.partition(), null, new byte[10])));
            }
        }
        writePushesTo(bootstrap);
    }

    /** Writes ten minutes of pushes to a real broker. */
    void writePushesTo(String bootstrap) {
        try (KafkaProducer<byte[], byte[]> producer = producer(bootstrap)) {
            long nowMs = System.currentTimeMillis();
            for (long minute = 9; minute >= 0; minute--) {
                pushes(nowMs - minute * INTERVAL_MS, record -> producer.send(record.toProducerRecord(TOPIC)));
            }
        }
    }

    private static KafkaProducer<byte[], byte[]> producer(String bootstrap) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrap, "compression.type", "zstd", "linger.ms", "20", "batch.size", "262144");
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private void createTopicsAndOffsets(Admin admin, List<Integer> batch) throws Exception {
        admin.createTopics(batch.stream()
                        .map(each -> new NewTopic(topic(each), partitionsPerTopic, (short) 1))
                        .toList())
                .all()
                .get();
        // The broker applies metadata only after the controller has responded.
        Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .ignoreExceptions()
                .untilAsserted(() -> commit(admin, batch.get(batch.size() - 1)));
        for (int application : batch) {
            commit(admin, application);
        }
    }

    private void commit(Admin admin, int application) throws Exception {
        admin.alterConsumerGroupOffsets(
                        name(application),
                        partitions(application).stream()
                                .collect(Collectors.toMap(each -> each, each -> new OffsetAndMetadata(0))))
                .all()
                .get();
    }

    private void join(String bootstrap) throws IOException {
        try (RawClient client = new RawClient(bootstrap, "synthetic")) {
            for (int instance :
                    IntStream.range(0, restarts.length).filter(this::isConsumer).toArray()) {
                ConsumerGroupHeartbeatRequestData join = new ConsumerGroupHeartbeatRequestData()
                        .setGroupId(name(instance / instancesPerApplication))
                        .setMemberId(id(instance))
                        .setRebalanceTimeoutMs(3_600_000)
                        .setSubscribedTopicNames(List.of(topic(instance / instancesPerApplication)))
                        .setTopicPartitions(List.of());
                var response = (ConsumerGroupHeartbeatResponse)
                        client.send(new ConsumerGroupHeartbeatRequest(join, (short) 1));
                Errors.forCode(response.data().errorCode()).maybeThrow();
            }
        }
    }

    private IntStream instancesOf(int application) {
        return IntStream.range(application * instancesPerApplication, (application + 1) * instancesPerApplication);
    }

    private boolean isConsumer(int instance) {
        return instance % instancesPerApplication % 3 != 1;
    }

    private String id(int instance) {
        return new Uuid(
                        (instance + 1L + (long) restarts[instance] * restarts.length) * 0x9e3779b97f4a7c15L >>> 1,
                        instance)
                .toString();
    }

    private String clientId(int instance) {
        return name(instance / instancesPerApplication)
                + (isConsumer(instance) ? "-consumer-" : "-producer-")
                + instance % instancesPerApplication;
    }

    private static String rack(int number) {
        return "use1-az" + (1 + number % ZONES);
    }

    private static String host(int instance) {
        return "192.0.2." + instance % 250;
    }

    private List<TopicPartition> partitions(int application) {
        return IntStream.range(0, partitionsPerTopic)
                .mapToObj(partition -> new TopicPartition(topic(application), partition))
                .toList();
    }

    static String name(int application) {
        return "service" + Integer.toString(10_000 + application).substring(1);
    }

    static String topic(int application) {
        return "events" + Integer.toString(10_000 + application).substring(1);
    }
}
