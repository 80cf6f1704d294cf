/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.client.Kcat;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks for each kind of client that the exported counters equal the client's own values. */
@ExtendWith(SharedBroker.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class ClientKindsIT {
    private static final int RECORDS = 23;
    private static final String CONSUMED = "records-consumed-total";

    private final BrokerWithPlugin broker;

    ClientKindsIT(BrokerWithPlugin broker) {
        this.broker = broker;
    }

    @Test
    void transactionalProducer() {
        try (KafkaProducer<String, String> producer =
                broker.producer("transactional", Map.of("transactional.id", "transactional"))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "in-a-transaction");
            producer.commitTransaction();

            Uuid id = producer.clientInstanceId(BrokerWithPlugin.ARRIVAL);

            awaitCounted(id, producer::metrics, "producer-metrics", "record-send-total", () -> {});
            awaitCounted(id, producer::metrics, "producer-metrics", "txn-commit-time-ns-total", () -> {});
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void consumerOfEachGroupProtocol(String protocol) {
        String name = "protocol-" + protocol;
        fill(name);
        try (KafkaConsumer<String, String> consumer = broker.consumer(name, Map.of("group.protocol", protocol))) {
            consumer.subscribe(List.of(name));
            awaitRecords(() -> consumer.poll(Duration.ofMillis(100)));

            awaitCounted(
                    consumer.clientInstanceId(BrokerWithPlugin.ARRIVAL),
                    consumer::metrics,
                    "consumer-fetch-manager-metrics",
                    CONSUMED,
                    () -> consumer.poll(Duration.ofMillis(100)));
        }
    }

    @Test
    void shareConsumer() throws Exception {
        fill("shared");
        try (Admin admin = broker.admin()) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, "sharing"),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        Map<String, Object> configuration =
                Map.of("bootstrap.servers", broker.cluster().bootstrapServers(), "group.id", "sharing");
        try (KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(configuration, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("shared"));
            awaitRecords(() -> consumer.poll(Duration.ofMillis(100)));

            awaitCounted(
                    consumer.clientInstanceId(BrokerWithPlugin.ARRIVAL),
                    consumer::metrics,
                    "consumer-share-fetch-manager-metrics",
                    CONSUMED,
                    () -> consumer.poll(Duration.ofMillis(100)));
        }
    }

    @Test
    void admin() {
        try (Admin admin = Admin.create(
                Map.of("bootstrap.servers", broker.cluster().bootstrapServers(), "enable.metrics.push", "true"))) {
            awaitCounted(
                    admin.clientInstanceId(BrokerWithPlugin.ARRIVAL),
                    admin::metrics,
                    "admin-client-metrics",
                    "connection-creation-total",
                    () -> {});
        }
    }

    @Test
    void streams(@TempDir Path state) throws Exception {
        fill("streams-in");
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream("streams-in").foreach((key, value) -> {});
        Properties configuration = new Properties();
        configuration.put("application.id", "streams");
        configuration.put("client.id", "enrich-pod-0");
        configuration.put("bootstrap.servers", broker.cluster().bootstrapServers());
        configuration.put("default.key.serde", Serdes.StringSerde.class);
        configuration.put("default.value.serde", Serdes.StringSerde.class);
        configuration.put("state.dir", state.toString());
        try (KafkaStreams streams = new KafkaStreams(topology.build(), configuration)) {
            streams.start();
            await().atMost(BrokerWithPlugin.ARRIVAL)
                    .until(() -> counted(streams.metrics(), "stream-thread-metrics", "process-total") == RECORDS);
            Uuid thread = streams.clientInstanceIds(BrokerWithPlugin.ARRIVAL).consumerInstanceIds().values().stream()
                    .findFirst()
                    .orElseThrow();

            awaitCounted(thread, streams::metrics, "stream-thread-metrics", "process-total", () -> {});

            assertThat(broker.awaitPoint(point ->
                                    "enrich-pod-0-admin".equals(point.resource().get("client_id")))
                            .resource())
                    .containsEntry("client_application", "enrich-pod");
        }
    }

    @Test
    void metricsOfTheApplicationItself() {
        MetricName open = new MetricName("orders-open", "shop-metrics", "", Map.of("shop", "north"));
        try (Metrics metrics = new Metrics();
                KafkaProducer<String, String> producer = broker.producer("shop")) {
            metrics.addMetric(open, (Gauge<Integer>) (config, now) -> 42);
            KafkaMetric metric = metrics.metric(open);
            producer.registerMetricForSubscription(metric);

            assertThat(broker.awaitPoint(
                            producer.clientInstanceId(BrokerWithPlugin.ARRIVAL), "org.apache.kafka.shop.orders.open"))
                    .satisfies(point -> assertThat(point.value()).isEqualTo(42))
                    .satisfies(point -> assertThat(point.resource()).containsEntry("client_id", "shop"));
        }
    }

    @Test
    @EnabledIfEnvironmentVariable(named = Kcat.VARIABLE, matches = ".+")
    void librdkafka(@TempDir Path directory) throws Exception {
        // librdkafka cuts the name of its scope inside the last of these characters.
        String clientId = "訂".repeat(43);
        // The encoding of a command's arguments depends on the locale.
        Path settings = Files.writeString(directory.resolve("kcat.conf"), "client.id=" + clientId + "\n");
        Process kcat = Kcat.producer(broker.cluster().bootstrapServers(), "librdkafka", "-F", settings.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (OutputStream records = kcat.getOutputStream()) {
            records.write("value\n".getBytes(StandardCharsets.UTF_8));
            records.flush();

            ReceivedPoint point =
                    broker.awaitPoint(any -> clientId.equals(any.resource().get("client_id"))
                            && any.name().startsWith("org.apache.kafka."));

            assertThat(point.resource()).containsEntry("client_software_name", "librdkafka");
        } finally {
            kcat.destroyForcibly();
        }
    }

    /** Running franz-go would need a Go toolchain, so the test replays its recorded pushes to the broker. */
    @Test
    void franzGo() throws Exception {
        String orders = "my.app.orders.total";
        double sum = 0;
        try (RawClient client = new RawClient(broker.cluster().bootstrapServers(), "franz-go")) {
            client.subscribe();
            for (byte[] push : RecordedPush.current("franz-go-user-1", "franz-go-user-2", "franz-go-user-3")) {
                sum += delta(MetricsData.parseFrom(push), orders);
                // The broker rejects a push that arrives before the interval has elapsed.
                await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> client.push(push) == Errors.NONE);
            }
            double total = sum;
            assertThat(total).isPositive();

            broker.awaitPoint(point -> point.name().equals(orders)
                    && client.clientInstanceId()
                            .toString()
                            .equals(point.resource().get("service.instance.id"))
                    && point.value() == total);
        }
    }

    @Test
    void aProducerThatIsTwoDaysOldAtItsFirstPush() throws Exception {
        Instant now = Instant.now();

        assertThat(recordsSent("old", now.minus(Duration.ofDays(2)), now))
                .as("a baseline without a zero point")
                .singleElement()
                .satisfies(point -> assertThat(point.timeUnixNano())
                        .isGreaterThanOrEqualTo(epochNanos(now.truncatedTo(ChronoUnit.MILLIS))));
    }

    @Test
    void aProducerWhoseFirstPushCoversAnOutageOfTwelveMinutes() throws Exception {
        Instant now = Instant.now();

        assertThat(recordsSent("cut-off", now.minus(Duration.ofMinutes(12)), now))
                .map(ReceivedPoint::value)
                .hasSize(2)
                .startsWith(0.0);
    }

    @Test
    void aProducerWhoseClockIsFifteenMinutesAhead() throws Exception {
        Instant ahead = Instant.now().plus(Duration.ofMinutes(15));

        assertThat(recordsSent("ahead", ahead.minusSeconds(60), ahead))
                .hasSize(2)
                .allMatch(point -> point.timeUnixNano() < epochNanos(ahead));
    }

    /** Pushes a recorded interval, and returns the points of its counter that the strict receiver accepted. */
    private List<ReceivedPoint> recordsSent(String clientId, Instant start, Instant end) throws IOException {
        String name = "org.apache.kafka.producer.record.send.total";
        try (RawClient client = new RawClient(broker.cluster().bootstrapServers(), clientId)) {
            client.subscribe();
            byte[] push = new RecordedPush("java-4.4.0-producer-1").push(epochNanos(start), epochNanos(end));
            assertThat(client.push(push)).isEqualTo(Errors.NONE);
            broker.awaitPoint(client.clientInstanceId(), name);
            return broker.requests().stream()
                    .flatMap(request -> request.points().stream())
                    .filter(point -> point.name().equals(name))
                    .filter(point -> clientId.equals(point.resource().get("client_id")))
                    .toList();
        }
    }

    private static long epochNanos(Instant time) {
        return ChronoUnit.NANOS.between(Instant.EPOCH, time);
    }

    private static double delta(MetricsData push, String name) {
        return push.getResourceMetricsList().stream()
                .map(ResourceMetrics::getScopeMetricsList)
                .flatMap(List::stream)
                .flatMap(scope -> scope.getMetricsList().stream())
                .filter(metric -> metric.getName().equals(name))
                .flatMap(metric -> metric.getSum().getDataPointsList().stream())
                .mapToDouble(point -> point.hasAsInt() ? point.getAsInt() : point.getAsDouble())
                .sum();
    }

    private void fill(String topic) {
        try (Admin admin = broker.admin();
                KafkaProducer<String, String> producer = broker.producer("fills-" + topic)) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)));
            send(producer, topic);
        }
    }

    private static void send(KafkaProducer<String, String> producer, String topic) {
        for (int i = 0; i < RECORDS; i++) {
            producer.send(new ProducerRecord<>(topic, "value " + i));
        }
        producer.flush();
    }

    private static void awaitRecords(Supplier<ConsumerRecords<String, String>> poll) {
        int[] read = new int[1];
        await().atMost(BrokerWithPlugin.ARRIVAL)
                .until(() -> (read[0] += poll.get().count()) == RECORDS);
    }

    /** Keeps the client running until a counter has arrived with the client's own value. */
    private void awaitCounted(
            Uuid id, Supplier<Map<MetricName, ? extends Metric>> metrics, String group, String name, Runnable goOn) {
        String pushed = ("org.apache.kafka." + group.replace("-metrics", "") + "." + name).replace('-', '.');
        await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
            goOn.run();
            double counted = counted(metrics.get(), group, name);
            assertThat(counted).isPositive();
            assertThat(broker.points(id))
                    .filteredOn(point -> point.name().equals(pushed))
                    .anyMatch(point -> point.value() == counted);
        });
    }

    /** Returns the value of the client as a whole, not of one of its topics or nodes. */
    private static double counted(Map<MetricName, ? extends Metric> metrics, String group, String name) {
        return metrics.entrySet().stream()
                .filter(metric -> metric.getKey().group().equals(group)
                        && metric.getKey().name().equals(name)
                        && metric.getKey().tags().size() == 1)
                .mapToDouble(metric -> ((Number) metric.getValue().metricValue()).doubleValue())
                .findFirst()
                .orElse(0);
    }
}
