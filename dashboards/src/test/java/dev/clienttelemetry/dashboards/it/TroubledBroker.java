/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards.it;

import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.client.SimulatedClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * A broker that is healthy at first. Later its plugin gets into all the trouble that the alerts of the examples are for: at
 * once, as far as one does not hide the other.
 */
final class TroubledBroker implements AutoCloseable {
    private static final int MAX_INSTANCES = 100;
    private static final int MAX_SERIES = 4_000;
    private static final int STEADY_CLIENTS = 15;
    /** The broker refuses a push that comes too early. */
    private static final int LATE_MILLIS = 100;

    private static final String SUBSCRIPTION = "subscriptions: [{name: all, metrics: ['*'], interval: %s}]%n";

    private final int intervalMillis;
    private final Path subscriptions;
    private final BrokerWithPlugin broker;
    private final Threads steadyThreads = new Threads();
    private final Threads threads = new Threads();
    private final List<SimulatedClient> steady = new ArrayList<>();
    private final List<RawClient> connections = new ArrayList<>();
    private volatile boolean outage;

    private TroubledBroker(int intervalMillis, Path subscriptions, BrokerWithPlugin broker) {
        this.intervalMillis = intervalMillis;
        this.subscriptions = subscriptions;
        this.broker = broker;
    }

    /** Starts the broker. */
    static TroubledBroker start(Path directory, int intervalMillis) throws Exception {
        Path subscriptions = Files.writeString(
                directory.resolve("client-metrics.yaml"), SUBSCRIPTION.formatted(intervalMillis + "ms"));
        BrokerWithPlugin broker = BrokerWithPlugin.builder()
                .interval(null)
                .protocol("http/protobuf")
                .property("otel.metric.export.interval", Integer.toString(intervalMillis))
                .property("client.telemetry.applications.interval.ms", Integer.toString(2 * intervalMillis))
                .property("client.telemetry.buffer.max.bytes", "1048576")
                .property("client.telemetry.instances.max", Integer.toString(MAX_INSTANCES))
                .property("client.telemetry.series.max", Integer.toString(MAX_SERIES))
                .property("client.telemetry.series.max.per.instance", Integer.toString(MAX_SERIES))
                .property("config.providers", "telemetry")
                .property(
                        "config.providers.telemetry.class",
                        "dev.clienttelemetry.subscription.ClientMetricsConfigProvider")
                .property("config.providers.telemetry.param.poll.ms", "200")
                .property("client.telemetry.subscriptions.provider", "telemetry")
                .property("client.telemetry.subscriptions.path", subscriptions.toString())
                .property("client.telemetry.subscriptions.refresh.ms", "500")
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("allow.everyone.if.no.acl.found", "true")
                .start();
        broker.awaitRequestedMetrics(KafkaCluster.DEFAULT_LISTENER, List.of("*"));
        return new TroubledBroker(intervalMillis, subscriptions, broker);
    }

    BrokerWithPlugin broker() {
        return broker;
    }

    /** Returns whether the backend accepts a request: during the outage only those about the plugin. */
    boolean accepts(ReceivedRequest request) {
        return !outage
                || request.message().getResourceMetrics(0).getResource().getAttributesList().stream()
                        .noneMatch(attribute -> attribute.getKey().equals("client_id"));
    }

    /** Starts clients that push until the trouble begins. */
    void startSteadyClients() throws IOException {
        for (int i = 0; i < STEADY_CLIENTS; i++) {
            SimulatedClient client =
                    new SimulatedClient(connect("steady-" + i), new RecordedPush("librdkafka-2.15-producer-1"));
            steady.add(client);
            steadyThreads.repeat(client.pushIntervalMillis() + LATE_MILLIS, client::push);
        }
    }

    /**
     * Begins the trouble: the steady clients fall silent and stay connected, a client pushes what is no OTLP, another one more
     * series than the plugin may keep, the backend accepts no metrics of clients, and the cluster refuses a changed
     * subscription.
     */
    void beginTrouble() throws Exception {
        steadyThreads.close();
        for (SimulatedClient client : steady) {
            client.fallSilent();
        }
        connectAndSubscribe("malformed").push("no OTLP".getBytes(StandardCharsets.UTF_8));
        RawClient manySeries = connectAndSubscribe("many-series");
        threads.repeat(intervalMillis + LATE_MILLIS, () -> manySeries.push(series(MAX_SERIES)));
        outage = true;
        try (Admin admin = broker.admin()) {
            admin.createAcls(List.of(
                            acl(AclOperation.ALL, AclPermissionType.ALLOW),
                            acl(AclOperation.ALTER_CONFIGS, AclPermissionType.DENY)))
                    .all()
                    .get();
        }
        Path next = Files.writeString(subscriptions.resolveSibling("next"), SUBSCRIPTION.formatted("1m"));
        Files.move(next, subscriptions, StandardCopyOption.ATOMIC_MOVE);
    }

    void endOutage() {
        outage = false;
    }

    /** Lets more clients push at once than the plugin may remember. */
    void overcrowd() throws IOException {
        List<RawClient> crowd = new ArrayList<>();
        for (int i = 0; i < MAX_INSTANCES; i++) {
            crowd.add(connectAndSubscribe("passer-by"));
        }
        byte[] push = series(1);
        for (RawClient client : crowd) {
            client.push(push);
        }
    }

    void kill() {
        threads.close();
        broker.node().kill();
    }

    private static AclBinding acl(AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                new AccessControlEntry("User:*", "*", operation, permission));
    }

    private RawClient connectAndSubscribe(String clientId) throws IOException {
        RawClient client = connect(clientId);
        client.subscribe();
        return client;
    }

    private RawClient connect(String clientId) throws IOException {
        RawClient client = new RawClient(broker.cluster().bootstrapServers(), clientId);
        connections.add(client);
        return client;
    }

    /** Returns a push of one counter with so many topics. */
    private static byte[] series(int topics) {
        long now = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        Sum.Builder sum = Sum.newBuilder()
                .setIsMonotonic(true)
                .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA);
        for (int i = 0; i < topics; i++) {
            sum.addDataPoints(NumberDataPoint.newBuilder()
                    .setStartTimeUnixNano(now - 1)
                    .setTimeUnixNano(now)
                    .setAsDouble(1)
                    .addAttributes(KeyValue.newBuilder()
                            .setKey("topic")
                            .setValue(AnyValue.newBuilder().setStringValue("topic-" + i))));
        }
        return pushOf(Metric.newBuilder()
                .setName("org.apache.kafka.producer.topic.record.send.total")
                .setSum(sum)
                .build());
    }

    /** Returns a push of one metric. */
    static byte[] pushOf(Metric metric) {
        return MetricsData.newBuilder()
                .addResourceMetrics(ResourceMetrics.newBuilder()
                        .addScopeMetrics(ScopeMetrics.newBuilder().addMetrics(metric)))
                .build()
                .toByteArray();
    }

    @Override
    public void close() throws IOException {
        try {
            steadyThreads.close();
            threads.close();
            for (RawClient connection : connections) {
                connection.close();
            }
        } finally {
            broker.close();
        }
    }
}
