/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaVersion;
import dev.clienttelemetry.testing.broker.MavenArtifacts;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the packaged jar on brokers of several versions, with clients of the broker's own version and of the newest. The
 * extended tests run the oldest and the newest version. {@code -Pmatrix} runs all versions, and also updates
 * {@code compatibility.md}.
 */
@Tag("extended")
class MatrixIT {
    private static final Pattern COUNTED = Pattern.compile("counted (\\d+) (\\d+)\\R");

    /** System property: Kafka's versions, separated by commas. */
    private static final List<String> VERSIONS =
            List.of(System.getProperty("matrix").split(","));

    private static final String NEWEST = KafkaDistribution.DEFAULT_VERSION;
    private static final int RECORDS = 500;
    private static final String SENT = "org.apache.kafka.producer.record.send.total";
    private static final String CONSUMED = "org.apache.kafka.consumer.fetch.manager.records.consumed.total";

    /** System property: directories of more JDKs, separated by the path separator, for brokers that support them. */
    private static final List<Path> MORE_JDKS = Stream.of(
                    System.getProperty("matrix.jdks", "").split(java.io.File.pathSeparator))
            .filter(directory -> !directory.isBlank())
            .map(Path::of)
            .toList();

    /** System property: the page {@code compatibility.md}, or empty. */
    private static final String PAGE = System.getProperty("matrix.page");

    private static final String TABLE = "|---|---|---|---|---|---|---|---|";
    private static final String NO_LIMIT = "decompresses client telemetry without a limit";
    private static final String SNAPPY = "allocates any size that a client declares";
    private static final String FIXED_SNAPPY = "1.1.10.13";
    private static final List<String> ROWS = new ArrayList<>();

    /** The results for one broker. */
    private record Row(String kafka, String reporter, Path java) {
        int jdk() {
            return java == null ? Runtime.version().feature() : feature(java);
        }

        @Override
        public String toString() {
            return kafka + " " + reporter.substring(reporter.lastIndexOf('.') + 1) + " on JDK " + jdk();
        }
    }

    static Stream<Row> thePackagedJarWorks() {
        List<Row> rows = new ArrayList<>();
        for (String version : VERSIONS) {
            KafkaVersion kafka = KafkaVersion.of(version);
            boolean both = kafka.isAtLeast(4, 2);
            rows.add(new Row(version, BrokerWithPlugin.RECEIVER_REPORTER, null));
            if (both) {
                rows.add(new Row(version, BrokerWithPlugin.REPORTER, null));
            }
            for (Path jdk : MORE_JDKS) {
                if (supports(kafka, feature(jdk))) {
                    rows.add(new Row(
                            version, both ? BrokerWithPlugin.REPORTER : BrokerWithPlugin.RECEIVER_REPORTER, jdk));
                }
            }
        }
        return rows.stream();
    }

    /** Returns whether a Kafka version supports a JDK, according to Kafka's documentation. */
    private static boolean supports(KafkaVersion kafka, int jdk) {
        return jdk <= 21 || (jdk <= 25 && kafka.isAtLeast(4, 2));
    }

