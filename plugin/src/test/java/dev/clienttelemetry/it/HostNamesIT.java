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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the rules in {@code data.md} for clients whose client id is a host name. */
@Tag("extended")
class HostNamesIT {
    private static final String SECURED = "SECURED";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";

    private static BrokerWithPlugin broker;

    @BeforeAll
    static void startBroker() throws Exception {
        broker = BrokerWithPlugin.builder()
                .cluster(cluster -> cluster.listener("PLAINTEXT", "PLAINTEXT").listener(SECURED, "SASL_PLAINTEXT"))
                .property("sasl.enabled.mechanisms", "PLAIN")
                .property("listener.name.secured.plain.sasl.jaas.config", PLAIN + " user_shop=\"p\";")
                .recipe("data.md", "host-names")
                .start();
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            3f2a9c81b7de,              billing
            3f2a9c81b7de-0,            billing
            ip-10-0-1-23.ec2.internal, billing
            ip-10-0-1-23,              billing
            ip-lookup-1,               ip-lookup
            """)
    void onlyConsumersWithAHostNameAreNamedAfterTheirGroup(String clientId, String application) {
        Map<String, String> settings = settingsFor(SECURED);
        settings.put("group.id", "billing");
        try (KafkaConsumer<String, String> consumer = broker.consumer(clientId, settings)) {
            consumer.subscribe(List.of("invoices"));

            await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> {
                consumer.poll(Duration.ofMillis(100));
                return !pointsOf(clientId).isEmpty();
            });

            assertThat(applicationsOf(clientId)).containsOnly(application);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            7c01d94e5a2b,              SECURED,   shop
            ip-10-0-2-45.ec2.internal, SECURED,   shop
            ip-10-0-2-46.ec2.internal, PLAINTEXT, ip-10-0-2-46.ec2.internal
            checkout-1,                SECURED,   checkout
            """)
    void onlyAuthenticatedProducersWithAHostNameAreNamedAfterTheirUser(
            String clientId, String listener, String application) {
        try (KafkaProducer<String, String> producer = broker.producer(clientId, settingsFor(listener))) {
            producer.send(new ProducerRecord<>("invoices", "invoice"));

            await().atMost(BrokerWithPlugin.ARRIVAL)
                    .until(() -> !pointsOf(clientId).isEmpty());

            assertThat(applicationsOf(clientId)).containsOnly(application);
        }
    }

    private static Map<String, String> settingsFor(String listener) {
        Map<String, String> settings = new HashMap<>();
        settings.put("bootstrap.servers", broker.cluster().bootstrapServers(listener));
        if (listener.equals(SECURED)) {
            settings.put("security.protocol", "SASL_PLAINTEXT");
            settings.put("sasl.mechanism", "PLAIN");
            settings.put("sasl.jaas.config", PLAIN + " username=\"shop\" password=\"p\";");
        }
        return settings;
    }

    private static List<String> applicationsOf(String clientId) {
        return pointsOf(clientId).stream()
                .map(point -> point.resource().get("client_application"))
                .toList();
    }

    private static List<ReceivedPoint> pointsOf(String clientId) {
        return broker.points(point -> clientId.equals(point.resource().get("client_id")));
    }
}
