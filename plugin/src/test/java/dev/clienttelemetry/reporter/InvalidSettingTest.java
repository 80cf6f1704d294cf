/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.subscription.ClientMetricsConfigProvider;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks invariant 12: the reporter throws only at startup, and only if editing {@code server.properties} repairs the
 * cause. Kafka passes {@code metric.reporters} as text at startup, and as a list when it adds a reporter later.
 */
class InvalidSettingTest {
    private static final String JMX = "org.apache.kafka.common.metrics.JmxReporter";
    private static final String EXPORTER = ClientTelemetryReporter.class.getName();
    private static final String RECEIVER = ClientTelemetryReceiverReporter.class.getName();
    private static final String DYNAMIC = "WARN The plugin was added by a dynamic metric.reporters";

    private final CapturedLog log = new CapturedLog();
    private final ClientTelemetryReporter reporter = new ClientTelemetryReporter();

    @AfterEach
    void stop() {
        reporter.close();
        log.close();
    }

    /** Each part that checks settings has a case, with the text that names its cause. */
    static Stream<Arguments> invalidSettings() {
        return Stream.of(
                Arguments.of("batch.linger.ms", Map.of("client.telemetry.batch.linger.ms", "x")),
                Arguments.of("half of the heap", Map.of("client.telemetry.buffer.max.bytes", "9000000000000")),
                Arguments.of("otlp.endpoint", Map.of("otel.exporter.otlp.endpoint", "localhost:4317")),
                Arguments.of(
                        "otlp.certificate",
                        Map.of(
                                "otel.exporter.otlp.endpoint", "https://localhost:4317",
                                "otel.exporter.otlp.certificate", "missing.pem")),
                Arguments.of(
                        "client.telemetry.producer.",
                        Map.of("client.telemetry.exporters", "otlp,topic", "client.telemetry.producer.linger.ms", "x")),
                Arguments.of(
                        "client.telemetry.admin.",
                        Map.of(
                                "client.telemetry.subscriptions.path", "client-metrics.yaml",
                                "client.telemetry.admin.request.timeout.ms", "x")),
                Arguments.of(
                        "remove client.telemetry.subscriptions.provider from the file",
                        Map.of("config.providers", "file", "client.telemetry.subscriptions.provider", "telemetry")),
                Arguments.of(
                        "param.poll.ms",
                        Map.of(
                                "config.providers", "telemetry",
                                "config.providers.telemetry.class", ClientMetricsConfigProvider.class.getName(),
                                "config.providers.telemetry.param.poll.ms", "50",
                                "client.telemetry.subscriptions.provider", "telemetry",
                                "client.telemetry.subscriptions.path", "client-metrics.yaml")));
    }

    @ParameterizedTest
    @MethodSource("invalidSettings")
    void atStartupAnInvalidSettingIsThrown(String cause, Map<String, String> settings) {
        for (String reporters : List.of(EXPORTER, JMX + " , " + EXPORTER)) {
            assertThatThrownBy(() -> start(reporters, settings))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining(cause);
        }
        assertThat(errors()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("invalidSettings")
    void inADynamicAdditionAnInvalidSettingDisablesTheReporter(String cause, Map<String, String> settings) {
        start(List.of(JMX, EXPORTER), settings);

        assertDisabledBy(cause);
        assertThat(log.lines(DYNAMIC)).hasSize(1);
    }

    static Stream<Object> aValueThatNamesThePluginTwiceDisablesTheReporter() {
        return Stream.of(
                List.of(JMX, EXPORTER, RECEIVER),
                JMX + "," + EXPORTER + "," + RECEIVER,
                RECEIVER + ", " + EXPORTER,
                EXPORTER + "," + EXPORTER);
    }

    /** Even as text, the value may come from a metadata snapshot. The error must be complete, although it is long. */
    @ParameterizedTest
    @MethodSource
    void aValueThatNamesThePluginTwiceDisablesTheReporter(Object reporters) {
        start(reporters, Map.of());

        assertDisabledBy("keep " + EXPORTER + " on Kafka 4.2 and later, otherwise " + RECEIVER);
    }

    /** The plugin cannot tell when another reporter, such as a wrapper, configures it. */
    @Test
    void aReporterThatTheValueDoesNotNameIsOnlyDisabled() {
        start("com.example.Wrapper", Map.of("otel.exporter.otlp.endpoint", "localhost:4317"));

        assertDisabledBy("otel.exporter.otlp.endpoint");
    }

    @ParameterizedTest
    @MethodSource
    void theErrorIsOneLineWithoutSecrets(String key, String value) {
        start(List.of(JMX, EXPORTER), Map.of(key, value));

        assertDisabledBy(key);
        assertThat(log.lines()).noneMatch(line -> line.contains("s3cret") || line.contains("\n"));
    }

    static Stream<Arguments> theErrorIsOneLineWithoutSecrets() {
        return Stream.of(
                Arguments.of("otel.exporter.otlp.endpoint", "user:s3cret@localhost:4317"),
                Arguments.of("otel.exporter.otlp.headers", "Bearer s3cret"),
                Arguments.of("client.telemetry.nan.gauges", "password=s3cret"),
                Arguments.of("client.telemetry.nan.gauges", "https://user:s3cret@localhost"),
                Arguments.of("client.telemetry.nan.gauges", "keep\nERROR forged"));
    }

    @Test
    void anUnexpectedFailureInInitDisablesTheReporter() {
        reporter.configure(broker(List.of(JMX, EXPORTER), Map.of()));

        reporter.init(Collections.singletonList(null));

        assertDisabledBy("NullPointerException");
    }

    /** Makes the calls with which Kafka adds a reporter. */
    private void start(Object reporters, Map<String, String> settings) {
        reporter.configure(broker(reporters, settings));
        reporter.contextChange(new KafkaMetricsContext("kafka.server", Map.of("kafka.cluster.id", "cluster")));
        reporter.init(List.of());
        reporter.clientTelemetryExporter();
    }

    private static Map<String, Object> broker(Object reporters, Map<String, String> settings) {
        Map<String, Object> configs = new HashMap<>(settings);
        configs.put("process.roles", "broker");
        configs.put("listeners", "PLAINTEXT://localhost:9092");
        configs.put("metric.reporters", reporters);
        return configs;
    }

    private void assertDisabledBy(String cause) {
        assertThat(errors())
                .singleElement()
                .asString()
                .startsWith("ERROR Client telemetry is disabled")
                .contains(cause);
        assertThatThrownBy(reporter::metrics).isInstanceOf(IllegalStateException.class);
        // A running reporter would reject this malformed push.
        reporter.clientTelemetryExporter().exportMetrics(null, Push.of(new Uuid(1, 2), new byte[] {1}));
    }

    private List<String> errors() {
        return log.lines().stream().filter(line -> line.startsWith("ERROR")).toList();
    }
}
