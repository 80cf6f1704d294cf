/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.junit.CapturedLog;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtelPropertiesTest {
    private static final String GENERAL = "otel.exporter.otlp.endpoint";
    private static final String METRICS = "otel.exporter.otlp.metrics.endpoint";
    private static final String DEFAULTS = "http://localhost:4317, protocol grpc, compression none";

    private final CapturedLog log = new CapturedLog();

    @AfterEach
    void close() {
        log.close();
    }

    /** The variable may be meant for an agent, so it must not prevent the broker from starting. */
    @Test
    void anInheritedResourceAttributeThatCollidesIsIgnored() {
        OtelProperties inherited =
                OtelProperties.of(Map.of(), Map.of(), Map.of("OTEL_RESOURCE_ATTRIBUTES", "data.center=a,team=b"));

        assertThat(inherited
                        .withoutResourceAttributes(Set.of("data_center"), "the labels")
                        .resourceAttributes())
                .isEqualTo(Map.of("team", "b"));
        assertThat(log.lines("WARN Ignoring the key data.center")).hasSize(1);
    }

    @Test
    void aPlaceholderInAVariableIsAWarningOnlyIfThePluginUsesIt() {
        Map<String, String> env =
                Map.of("OTEL_EXPORTER_OTLP_HEADERS", "a=${env:s3cret}", "OTEL_SERVICE_NAME", "${env:NAME}");

        parse(Map.of("otel.exporter.otlp.headers", "a=b"), Map.of(), env);
        assertThat(log.lines("placeholder")).isEmpty();

        parse(Map.of(), Map.of(), env);
        assertThat(log.lines("placeholder"))
                .singleElement()
                .asString()
                .startsWith("WARN")
                .contains("OTEL_EXPORTER_OTLP_HEADERS")
                .doesNotContain("s3cret");
    }

    @Test
    void serverPropertiesWinOverSystemPropertiesOverEnvironmentVariables() {
        Map<String, String> env = Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "http://env");
        Map<String, String> system = Map.of(GENERAL, "http://system");

        assertThat(host(Map.of(), Map.of(GENERAL, ""), env)).isEqualTo("env");
        assertThat(host(Map.of(), system, env)).isEqualTo("system");
        assertThat(host(Map.of(GENERAL, "http://server"), system, env)).isEqualTo("server");
    }

    @Test
    void eitherFormInServerPropertiesHidesBothFormsFromOtherSources() {
        Map<String, String> system = Map.of(GENERAL, "http://general", METRICS, "http://metrics");

        assertThat(host(Map.of(), system, Map.of())).isEqualTo("metrics");
        assertThat(host(Map.of(GENERAL, "http://server"), system, Map.of())).isEqualTo("server");
        assertThat(host(Map.of(METRICS, " "), system, Map.of())).isEqualTo("localhost");
    }

    @Test
    void otherSettingsOfAnAgentHaveNoEffect() {
        Map<String, String> agent = Map.of(
                "OTEL_SDK_DISABLED", "true",
                "OTEL_CONFIG_FILE", "/nowhere",
                "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "nonsense",
                "OTEL_JAVA_EXPORTER_MEMORY_MODE", "nonsense");

        assertThat(parse(Map.of(GENERAL, "http://localhost:4317"), Map.of(), agent))
                .hasToString(DEFAULTS);
        assertThat(log.lines("otel.")).isEmpty();
    }

    @Test
    void unknownKeysInServerPropertiesAreWarnings() {
        parse(Map.of("otel.exporter.otlp.endpont", "http://x", "otel.sdk.disabled", "true"), Map.of(), Map.of());

        assertThat(log.lines("otel."))
                .containsExactlyInAnyOrder(
                        "WARN otel.exporter.otlp.endpont has no effect on this plugin; did you mean " + GENERAL + "?",
                        "WARN otel.sdk.disabled has no effect on this plugin");
    }

    @Test
    void effectiveSettingsFromOtherSourcesAreLoggedWithoutValues() {
        parse(
                Map.of(),
                Map.of(),
                Map.of("OTEL_EXPORTER_OTLP_METRICS_HEADERS", "a=s3cr3t", "OTEL_EXPORTER_OTLP_HEADERS", "a=b"));

        assertThat(log.lines("otel."))
                .singleElement()
                .asString()
                .contains("Using", "OTEL_EXPORTER_OTLP_METRICS_HEADERS")
                .doesNotContain("s3cr3t");
    }

    @Test
    void keysMapsAndDurationsFollowOpenTelemetry() {
        OtelProperties properties = OtelProperties.of(
                Map.of("otel.resource-attributes", " a = b ,, c=d=e,"),
                Map.of("OTEL.metric.export.interval", "1d"),
                Map.of());

        assertThat(properties.exportInterval()).hasDays(1);
        assertThat(properties.resourceAttributes()).isEqualTo(Map.of("a", "b", "c", "d=e"));
    }

    @ParameterizedTest
    @CsvSource({
        "OTEL_EXPORTER_OTLP_PROTOCOL, http/json",
        "OTEL_EXPORTER_OTLP_COMPRESSION, zstd",
        "OTEL_EXPORTER_OTLP_CERTIFICATE, /does/not/exist.pem",
        "OTEL_EXPORTER_OTLP_CLIENT_KEY, /does/not/exist.pem",
        "OTEL_EXPORTER_OTLP_CLIENT_CERTIFICATE, /does/not/exist.pem",
        "OTEL_EXPORTER_OTLP_HEADERS, authorization=s3cr3t€",
        "OTEL_EXPORTER_OTLP_TIMEOUT, 3600001",
        "OTEL_EXPORTER_OTLP_ENDPOINT, unix:///run/agent",
        "OTEL_EXPORTER_OTLP_METRICS_TEMPORALITY_PREFERENCE, upwards",
        "OTEL_RESOURCE_ATTRIBUTES, s3cr3t",
        "OTEL_METRIC_EXPORT_INTERVAL, 86400001"
    })
    void anInvalidVariableIsIgnoredWithAWarning(String variable, String value) {
        assertThat(parse(Map.of(), Map.of(), Map.of(variable, value))).hasToString(DEFAULTS);
        assertThat(log.lines("otel."))
                .singleElement()
                .asString()
                .contains("WARN Ignoring", variable)
                .doesNotContain(value);
    }

    @Test
    void theGeneralFormReplacesAnIgnoredFormForMetrics() {
        assertThat(host(Map.of(), Map.of(GENERAL, "http://general", METRICS, "invalid"), Map.of()))
                .isEqualTo("general");
    }

    @ParameterizedTest
    @CsvSource({"delta, 1", "cumulative, 0"})
    void deltaTemporalityFromAnotherSourceIsAWarning(String value, int warnings) {
        Map<String, String> env = Map.of("OTEL_EXPORTER_OTLP_METRICS_TEMPORALITY_PREFERENCE", value);

        assertThat(OtelProperties.of(Map.of(), Map.of(), env).temporalityPreference())
                .isEqualTo(value);
        assertThat(log.lines("changes the counters")).hasSize(warnings);
    }

    private static String host(Map<String, String> server, Map<String, String> system, Map<String, String> env) {
        return parse(server, system, env).url().host();
    }

    private static OtlpSettings parse(Map<String, String> server, Map<String, String> system, Map<String, String> env) {
        return OtlpSettings.parse(OtelProperties.of(server, system, env));
    }
}
