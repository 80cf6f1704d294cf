/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static dev.clienttelemetry.testing.product.BrokerWithPlugin.ARRIVAL;
import static dev.clienttelemetry.testing.product.BrokerWithPlugin.RECEIVER_REPORTER;
import static dev.clienttelemetry.testing.product.BrokerWithPlugin.REPORTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.StoredRetention;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the plugin does not keep a retention that is stored in the cluster from taking effect. If the plugin threw
 * or waited while Kafka applies its dynamic configuration, the retention would fall back to seven days.
 * {@code InvalidSettingTest}, {@code ClientMetricsConfigProviderTest} and {@code PipelineCloseTest} cover the variants.
 */
@Tag("extended")
class StoredSettingsIT {
    private static final String REPORTERS = "metric.reporters";
    private static final String JMX_REPORTER = "org.apache.kafka.common.metrics.JmxReporter";
    private static final String ENDPOINT = "otel.exporter.otlp.endpoint";
    private static final String WITHOUT_SCHEME = "localhost:4317";

    private static final String STARTED = "sends the metrics that clients push";
    private static final String DISABLED = "Client telemetry is disabled";
    private static final String DYNAMIC = "added by a dynamic metric.reporters";

    private BrokerWithPlugin broker;
    private StoredRetention retention;

    @AfterEach
    void stop() {
        if (broker != null) {
            broker.close();
        }
    }

    @Test
    void aDynamicallyAddedReporterWithAnInvalidSettingIsDisabled() throws Exception {
        broker = builder().property(REPORTERS, JMX_REPORTER).start();

        store(ENDPOINT, WITHOUT_SCHEME);
        store(REPORTERS, JMX_REPORTER + "," + REPORTER);
        storeTheRetention();
        assertTheRetentionApplies();
        assertAddedDynamicallyAndDisabledBy(ENDPOINT);

        // There is no snapshot with these values yet, so the broker applies them all at once after its start.
        broker.node().restart();
        assertTheRetentionApplies();
        assertAddedDynamicallyAndDisabledBy(ENDPOINT);

        alter(new AlterConfigOp(new ConfigEntry(ENDPOINT, null), AlterConfigOp.OpType.DELETE));
        broker.node().properties().put(ENDPOINT, WITHOUT_SCHEME);
        broker.node().restart();
        assertTheRetentionApplies();
        assertAddedDynamicallyAndDisabledBy(ENDPOINT);
    }

    @Test
    void aStoredValueWithBothClassesDisablesEachNewReporter() throws Exception {
        broker = builder()
                .property("metadata.log.max.snapshot.interval.ms", "1000")
                .property("metadata.max.idle.interval.ms", "500")
                .interval(Duration.ofMillis(500))
                .start();

        store(REPORTERS, JMX_REPORTER + "," + REPORTER + "," + RECEIVER_REPORTER);
        storeTheRetention();
        assertTheRetentionApplies();
        assertAddedDynamicallyAndDisabledBy("must name this plugin once");
        assertThat(logged(STARTED)).hasSize(1);
        try (KafkaProducer<String, String> producer = broker.producer("still-exported")) {
            broker.awaitNextPush(producer.clientInstanceId(ARRIVAL));
        }

        await().untilAsserted(
                        () -> assertThat(latestSnapshot()).contains(RECEIVER_REPORTER, StoredRetention.RETENTION_MS));
        broker.node().properties().remove(REPORTERS);
        broker.node().restart();
        assertTheRetentionApplies();
        assertThat(logged(DISABLED)).hasSize(2).allMatch(line -> line.contains("must name this plugin once"));
        assertThat(logged(STARTED)).isEmpty();
    }

    @Test
    void anInvalidStoredParameterOfTheProviderIsOnlyLogged() throws Exception {
        broker = withProvider(KafkaDistribution.DEFAULT_VERSION).start();

        storeAnInvalidParameter();
        storeTheRetention();
        assertTheRetentionApplies();
        assertTheParameterIsLogged();

        broker.node().restart();
        assertTheRetentionApplies();
        assertTheParameterIsLogged();
        assertThat(logged(STARTED)).hasSize(1);
    }

