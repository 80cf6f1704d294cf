/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static io.opentelemetry.proto.metrics.v1.AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests Kafka 3.7, the first version with client telemetry. It passes pushes to the plugin without decompressing them.
 */
@Tag("extended")
class OldBrokerIT {
    private static final byte GZIP = 1;
    private static final byte SNAPPY = 2;
    private static final Path FRANZ_GO = Path.of("../testing/src/main/resources/payloads/franz-go-raw-snappy.bin");

    @Test
    void newClientsPushThroughKafka37() throws Exception {
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                .version("3.7.2")
                .property(
                        "client.telemetry.labels",
                        "client_instance_id,client_id,client_source_port,broker_id,cluster_id")
                .property("telemetry.max.bytes", "100000")
                .property("otel.metric.export.interval", "500")
                .start()) {
            try (KafkaProducer<String, String> producer = broker.producer("new-client")) {
                for (int i = 0; i < 42; i++) {
                    producer.send(new ProducerRecord<>("old", "value"));
                }
                producer.flush();
                Uuid id = producer.clientInstanceId(BrokerWithPlugin.ARRIVAL);

                ReceivedPoint point = broker.awaitRecordsSent(producer, id);

                assertThat(point.temporality()).isEqualTo(AGGREGATION_TEMPORALITY_CUMULATIVE);
                assertThat(point.resource())
                        .containsEntry("service.instance.id", id.toString())
                        .containsEntry("service.name", "new-client")
                        .containsEntry("client_id", "new-client")
                        .containsEntry("broker_id", "1")
                        .containsEntry("cluster_id", broker.clusterId())
                        .as("3.7 does not provide the port")
                        .doesNotContainKey("client_source_port");
            }
            assertThat(broker.node().log().lines().filter(line -> line.contains("Kafka Client Telemetry ")))
                    .hasSize(1);
            byte[] tooLarge = RawClient.gzip(new byte[100_001]);
            assertThat(pushOnce(broker, tooLarge, GZIP)).isEqualTo(Errors.NONE);
            assertThat(pushOnce(broker, Arrays.copyOf(RawClient.gzip(ForgedLabels.payload()), 60), GZIP))
                    .isEqualTo(Errors.INVALID_RECORD);
            assertThat(pushOnce(broker, ForgedLabels.payload(), (byte) 0)).isEqualTo(Errors.NONE);
            broker.awaitPoint(point -> point.name().equals(ForgedLabels.METRIC));
            assertThat(pushOnce(broker, Files.readAllBytes(FRANZ_GO), SNAPPY)).isEqualTo(Errors.NONE);
            broker.awaitPoint(point -> point.scope().equals("kgo"));
            broker.awaitPoint(point -> point.name().equals("client_telemetry.push.dropped")
                    && "otlp".equals(point.attributes().get("client_telemetry.exporter"))
                    && "too_large".equals(point.attributes().get("error.type"))
                    && point.value() == 1);
            assertThat(broker.node().standardError()).doesNotContain("dev.clienttelemetry");
        }
    }

    private static Errors pushOnce(BrokerWithPlugin broker, byte[] payload, byte compressionType) throws Exception {
        try (RawClient client = new RawClient(broker.cluster().bootstrapServers(), "raw")) {
            client.subscribe();
            return client.push(payload, compressionType, false);
        }
    }
}
