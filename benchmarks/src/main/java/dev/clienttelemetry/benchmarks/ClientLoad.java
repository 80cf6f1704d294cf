/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.testing.broker.ClientMetricsSubscription;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulates many clients that push to a real broker, and prints what they cost it. */
@Command(
        name = "ClientLoad",
        sortOptions = false,
        usageHelpWidth = 100,
        description = {
            "Simulates clients that push what Kafka 4.4 clients push (two consumers for each producer), and prints"
                    + " what that costs the broker: bytes to the backend, series, heap and CPU.",
            ""
        })
public final class ClientLoad implements Callable<Integer> {
    /** Work that follows the broker's start would count as idle CPU time, and be subtracted from the result. */
    private static final Duration STARTING = Duration.ofSeconds(20);

    private static final Duration IDLE = Duration.ofSeconds(10);
    /** The time to wait for the last clients' first pushes, and for batches that are still lingering. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    @ArgGroup(multiplicity = "1")
    private Target target;

    @Option(
            names = "--clients",
            paramLabel = "NUMBER",
            defaultValue = "1000",
            description = "The number of clients; ${DEFAULT-VALUE} by default.")
    private int clients;

    @Option(
            names = "--interval",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description =
                    "The push interval with --plugin; ${DEFAULT-VALUE} by default. With --bootstrap-server it is that"
                            + " of the cluster's subscription.")
    private int intervalSeconds;

    @Option(names = "--help", usageHelp = true, description = "Show this text.")
    private boolean help;

    /** The broker to measure, which is either started by the benchmark or provided by the user. */
    private static final class Target {
        @Option(
                names = "--plugin",
                paramLabel = "JAR",
                description = "The plugin's jar: starts a broker with it and an OTLP receiver on this machine.")
        private Path plugin;

        @ArgGroup(exclusive = false)
        private Cluster cluster;
    }

    private static final class Cluster {
        @Option(
                names = "--bootstrap-server",
                required = true,
                paramLabel = "HOST:PORT",
                description = "A PLAINTEXT listener of one broker, which has the plugin. All clients push to it.")
        private String bootstrapServer;

        @Option(
                names = "--jmx",
                required = true,
                paramLabel = "HOST:PORT",
                description = "The JMX port of that broker.")
        private String jmx;
    }

    ClientLoad() {}

    /** Runs the command and exits with its exit code. */
    public static void main(String[] arguments) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        System.exit(new CommandLine(new ClientLoad()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (target.cluster != null) {
            return measure(
                    target.cluster.bootstrapServer, "service:jmx:rmi:///jndi/rmi://" + target.cluster.jmx + "/jmxrmi");
        }
        try (OtlpReceiver receiver = OtlpReceiver.builder().lenient().start();
                KafkaCluster broker = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                        .jars(target.plugin.toAbsolutePath())
                        .jmx()
                        .fullSize()
                        .property(
                                "metric.reporters",
                                "org.apache.kafka.common.metrics.JmxReporter,"
                                        + "dev.clienttelemetry.reporter.ClientTelemetryReporter")
                        .property(
                                "otel.exporter.otlp.endpoint",
                                receiver.grpcEndpoint().toString())
                        .start()) {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
                ClientMetricsSubscription.ofAllMetrics("all", Duration.ofSeconds(intervalSeconds))
                        .apply(admin);
            }
            return measure(broker.bootstrapServers(), broker.node(1).jmxUrl());
        }
    }

    /** Measures the broker while it is idle, and then for one push interval after each client has pushed once. */
    private int measure(String bootstrapServer, String jmxUrl) throws IOException {
        try (BrokerCost broker = new BrokerCost(jmxUrl)) {
            pause(STARTING);
            long idleHeap = broker.heapAfterCollection();
            BrokerCost.Reading idleStart = broker.read();
            pause(IDLE);
            BrokerCost.Reading idle = broker.read().since(idleStart);
            try (SimulatedClients load = SimulatedClients.connect(bootstrapServer, clients)) {
                System.out.printf("%,d clients are connected; push interval %s%n", clients, load.pushInterval());
                load.start();
                pause(load.pushInterval().plus(SETTLING));
                BrokerCost.Reading start = broker.read();
                pause(load.pushInterval());
                BrokerCost.Reading loaded = broker.read().since(start);
                long dropped = broker.read().since(idleStart).dropped();
                print(loaded, loaded.cpuShare() - idle.cpuShare(), broker.heapAfterCollection() - idleHeap);
                System.out.printf(
                        "in all    %,d pushes accepted, %,d rejected or not answered, %,d dropped by the plugin%n",
                        load.accepted(), load.refused(), dropped);
                return load.refused() + dropped == 0 ? 0 : 1;
            }
        }
    }

    private static void print(BrokerCost.Reading loaded, double cpuShare, long heap) {
        System.out.printf("pushes    %,.1f a second%n", loaded.aSecond(loaded.pushes()));
        System.out.printf(
                "backend   %,.0f points and %,.0f KB a second before compression; %,d series for each client%n",
                loaded.aSecond(loaded.points()),
                loaded.aSecond(loaded.bytes()) / 1e3,
                loaded.points() / Math.max(1, loaded.pushes()));
        System.out.printf("CPU       %.1f %% of a core more than without clients%n", cpuShare * 100);
        System.out.printf("heap      %,.1f MB more than without clients, after a collection%n", heap / 1e6);
    }

    private static void pause(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long now = System.nanoTime(); now < end; now = System.nanoTime()) {
            LockSupport.parkNanos(end - now);
        }
    }
}
