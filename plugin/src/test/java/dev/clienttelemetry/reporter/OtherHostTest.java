/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.broker.JavaProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a host such as the gateway, which has Kafka's clients but not the broker's own libraries. */
@Tag("extended")
class OtherHostTest {
    private static final String JMX = "dev.clienttelemetry.metrics.JmxExposition";
    private static final String OPEN_TELEMETRY = "dev.clienttelemetry.metrics.OpenTelemetryExposition";

    static final class HostKind {
        public static void main(String[] args) {
            try (ClientTelemetryReceiverReporter reporter = new ClientTelemetryReceiverReporter()) {
                reporter.configure(Map.of("otel.exporter.otlp.endpoint", "http://127.0.0.1:1"));
                reporter.clientReceiver();
            }
        }
    }

    @Test
    void thePipelineRunsAndNothingThatNeedsABrokerIsLoaded(@TempDir Path directory) throws Exception {
        List<Path> classPath = JavaProcess.classPathWithout("kafka-server-common", "metrics-core");

        String loaded = JavaProcess.run(directory, classPath, HostKind.class, "-verbose:class");

        assertThat(loaded.lines().filter(line -> line.contains("dev.clienttelemetry.metrics.")))
                .anyMatch(line -> line.contains(OPEN_TELEMETRY))
                .noneMatch(line -> line.contains(JMX));
    }
}
