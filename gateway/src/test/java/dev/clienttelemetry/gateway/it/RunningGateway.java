/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.it;

import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.proxy.KroxyliciousProxy;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An upstream broker, a proxy with the packaged filter or without it, and an OTLP receiver. */
final class RunningGateway implements AutoCloseable {
    private static final Path JAR = Path.of(System.getProperty("gateway.jar"));

    final Path directory;
    final Path subscriptions;
    final KafkaCluster upstream;
    final OtlpReceiver receiver;
    final KroxyliciousProxy proxy;
    final int port;
    final int managementPort;
    Path clientsTemporaryDirectory;
    volatile String lastToken;
    private final ConcurrentLinkedQueue<ReceivedPoint> points = new ConcurrentLinkedQueue<>();

    private RunningGateway(
            Path directory,
            KafkaCluster upstream,
            String target,
            String exporterConfig,
            String settings,
            List<String> jvm)
            throws IOException {
        this.directory = directory;
        this.clientsTemporaryDirectory = directory;
        this.upstream = upstream;
        this.subscriptions = directory.resolve("subscriptions.yaml");
        subscribe("all", "'*'", 500);
        setToken("first");
        this.receiver = OtlpReceiver.start(request -> {
            points.addAll(request.points());
            lastToken = request.headers().get("authorization");
        });
        this.port = FreePorts.next();
        this.managementPort = FreePorts.next();
        int nodePort = FreePorts.next();
        String configuration = """
                management:
                  bindAddress: 127.0.0.1
                  port: %d
                  endpoints:
                    prometheus: {}
                virtualClusters:
                - name: cluster
                  targetCluster:
                %s
                  gateways:
                  - name: clients
                    portIdentifiesNode:
                      bootstrapAddress: localhost:%d
                      nodeStartPort: %d
                      nodeIdRanges:
                      - name: brokers
                        start: 1
                        end: 1
                """.formatted(managementPort, target.indent(4).stripTrailing(), port, nodePort);
        configuration +=
                """
                    filterDefinitions:
                    - name: telemetry
                      type: ClientTelemetryGateway
                      config:
                        exporterConfig:
                          otel.exporter.otlp.endpoint: %s
                          otel.metric.export.interval: 1000
                          client.telemetry.batch.linger.ms: 50
                          client.telemetry.otlp.headers.path: headers
                    %s
                        subscriptions:
                          path: %s
                          refreshMs: 500
                          parameters:
                            poll.ms: 200
                        clusterId: upstream-1
                    %s
                    defaultFilters:
                    - telemetry
                    """.formatted(receiver.grpcEndpoint(), exporterConfig.indent(6), subscriptions, settings.indent(4));
        boolean started = false;
        try {
            this.proxy = KroxyliciousProxy.start(directory, configuration, List.of(JAR), jvm, artifact -> {});
            started = true;
        } finally {
            if (!started) {
                receiver.close();
            }
        }
    }

    static RunningGateway start(Path directory, KafkaCluster upstream, String settings, String... jvm)
            throws IOException {
        return new RunningGateway(directory, upstream, target(upstream), "", settings, List.of(jvm));
    }

