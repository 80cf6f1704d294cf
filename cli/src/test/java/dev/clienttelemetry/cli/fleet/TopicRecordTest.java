/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.SkippedRecords.Reason;
import dev.clienttelemetry.otlp.Label;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.header.Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicRecordTest {
    private static final long NOW = 1_800_000_000_000L;

    private final SkippedRecords skipped = new SkippedRecords();

    @Test
    void aRecordHasTheLabelsOfItsHeaders() {
        TopicRecord record = Records.of(7, "billing").at(NOW, new byte[] {1});

        assertThat(record.key()).isEqualTo(Records.id(7));
        assertThat(record.labels().get(Label.CLIENT_ID)).isEqualTo("billing");
        assertThat(record.labels().get(Label.LISTENER_NAME)).isEmpty();
        assertThat(record.pushIntervalMs()).isEqualTo(10_000);
        assertThat(record.nodeId()).isEqualTo(1);
        assertThat(record.terminating()).isFalse();
        assertThat(record.isEnd()).isFalse();
        assertThat(record.isOfBroker()).isFalse();
    }

    @Test
    void anEmptyValueIsTheEndOfAnInstance() {
        assertThat(Records.of(7, "billing").at(NOW, new byte[0]).isEnd()).isTrue();
        assertThat(Records.of(7, "billing").at(NOW, null).isEnd()).isTrue();
    }

    @Test
    void theKeyOfABrokerIsNoInstance() {
        TopicRecord record = read("broker-12", Records.of(1, "x").headers().remove("client_instance_id"));
        assertThat(record.isOfBroker()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "x", "broker-", "broker-1x", "AAAAAAAAAAAAAAAAAAAAA=", "AAAAAAAAAAAAAAAAAAAAAAA", "\u001b[2J"
            })
    void anotherKeyIsSkippedRecords(String key) {
        assertThat(read(key, Records.of(1, "x").headers())).isNull();
        assertThat(skipped.count(Reason.KEY)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "push_interval_ms, -1",
        "push_interval_ms, 1e3",
        "push_interval_ms, 99999999999",
        "node_id, x",
        "terminating, maybe",
        "client_instance_id, AAAAAAAAAAAAAAAAAAAAAA",
    })
    void invalidHeadersAreSkippedRecords(String header, String value) {
        assertThat(read(Records.id(1), Records.of(1, "x").with(header, value).headers()))
                .isNull();
        assertThat(skipped.count(Reason.HEADERS)).isEqualTo(1);
    }

    @Test
    void aRepeatedHeaderIsSkippedRecordsAndAnUnknownOneIgnored() {
        Headers headers = Records.of(1, "x").headers();
        headers.add("traceparent", null).add("traceparent", new byte[9]);
        assertThat(read(Records.id(1), headers)).isNotNull();
        headers.add("client_id", "y".getBytes(StandardCharsets.UTF_8));
        assertThat(read(Records.id(1), headers)).isNull();
        assertThat(skipped.text()).isEqualTo("Skipped 1 record: 1 with invalid headers");
    }

    @Test
    void aTimestampInTheFutureIsSkippedRecords() {
        TopicRecord record = TopicRecord.of(
                Records.consumed(
                        Records.id(1).getBytes(StandardCharsets.UTF_8),
                        NOW + 600_000,
                        new byte[1],
                        Records.of(1, "x").headers()),
                NOW,
                skipped);
        assertThat(record).isNull();
        assertThat(skipped.count(Reason.FUTURE)).isEqualTo(1);
    }

    @Test
    void aLongLabelIsCut() {
        TopicRecord record = Records.of(1, "\u00e9".repeat(32_768)).at(NOW, new byte[1]);
        assertThat(record.labels().get(Label.CLIENT_ID)).isEqualTo("\u00e9".repeat(ClientLabels.MAX_LENGTH));
    }

    private TopicRecord read(String key, Headers headers) {
        return TopicRecord.of(
                Records.consumed(key.getBytes(StandardCharsets.UTF_8), NOW, new byte[1], headers), NOW, skipped);
    }
}