    @Test
    void theReporterAndTheProviderAlsoKeepTheRetentionOnKafka3() throws Exception {
        broker = withProvider("3.9.2").property(REPORTERS, JMX_REPORTER).start();

        store(ENDPOINT, WITHOUT_SCHEME);
        store(REPORTERS, RECEIVER_REPORTER);
        storeTheRetention();
        assertTheRetentionApplies();
        assertAddedDynamicallyAndDisabledBy(ENDPOINT);

        storeAnInvalidParameter();
        broker.node().restart();
        assertTheRetentionApplies();
        assertTheParameterIsLogged();
    }

    @Test
    void aStoredValueWithoutThePluginClosesItAtStartupWithoutARequestToTheBackend() throws Exception {
        broker = builder().property("otel.metric.export.interval", "1h").start();
        store(REPORTERS, JMX_REPORTER);
        storeTheRetention();

        // There is no snapshot with the value yet, so the broker starts the plugin, and then closes it.
        broker.node().restart();

        assertTheRetentionApplies();
        assertThat(logged(STARTED)).hasSize(1);
        assertThat(logged("Client telemetry has stopped; no push was pending")).hasSize(1);
        assertThat(broker.requests()).isEmpty();
    }

    private static BrokerWithPlugin.Builder builder() {
        return BrokerWithPlugin.builder()
                .interval(null)
                .cluster(cluster -> cluster.properties(StoredRetention.PROMPT_DELETION));
    }

    private static BrokerWithPlugin.Builder withProvider(String version) throws IOException {
        Path subscriptions = Path.of("../examples/client-metrics.yaml").toAbsolutePath();
        return builder()
                .version(version)
                .recipe("subscriptions.md", "declare-provider")
                .property("client.telemetry.subscriptions.path", subscriptions.toString());
    }

    private void storeAnInvalidParameter() throws Exception {
        store("config.providers.telemetry.param.poll.ms", "50");
    }

    private void assertTheParameterIsLogged() {
        assertThat(logged("ClientMetricsConfigProvider with an invalid parameter"))
                .isNotEmpty()
                .allMatch(line -> line.contains("param.poll.ms: must be >= 100"));
    }

    private void assertAddedDynamicallyAndDisabledBy(String cause) {
        assertThat(logged(DYNAMIC)).hasSize(1);
        assertThat(logged(DISABLED)).singleElement().asString().contains(" ERROR ", cause);
    }

    private void storeTheRetention() throws Exception {
        retention = StoredRetention.store(broker.cluster().bootstrapServers());
    }

    /**
     * Writes new records each time. With {@code log.initial.task.delay.ms=0}, even a broker without the plugin can delete
     * earlier ones while it starts, just before it applies its dynamic configuration.
     */
    private void assertTheRetentionApplies() throws Exception {
        retention.assertKeeps(retention.produceOldRecords());
        assertThat(logged("could not be applied")).isEmpty();
    }

    private void store(String key, String value) throws Exception {
        alter(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET));
    }

    private void alter(AlterConfigOp change) throws Exception {
        try (Admin admin = broker.admin()) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                    .all()
                    .get();
        }
    }

    private String latestSnapshot() throws IOException {
        try (Stream<Path> files = Files.list(broker.node().directory().resolve("data/__cluster_metadata-0"))) {
            Path latest = files.filter(file -> file.toString().endsWith(".checkpoint"))
                    .max(Comparator.naturalOrder())
                    .orElse(null);
            return latest == null ? "" : Files.readString(latest, StandardCharsets.ISO_8859_1);
        }
    }

    private List<String> logged(String text) {
        return broker.node().log().lines().filter(line -> line.contains(text)).toList();
    }
}
