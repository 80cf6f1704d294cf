/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** ZooKeeper, a controller and two brokers with the plugin, which a test takes through a migration to KRaft. */
final class MigratingCluster implements AutoCloseable {
    static final int CONTROLLER = 3;
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final int ZOOKEEPER = 0;
    private static final String PROTOCOLS = "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT";

    private final KafkaDistribution kafka;
    private final Path directory;
    private final String pluginSettings;
    private final int[] ports = {FreePorts.next(), FreePorts.next(), FreePorts.next(), FreePorts.next()};
    private final String zooKeeper = "zookeeper.connect=" + address(ZOOKEEPER);
    private final String migration = zooKeeper + "\nzookeeper.metadata.migration.enable=true";
    private final String quorum =
            "controller.listener.names=CONTROLLER\ncontroller.quorum.voters=" + CONTROLLER + "@" + address(CONTROLLER);
    private final Map<Integer, JavaProcess> processes = new HashMap<>();

    MigratingCluster(String version, Path directory, String... pluginSettings) throws IOException {
        this.kafka = KafkaDistribution.of(version);
        this.directory = directory;
        this.pluginSettings = String.join("\n", pluginSettings);
        try (InputStream in = KafkaNode.class.getResourceAsStream("log4j.properties")) {
            Files.copy(in, directory.resolve("log4j.properties"));
        }
    }

    /** Creates a cluster in ZooKeeper mode, and returns once a controller has taken over its metadata. */
    void beginMigration() throws Exception {
        configure(
                ZOOKEEPER,
                "dataDir=" + data(ZOOKEEPER),
                "clientPort=" + ports[ZOOKEEPER],
                "clientPortAddress=localhost",
                "admin.enableServer=false");
        restart(ZOOKEEPER, "org.apache.zookeeper.server.ZooKeeperServerMain", "binding to port");
        restartInZooKeeperMode(1, zooKeeper);
        restartInZooKeeperMode(2, zooKeeper);

        String clusterId =
                Files.readString(data(1).resolve("meta.properties")).replaceAll("(?s).*cluster.id=(\\S+).*", "$1");
        configureController(migration);
        KafkaDistribution.ToolRun format = kafka.run(
                "kafka.tools.StorageTool", "format", "--cluster-id=" + clusterId, "--config=" + settings(CONTROLLER));
        assertThat(format.exitCode()).as(format.output()).isZero();
        restartController();
        restartInZooKeeperMode(1, migration + "\n" + quorum);
        restartInZooKeeperMode(2, migration + "\n" + quorum);
        awaitLog(CONTROLLER, "to DUAL_WRITE");
    }

    void restartInKRaftMode(int broker) throws Exception {
        configureBroker(broker, "process.roles=broker\nnode.id=" + broker + "\n" + quorum);
        restart(broker, "kafka.Kafka", "Kafka Server started");
    }

    void restartController() throws Exception {
        restart(CONTROLLER, "kafka.Kafka", "Kafka Server started");
    }

    void finalizeMigration() throws Exception {
        configureController("");
        restartController();
    }

    void stop(int node) throws InterruptedException {
        if (processes.containsKey(node)) {
            assertThat(processes.get(node).stop(TIMEOUT))
                    .as("node %d stops", node)
                    .isTrue();
        }
    }

    String address(int node) {
        return "localhost:" + ports[node];
    }

    /** Returns what a node has logged since its last start. */
    String log(int node) {
        return processes.get(node).out();
    }

    void awaitLog(int node, String text) throws InterruptedException {
        JavaProcess process = processes.get(node);
        process.awaitOutput(text, TIMEOUT);
        assertThat(process.out()).as(process.err()).contains(text);
    }

    private void restartInZooKeeperMode(int broker, String mode) throws Exception {
        configureBroker(broker, "broker.id=" + broker + "\n" + mode);
        restart(broker, "kafka.Kafka", "[KafkaServer id=" + broker + "] started");
    }

    private void configureBroker(int broker, String mode) throws IOException {
        configure(
                broker,
                mode,
                PROTOCOLS,
                pluginSettings,
                "listeners=PLAINTEXT://" + address(broker),
                "log.dirs=" + data(broker),
                "log.cleaner.enable=false",
                "metadata.log.max.snapshot.interval.ms=10000");
    }

    private void configureController(String mode) throws IOException {
        configure(
                CONTROLLER,
                mode,
                PROTOCOLS,
                quorum,
                "process.roles=controller",
                "node.id=" + CONTROLLER,
                "listeners=CONTROLLER://" + address(CONTROLLER),
                "inter.broker.listener.name=PLAINTEXT",
                "log.dirs=" + data(CONTROLLER));
    }

    private void configure(int node, String... lines) throws IOException {
        Files.write(settings(node), List.of(lines));
    }

    private void restart(int node, String mainClass, String started) throws Exception {
        stop(node);
        String classPath = kafka.libs().resolve("*") + File.pathSeparator + BrokerWithPlugin.pluginJar();
        List<String> command = JavaProcess.shortLived(
                "-Xmx512m",
                "-Djava.io.tmpdir=" + directory,
                "-Dlog4j.configuration=file:log4j.properties",
                "-cp",
                classPath,
                mainClass,
                settings(node).toString());
        processes.put(node, JavaProcess.start(directory, "node-" + node, command, Map.of()));
        awaitLog(node, started);
    }

    private Path settings(int node) {
        return directory.resolve("node-" + node + ".properties");
    }

    private Path data(int node) {
        return directory.resolve("node-" + node);
    }

    @Override
    public void close() {
        processes.values().forEach(JavaProcess::kill);
    }
}
