/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.examples.quickstart.GatewayQuickstart;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program of {@code examples/gateway/run.sh} with the example's files and the packaged jar. */
@Tag("extended")
class ExampleIT {
    @Test
    void theExampleReceivesTheMetricsOfAllClients(@TempDir Path directory) throws Exception {
        Path examples = Path.of("..", "examples").toAbsolutePath();
        List<String> command = JavaProcess.shortLived("-Xmx256m");
        String distributions = System.getProperty(KafkaDistribution.DIRECTORY_PROPERTY);
        if (distributions != null) {
            command.add("-D" + KafkaDistribution.DIRECTORY_PROPERTY + "=" + distributions);
        }
        command.addAll(List.of(
                "-Dquickstart.gateway.jar=" + Path.of(System.getProperty("gateway.jar")),
                "-Dquickstart.examples=" + examples,
                "-cp",
                // This matches the script. This module uses the proxy's version of kafka-clients, which the recommended
                // file omits.
                examples.resolve("target/classes") + File.pathSeparator + examples.resolve("target/libs/*"),
                GatewayQuickstart.class.getName()));
        JavaProcess example = JavaProcess.start(directory, "example", command, Map.of());
        try {
            boolean finished = example.awaitOutput("received ", Duration.ofMinutes(10));

            assertThat(finished).as(example.out() + example.err()).isTrue();
            assertThat(example.out())
                    .contains("from 14 client instances", "Some of the metrics that arrived", "client_application=");
        } finally {
            example.stop(Duration.ofSeconds(30));
            example.kill();
        }
    }
}
