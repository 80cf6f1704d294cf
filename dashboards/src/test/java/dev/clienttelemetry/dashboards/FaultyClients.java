/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.client.SimulatedClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;

/**
 * Clients of one cluster: a producer, a consumer, a share consumer and a Streams application without faults, a consumer that
 * hangs, and producers that fail, are throttled or run out of buffer. Other client versions and libraries are simulated by
 * recorded pushes, because each would need its own class path or runtime.
 */
final class FaultyClients implements AutoCloseable {
    static final int OVERSIZED_RECORDS = 25;

    private static final String ORDERS = "orders";
    private static final String SMALL_RECORDS = "small-records";
    private static final int PERIOD_MILLIS = 100;
    private static final int BURST_PERIOD_MILLIS = 25_000;
    private static final Duration POLL = Duration.ofMillis(50);
    private static final String LARGE = "x".repeat(10_000);

    private final BrokerWithPlugin broker;
    private final ClientThreads threads = new ClientThreads();
    private final Deque<Closeable> clients = new ArrayDeque<>();
    private KafkaConsumer<String, String> hung;
    private KafkaProducer<String, String> oversized;

    FaultyClients(BrokerWithPlugin broker) {
        this.broker = broker;
    }

    void start(Path directory) throws Exception {
        prepareCluster();
        startProducers();
        startConsumers();
        startStreams(directory);
        startSimulated();
    }

    private void prepareCluster() throws Exception {
        try (Admin admin = broker.admin()) {
            admin.createTopics(List.of(
                            new NewTopic(ORDERS, 2, (short) 1),
                            new NewTopic("totals", 1, (short) 1),
                            new NewTopic(SMALL_RECORDS, 1, (short) 1).configs(Map.of("max.message.bytes", "200"))))
                    .all()
                    .get();
            // Its bursts slightly exceed this quota over ten seconds. A client that is always throttled hardly pushes.
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "throttled-writer")),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 20_000.0)))))
                    .all()
                    .get();
        }
    }

    private void startProducers() {
        oversized = broker.producer("oversized-writer", Map.of("max.request.size", 1000));
        clients.push(oversized);
        sends("orders-writer", Map.of(), ORDERS, 50, "an order");
        sends("failing-writer", Map.of(), SMALL_RECORDS, 1, LARGE);
        sends("throttled-writer", Map.of(), ORDERS, 22, LARGE, BURST_PERIOD_MILLIS);
        // The buffer holds one batch, which lingers while the next record arrives.
        sends("full-writer", Map.of("buffer.memory", 16_384, "max.block.ms", 0, "linger.ms", 500), ORDERS, 3, LARGE);
    }

    private void startConsumers() {
        KafkaConsumer<String, String> reader = reads("orders-reader", Map.of());
        threads.repeat(1, () -> reader.poll(POLL));
        // With this protocol, a background thread keeps the consumer in its group and pushes its metrics.
        hung = reads("hung-reader", Map.of("group.protocol", "consumer", "max.poll.interval.ms", 3_600_000));
        hung.poll(POLL);
        KafkaShareConsumer<String, String> sharing = new KafkaShareConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        broker.cluster().bootstrapServers(),
                        "client.id",
                        "share-reader",
                        "group.id",
                        "share-reader"),
                new StringDeserializer(),
                new StringDeserializer());
        clients.push(sharing);
        sharing.subscribe(List.of(ORDERS));
        threads.repeat(1, () -> sharing.poll(POLL));
    }

    /** Returns the time since the hung consumer's only poll, as the consumer itself measures it. */
    double secondsSinceLastPoll() {
        return hung.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("last-poll-seconds-ago"))
                .mapToDouble(metric -> (double) metric.metricValue())
                .findAny()
                .orElseThrow();
    }

    /** Sends records that exceed {@code max.request.size}, and therefore fail in {@code send()}. */
    void sendOversizedRecords() {
        for (int i = 0; i < OVERSIZED_RECORDS; i++) {
            oversized.send(new ProducerRecord<>(ORDERS, LARGE));
        }
    }

    private void startStreams(Path directory) {
        StreamsBuilder topology = new StreamsBuilder();
        topology.<String, String>stream(ORDERS)
                .filter((key, order) -> order.length() < 100)
                .to("totals");
        Properties settings = new Properties();
        settings.put("application.id", "totals");
        settings.put("bootstrap.servers", broker.cluster().bootstrapServers());
        settings.put("state.dir", directory.toString());
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        KafkaStreams streams = new KafkaStreams(topology.build(), settings);
        clients.push(() -> streams.close(Duration.ofSeconds(5)));
        streams.start();
    }

    private void startSimulated() throws IOException {
        pushes("old-writer-1", "apache-kafka-java", "4.0.1", new RecordedPush("java-4.4.0-producer-1"));
        pushes("old-writer-2", "apache-kafka-java", "4.0.1", new RecordedPush("java-4.4.0-producer-1"));
        RawClient silent = new RawClient(broker.cluster().bootstrapServers(), "rdkafka", "librdkafka", "2.6.1");
        clients.push(silent::close);
    }

    private void pushes(String clientId, String software, String version, RecordedPush recorded) throws IOException {
        SimulatedClient client = new SimulatedClient(
                new RawClient(broker.cluster().bootstrapServers(), clientId, software, version), recorded);
        clients.push(client::close);
        threads.repeat(client.pushIntervalMillis() + PERIOD_MILLIS, client::push);
    }

    private void sends(String clientId, Map<String, Object> settings, String topic, int records, String value) {
        sends(clientId, settings, topic, records, value, PERIOD_MILLIS);
    }

    private void sends(
            String clientId, Map<String, Object> settings, String topic, int records, String value, int pauseMillis) {
        KafkaProducer<String, String> producer = broker.producer(clientId, settings);
        clients.push(() -> producer.close(Duration.ZERO));
        threads.repeat(pauseMillis, () -> {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(topic, value));
            }
            return producer;
        });
    }

    private KafkaConsumer<String, String> reads(String clientId, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("auto.offset.reset", "latest");
        KafkaConsumer<String, String> consumer = broker.consumer(clientId, settings);
        clients.push(consumer);
        consumer.subscribe(List.of(ORDERS));
        return consumer;
    }

    @Override
    public void close() throws IOException {
        try {
            threads.close();
        } finally {
            for (Closeable client : clients) {
                client.close();
            }
        }
    }
}
