/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.gateway.GatewaySettings;
import io.kroxylicious.proxy.plugin.PluginConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientTelemetryGatewayConfigTest {
    private final Map<String, Object> exporterConfig = new HashMap<>();
    private final Map<String, Object> values = new HashMap<>();

    @BeforeEach
    void theLeast() {
        values.put("subscriptions", Map.of("path", "/etc/subscriptions"));
        values.put("exporterConfig", exporterConfig);
    }

    private ClientTelemetryGatewayConfig config() {
        return new ClientTelemetryGatewayConfig(values);
    }

    @Test
    void onlyTheSubscriptionsPathIsRequired() {
        GatewaySettings settings = config().settings();

        assertThat(settings.subscriptions().path()).isEqualTo("/etc/subscriptions");
        assertThat(settings.subscriptions().refreshMs()).isEqualTo(30_000);
        assertThat(settings.telemetryMaxBytes()).isEqualTo(1_048_576);
        assertThat(settings.instancesMax()).isEqualTo(16_384);
        assertThat(settings.headerRule()).isFalse();
        assertThat(settings.headerIdMayBeOmitted()).isFalse();
        assertThat(settings.exporterConfig())
                .containsEntry("telemetry.max.bytes", "1048576")
                .doesNotContainKey("client.telemetry.labels");
        values.remove("subscriptions");
        assertRejected("subscriptions");
    }

    @Test
    void thePluginGetsItsConfigurationAsText() {
        exporterConfig.put("number", 7);
        exporterConfig.put("flag", true);
        exporterConfig.put("list", List.of("a", "b"));
        exporterConfig.put("empty", null);

        assertThat(config().settings().exporterConfig())
                .containsEntry("number", "7")
                .containsEntry("flag", "true")
                .containsEntry("list", "a,b")
                .doesNotContainKey("empty");
    }

    @Test
    void theTopicExporterRequiresItsConnectionSettings() {
        exporterConfig.put("client.telemetry.exporters", "otlp, topic");
        assertRejected("client.telemetry.producer.bootstrap.servers");
        exporterConfig.put("client.telemetry.producer.bootstrap.servers", "broker1:9092");
        assertRejected("client.telemetry.producer.security.protocol");
        exporterConfig.put("client.telemetry.producer.security.protocol", "PLAINTEXT");

        assertThat(config().settings().exporterConfig())
                .containsEntry("client.telemetry.producer.bootstrap.servers", "broker1:9092");
    }

    @Test
    void anInvalidValueIsRejectedWithItsKey() {
        exporterConfig.put("client.telemetry.subscriptions.path", "/x");
        assertRejected("client.telemetry.subscriptions.path");
        exporterConfig.clear();
        exporterConfig.put("client.telemetry.admin.client.id", "x");
        assertRejected("client.telemetry.admin.client.id");
        exporterConfig.clear();
        exporterConfig.put("otel", Map.of("exporter", "x"));
        assertRejected("otel");
        exporterConfig.clear();
        values.put("headerIdMayBeOmitted", true);
        assertRejected("headerIdMayBeOmitted", "headerRule");
        values.put("headerRule", true);
        values.put("telemetryMaxBytes", 0);
        assertRejected("telemetryMaxBytes");
        values.put("telemetryMaxBytes", 2_000);
        values.put("waitingMaxBytes", 1_999);
        assertRejected("waitingMaxBytes");
    }

    @Test
    void anUnknownKeyIsRejectedWithASuggestion() {
        values.put("telemetryMaxByte", "secret");
        assertThatThrownBy(() -> config().settings())
                .isInstanceOf(ConfigException.class)
                .hasMessage("Unknown configuration telemetryMaxByte: expected 'telemetryMaxBytes'");
        values.put("somethingElse", null);
        assertThatThrownBy(() -> config().settings())
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("Unknown configuration somethingElse: expected one of exporterConfig, ")
                .hasMessageEndingWith("(and 1 more)")
                .hasMessageNotContaining("secret");
        values.remove("telemetryMaxByte");
        values.remove("somethingElse");
        values.put("subscriptions", Map.of("path", "/x", "refreshMS", 7));
        assertThatThrownBy(() -> config().settings())
                .isInstanceOf(ConfigException.class)
                .hasMessage("Unknown configuration subscriptions.refreshMS: expected 'refreshMs'");
    }

    @Test
    void aValueOfTheWrongTypeIsRejectedWithItsKey() {
        List<String> maps = List.of("exporterConfig", "subscriptions", "parameters");
        for (String key : ClientTelemetryGatewayConfig.KEYS) {
            Object before = values.get(key);
            values.put(key, List.of("secret"));
            assertRejected(key, "not a list");
            values.put(key, maps.contains(key) ? "secret" : Map.of("secret", "secret"));
            assertRejected(key, maps.contains(key) ? "not one value" : "not a map");
            values.put(key, before);
        }
        for (String key : ClientTelemetryGatewayConfig.SUBSCRIPTIONS_KEYS) {
            Map<String, Object> subscriptions = new HashMap<>(Map.of("path", "/x"));
            values.put("subscriptions", subscriptions);
            subscriptions.put(key, List.of("secret"));
            assertRejected("subscriptions." + key, "not a list");
            subscriptions.put(key, maps.contains(key) ? "secret" : Map.of("secret", "secret"));
            assertRejected("subscriptions." + key, maps.contains(key) ? "not one value" : "not a map");
        }
    }

    @Test
    void subscriptionsNeedAPathAndAMinimumRefreshInterval() {
        values.put("subscriptions", Map.of("refreshMs", 100));
        assertRejected("subscriptions.path", "must be the file");
        values.put("subscriptions", Map.of("path", " "));
        assertRejected("subscriptions.path", "must be the file");
        values.put("subscriptions", Map.of("path", "/x", "refreshMs", 99));
        assertRejected("subscriptions.refreshMs", "must be at least 100");
    }

    @ParameterizedTest
    @CsvSource({
        "telemetryMaxBytes, many, a whole number",
        "telemetryMaxBytes, 2.7, a whole number",
        "telemetryMaxBytes, 2147483648, at most 2147483647",
        "telemetryMaxBytes, -1, not be negative",
        "telemetryMaxBytes, -3000000000, not be negative",
        "telemetryMaxBytes, 0, at least 1",
        "instancesMax, 0, at least 1",
        "workers, 0, at least 1",
        "name, ' ', not be empty",
        "waitingMaxBytes, 1e30, at most 9223372036854775807",
        "headerRule, 1, true or false",
        "headerRule, yes, true or false",
    })
    void aMalformedNumberOrFlagIsRejected(String key, String value, String expected) {
        values.put(key, value);

        assertThatThrownBy(() -> config().settings())
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(key)
                .hasMessageContaining(value)
                .hasMessageContaining(expected);
    }

    @Test
    void numbersAndFlagsMayBeQuoted() {
        values.put("telemetryMaxBytes", "2000");
        values.put("headerRule", "true");
        values.put("waitingMaxBytes", 5_000_000_000L);
        values.put("brokerId", 7);

        GatewaySettings settings = config().settings(Long.MAX_VALUE);

        assertThat(settings.telemetryMaxBytes()).isEqualTo(2000);
        assertThat(settings.headerRule()).isTrue();
        assertThat(settings.waitingMaxBytes()).isEqualTo(5_000_000_000L);
        assertThat(settings.brokerId()).isEqualTo("7");
    }

    @Test
    void waitingPayloadsTakeAtMostHalfOfTheHeap() {
        long heapBytes = 100_000_000;
        assertThat(config().settings(heapBytes).waitingMaxBytes()).isEqualTo(25_000_000);
        assertThat(config().settings(1_000_000_000).waitingMaxBytes()).isEqualTo(64 * 1024 * 1024);
        values.put("waitingMaxBytes", 25_000_001);

        assertThatThrownBy(() -> config().settings(heapBytes))
                .isInstanceOf(ConfigException.class)
                .hasMessage(
                        "Invalid value 25000001 for configuration waitingMaxBytes: must be at most a quarter of the heap"
                                + " (-Xmx): 25000000");
    }

    @Test
    void theDocumentationListsExactlyTheSupportedKeys() throws IOException {
        List<String> documented = Files.readAllLines(Path.of("..", "src", "site", "markdown", "gateway.md")).stream()
                .dropWhile(line -> !line.equals("## Settings"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.substring(3, line.indexOf('`', 3)))
                .toList();
        List<String> keys = new ArrayList<>(ClientTelemetryGatewayConfig.KEYS);
        keys.remove("subscriptions");
        ClientTelemetryGatewayConfig.SUBSCRIPTIONS_KEYS.forEach(key -> keys.add("subscriptions." + key));

        assertThat(documented).containsExactlyInAnyOrderElementsOf(keys);
    }

    private void assertRejected(String... parts) {
        assertThatThrownBy(() -> config().settings())
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(parts)
                .hasMessageNotContaining("secret");
    }

    @Test
    void secretsAreNeverShown() {
        exporterConfig.put("otel.exporter.otlp.headers", "authorization=secret");
        values.put("subscriptions", Map.of("path", "/x", "parameters", Map.of("password", "secret")));

        assertThat(config().toString()).doesNotContain("secret");
        assertThat(config().settings().toString()).doesNotContain("secret").contains("otel.exporter.otlp.headers");
    }

    @Test
    void theProxyDoesNotStartWithSubscriptionsThatCannotBeRead() {
        assertThatThrownBy(() -> new ClientTelemetryGateway().initialize(null, config()))
                .isInstanceOf(PluginConfigurationException.class)
                .hasMessageContaining("/etc/subscriptions");
        values.put("subscriptions", Map.of("path", "/x", "provider", "no.such.Provider"));
        assertThatThrownBy(() -> new ClientTelemetryGateway().initialize(null, config()))
                .isInstanceOf(PluginConfigurationException.class)
                .hasMessageContaining("no.such.Provider for configuration subscriptions.provider");
        assertThatThrownBy(() -> new ClientTelemetryGateway().initialize(null, null))
                .isInstanceOf(PluginConfigurationException.class)
                .hasMessageContaining("subscriptions.path");
    }
}
