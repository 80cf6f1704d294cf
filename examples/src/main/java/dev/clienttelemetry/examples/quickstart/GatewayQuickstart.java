/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaVersion;
import dev.clienttelemetry.testing.proxy.KroxyliciousProxy;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code examples/gateway/run.sh}. */
@Command(
        name = "run.sh",
        sortOptions = false,
        usageHelpWidth = 100,
        description = {
            "Starts a Kafka broker without the plugin, a Kroxylicious proxy with the gateway, an OTLP receiver, and six"
                    + " applications that connect to the proxy. It uses free ports and removes its files. Without a"
                    + " terminal it stops when all clients have pushed.",
            ""
        },
        footer = {"", "Exit code: 0 on success, 1 with the reason on failure, 2 for an invalid option."})
public final class GatewayQuickstart implements Callable<Integer> {
    private final Screen screen = Screen.ofProcess();
    private final HttpClient http = HttpClient.newHttpClient();

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--kafka-version",
            paramLabel = "VERSION",
            description = "The broker's version. The default is ${DEFAULT-VALUE}, which predates client telemetry.")
    private String kafkaVersion = "3.6.2";

    @Mixin
    private RunOptions options = new RunOptions();

    GatewayQuickstart() {}

    /** Runs the command and exits with its exit code. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new GatewayQuickstart()).execute(arguments));
    }

    @Override
    public Integer call() {
        options.validate(spec.commandLine());
        KafkaVersion version = RunOptions.kafkaVersion(spec.commandLine(), kafkaVersion);
        return new Interruptible().run(() -> run(version));
    }

    private void run(KafkaVersion version)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        screen.say("Broker: starting Kafka " + version + " without a plugin; the first run downloads it");
        KafkaDistribution kafka = KafkaDistribution.of(version, new Downloads(screen));
        ReceivedPoints received = new ReceivedPoints();
        try (OtlpReceiver receiver = OtlpReceiver.builder()
                        .lenient()
                        .listener(request -> received.add(request.points()))
                        .start();
                KafkaCluster cluster = KafkaCluster.builder(kafka).start()) {
            URI otlp = options.endpointOr(receiver);
            int port = FreePorts.next();
            URI metrics = URI.create("http://127.0.0.1:" + FreePorts.next() + "/metrics");
            Path directory = Files.createDirectory(cluster.directory().resolve("proxy"));
            ShopRun.copySubscriptions(examples(), directory);
            screen.say("Proxy: starting Kroxylicious " + KroxyliciousProxy.VERSION + " with the gateway");
            try (KroxyliciousProxy proxy = KroxyliciousProxy.start(
                    directory,
                    configuration(cluster.bootstrapServers(), port, metrics.getPort(), otlp),
                    List.of(Path.of(System.getProperty("quickstart.gateway.jar"))),
                    List.of("-Xmx256m"),
                    new Downloads(screen))) {
                screen.say("  address: localhost:" + port);
                screen.say("  files:   " + directory);
                screen.say("  metrics: " + metrics);
                screen.say("  OTLP:    " + EndpointText.shown(otlp) + " (" + options.protocol + ")");
                new ShopRun(options, screen)
                        .run(
                                "localhost:" + port,
                                options.endpoint == null ? received : () -> sent(metrics),
                                () -> check(proxy),
                                proxy::log);
            }
        }
    }

    private static boolean check(KroxyliciousProxy proxy) throws IOException {
        if (!proxy.isAlive()) {
            throw new IOException("the proxy has exited:\n" + LogEnd.of(proxy.log(), ""));
        }
        return true;
    }

    /** Returns how much the gateway has sent to {@code --endpoint}, according to the proxy's metrics. */
    private Delivery sent(URI metrics) throws IOException, InterruptedException {
        String text = http.send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString())
                .body();
        return new Delivery(
                sum(text, "otel_sdk_exporter_metric_data_point_exported_total", "error_type=\"none\""),
                sum(text, "client_telemetry_new_instance_requests_total", ""));
    }

    private static long sum(String text, String metric, String label) {
        return Math.round(text.lines()
                .filter(line -> line.startsWith(metric + "{") && line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum());
    }

    /** Returns the example's configuration with the addresses of this run. */
    private String configuration(String upstream, int port, int managementPort, URI otlp) throws IOException {
        return Files.readString(examples().resolve("gateway/proxy.yaml"))
                .replace("port: 9190", "port: " + managementPort)
                .replace("bootstrapServers: localhost:9092", "bootstrapServers: " + upstream)
                .replace("bootstrapAddress: localhost:9192", "bootstrapAddress: localhost:" + port)
                .replace("nodeStartPort: 9193", "nodeStartPort: " + FreePorts.next())
                .replace(
                        "otel.exporter.otlp.endpoint: http://localhost:4317",
                        "otel.exporter.otlp.endpoint: " + otlp + "\n      otel.exporter.otlp.protocol: "
                                + options.protocol);
    }

    private static Path examples() {
        return Path.of(System.getProperty("quickstart.examples"));
    }
}
