/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.broker.KafkaVersion;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Implements {@code examples/quickstart.sh}. */
@Command(
        name = "quickstart.sh",
        sortOptions = false,
        usageHelpWidth = 100,
        description = {
            "Starts two Kafka brokers with the plugin, an OTLP receiver, the console, and six applications with a"
                    + " poison pill, a hot partition and cross-zone traffic to find. It uses free ports and removes its"
                    + " files. Without a terminal it stops when all clients have pushed and the console has found all"
                    + " three.",
            ""
        },
        footer = {
            "",
            "Exit code: 0 on success, 1 with the reason on failure, 2 for an invalid option.",
            "Environment: with --endpoint, variables that begin with OTEL_EXPORTER_OTLP_ reach the brokers."
        })
public final class Quickstart implements Callable<Integer> {
    private static final String PLUGIN_LOG = "(dev.clienttelemetry.";
    /** The fewest zones between which traffic can flow. Each has one broker. */
    private static final List<String> ZONES = List.of(Shop.ZONE, "use1-az2");

    private static final Duration SUBSCRIPTION_TIMEOUT = Duration.ofMinutes(2);

    private final Screen screen = Screen.ofProcess();

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--kafka-version",
            paramLabel = "VERSION",
            description = "The brokers' version, 3.7.0 or later; by default the newest tested one.")
    private String kafkaVersion = KafkaDistribution.DEFAULT_VERSION;

    @Mixin
    private RunOptions options = new RunOptions();

    Quickstart() {}

    /** Runs the command and exits with its exit code. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Quickstart()).execute(arguments));
    }

    @Override
    public Integer call() {
        options.validate(spec.commandLine());
        KafkaVersion version = RunOptions.kafkaVersion(spec.commandLine(), kafkaVersion);
        if (!version.isAtLeast(3, 7)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--kafka-version: Kafka " + version
                            + " has no client telemetry; 3.7.0 is the first version with it");
        }
        return new Interruptible().run(() -> run(version));
    }

    private void run(KafkaVersion version)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        screen.say("Brokers: starting Kafka " + version + " with the plugin in two zones; the first run downloads it");
        ReceivedPoints received = new ReceivedPoints();
        try (OtlpReceiver receiver = OtlpReceiver.builder()
                        .lenient()
                        .listener(request -> received.add(request.points()))
                        .start();
                KafkaCluster cluster = cluster(version, options.endpointOr(receiver))) {
            for (KafkaNode broker : cluster.brokers()) {
                ShopRun.copySubscriptions(path("examples"), broker.directory());
                broker.properties().put("broker.rack", ZONES.get(broker.id() - 1));
            }
            cluster.start();
            screen.say("  files: " + cluster.directory());
            screen.say("  OTLP:  " + EndpointText.shown(options.endpointOr(receiver)) + " (" + options.protocol + ")");
            try (ConsoleProcess console = ConsoleProcess.start(path("cli"), cluster)) {
                awaitSubscriptions(cluster);
                screen.say("\nConsole: " + console.address());
                screen.say("  It will find a poison pill and a hot partition within about three minutes.");
                screen.say("  Cross-zone traffic: " + console.address().resolve("traffic") + "\n");
                screen.say("In another terminal, try top, topics, traffic or doctor:");
                screen.say("  java -jar " + Path.of("").toAbsolutePath().relativize(path("cli"))
                        + " top --bootstrap-server " + cluster.bootstrapServers());
                new ShopRun(options, screen)
                        .run(
                                cluster.bootstrapServers(),
                                options.endpoint == null ? received : () -> sent(cluster, console),
                                () -> check(cluster, console),
                                () -> pluginLog(cluster));
            }
        }
    }

    /** Takes the instances from the console, because both brokers count a client that has pushed to both. */
    private static Delivery sent(KafkaCluster cluster, ConsoleProcess console)
            throws IOException, InterruptedException {
        return new Delivery(new PluginMetrics(cluster.brokers()).pointsSent(), console.pushingInstances());
    }

    /** Returns the plugin's lines of all brokers' logs, in the order of their timestamps. */
    private static String pluginLog(KafkaCluster cluster) {
        return cluster.brokers().stream()
                .flatMap(broker -> broker.log().lines())
                .filter(line -> line.contains(PLUGIN_LOG))
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private boolean check(KafkaCluster cluster, ConsoleProcess console) throws IOException, InterruptedException {
        for (KafkaNode broker : cluster.brokers()) {
            if (!broker.isAlive()) {
                throw new IOException("broker " + broker.id() + " has exited:\n" + LogEnd.of(broker.log(), ""));
            }
        }
        console.printNewFindings(screen);
        return console.hasFoundBothFaults() && console.showsCrossZoneTraffic();
    }

    private KafkaCluster cluster(KafkaVersion version, URI endpoint) throws IOException {
        KafkaCluster.Builder cluster = KafkaCluster.builder(KafkaDistribution.of(version, new Downloads(screen)))
                .combined(ZONES.size())
                .jars(path("plugin"))
                .jmx()
                .defaults(serverProperties(version))
                .property("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector")
                .property("otel.exporter.otlp.endpoint", endpoint.toString())
                .property("otel.exporter.otlp.protocol", options.protocol)
                .property("otel.metric.export.interval", "10000");
        if (options.endpoint != null) {
            System.getenv().forEach((name, value) -> {
                if (name.startsWith("OTEL_EXPORTER_OTLP_")) {
                    cluster.environment(name, value);
                }
            });
        }
        return cluster.build();
    }

    /** Returns the example's configuration with the reporter class for this version of Kafka. */
    private static Map<String, String> serverProperties(KafkaVersion version) throws IOException {
        String text = Files.readString(path("examples").resolve("server.properties"));
        Properties file = new Properties();
        file.load(new StringReader(
                version.isAtLeast(4, 2)
                        ? text
                        : text.replace("ClientTelemetryReporter", "ClientTelemetryReceiverReporter")));
        return file.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, file::getProperty));
    }

    private static void awaitSubscriptions(KafkaCluster cluster)
            throws IOException, InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + SUBSCRIPTION_TIMEOUT.toNanos();
        for (KafkaNode broker : cluster.brokers()) {
            while (!Shop.hasSubscription(broker.bootstrapServer(KafkaCluster.DEFAULT_LISTENER))) {
                if (System.nanoTime() - deadline > 0) {
                    throw new TimeoutException("the plugin did not apply client-metrics.yaml. From the log:\n"
                            + LogEnd.of(cluster.node(1).log(), PLUGIN_LOG));
                }
                Interruptible.pause(Duration.ofMillis(200));
            }
        }
    }

    /** Returns a path that the script has set. */
    private static Path path(String name) {
        return Path.of(System.getProperty("quickstart." + name)).toAbsolutePath();
    }
}
