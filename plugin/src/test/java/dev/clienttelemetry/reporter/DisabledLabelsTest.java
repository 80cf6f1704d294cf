/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.otlp.Payloads;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Searches all OTLP points and a scrape for the values of disabled labels. */
@Tag("extended")
class DisabledLabelsTest {
    private static final String INSTANCE_ID = "c2VjcmV0LWluc3RhbmNlMQ";
    private static final String SOFTWARE = "secret-software";
    private static final String VERSION = "9.8.7-secret";
    private static final String ADDRESS = "10.1.2.3";
    private static final String CLUSTER = "secret-cluster";
    private static final String NODE = "2000000011";

    /** The group of the recorded push. */
    private static final String GROUP = "demo-group";

    /** The first 16 digits of {@code printf User:alice | sha256sum}. */
    private static final String ALICE_HASH = "bd26178fddcf62e0";

    private final Queue<ReceivedPoint> points = new ConcurrentLinkedQueue<>();
    private final Map<String, String> settings = new HashMap<>();
    private String scrape;

    @ParameterizedTest
    @EnumSource
    void aDisabledLabelAppearsNowhere(Label label) throws Exception {
        switchOff(label);
        settings.put("client.telemetry.service.name", label.key());

        export("orders-7", "alice");

        String value =
                switch (label) {
                    case CLIENT_INSTANCE_ID -> INSTANCE_ID;
                    case CLIENT_ID -> "orders";
                    case CLIENT_APPLICATION -> "orders\\b(?!-7)";
                    case CLIENT_SOFTWARE_NAME -> SOFTWARE;
                    case CLIENT_SOFTWARE_VERSION -> VERSION;
                    case CLIENT_SOURCE_ADDRESS -> ADDRESS;
                    case PRINCIPAL -> "alice";
                    case BROKER_ID -> NODE;
                    case CLIENT_SOURCE_PORT -> "=50505\\b";
                    case LISTENER_NAME -> "CLIENTS";
                    case SECURITY_PROTOCOL -> "SASL_SSL";
                    case CLUSTER_ID -> CLUSTER;
                };
        assertNowhere(value);
        assertNowhere("[{, ]" + label.key() + "=");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rdkafka           |
            kafka-consumer-in |
            orders            | group_id=(.+) => reads-$1
            orders            | principal=User:(.+) => team-$1
            """)
    void aNameDoesNotRevealThePrincipalOrAnExcludedGroup(String clientId, String rule) throws Exception {
        switchOff(Label.PRINCIPAL);
        settings.put("client.telemetry.attributes.exclude", "group_id");
        settings.put("client.telemetry.application.rules", rule == null ? "" : rule);

        export(clientId, "alice");

        assertNowhere("alice|" + GROUP);
    }

    @Test
    void principalsAreDistinguishedOnlyByAHashOfTheirName() throws Exception {
        switchOff(Label.PRINCIPAL);

        export("orders", "alice", "bob");

        assertThat(points)
                .filteredOn(point -> point.name().equals("kafka.application.instances"))
                .map(point -> point.resource().get("service.instance.id"))
                .contains("orders/" + ALICE_HASH + "/" + CLUSTER + "/" + NODE);
        assertThat(points)
                .filteredOn(point -> INSTANCE_ID.equals(point.resource().get("client_instance_id")))
                .isNotEmpty()
                .allSatisfy(point -> assertThat(point.resource())
                        .containsEntry("principal_hash", ALICE_HASH)
                        .containsEntry("service.name", "orders"));
        assertThat(scraped("kafka_application_instances{"))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .anyMatch(line -> line.contains("principal_hash=\"" + ALICE_HASH));
        assertThat(scraped("client_telemetry_broker_throttle_time")).hasSize(2).doesNotHaveDuplicates();
    }

    private void switchOff(Label off) {
        settings.put("client.telemetry.labels", keysWithout(off, Label.values()));
        settings.put(
                "client.telemetry.applications.labels", keysWithout(off, Label.CLIENT_APPLICATION, Label.PRINCIPAL));
    }

    private static String keysWithout(Label off, Label... labels) {
        return Stream.of(labels).filter(label -> label != off).map(Label::key).collect(Collectors.joining(","));
    }

    private void assertNowhere(String regex) {
        Stream<String> exported = points.stream().map(point -> point.resource() + " " + point.attributes());
        assertThat(Stream.concat(exported.distinct(), scrape.lines())
                        .filter(line -> line.matches(".*(" + regex + ").*")))
                .isEmpty();
    }

    private List<String> scraped(String prefix) {
        return scrape.lines().filter(line -> line.startsWith(prefix)).toList();
    }

    /** Pushes once for each user, with an exceeded quota, and collects all kinds of output. */
    @SuppressWarnings("removal") // Brokers before 4.2 only have KIP-714's interface.
    private void export(String clientId, String... users) throws IOException {
        int port = FreePorts.next();
        try (OtlpReceiver receiver = OtlpReceiver.start(request -> points.addAll(request.points()));
                ClientTelemetryReceiverReporter reporter = new ClientTelemetryReceiverReporter()) {
            settings.put("metric.reporters", ClientTelemetryReceiverReporter.class.getName());
            settings.put("otel.exporter.otlp.endpoint", receiver.grpcEndpoint().toString());
            settings.put("client.telemetry.exporters", "otlp,prometheus");
            settings.put("client.telemetry.prometheus.port", String.valueOf(port));
            settings.put("client.telemetry.applications.interval.ms", "100");
            reporter.configure(settings);
            reporter.contextChange(new KafkaMetricsContext(
                    "kafka.server", Map.of("kafka.cluster.id", CLUSTER, "kafka.node.id", NODE)));
            reporter.metricChange(metric(
                    "connections",
                    "socket-server-metrics",
                    Map.of("clientSoftwareName", SOFTWARE, "clientSoftwareVersion", VERSION)));
            for (String user : users) {
                reporter.metricChange(metric("throttle-time", "Fetch", Map.of("user", user, "client-id", clientId)));
                reporter.clientReceiver()
                        .exportMetrics(
                                RequestClientTest.context(clientId, ADDRESS, 50505, user, SOFTWARE, VERSION),
                                Push.of(
                                        user.equals("alice") ? Uuid.fromString(INSTANCE_ID) : Uuid.randomUuid(),
                                        Payloads.read("java-4.4.0-consumer-1")));
            }
            await().until(() -> {
                try (InputStream in = URI.create("http://localhost:" + port + "/metrics")
                        .toURL()
                        .openStream()) {
                    scrape = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                }
                return scraped("kafka_application_instances{").size() == users.length;
            });
        }
        assertThat(points.stream().map(ReceivedPoint::name).distinct())
                .contains(
                        "org.apache.kafka.consumer.fetch.manager.fetch.total",
                        "kafka.application.instances",
                        "client_telemetry.broker.connections",
                        "client_telemetry.broker.throttle.time");
    }

    private static KafkaMetric metric(String name, String group, Map<String, String> tags) {
        Gauge<Double> gauge = (config, now) -> 5.0;
        return new KafkaMetric(
                new Object(), new MetricName(name, group, "", tags), gauge, new MetricConfig(), Time.SYSTEM);
    }
}
