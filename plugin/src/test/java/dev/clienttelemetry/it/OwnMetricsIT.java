/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.metrics.MetricsDocs;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.Answer;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the plugin's own metrics in JMX and at the OTLP receiver under known traffic. The tests share one broker,
 * and are ordered because the later ones disturb it.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OwnMetricsIT {
    private static final Path PAYLOADS = Path.of("../testing/src/main/resources/payloads");
    /** An OTLP MetricsData that ends within its first message. */
    private static final byte[] TRUNCATED = {0x0a, 0x05, 0x01};

    private static final Map<String, String> COMPONENT = Map.of(
            "client_telemetry.exporter", "otlp",
            "otel.component.type", "dev.clienttelemetry.export.Exporter",
            "otel.component.name", "dev.clienttelemetry.export.Exporter/0",
            "server.address", "127.0.0.1");

    private static BrokerWithPlugin broker;
    private static BrokerJmx jmx;
    private static byte[] payload;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path subscriptions = Files.writeString(
                directory.resolve(
                        "subscriptions.properties"), // The interval is long enough that a second push is throttled even
                // if it is delayed.
                "names=all\nall.metrics=*\nall.interval.ms=20000\n");
        payload = Files.readAllBytes(PAYLOADS.resolve("java-4.4.0-consumer-1.otlp"));
        broker = BrokerWithPlugin.builder()
                .property("otel.metric.export.interval", "500")
                .property("otel.resource.attributes", "deployment.environment.name=test%20bed")
                .property("otel.exporter.otlp.timeout", "2000")
                .property("client.telemetry.buffer.max.bytes", "1048576")
                .property("client.telemetry.batch.max.bytes", "262144")
                .interval(null)
                .property("config.providers", "subscriptions")
                .property("config.providers.subscriptions.class", FileConfigProvider.class.getName())
                .property("client.telemetry.subscriptions.provider", "subscriptions")
                .property("client.telemetry.subscriptions.path", subscriptions.toString())
                // Settings that are meant for an OpenTelemetry agent in the broker's process must not affect the
                // plugin.
                .cluster(cluster -> cluster.jmx()
                        .environment("OTEL_SDK_DISABLED", "true")
                        .environment("OTEL_METRICS_EXPORTER", "none")
                        .environment("OTEL_CONFIG_FILE", "no-such-file.yaml")
                        .environment("OTEL_SERVICE_NAME", "the-agents"))
                .start();
        jmx = BrokerJmx.of(broker.node());
        broker.awaitRequestedMetrics(KafkaCluster.DEFAULT_LISTENER, List.of("*"));
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            if (jmx != null) {
                jmx.close();
            }
        } finally {
            if (broker != null) {
                broker.close();
            }
        }
    }

    @Test
    @Order(1)
    void everyPushIsCounted() throws Exception {
        int pushes = 20;
        Map<String, Double> before = ours(
                "ClientMetricsPushCount",
                "ClientMetricsPushBytes",
                "ClientMetricsPluginExportCount",
                "ClientMetricsPluginExportTimeMs",
                "ClientMetricsPluginExportTimeMsBucket,le=inf",
                "ClientMetricsPluginErrorCount",
                "ClientMetricsPushDroppedCount");

        for (int i = 0; i < pushes; i++) {
            assertThat(pushOnce(payload)).isEqualTo(Errors.NONE);
        }

        assertThat(since(before, "ClientMetricsPushCount")).isEqualTo(pushes);
        assertThat(since(before, "ClientMetricsPushBytes")).isEqualTo(pushes * (double) payload.length);
        assertThat(since(before, "ClientMetricsPluginExportCount")).isEqualTo(pushes);
        assertThat(since(before, "ClientMetricsPluginExportTimeMsBucket,le=inf"))
                .isEqualTo(pushes);
        assertThat(since(before, "ClientMetricsPluginExportTimeMs")).isPositive();
        assertThat(since(before, "ClientMetricsPluginErrorCount")).isZero();
        assertThat(since(before, "ClientMetricsPushDroppedCount")).isZero();
        assertThat(jmx.ours("ClientMetricsActiveInstanceCount")).isGreaterThanOrEqualTo(pushes);
        awaitAtReceiver("client_telemetry.push.received", Map.of(), jmx.ours("ClientMetricsPushCount"));
        awaitAtReceiver("client_telemetry.push.size", Map.of(), jmx.ours("ClientMetricsPushBytes"));
        awaitAtReceiver("client_telemetry.plugin.exports", Map.of(), jmx.ours("ClientMetricsPluginExportCount"));
        awaitJmx("ClientMetricsBackendReachable", 1);
        awaitJmx("ClientMetricsPushPendingCount", 0);
        assertThat(jmx.ours("ClientMetricsPointSentCount")).isEqualTo(pointsOfClients());
        awaitAtReceiver(
                "otel.sdk.exporter.metric_data_point.exported", COMPONENT, jmx.ours("ClientMetricsPointSentCount"));
        assertThat(jmx.ours("ClientMetricsDeliveryTimeMsBucket,le=inf")).isPositive();
        assertThat(jmx.ours("ClientMetricsDeliveryTimeMs")).isPositive();
    }

    @Test
    @Order(2)
    void aMalformedPushIsOneErrorWithItsReason() throws Exception {
        Map<String, Double> before = ours(
                "ClientMetricsPluginErrorCount",
                "ClientMetricsPluginErrorCount,reason=truncated",
                "ClientMetricsPluginExportCount",
                "ClientMetricsPushCount");

        assertThat(pushOnce(TRUNCATED)).isEqualTo(Errors.INVALID_RECORD);

        assertThat(since(before, "ClientMetricsPluginErrorCount")).isEqualTo(1);
        assertThat(since(before, "ClientMetricsPluginErrorCount,reason=truncated"))
                .isEqualTo(1);
        assertThat(since(before, "ClientMetricsPluginExportCount")).isEqualTo(1);
        assertThat(since(before, "ClientMetricsPushCount")).isZero();
        awaitAtReceiver(
                "client_telemetry.plugin.errors",
                Map.of("error.type", "truncated"),
                jmx.ours("ClientMetricsPluginErrorCount,reason=truncated"));
    }

    @Test
    @Order(3)
    void aThrottledClientStaysCountedAfterItDisconnects() throws Exception {
        double before = jmx.ours("ClientMetricsThrottleCount");
        String brokersOwn;
        try (RawClient client = new RawClient(broker.cluster().bootstrapServers(), "too-fast")) {
            client.subscribe();
            brokersOwn = "kafka.server:type=client-metrics,client_instance_id=" + client.clientInstanceId();
            assertThat(client.push(payload)).isEqualTo(Errors.NONE);
            assertThat(client.push(payload)).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
            assertThat(client.push(payload)).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);

            assertThat(jmx.ours("ClientMetricsThrottleCount") - before).isEqualTo(2);
            assertThat(jmx.isThere(brokersOwn)).isTrue();
        }
        await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> !jmx.isThere(brokersOwn));

        assertThat(jmx.ours("ClientMetricsThrottleCount") - before).isEqualTo(2);
        awaitAtReceiver("client_telemetry.throttled.requests", Map.of(), before + 2);
        // This is the documented alternative for values that the plugin does not count.
        assertThat(jmx.isThere(
                        "kafka.network:type=RequestMetrics,name=RequestsPerSec,request=GetTelemetrySubscriptions,*"))
                .isTrue();
    }

    @Test
    @Order(4)
    void aHungCollectorShowsAsTimeoutsWithAnOldPushAndDrops() throws Exception {
        Map<String, Double> before =
                ours("ClientMetricsPushDroppedCount", "ClientMetricsPushDroppedCount,reason=buffer_full");
        broker.receiver().answerWith(request -> new Answer.Stall(false));
        // Conversion shrinks these pushes to a third, which is still twice what the buffer holds.
        for (int i = 0; i < 6 * (1 << 20) / payload.length; i++) {
            assertThat(pushOnce(payload)).isEqualTo(Errors.NONE);
        }

        // The first request with pushes may not be the first to time out, because the plugin's own metrics are sent
        // too.
        await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
            assertThat(since(before, "ClientMetricsPushDroppedCount,reason=buffer_full"))
                    .isPositive();
            assertThat(jmx.ours("ClientMetricsPushPendingCount")).isPositive();
            assertThat(jmx.ours("ClientMetricsOldestPushAgeMs")).isGreaterThan(1_000);
            assertThat(jmx.ours("ClientMetricsBufferBytes")).isBetween(1.0, jmx.ours("ClientMetricsBufferLimitBytes"));
            assertThat(jmx.ours("ClientMetricsRequestErrorCount,reason=timeout"))
                    .isPositive();
            assertThat(jmx.ours("ClientMetricsPointInFlightCount")).isPositive();
        });

        // A push that was already in a request must be dropped too, which requires a new push between two attempts.
        await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> {
            assertThat(pushOnce(payload)).isEqualTo(Errors.NONE);
            return jmx.ours("ClientMetricsPointFailedCount,reason=timeout") > 0;
        });

        broker.receiver().answerWith(request -> Answer.ACCEPT);

        awaitJmx("ClientMetricsBackendReachable", 1);
        awaitJmx("ClientMetricsBufferBytes", 0);
        awaitJmx("ClientMetricsOldestPushAgeMs", 0);
        awaitJmx("ClientMetricsPointInFlightCount", 0);
        awaitJmx("ClientMetricsPushPendingCount", 0);
        assertThat(jmx.ours("ClientMetricsPushDeliveredCount")
                        + jmx.ours("ClientMetricsPushDroppedCount")
                        + jmx.ours("ClientMetricsPushEmptyCount"))
                .isEqualTo(jmx.ours("ClientMetricsPushCount"));
        assertThat(jmx.ours("ClientMetricsPushCount") + jmx.ours("ClientMetricsPluginErrorCount"))
                .isEqualTo(jmx.ours("ClientMetricsPluginExportCount"));
        assertThat(jmx.ours("ClientMetricsInstanceEndedCount,reason=evicted")).isZero();
        awaitAtReceiver("client_telemetry.backend.reachable", Map.of("client_telemetry.exporter", "otlp"), 1);
        Map<String, String> timedOut = new HashMap<>(COMPONENT);
        timedOut.put("error.type", "timeout");
        awaitAtReceiver(
                "otel.sdk.exporter.metric_data_point.exported",
                timedOut,
                jmx.ours("ClientMetricsPointFailedCount,reason=timeout"));
        awaitAtReceiver(
                "client_telemetry.push.dropped",
                Map.of("client_telemetry.exporter", "otlp", "error.type", "buffer_full"),
                jmx.ours("ClientMetricsPushDroppedCount,reason=buffer_full"));
    }

    @Test
    @Order(5)
    void theDocumentedTableMatchesTheBrokersMetrics() throws Exception {
        rejectWrites();
        Metric delay = exceedAQuota();
        Set<String> documentedMBeans = new TreeSet<>();
        Map<String, Set<String>> documentedOtel = new TreeMap<>();
        for (List<String> row : MetricsDocs.rows("## All metrics")) {
            documentedMBeans.addAll(MetricsDocs.codes(row.get(1)));
            List<String> otel = MetricsDocs.codes(row.get(2));
            // In OpenTelemetry, failures are counted by the histogram of their durations, and a metric without a value
            // is absent.
            boolean absent = row.get(2).contains("(its count)")
                    || row.get(2).contains("gateway only")
                    || row.get(4).contains("before the first error");
            if (!otel.isEmpty() && !absent) {
                documentedOtel
                        .computeIfAbsent(
                                otel.get(0) + " in "
                                        + MetricsDocs.codes(row.get(3)).get(0),
                                name -> new TreeSet<>())
                        // The names of attributes, and not their values.
                        .addAll(otel.subList(1, otel.size()).stream()
                                .filter(code -> code.contains("."))
                                .toList());
            }
        }
        List<List<String>> ofKafka = new ArrayList<>(MetricsDocs.rows("## Clients that do not push"));
        ofKafka.addAll(MetricsDocs.rows("## Rejected writes"));
        for (List<String> row : ofKafka) {
            documentedOtel.put(
                    MetricsDocs.codes(row.get(0)).get(0) + " in "
                            + MetricsDocs.codes(row.get(2)).get(0),
                    new TreeSet<>(MetricsDocs.codes(row.get(1))));
        }
        Map<String, Set<String>> exposed = new TreeMap<>();
        exposed.put(delay.getName() + " in " + delay.getUnit(), new TreeSet<>(attributeKeys(delay)));
        for (Metric metric : own().values().stream().flatMap(List::stream).toList()) {
            exposed.computeIfAbsent(metric.getName() + " in " + metric.getUnit(), name -> new TreeSet<>())
                    .addAll(attributeKeys(metric));
        }

        assertThat(jmx.ours()).isEqualTo(documentedMBeans);
        assertThat(exposed).isEqualTo(documentedOtel);
    }

    /** Sends an oversized record and one without a key, because the metrics of a topic exist only after a rejection. */
    private static void rejectWrites() throws Exception {
        try (Admin admin = broker.admin();
                var producer = broker.producer("rejected", Map.of("enable.metrics.push", false))) {
            admin.createTopics(List.of(new NewTopic("strict", 1, (short) 1)
                            .configs(Map.of("max.message.bytes", "200", "cleanup.policy", "compact"))))
                    .all()
                    .get();
            for (String value : List.of("x".repeat(300), "x")) {
                assertThat(producer.send(new ProducerRecord<>("strict", value))).failsWithin(BrokerWithPlugin.ARRIVAL);
            }
        }
    }

    /** Returns the metric of the delay, which exists only while a quota is exceeded. */
    private static Metric exceedAQuota() throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.node().bootstrapServer(KafkaCluster.DEFAULT_LISTENER),
                "client.id",
                "loader",
                "enable.metrics.push",
                false);
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            admin.createTopics(List.of(new NewTopic("load", 1, (short) 1)))
                    .all()
                    .get();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "loader")),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1000.0)))))
                    .all()
                    .get();
            return await().atMost(Duration.ofMinutes(2))
                    .until(
                            () -> {
                                producer.send(new ProducerRecord<>("load", new byte[2000]))
                                        .get();
                                return own().values().stream()
                                        .flatMap(List::stream)
                                        .filter(metric ->
                                                metric.getName().equals("client_telemetry.broker.throttle.time"))
                                        .findAny();
                            },
                            Optional::isPresent)
                    .orElseThrow();
        }
    }

    @Test
    @Order(6)
    void theResourceIdentifiesTheBroker() throws Exception {
        Map<String, String> resource = own().keySet().iterator().next();

        assertThat(resource)
                .containsEntry("service.name", "kafka-client-telemetry")
                .containsEntry("kafka.node.id", "1")
                .containsEntry("deployment.environment.name", "test bed")
                .containsEntry("service.instance.id", resource.get("kafka.cluster.id") + "/1");
        assertThat(resource.get("kafka.cluster.id")).hasSize(22);
    }

    @ParameterizedTest
    @Order(7)
    @CsvSource({"3.7.2, false", "3.9.2, true"})
    @Tag("extended")
    void metricsThatTheBrokerDoesNotProvideAreAbsent(String version, boolean hasGroup) throws Exception {
        try (BrokerWithPlugin older = BrokerWithPlugin.builder()
                        .version(version)
                        .interval(Duration.ofMinutes(5))
                        .cluster(KafkaCluster.Builder::jmx)
                        .start();
                BrokerJmx olderJmx = BrokerJmx.of(older.node())) {
            try (RawClient client = new RawClient(older.cluster().bootstrapServers(), "too-fast")) {
                client.subscribe();
                assertThat(client.push(payload)).isEqualTo(Errors.NONE);
                assertThat(client.push(payload)).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
            }

            assertThat(olderJmx.ours("ClientMetricsPushCount")).isEqualTo(1);
            assertThat(olderJmx.ours())
                    .doesNotContain("ClientMetricsNewInstanceCount", "ClientMetricsUnknownInstanceCount");
            List<String> ofTheGroup = List.of(
                    "ClientMetricsInstanceCount",
                    "ClientMetricsThrottleCount",
                    "ClientMetricsUnknownSubscriptionRequestCount");
            if (hasGroup) {
                assertThat(olderJmx.ours()).containsAll(ofTheGroup);
                assertThat(olderJmx.ours("ClientMetricsThrottleCount")).isEqualTo(1);
                assertThat(olderJmx.ours("ClientMetricsInstanceCount")).isPositive();
            } else {
                assertThat(olderJmx.ours()).doesNotContainAnyElementsOf(ofTheGroup);
            }
            // This is the documented alternative.
            assertThat(olderJmx.isThere("kafka.network:type=RequestMetrics,name=ErrorsPerSec,request=PushTelemetry,"
                            + "error=THROTTLING_QUOTA_EXCEEDED"))
                    .isTrue();
        }
    }

    @Test
    @Order(8)
    @Tag("extended")
    void silentInstancesExpireAfterAMinute() throws Exception {
        int instances = 25;
        for (int i = 0; i < instances; i++) {
            assertThat(pushOnce(payload)).isEqualTo(Errors.NONE);
        }

        await().atMost(BrokerWithPlugin.ARRIVAL.plusMinutes(1))
                .untilAsserted(() ->
                        assertThat(jmx.ours("ClientMetricsActiveInstanceCount")).isZero());

        assertThat(jmx.ours("ClientMetricsInstanceEndedCount,reason=expired")).isGreaterThanOrEqualTo(instances);
        assertThat(jmx.ours("ClientMetricsInstanceEndedCount,reason=evicted")).isZero();
        // Each worker drops the series of its instances at its own next tick.
        await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> assertThat(jmx.ours("ClientMetricsSeriesCount"))
                .isZero());
    }

    @Test
    @Order(9)
    void theMBeansAreRemovedAndRestoredWithThePlugin() throws Exception {
        reporters("org.apache.kafka.common.metrics.JmxReporter");
        await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> jmx.ours().isEmpty());

        reporters("org.apache.kafka.common.metrics.JmxReporter," + BrokerWithPlugin.REPORTER);
        await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> !jmx.ours().isEmpty());

        assertThat(jmx.ours("ClientMetricsPushCount")).isZero();
        // The broker starts passing pushes to a plugin shortly after it has configured the plugin.
        await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> {
            assertThat(pushOnce(payload)).isEqualTo(Errors.NONE);
            return jmx.ours("ClientMetricsPushCount") == 1;
        });
        assertThat(pushOnce(payload)).isEqualTo(Errors.NONE);
        assertThat(jmx.ours("ClientMetricsPushCount")).isEqualTo(2);
        // The broker passed its existing metrics to the new reporter when it was added.
        assertThat(jmx.ours()).contains("ClientMetricsInstanceCount", "ClientMetricsThrottleCount");
    }

    private static Errors pushOnce(byte[] bytes) throws IOException {
        try (RawClient client = new RawClient(broker.cluster().bootstrapServers(), "pushes-once")) {
            client.subscribe();
            return client.push(bytes);
        }
    }

    private static void reporters(String classes) throws Exception {
        try (Admin admin = broker.admin()) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, "1"),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("metric.reporters", classes), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }

    private static Map<String, Double> ours(String... names) throws Exception {
        Map<String, Double> values = new HashMap<>();
        for (String name : names) {
            values.put(name, jmx.ours(name));
        }
        return values;
    }

    private static double since(Map<String, Double> before, String name) throws Exception {
        return jmx.ours(name) - before.get(name);
    }

    private static void awaitJmx(String name, double value) {
        await().atMost(BrokerWithPlugin.ARRIVAL)
                .untilAsserted(() -> assertThat(jmx.ours(name)).as(name).isEqualTo(value));
    }

    private static void awaitAtReceiver(String name, Map<String, String> attributes, double value) {
        await().atMost(BrokerWithPlugin.ARRIVAL)
                .untilAsserted(
                        () -> assertThat(latest(name, attributes)).as(name).isEqualTo(value));
    }

    /** Returns the newest value of one of our own metrics at the receiver. */
    private static Double latest(String name, Map<String, String> attributes) {
        Double latest = null;
        for (ReceivedRequest request : broker.requests()) {
            for (Metric metric :
                    ownIn(request).values().stream().flatMap(List::stream).toList()) {
                if (metric.getName().equals(name)) {
                    List<NumberDataPoint> points = metric.hasSum()
                            ? metric.getSum().getDataPointsList()
                            : metric.getGauge().getDataPointsList();
                    for (NumberDataPoint point : points) {
                        // The port differs in each run.
                        Map<String, String> found = map(point.getAttributesList());
                        found.remove("server.port");
                        if (found.equals(attributes)) {
                            latest = point.hasAsInt() ? point.getAsInt() : point.getAsDouble();
                        }
                    }
                }
            }
        }
        return latest;
    }

    /** Counts each point once, because the plugin resends a request that is answered too late. */
    private static long pointsOfClients() {
        return broker.points(point -> !point.resource().containsKey("kafka.node.id")).stream()
                .map(point ->
                        List.of(point.resource(), point.name(), point.attributes(), (Object) point.timeUnixNano()))
                .distinct()
                .count();
    }

    private static Map<Map<String, String>, List<Metric>> own() {
        Map<Map<String, String>, List<Metric>> own = new LinkedHashMap<>();
        for (ReceivedRequest request : broker.requests()) {
            ownIn(request).forEach((resource, metrics) -> own.computeIfAbsent(resource, absent -> new ArrayList<>())
                    .addAll(metrics));
        }
        assertThat(own).hasSize(1);
        return own;
    }

    private static Map<Map<String, String>, List<Metric>> ownIn(ReceivedRequest request) {
        Map<Map<String, String>, List<Metric>> own = new LinkedHashMap<>();
        for (ResourceMetrics resource : request.message().getResourceMetricsList()) {
            for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                if (scope.getScope().getName().equals("dev.clienttelemetry")) {
                    own.computeIfAbsent(map(resource.getResource().getAttributesList()), absent -> new ArrayList<>())
                            .addAll(scope.getMetricsList());
                }
            }
        }
        return own;
    }

    private static Set<String> attributeKeys(Metric metric) {
        List<List<KeyValue>> ofPoints = new ArrayList<>();
        metric.getSum().getDataPointsList().forEach(point -> ofPoints.add(point.getAttributesList()));
        metric.getGauge().getDataPointsList().forEach(point -> ofPoints.add(point.getAttributesList()));
        metric.getHistogram().getDataPointsList().forEach(point -> ofPoints.add(point.getAttributesList()));
        return ofPoints.stream()
                .flatMap(List::stream)
                .map(KeyValue::getKey)
                .filter(key -> !key.startsWith("otel.component.") && !key.startsWith("server."))
                .collect(Collectors.toSet());
    }

    private static Map<String, String> map(List<KeyValue> attributes) {
        return attributes.stream()
                .collect(Collectors.toMap(
                        KeyValue::getKey, attribute -> attribute.getValue().getStringValue()));
    }
}
