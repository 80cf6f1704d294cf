/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/** Creates the topics and real clients of one scenario. The sleeps simulate their processing time and their rates. */
final class Clients {
    /** The environment variable that names a Python interpreter with confluent-kafka installed. */
    private static final String PYTHON = "CONFLUENT_KAFKA_PYTHON";

    static final String VALUE = "x".repeat(100);
    static final Duration POLL = Duration.ofMillis(500);
    static final int FOREVER = Integer.MAX_VALUE;
    static final String NEW_PROTOCOL = "group.protocol=consumer";
    static final String NO_PUSH = "enable.metrics.push=false";
    static final String MANUAL_COMMIT = "enable.auto.commit=false";
    static final String SMALL_BATCHES = "max.poll.records=10";
    static final Handler IGNORE = (consumer, records) -> {};

    private final Drill drill;
    private final String name;
    private final KafkaProducer<String, String> feeder;
    private final long startNanos;

    /** What an application does after each poll. */
    interface Handler {
        void handle(KafkaConsumer<String, String> consumer, ConsumerRecords<String, String> records) throws Exception;
    }

    Clients(Drill drill, String name, KafkaProducer<String, String> feeder) {
        this(drill, name, feeder, System.nanoTime());
    }

    private Clients(Drill drill, String name, KafkaProducer<String, String> feeder, long startNanos) {
        this.drill = drill;
        this.name = name;
        this.feeder = feeder;
        this.startNanos = startNanos;
    }

    /** Returns the clients of another topic of this scenario. */
    Clients withTopic(String topic) {
        return new Clients(drill, topic, feeder, startNanos);
    }

    static Path pythonInterpreter() {
        return Path.of(
                Objects.requireNonNull(System.getenv(PYTHON), PYTHON + " must name a Python with confluent-kafka"));
    }

    static Handler work(long msPerRecord) {
        return (consumer, records) -> Thread.sleep(msPerRecord * records.count());
    }

    String name() {
        return name;
    }

    Drill drill() {
        return drill;
    }

    /** Returns the seconds since the scenario started. */
    int seconds() {
        return (int) TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    }

    void idleUntil(int second) throws InterruptedException {
        TimeUnit.SECONDS.sleep(second - seconds());
    }

    Clients fork(Drill.Task task) {
        drill.fork(name, task);
        return this;
    }

    /** Repeats a task at a fixed rate. */
    void every(long periodMs, Drill.Task task) throws Exception {
        long next = System.nanoTime();
        while (!Thread.currentThread().isInterrupted()) {
            task.run();
            next += TimeUnit.MILLISECONDS.toNanos(periodMs);
            TimeUnit.NANOSECONDS.sleep(next - System.nanoTime());
        }
    }

    /** Creates the scenario's topic on the first broker. Settings are {@code key=value}. */
    Clients topic(int partitions, String... settings) throws Exception {
        return topic(name, Collections.nCopies(partitions, List.of(1)), settings);
    }

    Clients topic(String topic, List<List<Integer>> replicas, String... settings) throws Exception {
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        replicas.forEach(brokers -> assignment.put(assignment.size(), brokers));
        drill.admin()
                .createTopics(List.of(new NewTopic(topic, assignment).configs(parse(settings))))
                .all()
                .get();
        // A broker that learns of the topic late rejects the first batch of a producer and accepts the second.
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        assignment.keySet().forEach(partition -> ends.put(new TopicPartition(topic, partition), OffsetSpec.latest()));
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(POLL)
                .dontCatchUncaughtExceptions()
                .ignoreExceptions()
                .until(() -> !drill.admin().listOffsets(ends).all().get().isEmpty());
        return this;
    }

    String outputTopic() throws Exception {
        topic(name + ".out", List.of(List.of(1)));
        return name + ".out";
    }

    /** Creates the topic with one partition for each rate, and writes to it. */
    Clients input(int... recordsPerSecond) throws Exception {
        return topic(recordsPerSecond.length).feed(recordsPerSecond);
    }

    Clients feed(int... recordsPerSecond) {
        return fork(() -> every(1000, () -> write(VALUE, recordsPerSecond)));
    }

    Clients write(String value, int... recordsByPartition) {
        for (int partition = 0; partition < recordsByPartition.length; partition++) {
            for (int i = 0; i < recordsByPartition[partition]; i++) {
                feeder.send(new ProducerRecord<>(name, partition, null, value));
            }
        }
        return this;
    }

    /** Writes records and waits for them, so that the lag of a consumer that starts afterwards only falls. */
    Clients backlog(int... recordsByPartition) {
        write(VALUE, recordsByPartition);
        feeder.flush();
        return this;
    }

