/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientTelemetryConfigTest {
    private static final String EXPORTER = "dev.clienttelemetry.reporter.ClientTelemetryReporter";
    private static final String RECEIVER = "dev.clienttelemetry.reporter.ClientTelemetryReceiverReporter";
    private static final String JMX = "org.apache.kafka.common.metrics.JmxReporter";

    @ParameterizedTest
    @ValueSource(strings = {"", "my.*.total", "**", "kafka.*", "kafka.", "org.apache.kafka.,Client-Metrics-"})
    void includedPrefixesMustBeAbleToMatch(String prefixes) {
        assertThatThrownBy(() -> new ClientTelemetryConfig(Map.of(Keys.METRICS_INCLUDE, prefixes)))
                .hasMessageContaining("literal prefixes that are not reserved");
    }

    @ParameterizedTest
    @CsvSource({"broker, , , 3", "broker, 2, , 2", "broker, 2, 4, 4", ", , 4, 4", ", , , "})
    void theTopicIsReplicatedLikeTheOffsetsTopicByDefault(String roles, String offsets, String own, Integer expected) {
        Map<String, String> host = new HashMap<>();
        host.put("client.telemetry.producer.bootstrap.servers", "localhost:9092");
        host.put("client.telemetry.producer.security.protocol", "PLAINTEXT");
        host.put("process.roles", roles);
        host.put("offsets.topic.replication.factor", offsets);
        host.put(Keys.TOPIC_REPLICATION_FACTOR, own);

        assertThat(new ClientTelemetryConfig(host).topic().replicationFactor()).isEqualTo(expected);
    }

    @Test
    void bufferAndStateTogetherAreAtMostHalfOfTheHeap() {
        Map<String, String> both = Map.of(Keys.BUFFER_MAX_BYTES, "5000000", Keys.STATE_MAX_BYTES, "3000000");
        Map<String, Long> huge = Map.of(Keys.BUFFER_MAX_BYTES, Long.MAX_VALUE, Keys.STATE_MAX_BYTES, Long.MAX_VALUE);

        assertThat(new ClientTelemetryConfig(both, 16_000_000).stateMaxBytes()).isEqualTo(3_000_000);
        assertThatThrownBy(() -> new ClientTelemetryConfig(both, 15_999_998))
                .hasMessageEndingWith("together must be at most 7999999, half of the heap (-Xmx)");
        assertThatThrownBy(() -> new ClientTelemetryConfig(huge)).hasMessageContaining("half of the heap");
    }

    @ParameterizedTest
    @CsvSource({"256, 16, 32", "1024, 64, 128", "8192, 64, 256"})
    void memoryDefaultsDependOnTheHeapSize(long heapMib, long bufferMib, long stateMib) {
        ClientTelemetryConfig config = new ClientTelemetryConfig(Map.of(), heapMib << 20);

        assertThat(config.bufferMaxBytes()).isEqualTo(bufferMib << 20);
        assertThat(config.stateMaxBytes()).isEqualTo(stateMib << 20);
    }

    @Test
    void theSmallestBufferNeedsNoOtherSetting() {
        Map<String, String> least = Map.of("client.telemetry.buffer.max.bytes", "1048576");

        assertThat(new ClientTelemetryConfig(least).delivery().batchMaxBytes()).isEqualTo(1_048_576);
        assertThat(new ClientTelemetryConfig(Map.of("client.telemetry.buffer.max.bytes", "2097153"))
                        .delivery()
                        .batchMaxBytes())
                .isEqualTo(2_097_152);
    }

    @Test
    void parsedValuesAndStringsGiveTheSameSettings() {
        Map<String, Object> strings = Map.of(
                "client.telemetry.labels", "client_id, principal",
                "client.telemetry.buffer.max.bytes", "8388608",
                "client.telemetry.batch.linger.ms", "7",
                "client.telemetry.subscriptions.prune", "true",
                "otel.exporter.otlp.headers", "a=b",
                "telemetry.max.bytes", "2000000",
                "node.id", "4",
                "process.roles", "broker,controller",
                "metric.reporters", JMX + "," + EXPORTER);
        Map<String, Object> parsed = Map.of(
                "client.telemetry.labels",
                List.of("client_id", "principal"),
                "client.telemetry.buffer.max.bytes",
                8_388_608,
                "client.telemetry.batch.linger.ms",
                7L,
                "client.telemetry.subscriptions.prune",
                true,
                "otel.exporter.otlp.headers",
                new Password("a=b"),
                "telemetry.max.bytes",
                2_000_000,
                "node.id",
                4,
                "process.roles",
                List.of("broker", "controller"),
                "metric.reporters",
                List.of(JMX, EXPORTER));

        ClientTelemetryConfig atStart = new ClientTelemetryConfig(strings);
        ClientTelemetryConfig later = new ClientTelemetryConfig(parsed);

        for (ClientTelemetryConfig config : List.of(atStart, later)) {
            assertThat(config.labels()).containsExactlyInAnyOrder(Label.CLIENT_ID, Label.PRINCIPAL);
            assertThat(config.bufferMaxBytes()).isEqualTo(8_388_608);
            assertThat(config.getInt(Keys.BATCH_LINGER_MS)).isEqualTo(7);
            assertThat(config.otel()).isEqualTo(Map.of("otel.exporter.otlp.headers", "a=b"));
            assertThat(config.telemetryMaxBytes()).isEqualTo(2_000_000);
            assertThat(config.nodeId()).isEqualTo("4");
            assertThat(config.isJmxReporterMissing()).isFalse();
        }
    }

    @Test
    void nullIsTreatedAsUnset() {
        Map<String, Object> withNull = new HashMap<>();
        withNull.put("client.telemetry.batch.linger.ms", null);
        withNull.put("client.telemetry.labels", null);
        withNull.put("otel.exporter.otlp.endpoint", null);
        withNull.put("metric.reporters", null);
        withNull.put("process.roles", null);

        ClientTelemetryConfig config = new ClientTelemetryConfig(withNull);

        assertThat(config.getInt(Keys.BATCH_LINGER_MS)).isEqualTo(500);
        assertThat(config.labels()).contains(Label.CLIENT_ID);
        assertThat(config.otel()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("listSettings")
    void aStrayCommaIsRejectedWithThePositionOfTheEmptyEntry(String key) {
        List<String> defaults = new ClientTelemetryConfig(Map.of()).getList(key);
        String entry = defaults.isEmpty() ? "shop" : defaults.get(0);
        Map<String, Integer> positions = Map.of(",", 1, ",X", 1, "X,", 2, "X,,X", 2, "X, ,X", 2, "X,X, ", 3);

        positions.forEach((list, position) -> assertThatThrownBy(
                        () -> new ClientTelemetryConfig(Map.of(key, list.replace("X", entry))))
                .isInstanceOf(ConfigException.class)
                .hasMessageEndingWith(key + ": entry " + position + " is empty; remove the extra comma"));
    }

    static Stream<String> listSettings() {
        return Keys.DEFINITION.configKeys().values().stream()
                .filter(key -> key.type == ConfigDef.Type.LIST)
                .map(key -> key.name);
    }

    @Test
    void anEmptyListOfLabelsIsValid() {
        assertThat(new ClientTelemetryConfig(Map.of("client.telemetry.labels", "")).labels())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            client.telemetry.service.name            | clientid        | must be a label, or = and a literal
            client.telemetry.service.name            | =               | must be a label, or = and a literal
            client.telemetry.service.name            | ''              | must be a label, or = and a literal
            client.telemetry.buffer.max.bytes        | 64m             | Not a number
            client.telemetry.buffer.max.bytes        | 1048575         | must be at least 1048576
            client.telemetry.batch.linger.ms         | 60001           | must be no more than 60000
            client.telemetry.nan.gauges              | keep            | must be one of: drop, pass
            client.telemetry.subscriptions.prune     | yes             | either true or false
            client.telemetry.subscriptions.provider  | git             | must be a name listed in config.providers, which is not set
            """)
    void anInvalidValueIsRejectedWithItsKeyAndTheValidValues(String key, String value, String right) {
        assertThatThrownBy(() -> new ClientTelemetryConfig(Map.of(key, value)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(key)
                .hasMessageContaining("Invalid value " + String.join(", ", value.split(",")))
                .hasMessageContaining(right);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            client_id,principle  | is not a label; expected 'principal'
            client_id,frobnicate | is not a label; expected one of client_instance_id, client_id
            """)
    void anUnknownLabelIsRejectedWithTheNearestKnownOne(String value, String message) {
        assertThatThrownBy(() -> new ClientTelemetryConfig(Map.of("client.telemetry.labels", value)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "client.telemetry.batch.linger, client.telemetry.batch.linger.ms",
        "client.telemetry.label, client.telemetry.labels",
        "client.telemetry.service_name, client.telemetry.service.name",
        "client.telemetry.Labels, client.telemetry.labels",
        "Client.Telemetry.labels, client.telemetry.labels",
        "client-telemetry.labels, client.telemetry.labels",
        "client_telemetry_service_name, client.telemetry.service.name",
        "CLIENT.TELEMETRY.SUBSCRIPTIONS.PATH, client.telemetry.subscriptions.path",
        "Client.Telemetry.admin.client.id, client.telemetry.admin.client.id",
        "client.telemetry.amdin.security.protocol, client.telemetry.admin.security.protocol",
        "client.telemetry.producr.security.protocol, client.telemetry.producer.security.protocol",
        "client.telemetry.exporter, client.telemetry.exporters",
        "client.telemetry.subscription.path, client.telemetry.subscriptions.path",
        "client.telemetry.port, client.telemetry.prometheus.port",
        "client.telemetry.admin.sasl.jaas.confg, client.telemetry.admin.sasl.jaas.config",
        "client.telemetry.producer.buffer.memry, client.telemetry.producer.buffer.memory",
    })
    void anUnknownKeyIsReportedWithASuggestionAndWithoutItsValue(String key, String nearest) {
        assertThat(logOf(Map.of(key, "s3cret")))
                .containsExactly("WARN Ignoring the unknown key " + key + ": the nearest known key is " + nearest);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client.telemetry.frobnicate",
                "client.telemetry.queue.capacity.of.the.whole.broker",
                "client.telemetry.",
                "client.telemetry",
                "client-telemetry"
            })
    void anUnknownKeyWithoutASimilarOneIsAWarningToo(String key) {
        assertThat(logOf(Map.of(key, "s3cret")))
                .containsExactly("WARN Ignoring the unknown key " + key + ": configuration.md lists all keys");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "prometheus.", "topic.", "admin.", "producer."})
    void kubernetesServiceVariablesAreIgnored(String service) {
        String prefix = Keys.PREFIX + service;
        Map<String, String> host = Map.of(
                Keys.EXPORTERS,
                "prometheus",
                prefix + "port",
                "tcp://10.0.0.7:80",
                prefix + "port.80.tcp",
                "tcp://10.0.0.7:80",
                prefix + "port.80.tcp.port",
                "80",
                prefix + "service.host",
                "10.0.0.7",
                prefix + "service.port",
                "80");

        assertThat(new ClientTelemetryConfig(host).prometheus().port()).isEqualTo(9464);
        assertThat(logOf(host)).hasSize(5).allMatch(line -> line.startsWith("WARN "));
    }

    private static List<String> logOf(Map<String, String> host) {
        try (CapturedLog log = new CapturedLog()) {
            new ClientTelemetryConfig(host);
            return log.lines();
        }
    }

    @Test
    void theTopicExporterUsesTheInterBrokerListener() {
        Map<String, String> host = Map.of(
                "client.telemetry.exporters", "otlp, topic",
                "client.telemetry.topic.name", "telemetry",
                "client.telemetry.topic.partitions", "12",
                "client.telemetry.producer.compression.type", "lz4",
                "client.telemetry.producer.metric.reporters", "org.apache.kafka.common.metrics.JmxReporter",
                "client.telemetry.producer.enable.metrics.push", "true",
                "process.roles", "broker",
                "listeners", "PLAINTEXT://broker1:9092");

        ClientTelemetryConfig settings = new ClientTelemetryConfig(host);

        assertThat(settings.exporters()).containsExactly("otlp", "topic");
        assertThat(settings.topic().name()).isEqualTo("telemetry");
        assertThat(settings.topic().create()).isTrue();
        assertThat(settings.topic().partitions()).isEqualTo(12);
        assertThat(settings.topic().replicationFactor()).isEqualTo(3);
        assertThat(settings.topic().retentionMs()).isEqualTo(21_600_000);
        assertThat(settings.topic().producer())
                .containsEntry("bootstrap.servers", "broker1:9092")
                .containsEntry("security.protocol", "PLAINTEXT")
                .containsEntry("compression.type", "lz4")
                .containsEntry("metric.reporters", List.of())
                .containsEntry("enable.metrics.push", "false");
    }

    @ParameterizedTest
    @CsvSource({
        "client.telemetry.exporters, console, must be one or more of otlp",
        "client.telemetry.exporters, '', must be one or more of otlp",
        "client.telemetry.topic.name, a b, must be a valid topic name",
        "client.telemetry.topic.retention.ms, 0, must be -1 for no limit",
        "client.telemetry.topic.partitions, 0, must be at least 1",
        "client.telemetry.producer.acks, 1, must not be set",
    })
    void anInvalidTopicSettingIsRejected(String key, String value, String message) {
        Map<String, String> host =
                new HashMap<>(Map.of("client.telemetry.exporters", "topic", "process.roles", "broker"));
        host.put(key, value);

        assertThatThrownBy(() -> new ClientTelemetryConfig(host).topic())
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(key)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "client.telemetry.topic.name, add topic to client.telemetry.exporters",
        "client.telemetry.prometheus.host, add prometheus to client.telemetry.exporters",
        "client.telemetry.instances.match, set client.telemetry.instances.export to selected",
        "client.telemetry.producer.sasl.jaas.config, add topic to client.telemetry.exporters",
        "client.telemetry.admin.sasl.jaas.config, set client.telemetry.subscriptions.path",
    })
    void anUnusedKeyIsAWarningWithoutItsValue(String key, String remedy) {
        assertThat(logOf(Map.of(key, "s3cret")))
                .containsExactly("WARN " + key + " is set, but nothing uses it: " + remedy + ", or remove the key");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            otel.exporter.otlp.headers                 | X-Scope-OrgID=${env:s3cret},b=${env:B} | true
            client.telemetry.static.labels             | env=${file:/s3cret:env}                | true
            client.telemetry.producer.sasl.jaas.config | M required password="${own:s3cret}";   | true
            client.telemetry.admin.sasl.jaas.config    | M required password="${env:s3cret}";   | true
            client.telemetry.admin.ssl.key.password    | ${own:a}${env:s3cret}                  | true
            client.telemetry.admin.sasl.jaas.config    | M required password="${own:s3cret}";   | false
            otel.exporter.otlp.headers                 | a=${s3cret},b={c:d}                    | false
            ssl.key.password                           | ${env:s3cret}                          | false
            """)
    void aPlaceholderThatNothingResolvesIsOneWarningWithoutTheValue(String key, String value, boolean warns) {
        Map<String, String> host = Map.ofEntries(
                Map.entry(Keys.EXPORTERS, "otlp,topic"),
                Map.entry(Keys.SUBSCRIPTIONS_PATH, "client-metrics.yaml"),
                Map.entry("client.telemetry.admin.config.providers", "own"),
                Map.entry(key, value));

        assertThat(logOf(host)).hasSize(warns ? 1 : 0).allSatisfy(line -> assertThat(line)
                .startsWith("WARN " + key + " contains an unresolved placeholder")
                .doesNotContain("s3cret"));
    }

    @ParameterizedTest
    @CsvSource({
        "topic, broker, , true",
        "topic, broker, '', true",
        "topic, broker, com.example.Authorizer, false",
        "topic, , , false",
        "otlp, broker, , false"
    })
    void onlyABrokerWithoutAnAuthorizerWarnsThatTheTopicIsOpen(
            String exporter, String roles, String authorizer, boolean warns) {
        Map<String, String> host = new HashMap<>();
        host.put(Keys.EXPORTERS, exporter);
        host.put("process.roles", roles);
        host.put("authorizer.class.name", authorizer);

        assertThat(logOf(host)).hasSize(warns ? 1 : 0).allSatisfy(line -> assertThat(line)
                .contains("WARN", "the cluster has no authorizer"));
    }

    @Test
    void theTopicIsCompressedWithZstdByDefault() {
        assertThat(new ClientTelemetryConfig(Map.of(Keys.EXPORTERS, "topic"))
                        .topic()
                        .producer())
                .containsEntry("compression.type", "zstd");
    }

    @Test
    void aPathAloneEnablesSubscriptionsAndTheAdminClientSettings() {
        Map<String, String> host = Map.of(
                Keys.SUBSCRIPTIONS_PATH, "client-metrics.yaml", "client.telemetry.admin.my.engine.factory.realm", "r");

        assertThat(new ClientTelemetryConfig(Map.of()).subscriptions()).isNull();
        assertThat(new ClientTelemetryConfig(host).subscriptions().path()).isEqualTo("client-metrics.yaml");
        assertThat(logOf(host)).isEmpty();
    }

    @Test
    void otherKeysAreIgnored() {
        assertThat(logOf(
                        Map.of("client.telemetryx", "1", "log.retention.ms", "-1", "client.quota.callback.class", "y")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                EXPORTER + "," + RECEIVER,
                RECEIVER + ", " + JMX + " ," + RECEIVER,
                JMX + "," + EXPORTER + "," + EXPORTER
            })
    void metricReportersMayNameThePluginOnce(String reporters) {
        assertThatThrownBy(() -> new ClientTelemetryConfig(Map.of("metric.reporters", reporters)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("metric.reporters")
                .hasMessageContaining("must name this plugin once")
                .hasMessageContaining(EXPORTER + " on Kafka 4.2 and later");
        assertThatThrownBy(
                        () -> new ClientTelemetryConfig(Map.of("metric.reporters", List.of(reporters.split(" *, *")))))
                .isInstanceOf(ConfigException.class);
    }

    @Test
    void aBatchFitsIntoTheBuffer() {
        assertThatThrownBy(() -> new ClientTelemetryConfig(Map.of(
                        "client.telemetry.buffer.max.bytes", "1048576",
                        "client.telemetry.batch.max.bytes", "1048577")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("Invalid value 1048577 for configuration client.telemetry.batch.max.bytes")
                .hasMessageContaining("must be at most client.telemetry.buffer.max.bytes, which is 1048576");
    }

    @Test
    void aProviderMustBeListedAndNeedsAPath() {
        Map<String, String> provider =
                Map.of("config.providers", "file,git", "client.telemetry.subscriptions.provider", "git");
        Map<String, String> both = new HashMap<>(provider);
        both.put("client.telemetry.subscriptions.path", "/etc/kafka/client-metrics.yaml");
        Map<String, String> other = new HashMap<>(both);
        other.put("client.telemetry.subscriptions.provider", "gti");

        new ClientTelemetryConfig(both);
        assertThatThrownBy(() -> new ClientTelemetryConfig(provider))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("client.telemetry.subscriptions.path")
                .hasMessageContaining("must be set, because client.telemetry.subscriptions.provider is git");
        assertThatThrownBy(() -> new ClientTelemetryConfig(other))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("Invalid value gti for configuration client.telemetry.subscriptions.provider")
                .hasMessageContaining("config.providers, which has file, git");
    }

    @Test
    void theHostsOwnKeysAreRead() {
        ClientTelemetryConfig broker =
                new ClientTelemetryConfig(Map.of("node.id", "-1", "broker.id", "3", "metric.reporters", EXPORTER));
        ClientTelemetryConfig gateway = new ClientTelemetryConfig(Map.of());

        assertThat(broker.nodeId()).isEqualTo("3");
        assertThat(broker.isJmxReporterMissing()).isTrue();
        assertThat(gateway.nodeId()).isNull();
        assertThat(gateway.isJmxReporterMissing()).isFalse();
        assertThat(gateway.telemetryMaxBytes()).isEqualTo(1_048_576);
    }
}
