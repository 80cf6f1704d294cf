/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.testing.backend.Prometheus;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class ConsoleRulesTest {
    @Test
    void promtoolConfirmsTheAlerts() throws Exception {
        assumeTrue(Prometheus.binaries() != null, "needs PROMETHEUS, the directory of its binary; .ci/run sets it");
        String promtool = Prometheus.binaries().resolve("promtool").toString();

        Process process = new ProcessBuilder(promtool, "test", "rules", "src/test/prometheus/console.test.yaml")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }
}
