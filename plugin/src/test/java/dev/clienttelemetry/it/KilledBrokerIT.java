/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.broker.ProducerCounts;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class KilledBrokerIT {
    private static final int RECORDS = 100;

    @Test
    void aClientFailsOverToAnotherBrokerAndItsCountersStayExact() throws Exception {
        try (BrokerWithPlugin brokers = BrokerWithPlugin.builder()
                        // Leaves time to kill the broker between the export of one push and the next push.
                        .interval(Duration.ofSeconds(8))
                        .cluster(cluster -> cluster.combined(3))
                        .property("default.replication.factor", "3")
                        .start();
                KafkaProducer<String, String> producer = brokers.producer("survivor")) {
            Uuid id = producer.clientInstanceId(BrokerWithPlugin.ARRIVAL);
            sendAndCompare(brokers, producer, id);
            KafkaNode first = brokerOf(brokers, id);

            // A client is silent for minutes if its broker dies before it has answered a push.
            brokers.awaitNextPush(id);
            first.kill();
            sendAndCompare(brokers, producer, id);

            assertThat(brokerOf(brokers, id)).isNotSameAs(first);
        }
    }

    private static void sendAndCompare(
            BrokerWithPlugin brokers, KafkaProducer<String, String> producer, Uuid clientInstanceId) {
        for (int i = 0; i < RECORDS; i++) {
            producer.send(new ProducerRecord<>("survives", "value " + i));
        }
        producer.flush();
        await().atMost(BrokerWithPlugin.ARRIVAL)
                .untilAsserted(() -> assertThat(increase(brokers.points(clientInstanceId)))
                        .isEqualTo(ProducerCounts.recordsSent(producer)));
    }

    /**
     * Adds up the last values of the counter's sequences. There is one sequence for each broker, and each starts at 0.
     */
    private static double increase(List<ReceivedPoint> points) {
        Map<List<Object>, Double> sequences = new HashMap<>();
        points.stream()
                .filter(point -> point.name().equals(ProducerCounts.RECORDS_SENT))
                .forEach(point -> sequences.merge(
                        List.of(point.resource(), point.startTimeUnixNano()), point.value(), Math::max));
        return sequences.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    private static KafkaNode brokerOf(BrokerWithPlugin brokers, Uuid clientInstanceId) {
        ReceivedPoint latest = brokers.points(clientInstanceId).stream()
                .max(Comparator.comparingLong(ReceivedPoint::timeUnixNano))
                .orElseThrow();
        return brokers.cluster().node(Integer.parseInt(latest.resource().get("broker_id")));
    }
}
