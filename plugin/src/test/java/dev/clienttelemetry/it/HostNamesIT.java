/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the rule in {@code data.md} for consumers whose client id is a host name. */
@Tag("extended")
class HostNamesIT {
    private static BrokerWithPlugin broker;

    @BeforeAll
    static void startBroker() throws Exception {
        broker = BrokerWithPlugin.builder().recipe("data.md", "host-names").start();
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            3f2a9c81b7de,              billing
            ip-10-0-1-23.ec2.internal, billing
            ip-10-0-1-23,              billing
            ip-lookup-1,               ip-lookup
            """)
    void onlyConsumersWithAHostNameAreNamedAfterTheirGroup(String clientId, String application) {
        try (KafkaConsumer<String, String> consumer = broker.consumer(clientId, Map.of("group.id", "billing"))) {
            consumer.subscribe(List.of("invoices"));

            await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> {
                consumer.poll(Duration.ofMillis(100));
                return !pointsOf(clientId).isEmpty();
            });

            assertThat(pointsOf(clientId))
                    .extracting(point -> point.resource().get("client_application"))
                    .containsOnly(application);
        }
    }

    private static List<ReceivedPoint> pointsOf(String clientId) {
        return broker.points(point -> clientId.equals(point.resource().get("client_id")));
    }
}
