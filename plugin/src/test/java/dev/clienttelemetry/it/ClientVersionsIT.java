/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.ClientMetricsSubscription;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.MavenArtifacts;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.product.Recipe;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs released Java clients that cannot load zstd, under the recommended subscriptions and under a subscription to
 * everything. The system property {@code matrix.clients} lists their versions. {@code -Pmatrix} selects the versions on
 * both sides of each boundary.
 */
@Tag("extended")
class ClientVersionsIT {
    private static final Set<String> AFFECTED = Set.of("3.8.0", "3.8.1", "3.9.0", "3.9.1", "4.0.0");
    /** Its producer needs zstd to start, with or without a subscription. So its application has only a consumer. */
    private static final String WITHOUT_PRODUCER = "3.8.0";
    /** The prefix of the client ids that are also subscribed to everything. */
    private static final String EVERYTHING = "everything";
    /** The prefix of the client ids for which the recommended file's opt-in is enabled. */
    private static final String OPTED_IN = "opted-in";

    @TempDir
    private static Path directory;

    private static BrokerWithPlugin broker;

    private final List<JavaProcess> applications = new ArrayList<>();

    enum Condition {
        NO_TEMPORARY_DIRECTORY,
        NO_ZSTD_JAR,
        /** Like Flink's SQL connector 4.0, the client lacks both zstd-jni and the file with its version. */
        SHADED
    }

    @BeforeAll
    static void startBroker() throws Exception {
        Path recommended = Files.writeString(
                directory.resolve("client-metrics.yaml"),
                Files.readString(Path.of("../examples/client-metrics.yaml"))
                        .replace("#  match:", "#  match:\n      client_id: " + OPTED_IN + ".*")
                        .replaceAll("(?m)^  #(- |  )", "  $1")
                        .replace("interval: 60s", "interval: " + PlainApplication.PUSH_INTERVAL.toMillis() + "ms"));
        broker = BrokerWithPlugin.builder()
                .interval(null)
                .property("client.telemetry.subscriptions.path", recommended.toString())
                .start();
        try (Admin admin = broker.admin()) {
            new ClientMetricsSubscription(
                            EVERYTHING,
                            List.of("*"),
                            PlainApplication.PUSH_INTERVAL,
                            List.of("client_id=" + EVERYTHING + ".*"))
                    .apply(admin);
        }
        awaitRequested(OPTED_IN, "3.9.1", "org.apache.kafka.consumer.");
        awaitRequested("probe", "4.4.0", "org.apache.kafka.consumer.");
        awaitRequested(EVERYTHING, "4.4.0", "*");
    }

