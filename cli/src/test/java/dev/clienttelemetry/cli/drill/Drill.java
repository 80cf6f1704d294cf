/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.cli.ClientMetrics;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.client.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Runs a cluster with the plugin and the recommended subscriptions, and the threads of the scenarios that use it. */
final class Drill implements AutoCloseable {
    static final int RESTARTED_BROKER = 2;
    static final int SLOW_BROKER = 3;

    private static final String INTERNAL = "INTERNAL";
    private static final String CLIENTS = "CLIENTS";
    private static final Duration DELAY = Duration.ofMillis(400);

    private final KafkaCluster cluster;
    private Admin admin;
    private Duration pushInterval;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Deque<AutoCloseable> resources = new ConcurrentLinkedDeque<>();
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    private final Map<String, Set<Long>> sampledCommits = new ConcurrentHashMap<>();

    /** The work of one thread. */
    interface Task {
        void run() throws Exception;
    }

    /** Prepares up to three brokers. The responses of the third broker to its clients are delayed. */
    Drill(int brokers) throws IOException {
        cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .fullSize()
                .separate(brokers, 1)
                .listener(INTERNAL, "PLAINTEXT")
                .listener(CLIENTS, "PLAINTEXT")
                .jars(Path.of(System.getProperty("plugin.jar")))
                .property("metric.reporters", "dev.clienttelemetry.reporter.ClientTelemetryReporter")
                .property("client.telemetry.exporters", "topic")
                .property("default.replication.factor", Integer.toString(Math.min(brokers, 2)))
                .property("telemetry.max.bytes", "8388608")
                .property("auto.create.topics.enable", "false")
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("allow.everyone.if.no.acl.found", "true")
                .property("log.retention.check.interval.ms", "5000")
                .property("share.coordinator.state.topic.num.partitions", "3")
                .property("controller.quorum.fetch.timeout.ms", "15000")
                .property("broker.session.timeout.ms", "30000")
                .build();
        if (brokers >= SLOW_BROKER) {
            KafkaNode slow = cluster.node(SLOW_BROKER);
            String address = slow.bootstrapServer(CLIENTS);
            DelayingRelay relay =
                    new DelayingRelay(Integer.parseInt(address.substring(address.indexOf(':') + 1)), DELAY);
            closeAtEnd(relay);
            slow.properties()
                    .compute("advertised.listeners", (key, all) -> all.replace(address, "localhost:" + relay.port()));
        }
    }

    /** Starts the cluster and applies the recommended subscriptions with the given push interval. */
    void start(Duration interval) throws Exception {
        pushInterval = interval;
        cluster.start();
        admin = Admin.create(Map.of("bootstrap.servers", operatorAddress(), "default.api.timeout.ms", 300_000));
        closeAtEnd(() -> admin.close(Duration.ZERO));
        if (cluster.brokers().size() > 1) {
            // The restart moves some coordinators. No coordinator is on the slow broker.
            Map<Integer, List<Integer>> replicas = Map.of(0, List.of(1, 2), 1, List.of(2, 1), 2, List.of(1, 2));
            admin.createTopics(List.of(
                            new NewTopic("__consumer_offsets", replicas),
                            new NewTopic("__transaction_state", replicas)))
                    .all()
                    .get();
        }
        String recommended = Files.readString(Path.of("../examples/client-metrics.yaml"));
        Path file = Files.writeString(
                cluster.directory().resolve("subscriptions.yaml"),
                recommended.replaceAll("interval: \\w+", "interval: " + interval.toSeconds() + "s"));
        JavaProcess apply = command("apply", file.toString());
        assertThat(apply.exitCode()).as(apply.err()).isZero();
        for (KafkaNode broker : cluster.brokers()) {
            await().atMost(Duration.ofMinutes(2)).until(() -> {
                try (RawClient client =
                        new RawClient(broker.bootstrapServer(INTERNAL), "probe", "apache-kafka-java", "4.4.0")) {
                    return client.subscribe().pushIntervalMs() == interval.toMillis();
                }
            });
        }
    }

    /** Starts all scenarios at once. */
    void play(List<Scenario> scenarios) {
        KafkaProducer<String, String> feeder = new KafkaProducer<>(
                Map.of("bootstrap.servers", clientAddress(), "client.id", "feeder", "linger.ms", 250),
                new StringSerializer(),
                new StringSerializer());
        closeAtEnd(() -> feeder.close(Duration.ZERO));
        for (Scenario scenario : scenarios) {
            fork(scenario.name(), () -> scenario.script().run(new Clients(this, scenario.name(), feeder)));
        }
    }

    /** Notes a committed offset that the doctor has sampled. Only the first partition of a scenario's topic counts. */
    void sampled(String group, TopicPartition partition, long offset) {
        if (partition.equals(new TopicPartition(group, 0))) {
            sampledCommits
                    .computeIfAbsent(group, id -> ConcurrentHashMap.newKeySet())
                    .add(offset);
        }
    }

    /** Returns whether the doctor has seen a group make progress as often as {@code Activity.isKnown} requires. */
    boolean isActivityKnown(String group) {
        return sampledCommits.getOrDefault(group, Set.of()).size() > Limits.MIN_ADVANCES;
    }

    /** Runs {@code client-metrics} on this cluster, and returns the process after it has exited. */
    JavaProcess command(String... arguments) throws IOException {
        JavaProcess process = startCommand(arguments);
        await().atMost(Duration.ofMinutes(5)).dontCatchUncaughtExceptions().until(() -> !process.isAlive());
        return process;
    }

    /** Starts {@code client-metrics} on this cluster. It runs at most until the drill ends. */
    JavaProcess startCommand(String... arguments) throws IOException {
        List<String> command =
                JavaProcess.shortLived("-cp", System.getProperty("java.class.path"), ClientMetrics.class.getName());
        command.addAll(List.of(arguments));
        command.addAll(List.of("--bootstrap-server", operatorAddress()));
        JavaProcess process = JavaProcess.start(cluster.directory(), arguments[0], command, Map.of());
        closeAtEnd(process::kill);
        return process;
    }

    void fork(String name, Task task) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (Exception e) {
                if (!hasEnded()) {
                    failures.add(new IllegalStateException("scenario " + name + " failed: " + e, e));
                    System.err.println("Scenario " + name + " failed: " + e);
                }
            }
        });
    }

    /** Blocks a thread that the drill does not own, at most until the drill ends. */
    void pause(long ms) {
        try {
            ended.await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    boolean hasEnded() {
        return ended.getCount() == 0;
    }

    void closeAtEnd(AutoCloseable resource) {
        resources.push(resource);
    }

    /** Returns the exceptions that no scenario expected. */
    List<Exception> failures() {
        return List.copyOf(failures);
    }

    KafkaCluster cluster() {
        return cluster;
    }

    Duration pushInterval() {
        return pushInterval;
    }

    Admin admin() {
        return admin;
    }

    String clientAddress() {
        return cluster.node(1).bootstrapServer(CLIENTS);
    }

    String operatorAddress() {
        return cluster.node(1).bootstrapServer(INTERNAL);
    }

    @Override
    public void close() {
        ended.countDown();
        threads.shutdownNow();
        try (cluster) {
            for (AutoCloseable resource : resources) {
                resource.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException("cannot stop the drill's clients", e);
        }
    }
}