    Clients quota(String role, String key, double bytesPerSecond) throws Exception {
        ClientQuotaEntity client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, name + "." + role));
        drill.admin()
                .alterClientQuotas(List.of(
                        new ClientQuotaAlteration(client, List.of(new ClientQuotaAlteration.Op(key, bytesPerSecond)))))
                .all()
                .get();
        return this;
    }

    KafkaProducer<String, String> producer(String... settings) {
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(configuration("writer", settings), new StringSerializer(), new StringSerializer());
        drill.closeAtEnd(() -> producer.close(Duration.ZERO));
        return producer;
    }

    ProducerRecord<String, String> record() {
        return new ProducerRecord<>(name, VALUE);
    }

    /** Writes to the partitions in turn, ten times a second. */
    void produce(int partitions, String value, String... settings) throws Exception {
        KafkaProducer<String, String> producer = producer(settings);
        int[] count = {0};
        every(100, () -> producer.send(new ProducerRecord<>(name, count[0]++ % partitions, null, value)));
    }

    KafkaConsumer<String, String> consumer(String... settings) {
        Map<String, Object> configuration = configuration("reader", settings);
        configuration.putIfAbsent("group.id", name);
        configuration.putIfAbsent("auto.offset.reset", "earliest");
        Deserializer<String> strict = (topic, bytes) -> {
            if (bytes.length == 0) {
                throw new SerializationException("empty value");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        };
        return new KafkaConsumer<>(configuration, new StringDeserializer(), strict);
    }

    KafkaShareConsumer<String, String> shareConsumer(String... settings) {
        Map<String, Object> configuration = configuration("reader", settings);
        configuration.put("group.id", name);
        return new KafkaShareConsumer<>(configuration, new StringDeserializer(), new StringDeserializer());
    }

    void consume(Handler handler, String... settings) throws Exception {
        consumeUntil(FOREVER, handler, settings);
    }

    /** Runs a member that leaves its group at the given second. */
    void consumeUntil(int second, Handler handler, String... settings) throws Exception {
        try (KafkaConsumer<String, String> consumer = consumer(settings)) {
            pollUntil(second, consumer, handler);
        }
    }

    /** Runs a member that drops its connections at the given second and does not leave its group, like a killed process. */
    void crashAt(int second, String... settings) throws Exception {
        // Closing may send a last push, but a process that is killed within its first interval would never push.
        String pushes = "enable.metrics.push="
                + (second - seconds() > drill.pushInterval().toSeconds());
        try (KafkaConsumer<String, String> consumer =
                consumer(Stream.concat(Stream.of(settings), Stream.of(pushes)).toArray(String[]::new))) {
            pollUntil(second, consumer, IGNORE);
            consumer.close(CloseOptions.timeout(Duration.ZERO)
                    .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP));
        }
    }

    private void pollUntil(int second, KafkaConsumer<String, String> consumer, Handler handler) throws Exception {
        consumer.subscribe(List.of(name));
        while (seconds() < second) {
            try {
                handler.handle(consumer, consumer.poll(POLL));
            } catch (RecordDeserializationException | CommitFailedException | RebalanceInProgressException e) {
                // Like many applications, this one waits and polls again.
                Thread.sleep(POLL.toMillis());
            }
        }
    }

    /** Runs a consumer of confluent-kafka-python, and kills it at the given second. */
    void python(String behaviour, int second) throws Exception {
        JavaProcess process = JavaProcess.start(
                Files.createTempDirectory(drill.cluster().directory(), name),
                "python",
                List.of(
                        pythonInterpreter().toString(),
                        Path.of(Clients.class.getResource("consumer.py").toURI())
                                .toString(),
                        drill.clientAddress(),
                        name,
                        behaviour),
                Map.of());
        drill.closeAtEnd(process::kill);
        while (seconds() < second) {
            if (!process.isAlive()) {
                throw new IOException("Python has exited: " + process.err());
            }
            idleUntil(seconds() + 1);
        }
        process.kill();
    }

    /** Starts a command-line tool of a Kafka release. */
    JavaProcess tool(String version, String... classAndArguments) throws IOException {
        List<String> command =
                JavaProcess.shortLived("-cp", KafkaDistribution.of(version).libs() + "/*");
        command.addAll(List.of(classAndArguments));
        command.addAll(List.of("--bootstrap-server", drill.clientAddress()));
        JavaProcess process = JavaProcess.start(drill.cluster().directory(), name, command, Map.of());
        drill.closeAtEnd(process::kill);
        return process;
    }

    /** Starts a Streams application that copies the topic. */
    KafkaStreams streams(Runnable processRecord, String... settings) throws Exception {
        return streams(StreamThreadExceptionResponse.REPLACE_THREAD, processRecord, settings);
    }

    KafkaStreams streams(StreamThreadExceptionResponse onFailure, Runnable processRecord, String... settings)
            throws Exception {
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream(name).peek((key, value) -> processRecord.run()).to(outputTopic());
        Map<String, Object> configuration = configuration("streams", settings);
        configuration.put("application.id", name);
        configuration.put("state.dir", drill.cluster().directory().resolve(name).toString());
        configuration.put("default.key.serde", Serdes.StringSerde.class);
        configuration.put("default.value.serde", Serdes.StringSerde.class);
        KafkaStreams streams = new KafkaStreams(topology.build(), new StreamsConfig(configuration));
        // A stream thread that outlives its cluster reconnects in a busy loop.
        drill.closeAtEnd(() -> streams.close(Duration.ofMinutes(1)));
        streams.setUncaughtExceptionHandler(
                e -> drill.hasEnded() ? StreamThreadExceptionResponse.SHUTDOWN_CLIENT : onFailure);
        streams.start();
        return streams;
    }

    private Map<String, Object> configuration(String role, String... settings) {
        Map<String, Object> configuration = new HashMap<>(parse(settings));
        configuration.put("bootstrap.servers", drill.clientAddress());
        configuration.putIfAbsent("client.id", name + "." + role);
        return configuration;
    }

    private static Map<String, String> parse(String... settings) {
        return Stream.of(settings)
                .map(setting -> setting.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }
}
