/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.ShownValues;
import dev.clienttelemetry.pipeline.Pipeline;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.otlp.Payloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fills the plugin's memory until it drops data, and compares the usage with the thresholds of the shipped alerts. */
@Tag("extended")
class AlertThresholdsTest {
    private static final Path RULES = Path.of("../examples/prometheus/client-telemetry-prometheus.rules.yaml");
    private static final int MAX_BYTES = 1024 * 1024;

    @Test
    void aFullBudgetAndAFullBufferAreAboveTheirThresholds() throws IOException {
        Map<String, Object> settings = Map.of(
                "otel.exporter.otlp.endpoint", "http://localhost:" + FreePorts.next(),
                "client.telemetry.state.max.bytes", MAX_BYTES,
                "client.telemetry.buffer.max.bytes", MAX_BYTES);
        ShownValues shown = new ShownValues();
        try (Pipeline pipeline = Pipeline.create(new ClientTelemetryConfig(settings), false)) {
            pipeline.metrics().show(shown);
            pipeline.start("1", "cluster");
            BrokerReceiver pushes = new BrokerReceiver();
            pushes.connect(pipeline);

            await().pollInterval(Duration.ofMillis(1)).until(() -> {
                pushes.push(
                        RequestClientTest.context("app", "10.1.2.3", 5000, "alice", "apache-kafka-java", "4.4.0"),
                        Push.of(Uuid.randomUuid(), Payloads.read("java-4.4.0-producer-1")),
                        300_000);
                return pipeline.metrics().stateDropped().total() > 0
                        && pipeline.metrics().exporter("otlp").pushesDropped().total(PushDropReason.BUFFER_FULL) > 0;
            });

            assertThat((double) shown.value(Instrument.STATE_BYTES) / MAX_BYTES)
                    .isGreaterThan(threshold("ClientTelemetryStateNearlyFull"));
            assertThat((double) shown.value(Instrument.BUFFER_BYTES) / MAX_BYTES)
                    .isGreaterThan(threshold("ClientTelemetryBufferFull"));
        }
    }

    private static double threshold(String alert) throws IOException {
        Matcher threshold = Pattern.compile("(?s)" + alert + ".*? > ([0-9.]+)").matcher(Files.readString(RULES));
        assertThat(threshold.find()).isTrue();
        return Double.parseDouble(threshold.group(1));
    }
}
