/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.cli.command.RootCommand;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Compares {@code client-metrics doctor} on a large fleet with a process that only reads the same records and offsets.
 * Arguments: {@code APPLICATIONS ROUNDS}. Each application has ten instances, one group and ten partitions. Both
 * processes run with the launcher's options.
 */
public final class DoctorScale {
    private DoctorScale() {}

    /** Runs the comparison and prints the result. */
    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
        try (KafkaCluster cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .fullSize()
                .properties(SyntheticFleet.BROKER_SETTINGS)
                .jvmOptions("-Xmx1g")
                .start()) {
            new SyntheticFleet(Integer.parseInt(args[0]), 10).writeTo(cluster.bootstrapServers());
            System.out.println("Warming up the broker at " + cluster.bootstrapServers());
            run("read", cluster);
            for (int round = 0; round < Integer.parseInt(args[1]); round++) {
                double read = run("read", cluster);
                System.out.printf("doctor / read, elapsed: %.2f%n", run("doctor", cluster) / read);
            }
            cluster.nodes().forEach(KafkaNode::kill);
        }
    }

    private static double run(String mode, KafkaCluster cluster) throws Exception {
        List<String> command = Launcher.java("doctor", Measured.class, mode, cluster.bootstrapServers());
        long start = System.nanoTime();
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IllegalStateException(mode + " failed");
        }
        return (System.nanoTime() - start) / 1e9;
    }

    /** The measured process. */
    public static final class Measured {
        private Measured() {}

        /** Runs {@code read} or {@code doctor} against a broker. */
        public static void main(String[] args) throws Exception {
            System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
            String result =
                    args[0].equals("read") ? readRecords(args[1]) + ", " + readOffsets(args[1]) : doctor(args[1]);
            long peak = ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getType() == MemoryType.HEAP)
                    .mapToLong(pool -> pool.getPeakUsage().getUsed())
                    .sum();
            System.out.printf(
                    "%-6s %.1f s, CPU %.1f s, peak heap %d MiB: %s%n",
                    args[0],
                    ManagementFactory.getRuntimeMXBean().getUptime() / 1e3,
                    ProcessHandle.current()
                                    .info()
                                    .totalCpuDuration()
                                    .orElseThrow()
                                    .toMillis()
                            / 1e3,
                    peak >> 20,
                    result);
        }

        private static String doctor(String bootstrap) {
            StringWriter out = new StringWriter();
            // The window still has all ten minutes of pushes in the last round.
            int exitCode = RootCommand.commandLine()
                    .setOut(new PrintWriter(out, true))
                    .execute("doctor", "--bootstrap-server", bootstrap, "--last", "14m", "--for", "0");
            if (exitCode > 1) {
                throw new IllegalStateException("doctor exited with " + exitCode);
            }
            return out.toString().lines().limit(12).collect(Collectors.joining("\n    "));
        }

        private static String readRecords(String bootstrap) {
            try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                    Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10),
                    new ByteArrayDeserializer(),
                    new ByteArrayDeserializer())) {
                consumer.assign(consumer.partitionsFor(SyntheticFleet.TOPIC).stream()
                        .map(each -> new TopicPartition(each.topic(), each.partition()))
                        .toList());
                long total = consumer.endOffsets(consumer.assignment()).values().stream()
                        .mapToLong(end -> end)
                        .sum();
                long read = 0;
                while (read < total) {
                    read += consumer.poll(Duration.ofSeconds(1)).count();
                }
                return read + " records";
            }
        }

        private static String readOffsets(String bootstrap) throws Exception {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
                Map<String, ListConsumerGroupOffsetsSpec> groups = new HashMap<>();
                admin.listGroups()
                        .all()
                        .get()
                        .forEach(group -> groups.put(group.groupId(), new ListConsumerGroupOffsetsSpec()));
                int members = admin.describeConsumerGroups(groups.keySet()).all().get().values().stream()
                        .mapToInt(group -> group.members().size())
                        .sum();
                Map<TopicPartition, OffsetSpec> partitions = new HashMap<>();
                admin.listConsumerGroupOffsets(groups).all().get().values().forEach(offsets -> offsets.keySet()
                        .forEach(partition -> partitions.put(partition, OffsetSpec.earliest())));
                admin.listOffsets(partitions).all().get();
                partitions.replaceAll((partition, spec) -> OffsetSpec.latest());
                for (IsolationLevel isolation : IsolationLevel.values()) {
                    admin.listOffsets(partitions, new ListOffsetsOptions(isolation))
                            .all()
                            .get();
                }
                return groups.size() + " groups, " + members + " members, " + partitions.size() + " partitions";
            }
        }
    }
}