    @ParameterizedTest
    @MethodSource
    void thePackagedJarWorks(Row row) throws Exception {
        List<String> missing;
        boolean limited;
        boolean snappyPush;
        boolean snappyRecords;
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                .version(row.kafka())
                .reporter(row.reporter())
                .property(
                        "client.telemetry.labels",
                        "client_instance_id,client_id,client_software_name,client_software_version,"
                                + "client_source_address,client_source_port,principal,broker_id,cluster_id")
                .cluster(cluster -> {
                    cluster.jmx();
                    if (row.java() != null) {
                        cluster.java(row.java().resolve("bin/java"));
                    }
                })
                .start()) {
            exchange(broker, row.kafka());
            if (!row.kafka().equals(NEWEST)) {
                exchange(broker, NEWEST);
            }
            missing = missingLabels(broker);
            assertThat(missing)
                    .isEqualTo(
                            KafkaVersion.of(row.kafka()).isAtLeast(3, 8) ? List.of() : List.of("client_source_port"));
            try (BrokerJmx jmx = BrokerJmx.of(broker.node())) {
                assertThat(jmx.ours("ClientMetricsPluginExportCount")).isPositive();
                assertThat(jmx.ours())
                        .contains("ClientMetricsPluginErrorCount", "ClientMetricsBackendReachable,exporter=");
            }
            assertThat(suspicious(broker.node().log())).isEmpty();
            DecompressionProbe probe = new DecompressionProbe(broker.node());
            limited = limitsDecompression(probe, row);
            assertThat(broker.node().log().contains(NO_LIMIT))
                    .as("the warning at the start")
                    .isEqualTo(!limited);
            assertThat(broker.node().log().lines())
                    .as("a recommendation of a release that has CVE-2026-111115")
                    .noneMatch(line -> line.contains(NO_LIMIT) && line.contains("4.3.1"));
            snappyPush = probe.snappyPushExhaustsTheHeap();
            snappyRecords = probe.snappyRecordsExhaustTheHeap("matrix-" + NEWEST);
            assertThat(broker.node().log().contains(SNAPPY))
                    .as("the warning about snappy")
                    .isEqualTo(snappyPush);
            broker.node().stop();
            assertThat(suspicious(broker.node().log())).noneMatch(line -> line.contains("dev.clienttelemetry"));
            assertThat(broker.node().log()).contains("no push was pending");
            assertThat(broker.node().standardError()).doesNotContain("dev.clienttelemetry");
        }
        ROWS.add(String.format(
                "| %s | `%s` | %d | %s | %s | %s | %s | %s |",
                row.kafka(),
                row.reporter().replaceAll(".*\\.", ""),
                row.jdk(),
                row.kafka().equals(NEWEST) ? NEWEST : row.kafka() + ", " + NEWEST,
                missing.isEmpty() ? "none" : "`" + String.join("`, `", missing) + "`",
                limited ? "yes" : "**no**",
                snappyPush ? "**no**" : "yes",
                snappyRecords ? "**no**" : "yes"));
    }

    /** Pushes, with each codec, OTLP that is twice as large as telemetry.max.bytes after decompression. */
    private static boolean limitsDecompression(DecompressionProbe probe, Row row) throws IOException {
        Set<Boolean> refused = new HashSet<>();
        for (CompressionType codec : DecompressionProbe.CODECS) {
            assertThat(probe.push(codec, 1000))
                    .as("a small push with %s", codec)
                    .isEqualTo(Errors.NONE);
            refused.add(probe.push(codec, 2 << 20) != Errors.NONE);
        }
        assertThat(refused).as("all codecs have the same limit").hasSize(1);
        // Kafka 3.7 leaves decompression to the plugin, which drops such a push without an error: see OldBrokerIT.
        return refused.contains(true) || !KafkaVersion.of(row.kafka()).isAtLeast(3, 8);
    }

    @Test
    void theRecommendedSnappyJavaRemovesTheRiskAndTheWarning() throws Exception {
        Path fixed = MavenArtifacts.jar("org.xerial.snappy", "snappy-java", FIXED_SNAPPY);
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                .cluster(cluster -> cluster.without("snappy-java-").jars(fixed))
                .start()) {
            exchange(broker, NEWEST);
            DecompressionProbe probe = new DecompressionProbe(broker.node());

            assertThat(probe.push(CompressionType.SNAPPY, 1000)).isEqualTo(Errors.NONE);
            assertThat(probe.snappyPushExhaustsTheHeap()).isFalse();
            assertThat(probe.snappyRecordsExhaustTheHeap("matrix-" + NEWEST)).isFalse();
            assertThat(broker.node().log()).doesNotContain(SNAPPY);
        }
    }

    /**
     * Produces and consumes with clients of a version, and compares the exported counters with the clients' own values.
     */
    private static void exchange(BrokerWithPlugin broker, String version) throws Exception {
        String topic = "matrix-" + version;
        Path output = Files.createTempFile("matrix-client", ".log");
        Process client = new ProcessBuilder(JavaProcess.shortLived(
                        "-Xmx128m",
                        "-cp",
                        testClasses()
                                + java.io.File.pathSeparator
                                + KafkaDistribution.of(version).libs().resolve("*"),
                        MatrixClient.class.getName(),
                        broker.cluster().bootstrapServers(),
                        topic,
                        Integer.toString(RECORDS)))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            await().atMost(BrokerWithPlugin.ARRIVAL.multipliedBy(2))
                    .until(() -> !client.isAlive()
                            || COUNTED.matcher(Files.readString(output)).find());
            String said = Files.readString(output);
            Matcher counted = COUNTED.matcher(said);
            assertThat(counted.find()).as(said).isTrue();
            // A record that a producer sends again counts again.
            double sentCounted = Double.parseDouble(counted.group(1));
            assertThat(sentCounted).isGreaterThanOrEqualTo(RECORDS);
            double consumedCounted = Double.parseDouble(counted.group(2));
            assertThat(consumedCounted).isEqualTo(RECORDS);

            ReceivedPoint sent = broker.awaitPoint(point -> isOf(point, version, SENT) && point.value() == sentCounted);
            ReceivedPoint consumed =
                    broker.awaitPoint(point -> isOf(point, version, CONSUMED) && point.value() == consumedCounted);

            assertThat(sent.resource()).containsEntry("client_id", MatrixClient.PRODUCER_ID);
            assertThat(consumed.resource()).containsEntry("client_id", MatrixClient.CONSUMER_ID);
            client.getOutputStream().write('\n');
            client.getOutputStream().flush();
            assertThat(client.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(Files.readString(output)).contains("closed");
            assertThat(broker.points(point -> isOf(point, version, SENT) && point.value() > sentCounted))
                    .isEmpty();
        } finally {
            client.destroyForcibly();
            Files.deleteIfExists(output);
        }
    }

    private static boolean isOf(ReceivedPoint point, String version, String name) {
        return point.name().equals(name)
                && !point.attributes().containsKey("topic")
                && version.equals(point.resource().get("client_software_version"));
    }

    private static List<String> missingLabels(BrokerWithPlugin broker) {
        ReceivedPoint any = broker.awaitPoint(point -> point.name().equals(SENT));
        TreeSet<String> missing = new TreeSet<>(List.of(
                "client_instance_id",
                "client_id",
                "client_software_name",
                "client_software_version",
                "client_source_address",
                "client_source_port",
                "principal",
                "broker_id",
                "cluster_id",
                "service.name",
                "service.instance.id"));
        missing.removeAll(any.resource().keySet());
        return List.copyOf(missing);
    }

    /** Returns the warnings and errors that mention the plugin or its settings. */
    private static List<String> suspicious(String log) {
        return log.lines()
                .filter(line -> line.contains(" WARN ") || line.contains(" ERROR "))
                .filter(line -> !line.contains(NO_LIMIT) && !line.contains(SNAPPY))
                .filter(line -> line.contains("client-telemetry")
                        || line.contains("clienttelemetry")
                        || line.contains("client.telemetry")
                        || line.contains("elemetry"))
                .toList();
    }

    private static Path testClasses() {
        try {
            return Path.of(MatrixClient.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (java.net.URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static int feature(Path jdk) {
        try (Stream<String> release = Files.lines(jdk.resolve("release"))) {
            return release.filter(line -> line.startsWith("JAVA_VERSION="))
                    .map(line -> line.replaceAll("JAVA_VERSION=\"(\\d+).*", "$1"))
                    .mapToInt(Integer::parseInt)
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** Writes the rows into the table at the end of the page, and keeps the rows of versions and JDKs that did not run. */
    @AfterAll
    static void writeTheDocs() throws IOException {
        if (PAGE.isEmpty()) {
            return;
        }
        List<String> lines = new ArrayList<>(Files.readAllLines(Path.of(PAGE)));
        lines.removeIf(line -> ROWS.stream().map(MatrixIT::versionClassAndJdk).anyMatch(line::startsWith));
        lines.addAll(ROWS);
        lines.subList(lines.indexOf(TABLE) + 1, lines.size()).sort(Comparator.naturalOrder());
        Files.write(Path.of(PAGE), lines);
    }

    private static String versionClassAndJdk(String row) {
        return row.replaceFirst("^((?:\\|[^|]+){3}).*", "$1");
    }
}
