/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.testing.broker.ClientMetricsSubscription;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.Answer;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;

/**
 * Runs two real brokers behind nginx, which balances their requests over three OTLP receivers, one of which never answers.
 * Broker 1 exports over HTTP and broker 2 over gRPC, and every push that a broker accepts must reach a working receiver.
 * The arguments are the nginx binary, the clients of each broker, and the duration in minutes. The system property
 * {@code plugin.jar} names the plugin.
 */
@SuppressWarnings("checkstyle:sleep") // Waits while the load runs.
public final class HungReplica {
    private static final List<String> PROTOCOLS = List.of("http/protobuf", "grpc");
    private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(2);
    private static final String NGINX_CONFIG = """
            daemon off;
            master_process off;
            pid nginx.pid;
            events {}
            http {
                access_log off;
                client_max_body_size 20m;
                client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
                upstream otlp-http { %s }
                upstream otlp-grpc { %s }
                server { listen 127.0.0.1:%d; location / { proxy_pass http://otlp-http; } }
                server { listen 127.0.0.1:%d http2; location / { grpc_pass grpc://otlp-grpc; } }
            }
            """;

    private record Push(String brokerId, String clientInstanceId, long timeUnixNano) {}

    private final Set<Push> arrived = ConcurrentHashMap.newKeySet();
    private final AtomicInteger hungRequests = new AtomicInteger();
    private final List<Integer> ports = List.of(FreePorts.next(), FreePorts.next());

    private HungReplica() throws IOException {}

    /** Prints a line each minute, and exits with 1 if a push was lost. */
    public static void main(String[] args) throws Exception {
        boolean passed = new HungReplica().run(args[0], Integer.parseInt(args[1]), Integer.parseInt(args[2]));
        System.out.println(passed ? "PASSED" : "FAILED");
        System.exit(passed ? 0 : 1);
    }

    private boolean run(String nginxBinary, int clients, int minutes) throws Exception {
        try (OtlpReceiver first = replica(this::count);
                OtlpReceiver second = replica(this::count);
                OtlpReceiver hung = replica(request -> {});
                KafkaCluster cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                        .combined(PROTOCOLS.size())
                        .jars(BrokerWithPlugin.pluginJar())
                        .property("metric.reporters", BrokerWithPlugin.REPORTER)
                        .build()) {
            hung.answerWith(request -> {
                hungRequests.incrementAndGet();
                return new Answer.Stall(false);
            });
            Process nginx = startNginx(nginxBinary, cluster.directory(), List.of(first, second, hung));
            try {
                start(cluster);
                return load(cluster, clients, minutes);
            } finally {
                nginx.destroy();
            }
        }
    }

    private static OtlpReceiver replica(Consumer<ReceivedRequest> listener) throws IOException {
        return OtlpReceiver.builder().lenient().listener(listener).start();
    }

    private void count(ReceivedRequest request) {
        for (ReceivedPoint point : request.points()) {
            Map<String, String> labels = point.resource();
            // A new counter also has a zero with an earlier time, so only the gauges identify a push.
            if (point.name().endsWith(".rate")
                    && labels.containsKey("client_instance_id")
                    && labels.get("client_id").startsWith("load-")) {
                arrived.add(new Push(labels.get("broker_id"), labels.get("client_instance_id"), point.timeUnixNano()));
            }
        }
    }

    private Process startNginx(String binary, Path directory, List<OtlpReceiver> replicas) throws IOException {
        StringBuilder http = new StringBuilder();
        StringBuilder grpc = new StringBuilder();
        for (OtlpReceiver replica : replicas) {
            http.append("server 127.0.0.1:").append(replica.httpPort()).append("; ");
            grpc.append("server 127.0.0.1:").append(replica.grpcPort()).append("; ");
        }
        Files.writeString(
                directory.resolve("nginx.conf"), NGINX_CONFIG.formatted(http, grpc, ports.get(0), ports.get(1)));
        return new ProcessBuilder(binary, "-p", directory.toString(), "-c", "nginx.conf", "-e", "stderr")
                .inheritIO()
                .start();
    }

    private void start(KafkaCluster cluster) throws Exception {
        for (int i = 0; i < PROTOCOLS.size(); i++) {
            Map<String, String> properties = cluster.node(i + 1).properties();
            properties.put("otel.exporter.otlp.protocol", PROTOCOLS.get(i));
            properties.put("otel.exporter.otlp.endpoint", "http://127.0.0.1:" + ports.get(i));
        }
        cluster.start();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            ClientMetricsSubscription.ofAllMetrics("all", Duration.ofMinutes(1)).apply(admin);
        }
        BrokerWithPlugin.awaitRequestedMetrics(cluster, KafkaCluster.DEFAULT_LISTENER, List.of("*"));
    }

    private boolean load(KafkaCluster cluster, int clients, int minutes) throws Exception {
        List<SimulatedClients> fleets;
        try (var first = SimulatedClients.connect(
                        cluster.node(1).bootstrapServer(KafkaCluster.DEFAULT_LISTENER), clients);
                var second = SimulatedClients.connect(
                        cluster.node(2).bootstrapServer(KafkaCluster.DEFAULT_LISTENER), clients)) {
            fleets = List.of(first, second);
            fleets.forEach(SimulatedClients::start);
            for (int minute = 1; minute <= minutes; minute++) {
                TimeUnit.MINUTES.sleep(1);
                report("minute " + minute, fleets);
            }
        }
        Instant deadline = Instant.now().plus(DRAIN_TIMEOUT);
        boolean complete = false;
        while (!complete && Instant.now().isBefore(deadline)) {
            TimeUnit.SECONDS.sleep(15);
            complete = report("afterwards", fleets);
        }
        return complete && hungRequests.get() > 0;
    }

    /** Prints the counts, and returns whether every push has arrived. */
    private boolean report(String when, List<SimulatedClients> fleets) {
        boolean complete = true;
        System.out.printf("%s: %d requests hung", when, hungRequests.get());
        for (int i = 0; i < fleets.size(); i++) {
            String brokerId = String.valueOf(i + 1);
            long received = arrived.stream()
                    .filter(push -> push.brokerId().equals(brokerId))
                    .count();
            long pushed = fleets.get(i).accepted();
            System.out.printf(", %s delivered %d of %d pushes", PROTOCOLS.get(i), received, pushed);
            complete &= pushed > 0 && received == pushed;
        }
        System.out.println();
        return complete;
    }
}
