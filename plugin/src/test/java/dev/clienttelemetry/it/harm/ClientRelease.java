/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it.harm;

import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaVersion;
import dev.clienttelemetry.testing.broker.MavenArtifacts;
import dev.clienttelemetry.testing.client.RawClient;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A released client library, and the programs that run with it.
 *
 * @param name the version of the Java client, or {@value #LIBRDKAFKA} for the one in {@code CONFLUENT_KAFKA_PYTHON}
 */
record ClientRelease(String name) {
    static final String LIBRDKAFKA = "librdkafka";

    /** Every Java release with KIP-714, by minor version. The last release of each also runs Kafka Streams. */
    private static final List<List<String>> JAVA = List.of(
            List.of("3.7.0", "3.7.1", "3.7.2"),
            List.of("3.8.0", "3.8.1"),
            List.of("3.9.0", "3.9.1", "3.9.2"),
            List.of("4.0.0", "4.0.1", "4.0.2"),
            List.of("4.1.0", "4.1.1", "4.1.2"),
            List.of("4.2.0", "4.2.1", "4.2.2"),
            List.of("4.3.0", "4.3.1", "4.3.2"),
            List.of("4.4.0"));

    /** Returns the releases whose names match a regular expression. */
    static List<ClientRelease> matching(String regex) {
        return Stream.concat(JAVA.stream().flatMap(List::stream), Stream.of(LIBRDKAFKA))
                .filter(name -> name.matches(regex))
                .map(ClientRelease::new)
                .toList();
    }

    /** Returns the names of the runs that close their clients at some moments. */
    List<String> runs(String... moments) {
        List<String> kinds = new ArrayList<>(
                List.of("producer", "transactional", "admin", "offsets", "assign", "classic", "kip848"));
        // Later brokers do not support the early access version of share groups in 4.0.
        if (isJavaSince(4, 1)) {
            kinds.add("share");
        }
        if (runsStreams()) {
            kinds.add("streams");
        }
        return kinds.stream()
                .flatMap(kind -> Stream.of(moments).map(moment -> name + "_" + kind + "_" + moment))
                .toList();
    }

    /** Returns the runs that must push before they close, given the subscriptions of a broker. */
    List<String> pushingRuns(String servers) throws IOException {
        List<String> runs = new ArrayList<>(runs(ProgramRun.PUSHED, ProgramRun.DOWN));
        if (!name.equals(LIBRDKAFKA)) {
            // A classic consumer pushes only during a call, and admin clients have pushed only since 4.0.
            runs.removeIf(run -> run.contains("_offsets_") || (run.contains("_admin_") && !isJavaSince(4, 0)));
            try (RawClient client = new RawClient(servers, "probe", "apache-kafka-java", name)) {
                if (client.subscribe().requestedMetrics().isEmpty()) {
                    runs.clear();
                }
            }
        }
        return runs;
    }

    /** Returns the command that starts runs, without its arguments. */
    List<String> command(Path temporaryDirectory) throws Exception {
        if (name.equals(LIBRDKAFKA)) {
            return List.of(
                    Objects.requireNonNull(System.getenv("CONFLUENT_KAFKA_PYTHON"), "set CONFLUENT_KAFKA_PYTHON"),
                    Path.of(getClass().getResource("programs.py").toURI()).toString());
        }
        Path jar = MavenArtifacts.jar("org.apache.kafka", runsStreams() ? "kafka-streams" : "kafka-clients", name);
        return JavaProcess.shortLived(
                "-Xmx256m",
                "-Djava.io.tmpdir=" + temporaryDirectory,
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-cp",
                String.join(
                        File.pathSeparator,
                        Path.of(getClass()
                                        .getProtectionDomain()
                                        .getCodeSource()
                                        .getLocation()
                                        .toURI())
                                .toString(),
                        jar.resolveSibling("*").toString(),
                        MavenArtifacts.jar("org.slf4j", "slf4j-simple", "1.7.36")
                                .toString()),
                ProgramRun.class.getName());
    }

    private boolean isJavaSince(int major, int minor) {
        return !name.equals(LIBRDKAFKA) && KafkaVersion.of(name).isAtLeast(major, minor);
    }

    private boolean runsStreams() {
        return JAVA.stream().anyMatch(minor -> minor.get(minor.size() - 1).equals(name));
    }
}
