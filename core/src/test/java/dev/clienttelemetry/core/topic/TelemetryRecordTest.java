/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.label.Label;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TelemetryRecordTest {
    private static final String ID = "broker-123456789012345";
    private static final TelemetryRecord PUSH = new TelemetryRecord(
            ID,
            0,
            Map.of(Label.CLIENT_INSTANCE_ID, ID, Label.CLIENT_APPLICATION, "shop", Label.PRINCIPAL, "User:é"),
            60_000,
            true,
            Integer.MAX_VALUE,
            new byte[] {1});

    @Test
    void recordsAreReadAsTheyWereWritten() throws Exception {
        TelemetryRecord ofBroker = TelemetryRecord.ofBroker(3, 0, new byte[] {2});
        for (TelemetryRecord written : List.of(PUSH, ofBroker)) {
            TelemetryRecord read = TelemetryRecord.parse(consumed(written));

            assertThat(read)
                    .usingRecursiveComparison()
                    .ignoringFields("receivedMs")
                    .isEqualTo(written);
            assertThat(read.isOfBroker()).isEqualTo(written.equals(ofBroker));
        }
        assertThat(PUSH.application()).isEqualTo(new ApplicationId("shop", "User:é"));
    }

    @ParameterizedTest
    @CsvSource({"client_instance_id,other", "node_id,x", "node_id,2147483648", "push_interval_ms,-1", "terminating,yes"
    })
    void invalidHeadersAreRejected(String key, String value) {
        ConsumerRecord<byte[], byte[]> record = consumed(PUSH);
        record.headers().remove(key).add(key, value.getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> TelemetryRecord.parse(record)).hasMessageContaining("HEADERS");
    }

    @Test
    void aRepeatedLabelIsRejected() {
        ConsumerRecord<byte[], byte[]> record = consumed(PUSH);
        record.headers().add("principal", null);

        assertThatThrownBy(() -> TelemetryRecord.parse(record)).hasMessageContaining("HEADERS");
    }

    @Test
    void aRecordWithoutKeyIsRejected() {
        assertThatThrownBy(() -> TelemetryRecord.parse(new ConsumerRecord<>("t", 0, 0, null, null)))
                .hasMessageContaining("KEY");
    }

    private static ConsumerRecord<byte[], byte[]> consumed(TelemetryRecord written) {
        ProducerRecord<byte[], byte[]> sent = written.toProducerRecord("t");
        ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>("t", 0, 0, sent.key(), sent.value());
        sent.headers().forEach(record.headers()::add);
        return record;
    }
}
