/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.fleet;

import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.client.NewPartitions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs healthy applications of real frameworks, with default client ids and dots in topic names. Topics have the cluster's
 * default replication factor. Not thread-safe.
 *
 * <p>Our applications print {@code SENT} or {@code CONSUMED} for each record, and create no records while the file {@code paused}
 * exists. Connect and MirrorMaker get a known number of records.
 */
public final class RealFleet implements AutoCloseable {
    /** The number of partitions that {@link Program#ARCHIVER} reads. */
    public static final int WIDE_PARTITIONS = 1_000;

    private static final int PARTITIONS = 3;
    private static final short DEFAULT_REPLICAS = -1;
    private static final int BATCH = 50;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String LOG_LEVEL = "-Dlog4j2.level=INFO";

    /** A process of the fleet. */
    public enum Program {
        /** Kafka Streams, exactly-once. */
        FRAUD_CHECK,
        /** Kafka Streams with a state store. */
        ORDER_STATS,
        /** Spring Boot with Spring Kafka. */
        ORDER_SERVICE,
        /** confluent-kafka-python. */
        ML_SCORING,
        /** Java 3.6.2, which cannot push. */
        LEGACY_ERP,
        /** A consumer of many partitions, and an anonymous producer. */
        ARCHIVER,
        /** A dedicated MirrorMaker 2. Its two aliases name the same cluster. */
        MIRRORMAKER,
        /** A distributed Connect worker with a file source and a file sink. */
        CONNECT
    }

    private final Path directory;
    private final Path python;
    private final Admin admin;
    private final FleetSoftware spring;
    private final FleetSoftware current;
    private final FleetSoftware legacy;
    private final FleetSoftware connect;
    private final int restPort = FreePorts.next();
    private final Map<Program, JavaProcess> processes = new ConcurrentHashMap<>();
    private final Thread atExit = new Thread(this::kill, "fleet-cleanup");
    private int starts;
    private long mirroredBeforeStart;

