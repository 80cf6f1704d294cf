/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.subscription.SubscriptionFiles;
import dev.clienttelemetry.reporter.ClientTelemetryReporter;
import dev.clienttelemetry.testing.product.SubscriptionsDocs;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files and broker settings in subscriptions.md are valid. */
class SubscriptionSettingsDocsTest {
    @TempDir
    private Path dir;

    @Test
    void bothFormsOfTheFileAreTheSame() throws Exception {
        SubscriptionsDocs.write(dir);
        Path properties = dir.resolve("client-metrics.properties");
        FileConfigProvider kafkas = new FileConfigProvider();
        kafkas.configure(Map.of());
        try (SubscriptionSource source = SubscriptionSource.of(kafkas, properties.toString(), 30_000)) {
            assertThat(source.read())
                    .contains(SubscriptionFiles.read(dir.resolve("client-metrics.yaml"), unterminated -> {}));
        }
    }

    static Stream<SubscriptionsDocs.Block> theDocumentedBrokerSettingsAreValid() throws IOException {
        return SubscriptionsDocs.blocks().stream().filter(block -> block.file().equals("server.properties"));
    }

    @ParameterizedTest
    @MethodSource
    void theDocumentedBrokerSettingsAreValid(SubscriptionsDocs.Block block) throws IOException {
        try (ClientTelemetryReporter reporter = new ClientTelemetryReporter()) {
            reporter.configure(settings(block));
        }
    }

    private static Map<String, Object> settings(SubscriptionsDocs.Block block) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(block.text()));
        Map<String, Object> configs = new HashMap<>(Map.of(
                "process.roles", "broker,controller",
                "node.id", "1",
                "listeners", "PLAINTEXT://localhost:9092,INTERNAL://localhost:9094,CONTROLLER://localhost:9093"));
        properties.forEach((key, value) -> configs.put((String) key, value));
        return configs;
    }
}
