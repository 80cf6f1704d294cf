/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it.harm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.client.NewPartitions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** One side of the comparison: a broker, the programs that run against it, and what they observed. */
final class Side implements AutoCloseable {
    private static final String[] MOMENTS = {ProgramRun.FIRST, ProgramRun.PUSHED, ProgramRun.DOWN};
    private static final Path LOGS = Path.of("target/failsafe-reports");

    private final String name;
    private final KafkaCluster cluster;
    private final Map<String, Object> connection;
    private final Map<ClientRelease, JavaProcess> processes = new LinkedHashMap<>();
    private final Map<String, Integer> delivered = new HashMap<>();

    /** Creates the topics, with the input for one unit of work. */
    Side(String name, KafkaCluster cluster) throws Exception {
        this.name = name;
        this.cluster = cluster;
        this.connection = Map.of("bootstrap.servers", cluster.bootstrapServers());
        for (String topic : List.of(Program.OUTPUT, ProgramRun.FIRST, ProgramRun.PUSHED, ProgramRun.DOWN)) {
            append(topic);
        }
        // The KIP-848 consumer of 3.7 fails at random if it starts before the coordinator is ready, even without the
        // plugin.
        try (Admin admin = Admin.create(connection)) {
            admin.listConsumerGroupOffsets("any").all().get();
        }
    }

    /** Starts all runs of a release in one process. */
    void start(ClientRelease release) throws Exception {
        List<AlterConfigOp> earliest = List.of(
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET));
        try (Admin admin = Admin.create(connection)) {
            admin.incrementalAlterConfigs(release.runs(MOMENTS).stream()
                            .collect(Collectors.toMap(
                                    run -> new ConfigResource(ConfigResource.Type.GROUP, run), run -> earliest)))
                    .all()
                    .get();
        }
        List<String> command = new ArrayList<>(release.command(cluster.directory()));
        command.add(cluster.bootstrapServers());
        command.addAll(release.runs(MOMENTS));
        processes.put(release, JavaProcess.start(cluster.directory(), release.name(), command, Map.of()));
    }

    /** Waits until all started runs have done their first unit of work, or have failed. */
    void awaitWork() {
        awaitEvent("", MOMENTS);
    }

    /** Tells the runs that close after a push to work again and close. */
    void announcePushes() throws IOException {
        append(ProgramRun.PUSHED);
        Files.createFile(cluster.directory().resolve(ProgramRun.PUSHED));
    }

    /** Counts the delivered records, kills the broker, and tells the remaining runs to close. */
    void killBroker() throws Exception {
        awaitEvent("ended", ProgramRun.FIRST, ProgramRun.PUSHED);
        countOutput();
        cluster.node(1).kill();
        Files.createFile(cluster.directory().resolve(ProgramRun.DOWN));
    }

    /** Waits for all runs to end, and returns the events of each. */
    Map<String, Set<String>> outcomes() {
        awaitEvent("ended", MOMENTS);
        Map<String, Set<String>> outcomes = new TreeMap<>();
        processes.values().stream()
                .flatMap(process -> process.out().lines())
                .map(line -> line.split(" ", 2))
                .forEach(line -> outcomes.computeIfAbsent(line[0], run -> new LinkedHashSet<>())
                        .add(line[1]));
        outcomes.forEach((run, events) -> events.add("delivered " + delivered.getOrDefault(run, 0)));
        return outcomes;
    }

    private void awaitEvent(String event, String... moments) {
        processes.forEach((release, process) -> await().atMost(HarmlessSubscriptionsIT.DEADLINE)
                .untilAsserted(() -> assertThat(process.out())
                        .as(name)
                        .contains(release.runs(moments).stream()
                                .map(run -> run + " " + event)
                                .toList())));
    }

    private void append(String topic) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                NewPartitions.safeFor(connection), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < Program.RECORDS; i++) {
                producer.send(new ProducerRecord<>(topic, "key", "value"));
            }
        }
    }

    private void countOutput() throws Exception {
        TopicPartition output = new TopicPartition(Program.OUTPUT, 0);
        Map<String, Object> settings = new HashMap<>(connection);
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        try (Admin admin = Admin.create(connection);
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            long end = admin.listOffsets(Map.of(output, OffsetSpec.latest()))
                    .partitionResult(output)
                    .get()
                    .offset();
            consumer.assign(List.of(output));
            await().pollInSameThread().until(() -> {
                consumer.poll(Program.POLL).forEach(record -> delivered.merge(record.value(), 1, Integer::sum));
                return consumer.position(output) >= end;
            });
        }
    }

    /** Kills the programs, and saves their output beside the test reports. */
    @Override
    public void close() throws IOException {
        for (JavaProcess process : processes.values()) {
            if (process.isAlive()) {
                ProcessHandle.of(process.pid()).stream()
                        .flatMap(ProcessHandle::children)
                        .forEach(ProcessHandle::destroyForcibly);
                process.kill();
            }
        }
        for (Map.Entry<ClientRelease, JavaProcess> entry : processes.entrySet()) {
            Files.writeString(
                    Files.createDirectories(LOGS)
                            .resolve("clients-" + entry.getKey().name() + "-" + name + ".log"),
                    entry.getValue().out() + entry.getValue().err());
        }
    }
}