    /**
     * Installs the software and creates the topics.
     *
     * @param directory receives the logs and all other files
     * @param python an interpreter that has confluent-kafka
     * @param admin a client of the cluster; the caller closes it
     */
    public RealFleet(Path directory, Path python, Admin admin)
            throws IOException, InterruptedException, ExecutionException {
        this.directory = Files.createDirectories(directory);
        this.python = python;
        this.admin = admin;
        Stream<NewTopic> narrow = Stream.of(
                        "orders.v1",
                        "east.orders.v1",
                        "payments.v1",
                        "order.stats",
                        "scores.v1",
                        "erp.events",
                        "audit.v1",
                        "east.audit.v1",
                        "log.lines")
                .map(topic -> new NewTopic(topic, PARTITIONS, DEFAULT_REPLICAS));
        admin.createTopics(
                        Stream.concat(narrow, Stream.of(new NewTopic("events.v1", WIDE_PARTITIONS, DEFAULT_REPLICAS)))
                                .toList())
                .all()
                .get();
        spring = FleetSoftware.install(directory, "spring", "OrderService.java");
        current = FleetSoftware.install(directory, "current", "OrderStreams.java", "PlainClients.java");
        legacy = FleetSoftware.install(directory, "legacy", "PlainClients.java");
        connect = FleetSoftware.install(directory, "connect");
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Starts a program. If it runs already, it is first stopped with SIGTERM. Its counts start at zero. */
    public void start(Program program, String servers) throws IOException, InterruptedException, ExecutionException {
        JavaProcess running = processes.get(program);
        if (running != null && !running.stop(TIMEOUT)) {
            throw new IOException(program + " did not stop; see its log in " + directory);
        }
        List<String> command =
                switch (program) {
                    case FRAUD_CHECK -> current.java("fleet.OrderStreams", servers, "fraud-check", "payments.v1");
                    case ORDER_STATS -> current.java("fleet.OrderStreams", servers, "order-stats", "order.stats");
                    case ORDER_SERVICE ->
                        spring.java(
                                "fleet.OrderService",
                                "--spring.application.name=order-service",
                                "--spring.kafka.bootstrap-servers=" + servers,
                                "--spring.kafka.consumer.auto-offset-reset=earliest");
                    case ML_SCORING -> List.of(python.toString(), "-c", FleetSoftware.resource("scoring.py"), servers);
                    case LEGACY_ERP -> legacy.java("fleet.PlainClients", servers, "legacy-erp", "erp.events");
                    case ARCHIVER -> current.java("fleet.PlainClients", servers, "archiver", "events.v1");
                    case MIRRORMAKER -> prepareMirrorMaker(servers);
                    case CONNECT -> prepareWorker(servers);
                };
        processes.put(program, JavaProcess.start(directory, program + "-" + starts++, command, Map.of()));
        if (program == Program.CONNECT && running == null) {
            createConnector("file-source", "FileStreamSource", "topic", "source.txt");
            createConnector("file-sink", "FileStreamSink", "topics", "sink.txt");
        }
    }

    private List<String> prepareMirrorMaker(String servers)
            throws IOException, InterruptedException, ExecutionException {
        mirroredBeforeStart = mirrored();
        Files.writeString(directory.resolve("mm2.properties"), """
                clusters=east,west
                east.bootstrap.servers=%1$s
                west.bootstrap.servers=%1$s
                east->west.enabled=true
                east->west.topics=orders[.]v1,audit[.]v1
                heartbeats.replication.enabled=false
                replication.factor=-1
                checkpoints.topic.replication.factor=-1
                heartbeats.topic.replication.factor=-1
                offset-syncs.topic.replication.factor=-1
                offset.storage.replication.factor=-1
                status.storage.replication.factor=-1
                config.storage.replication.factor=-1
                east.plugin.discovery=service_load
                west.plugin.discovery=service_load
                """.formatted(servers));
        return connect.java(LOG_LEVEL, "org.apache.kafka.connect.mirror.MirrorMaker", "mm2.properties");
    }

    private List<String> prepareWorker(String servers) throws IOException {
        Files.write(
                directory.resolve("source.txt"),
                Collections.nCopies(BATCH, "a line"),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        Files.writeString(directory.resolve("sink.txt"), "");
        Files.writeString(directory.resolve("worker.properties"), """
                bootstrap.servers=%s
                listeners=http://127.0.0.1:%d
                group.id=connect-cluster
                key.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=org.apache.kafka.connect.storage.StringConverter
                offset.storage.topic=connect-offsets
                status.storage.topic=connect-status
                config.storage.topic=connect-configs
                offset.storage.replication.factor=-1
                status.storage.replication.factor=-1
                config.storage.replication.factor=-1
                plugin.discovery=service_load
                """.formatted(servers, restPort));
        return connect.java(LOG_LEVEL, "org.apache.kafka.connect.cli.ConnectDistributed", "worker.properties");
    }

    private void createConnector(String name, String type, String topicKey, String file)
            throws IOException, InterruptedException {
        JavaProcess worker = process(Program.CONNECT);
        if (!worker.awaitOutput("Kafka Connect started", TIMEOUT)
                || !worker.awaitOutput("Finished starting connectors and tasks", TIMEOUT)) {
            throw new IOException("Connect did not start; see its log in " + directory);
        }
        String settings = """
                {"connector.class": "%s", "%s": "log.lines", "file": "%s"}
                """.formatted(type, topicKey, file);
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + restPort + "/connectors/" + name + "/config"))
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(settings))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 201) {
            throw new IOException("Connect rejected " + name + ": " + response.body());
        }
    }

    /**
     * Writes the records that {@link #sent} and {@link #consumed()} expect of MirrorMaker. Call it once after each start, when the
     * tasks are stable: MirrorMaker restarts them after a change of its settings, and a closed producer may omit its last push.
     */
    public void feedMirrorMaker(String servers) {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "enable.metrics.push", false);
        try (var producer =
                new KafkaProducer<>(NewPartitions.safeFor(settings), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < BATCH; i++) {
                producer.send(new ProducerRecord<>("audit.v1", "an entry"));
            }
        }
    }

    /** Stops the creation of records, so that all counts settle. */
    public void pause() throws IOException {
        Files.writeString(directory.resolve("paused"), "");
    }

    /** Resumes the creation of records. */
    public void resume() throws IOException {
        Files.deleteIfExists(directory.resolve("paused"));
    }

    /** Returns the number of records that a program has processed since its last start. */
    public long consumed(Program program) throws IOException, InterruptedException, ExecutionException {
        return switch (program) {
            case MIRRORMAKER -> mirrored() - mirroredBeforeStart;
            case CONNECT -> Files.readAllLines(directory.resolve("sink.txt")).size();
            default -> printed(program, "CONSUMED");
        };
    }

    /** Returns the consumed records of all clients that push this count, by "application topic". */
    public Map<String, Long> consumed() throws IOException, InterruptedException, ExecutionException {
        return new TreeMap<>(Map.of(
                "order-service payments.v1", consumed(Program.ORDER_SERVICE),
                "fraud-check orders.v1", consumed(Program.FRAUD_CHECK),
                "order-stats orders.v1", consumed(Program.ORDER_STATS),
                "archiver events.v1", consumed(Program.ARCHIVER),
                "mirrormaker audit.v1", (long) BATCH,
                "file-sink log.lines", consumed(Program.CONNECT)));
    }

    /** Returns the sent records of all clients that push this count, by "application topic". */
    public Map<String, Long> sent() throws IOException, InterruptedException, ExecutionException {
        return new TreeMap<>(Map.of(
                "order-service orders.v1", printed(Program.ORDER_SERVICE, "SENT"),
                "fraud-check payments.v1", printed(Program.FRAUD_CHECK, "SENT"),
                "order-stats order.stats", printed(Program.ORDER_STATS, "SENT"),
                "unnamed events.v1", printed(Program.ARCHIVER, "SENT"),
                "mirrormaker east.audit.v1", (long) BATCH,
                "file-source log.lines", (long) BATCH));
    }

    private long printed(Program program, String line) {
        return process(program).out().lines().filter(line::equals).count();
    }

    private JavaProcess process(Program program) {
        JavaProcess process = Objects.requireNonNull(processes.get(program), program + " was not started");
        if (!process.isAlive()) {
            throw new IllegalStateException(program + " has exited; see its log in " + directory);
        }
        return process;
    }

    private long mirrored() throws InterruptedException, ExecutionException {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            ends.put(new TopicPartition("east.orders.v1", partition), OffsetSpec.latest());
        }
        return admin.listOffsets(ends).all().get().values().stream()
                .mapToLong(end -> end.offset())
                .sum();
    }

    private void kill() {
        processes.values().forEach(JavaProcess::kill);
    }

    @Override
    public void close() {
        kill();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