    private static void awaitRequested(String clientId, String version, String prefix) {
        await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> {
            try (RawClient client =
                    new RawClient(broker.cluster().bootstrapServers(), clientId, "apache-kafka-java", version)) {
                return client.subscribe().requestedMetrics().contains(prefix);
            }
        });
    }

    @AfterEach
    void killApplications() {
        applications.forEach(JavaProcess::kill);
    }

    @AfterAll
    static void stopBroker() {
        if (broker != null) {
            broker.close();
        }
    }

    static Stream<Arguments> clients() {
        return Stream.of(System.getProperty("matrix.clients").split(","))
                .flatMap(version -> Stream.of(Condition.NO_TEMPORARY_DIRECTORY, Condition.NO_ZSTD_JAR)
                        .map(condition -> Arguments.of(version, condition)));
    }

    @ParameterizedTest
    @MethodSource("clients")
    void theRecommendedFileBreaksNoApplicationAndSafeVersionsPush(String version, Condition condition)
            throws Exception {
        String name = "recommended-" + version + "-" + condition;
        if (version.equals(WITHOUT_PRODUCER)) {
            assertThat(run(name + "-start", version, condition, true).err()).contains("ProducerConfig.<clinit>");
        }

        JavaProcess application = run(name, version, condition, !version.equals(WITHOUT_PRODUCER));

        assertThat(application.out()).as(application.err()).contains(PlainApplication.HEALTHY);
        if (AFFECTED.contains(version)) {
            assertThat(broker.points(pushedBy(name))).isEmpty();
        } else {
            awaitPushes(name);
        }
        assertThat(application.isAlive()).as(application.err()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aSubscriptionToEverythingBreaksOnlyTheAffectedVersions(String version, Condition condition) throws Exception {
        String name = EVERYTHING + "-" + version + "-" + condition;

        JavaProcess application = run(name, version, condition, !version.equals(WITHOUT_PRODUCER));

        if (AFFECTED.contains(version)) {
            assertThat(application.out()).doesNotContain(PlainApplication.HEALTHY);
            assertThat(application.err())
                    .contains("Exception in thread \"main\"", "ClientTelemetryUtils.compress", "KafkaConsumer.poll");
        } else {
            assertThat(application.out()).as(application.err()).contains(PlainApplication.HEALTHY);
            awaitPushes(name);
        }
    }

    @Test
    void theOptInSparesAShadedClientThatASubscriptionWouldBreak() throws Exception {
        JavaProcess subscribed = run(EVERYTHING + "-shaded", "3.9.1", Condition.SHADED, true);
        JavaProcess spared = run(OPTED_IN + "-shaded", "3.9.1", Condition.SHADED, true);

        assertThat(subscribed.err()).contains(Recipe.read("troubleshooting.md", "missing-zstd"));
        assertThat(spared.out()).as(spared.err()).contains(PlainApplication.HEALTHY);
    }

    /** Starts an application, and returns when it is healthy or has ended. */
    private JavaProcess run(String name, String version, Condition condition, boolean produces) throws Exception {
        try (Admin admin = broker.admin()) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        }
        List<String> classPath = new ArrayList<>();
        classPath.add(Path.of("target/test-classes").toAbsolutePath().toString());
        try (Stream<Path> jars = Files.list(libraries(version))) {
            for (Path jar : jars.toList()) {
                String file = jar.getFileName().toString();
                if (condition == Condition.SHADED && file.startsWith("kafka-clients")) {
                    classPath.add(copyWithoutVersion(jar, name).toString());
                } else if (condition == Condition.NO_TEMPORARY_DIRECTORY || !file.startsWith("zstd-jni")) {
                    classPath.add(jar.toString());
                }
            }
        }
        JavaProcess application = JavaProcess.start(
                directory,
                name,
                JavaProcess.shortLived(
                        "-Xmx128m",
                        "-Djava.io.tmpdir="
                                + (condition == Condition.NO_TEMPORARY_DIRECTORY
                                        ? directory.resolve("missing")
                                        : directory),
                        "-cp",
                        String.join(File.pathSeparator, classPath),
                        PlainApplication.class.getName(),
                        broker.cluster().bootstrapServers(),
                        name,
                        Boolean.toString(produces)),
                Map.of());
        applications.add(application);
        application.awaitOutput(PlainApplication.HEALTHY, BrokerWithPlugin.ARRIVAL);
        return application;
    }

    private static Path copyWithoutVersion(Path jar, String name) throws IOException {
        Path copy = Files.copy(jar, directory.resolve(name + ".jar"));
        try (FileSystem entries = FileSystems.newFileSystem(copy)) {
            Files.delete(entries.getPath("kafka/kafka-version.properties"));
        }
        return copy;
    }

    /** Returns the directory with a released kafka-clients and its dependencies. */
    private static Path libraries(String version) throws IOException {
        return MavenArtifacts.jar("org.apache.kafka", "kafka-clients", version).getParent();
    }

    private static void awaitPushes(String name) {
        broker.awaitPoint(pushedBy(name + "-producer"));
        broker.awaitPoint(pushedBy(name + "-consumer"));
    }

    private static Predicate<ReceivedPoint> pushedBy(String clientIdPrefix) {
        return point -> String.valueOf(point.resource().get("client_id")).startsWith(clientIdPrefix);
    }
}
