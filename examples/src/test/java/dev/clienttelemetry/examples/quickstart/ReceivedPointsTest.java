/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReceivedPointsTest {
    private final ReceivedPoints received = new ReceivedPoints();

    @Test
    void showsThreeMetricsWithTheirLabelsWhenAllHaveArrived() {
        add("producer.topic.record.send.total", 0, Map.of("topic", "orders"));
        add("producer.topic.record.send.total", 120, Map.of("topic", "orders"));
        add("producer.request.latency.avg", 4.27, Map.of());
        add("producer.batch.size.avg", 9, Map.of());
        assertThat(received.samples()).isEmpty();

        add("consumer.fetch.manager.records.lag", 7, Map.of("topic", "payments", "partition", "1"));

        assertThat(received.samples())
                .containsExactly(
                        "org.apache.kafka.producer.topic.record.send.total = 120",
                        "  client_application=shop client_id=shop-1 topic=orders ...",
                        "org.apache.kafka.producer.request.latency.avg = 4.3",
                        "  client_application=shop client_id=shop-1 ...",
                        "org.apache.kafka.consumer.fetch.manager.records.lag = 7",
                        "  client_application=shop client_id=shop-1 topic=payments partition=1 ...");
    }

    private void add(String name, double value, Map<String, String> attributes) {
        Map<String, String> resource =
                Map.of("client_instance_id", "id", "client_id", "shop-1", "client_application", "shop");
        received.add(List.of(
                new ReceivedPoint(resource, "", "org.apache.kafka." + name, "", null, false, attributes, 0, 0, value)));
    }
}
