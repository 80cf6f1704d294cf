/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.subscription.ClientMetricsConfigProvider;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that an invalid setting in {@code server.properties} stops a real broker, and that the log explains why. Unit
 * tests cover the individual settings, and {@link StoredSettingsIT} covers the cases in which the broker must run.
 */
@Tag("extended")
class SettingsIT {
    private static final String REPORTERS = "org.apache.kafka.common.metrics.JmxReporter," + BrokerWithPlugin.REPORTER;

    private static KafkaCluster cluster;
    private static Map<String, String> rightProperties;

    @BeforeAll
    static void layOut() throws IOException {
        cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .jars(BrokerWithPlugin.pluginJar())
                .property("metric.reporters", REPORTERS)
                .property("otel.exporter.otlp.endpoint", "http://localhost:4317")
                .property("config.providers", "telemetry")
                .property("config.providers.telemetry.class", ClientMetricsConfigProvider.class.getName())
                .property("client.telemetry.subscriptions.provider", "telemetry")
                .property("client.telemetry.subscriptions.path", "client-metrics.yaml")
                .build();
        rightProperties = new HashMap<>(cluster.node(1).properties());
    }

    @AfterAll
    static void remove() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            otel.exporter.otlp.endpoint | collector:4317 | otel.exporter.otlp.endpoint
            config.providers.telemetry.param.poll.ms | 50 | Invalid value 50 for configuration config.providers.<name>.param.poll.ms
            """)
    void anInvalidSettingFailsTheBrokerStartupAndIsNamed(String key, String value, String message) {
        KafkaNode node = cluster.node(1);
        node.properties().clear();
        node.properties().putAll(rightProperties);
        node.properties().put(key, value);

        assertThatThrownBy(node::start)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("ended with exit code")
                .hasMessageContaining("ConfigException")
                .satisfies(failure -> assertThat(failure.getMessage().lines().findFirst())
                        .hasValueSatisfying(first -> assertThat(first).contains(" instead of starting: ", message)));
    }

    /**
     * Otherwise only the Admin client would detect these errors, and it is created long after the broker has started.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bootstrap.servers | localhost | Invalid address localhost in client.telemetry.admin.bootstrap.servers: it needs a port from 1 to 65535
            request.timeout.ms | abc | In client.telemetry.admin.*: Invalid value abc for configuration request.timeout.ms: Not a number
            """)
    void anInvalidAdminClientSettingFailsTheBrokerStartup(String key, String value, String message) {
        anInvalidSettingFailsTheBrokerStartupAndIsNamed("client.telemetry.admin." + key, value, message);
    }
}
