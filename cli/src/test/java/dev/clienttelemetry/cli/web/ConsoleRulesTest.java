/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.product.Recipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class ConsoleRulesTest {
    @Test
    void promtoolConfirmsTheAlerts() throws Exception {
        assertPasses(Path.of("src/test/prometheus/console.test.yaml"));
    }

    @Test
    void promtoolConfirmsTheExampleForASilentTopic(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("example.yaml"), Recipe.read("operations.md", "topic-silent"));

        assertPasses(Files.copy(Path.of("src/test/prometheus/silent-topic.test.yaml"), directory.resolve("test.yaml")));
    }

    private static void assertPasses(Path tests) throws Exception {
        assumeTrue(Prometheus.binaries() != null, "needs PROMETHEUS, the directory of its binary; .ci/run sets it");
        String promtool = Prometheus.binaries().resolve("promtool").toString();

        Process process = new ProcessBuilder(promtool, "test", "rules", tests.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }
}
