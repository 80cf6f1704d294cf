/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.testing.backend.PromqlAnswer;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipe in {@code installation.md} for clusters that have the same id and share a backend. */
@Tag("extended")
class SameClusterIdIT {
    private static final Uuid CLUSTER_ID = Uuid.randomUuid();
    private static final String RECORDS_SENT = "sum by (cluster_id, kafka_cluster) (increase("
            + "{__name__=\"kafka.application.org.apache.kafka.producer.record.send.total\"}[1h]))";

    @Test
    void staticLabelsSeparateTheCountersOfTheSameApplication(@TempDir Path directory) throws Exception {
        Path binary = VictoriaMetrics.binary();
        assumeTrue(binary != null, "skipped: no victoria-metrics on the path and VICTORIA_METRICS names none");
        try (VictoriaMetrics backend = VictoriaMetrics.start(binary, directory);
                BrokerWithPlugin orders = exportingTo(backend)
                        .recipe("installation.md", "cluster-label")
                        .start();
                BrokerWithPlugin payments = exportingTo(backend)
                        .property("client.telemetry.static.labels", "kafka_cluster=payments")
                        .start();
                KafkaProducer<String, String> busy = orders.producer("checkout");
                KafkaProducer<String, String> quiet = payments.producer("checkout")) {
            send(busy, 100);
            send(quiet, 1);

            await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> assertThat(
                            PromqlAnswer.of(backend.query(RECORDS_SENT)).values())
                    .isEqualTo(Map.of(labelsOf("orders"), 100.0, labelsOf("payments"), 1.0)));
        }
    }

    private static BrokerWithPlugin.Builder exportingTo(VictoriaMetrics backend) {
        return BrokerWithPlugin.builder()
                .cluster(cluster -> cluster.clusterId(CLUSTER_ID))
                .protocol("http/protobuf")
                .property("otel.exporter.otlp.endpoint", backend.otlpEndpoint())
                .property("client.telemetry.applications.interval.ms", "2000");
    }

    private static void send(KafkaProducer<String, String> producer, int records) {
        for (int i = 0; i < records; i++) {
            producer.send(new ProducerRecord<>("carts", "cart-" + i));
        }
        producer.flush();
    }

    private static Map<String, String> labelsOf(String cluster) {
        return Map.of("cluster_id", CLUSTER_ID.toString(), "kafka_cluster", cluster);
    }
}
