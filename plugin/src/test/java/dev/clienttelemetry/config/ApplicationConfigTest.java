/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.convert.Temporality;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.testing.product.Recipe;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.function.BiPredicate;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationConfigTest {
    @Test
    void selectedInstancesAreThoseThatMatch() {
        BiPredicate<ClientInstance, Client> export = config(Map.of(
                        "client.telemetry.instances.export", "selected",
                        "client.telemetry.instances.match", "client_id=orders-.*,client_software_version=4\\..*"))
                .exportedInstances();

        assertThat(exports(export, "orders-1", "4.4.0")).isTrue();
        assertThat(exports(export, "orders-1", "3.9.0")).isFalse();
        assertThat(exports(export, "billing", "4.4.0")).isFalse();
    }

    @Test
    void theDocumentedScrapesHaveTheDefaultIntervalOfApplicationMetrics() throws IOException {
        String interval = config(Map.of()).getInt(Keys.APPLICATIONS_INTERVAL_MS) / 1000 + "s\n";

        assertThat(Recipe.read("backends.md", "scrape")).contains(" scrape_interval: " + interval);
        assertThat(Path.of("../examples/strimzi/pod-monitor.yaml")).content().contains(" interval: " + interval);
    }

    /** A missing client id is empty in a broker, and null in the gateway. */
    @ParameterizedTest
    @CsvSource({"thumbnails-7, false", "orders-1, true", "orders-thumbnails-7, true", "'', false", ", false"})
    void theDocumentedLookaheadExcludesOneApplicationAndClientsWithoutAnId(String clientId, boolean exported)
            throws IOException {
        Properties recipe = new Properties();
        recipe.load(new StringReader(Recipe.read("applications.md", "exclude-application")));

        ClientTelemetryConfig config = new ClientTelemetryConfig(Utils.propsToMap(recipe));

        assertThat(exports(config.exportedInstances(), clientId, "4.4.0")).isEqualTo(exported);
    }

    @Test
    void anExcludedAttributeIsNotKept() {
        ClientTelemetryConfig config = config(Map.of(
                "client.telemetry.applications.attributes", "group_id,topic,topic",
                "client.telemetry.attributes.exclude", "group_id",
                "client.telemetry.metrics.exclude", "org.apache.kafka.producer."));

        assertThat(config.applications().attributes()).containsExactly("topic");
        assertThat(config.conversion(null, null, Temporality.CUMULATIVE)
                        .exclusion()
                        .metrics())
                .containsExactly("org.apache.kafka.producer.");
    }

    @Test
    void withoutLabelsThereAreNoApplicationMetrics() {
        assertThat(config(Map.of("client.telemetry.applications.labels", ""))
                        .applications()
                        .isEnabled())
                .isFalse();
    }

    @Test
    void theTopicExporterAloneIsEnough() {
        Map<String, String> settings =
                Map.of(Keys.EXPORTERS, "otlp,topic", Keys.INSTANCES_EXPORT, "none", Keys.APPLICATIONS_LABELS, "");

        assertThat(config(settings).exporters()).containsExactly("otlp", "topic");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "client.telemetry.instances.export=some|must be one of: all, none, selected",
                "client.telemetry.instances.export=selected|client.telemetry.instances.match must be set",
                "client.telemetry.instances.export=selected;client.telemetry.instances.match=client=a"
                        + "|the unknown attribute 'client'",
                "client.telemetry.instances.export=none;client.telemetry.applications.labels="
                        + "|No client metric would be exported",
                "client.telemetry.exporters=prometheus;client.telemetry.applications.labels=|No client metric would be exported",
                "client.telemetry.applications.labels=client|is not a label; expected 'client_id'",
                "client.telemetry.applications.attributes=client_id|must be a list of names that are not labels",
                "client.telemetry.applications.attributes=node_id,node.id|already in use",
                "client.telemetry.applications.interval.ms=99|must be at least 100",
            })
    void invalidSettingsAreRejectedWithTheRemedy(String settings, String message) {
        Map<String, String> configuration = new java.util.HashMap<>();
        for (String setting : settings.split(";")) {
            String[] parts = setting.split("=", 2);
            configuration.put(parts[0], parts[1]);
        }

        assertThatThrownBy(() -> new ClientTelemetryConfig(configuration))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    private static ClientTelemetryConfig config(Map<String, String> configuration) {
        return new ClientTelemetryConfig(configuration);
    }

    private static boolean exports(BiPredicate<ClientInstance, Client> export, String clientId, String version) {
        Client client = new Client(clientId, "apache-kafka-java", version, "192.0.2.7", "1", null, null, null);
        ClientInstance instance = Unrestricted.instances(System::nanoTime).pushed(1, 2, client, 1000, false);
        return export.test(instance, client);
    }
}