    /** Changes the token that the gateway sends to the receiver. */
    void setToken(String token) throws IOException {
        Path next = Files.writeString(directory.resolve("headers.new"), "authorization=" + token);
        Files.move(next, directory.resolve("headers"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Starts a gateway that also writes to the topic of the upstream. */
    static RunningGateway startWithTopic(Path directory, KafkaCluster upstream, String settings, String... jvm)
            throws IOException {
        String exporterConfig = """
                client.telemetry.exporters: otlp,topic
                client.telemetry.static.labels: env=prod
                client.telemetry.applications.interval.ms: 1000
                client.telemetry.producer.bootstrap.servers: %s
                client.telemetry.producer.security.protocol: PLAINTEXT
                """.formatted(upstream.bootstrapServers());
        return new RunningGateway(directory, upstream, target(upstream), exporterConfig, settings, List.of(jvm));
    }

    /** Starts a gateway in front of a listener of the upstream. {@code target} is the proxy's {@code targetCluster}. */
    static RunningGateway before(Path directory, KafkaCluster upstream, String target, String settings)
            throws IOException {
        return new RunningGateway(directory, upstream, target, "", settings, List.of());
    }

    /** Starts a gateway with a larger buffer than its heap would give it. */
    static RunningGateway startWithBuffer(
            Path directory, KafkaCluster upstream, int bufferBytes, String settings, String... jvm) throws IOException {
        String exporterConfig = "client.telemetry.buffer.max.bytes: " + bufferBytes;
        return new RunningGateway(directory, upstream, target(upstream), exporterConfig, settings, List.of(jvm));
    }

    private static String target(KafkaCluster upstream) {
        return "bootstrapServers: " + upstream.bootstrapServers();
    }

    /** Replaces all subscriptions with a single one. */
    void subscribe(String name, String metrics, int intervalMs) throws IOException {
        Path next = directory.resolve("next.yaml");
        Files.writeString(next, """
                subscriptions:
                - name: %s
                  metrics: [%s]
                  interval: %dms
                """.formatted(name, metrics, intervalMs));
        Files.move(next, subscriptions, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    String bootstrap() {
        return "localhost:" + port;
    }

    List<ReceivedPoint> points() {
        return new ArrayList<>(points);
    }

    /** Returns a scrape of Kroxylicious' Prometheus endpoint. */
    String prometheus() throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + managementPort + "/metrics"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** Returns the value of a series on Kroxylicious' Prometheus endpoint, or NaN if the series is absent. */
    double prometheus(String name) throws IOException, InterruptedException {
        Matcher matcher = Pattern.compile("(?m)^" + Pattern.quote(name) + "(\\{[^}]*})? (\\S+)$")
                .matcher(prometheus());
        double sum = Double.NaN;
        while (matcher.find()) {
            sum = (Double.isNaN(sum) ? 0 : sum) + Double.parseDouble(matcher.group(2));
        }
        return sum;
    }

    /** The result of running {@link Traffic}. */
    record TrafficResult(long produced, long produceErrors, long consumed, long consumeErrors, String output) {}

    /** Runs {@link Traffic} with the clients of a released Kafka, until {@code meanwhile} has returned. */
    TrafficResult traffic(String kafkaVersion, String topic, String prefix, long pauseMicros, Runnable meanwhile)
            throws IOException, InterruptedException {
        Path hold = Files.createTempFile(directory, prefix, ".hold").toAbsolutePath();
        String classPath = KafkaDistribution.of(kafkaVersion).libs().resolve("*") + File.pathSeparator + testClasses();
        JavaProcess process = JavaProcess.start(
                directory,
                prefix,
                JavaProcess.shortLived(
                        "-Xmx256m",
                        "-Djava.io.tmpdir=" + clientsTemporaryDirectory,
                        "-cp",
                        classPath,
                        Traffic.class.getName(),
                        bootstrap(),
                        topic,
                        prefix,
                        Long.toString(pauseMicros),
                        hold.toString()),
                Map.of());
        try {
            meanwhile.run();
            Files.delete(hold);
            Pattern line = Pattern.compile(
                    "traffic produced=(\\d+) produceErrors=(\\d+) consumed=(\\d+)" + " consumeErrors=(\\d+)");
            process.awaitOutput("consumeErrors=", Duration.ofMinutes(4));
            Matcher matcher = line.matcher(process.out());
            if (!matcher.find()) {
                throw new IOException("no result:\n" + process.out() + process.err());
            }
            return new TrafficResult(
                    Long.parseLong(matcher.group(1)),
                    Long.parseLong(matcher.group(2)),
                    Long.parseLong(matcher.group(3)),
                    Long.parseLong(matcher.group(4)),
                    process.out() + process.err());
        } finally {
            process.kill();
        }
    }

    private static Path testClasses() {
        try {
            return Path.of(Traffic.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        proxy.close();
        receiver.close();
    }
}
