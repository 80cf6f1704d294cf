/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.otlp.MalformedPushException;
import org.junit.jupiter.api.Test;

class PushReadingTest {
    private static final long NOW = 1_800_000_000_000L;

    private final PushReading reading = new PushReading();

    @Test
    void aRecordedConsumerIsReadInOneFormOfEachName() throws Exception {
        reading.read(PushBytes.recorded("java-4.4.0-consumer-1"));

        // Pushed with {topic} and without.
        assertThat(reading.value(Signal.RECORDS_CONSUMED)).isEqualTo(12_900);
        assertThat(reading.value(Signal.BYTES_CONSUMED)).isEqualTo(240_400);
        assertThat(reading.value(Signal.LAG)).isZero();
        assertThat(reading.value(Signal.RECORDS_SENT)).isNaN();
        assertThat(reading.isDelta(Signal.RECORDS_CONSUMED)).isTrue();
        assertThat(ClientKind.of(reading.kinds())).isEqualTo(ClientKind.CONSUMER);
        assertThat(reading.groupId()).isEqualTo("demo-group");
        assertThat(reading.newestTimeMs()).isEqualTo(1_795_999_761_981L);
    }

    @Test
    void nanIsNoValue() throws Exception {
        reading.read(PushBytes.recorded("java-4.4.0-consumer-1"));
        assertThat(reading.value(Signal.COMMIT_LATENCY)).isNaN();
        reading.read(PushBytes.cumulative(0, NOW)
                .with(Signal.LAG, Double.NaN, "topic", "t", "partition", "0")
                .with(Signal.LAG, 5, "topic", "t", "partition", "1")
                .bytes());
        assertThat(reading.value(Signal.LAG)).isEqualTo(5);
    }

    @Test
    void lagIsAddedUpOverThePartitions() throws Exception {
        reading.read(PushBytes.cumulative(0, NOW)
                .with(Signal.LAG, 3, "topic", "a", "partition", "0")
                .with(Signal.LAG, 4, "topic", "b", "partition", "0")
                .gauge(Signal.LAG.metric(), 1_000)
                .bytes());
        assertThat(reading.value(Signal.LAG)).isEqualTo(7);
    }

    @Test
    void theKindIsToldFromTheNames() throws Exception {
        reading.read(PushBytes.recorded("java-4.4.0-producer-1"));
        assertThat(ClientKind.of(reading.kinds())).isEqualTo(ClientKind.PRODUCER);
        reading.read(PushBytes.recorded("librdkafka-2.15-producer-1"));
        assertThat(ClientKind.of(reading.kinds())).isEqualTo(ClientKind.PRODUCER);
        assertThat(reading.value(Signal.PRODUCER_LATENCY)).isEqualTo(5.92);
        reading.read(PushBytes.cumulative(0, NOW)
                .with(Signal.RECORDS_CONSUMED, 1)
                .with(Signal.THREAD_STATE, 4, "thread_id", "t-1")
                .bytes());
        assertThat(ClientKind.of(reading.kinds())).isEqualTo(ClientKind.STREAMS);
        reading.read(PushBytes.cumulative(0, NOW).with(Signal.SHARE_RECORDS, 1).bytes());
        assertThat(ClientKind.of(reading.kinds())).isEqualTo(ClientKind.SHARE);
        reading.read(PushBytes.cumulative(0, NOW).with(Signal.ADMIN_REQUESTS, 1).bytes());
        assertThat(ClientKind.of(reading.kinds())).isEqualTo(ClientKind.ADMIN);
        reading.read(new byte[0]);
        assertThat(ClientKind.of(reading.kinds())).isEqualTo(ClientKind.OTHER);
    }

    @Test
    void threadsOfKafkaStreamsAreReducedToTheConspicuousOnes() throws Exception {
        reading.read(PushBytes.cumulative(0, NOW)
                .with(Signal.THREAD_STATE, 4, "thread_id", "a", "process_id", "p")
                .with(Signal.THREAD_STATE, 5, "process_id", "p", "thread_id", "b")
                .with(Signal.THREAD_STATE, 4, "thread_id", "c")
                .with(Signal.PROCESS_RATIO, 0.5, "thread_id", "a")
                .with(Signal.PUNCTUATE_RATIO, 0.4, "thread_id", "a")
                .with(Signal.COMMIT_RATIO, 0, "thread_id", "a")
                .with(Signal.PROCESS_RATIO, 0.8, "thread_id", "b")
                .with(Signal.PUNCTUATE_RATIO, 0, "thread_id", "b")
                .with(Signal.COMMIT_RATIO, 0, "thread_id", "b")
                .with(Signal.PROCESS_RATIO, 1, "thread_id", "c")
                .with(Signal.BLOCKED_NS, 10, "thread_id", "a")
                .with(Signal.BLOCKED_NS, 20, "thread_id", "b")
                .with(Signal.BLOCKED_NS, 60, "thread_id", "c")
                .bytes());
        assertThat(reading.value(Signal.THREAD_STATE)).as("one does not run").isEqualTo(5);
        assertThat(reading.value(Signal.PROCESS_RATIO)).as("of the busiest").isEqualTo(0.5);
        assertThat(reading.value(Signal.PUNCTUATE_RATIO)).isEqualTo(0.4);
        assertThat(reading.value(Signal.BLOCKED_NS)).as("the average").isEqualTo(30);
    }

    @Test
    void malformedBytesLeaveNothingOfThePushBefore() throws Exception {
        reading.read(PushBytes.recorded("java-4.4.0-consumer-1"));
        assertThatThrownBy(() -> reading.read(PushBytes.recorded("franz-go-malformed")))
                .isInstanceOf(MalformedPushException.class);
        assertThat(reading.value(Signal.RECORDS_CONSUMED)).isNaN();
        assertThat(reading.groupId()).isEmpty();
        assertThat(reading.kinds()).isZero();
    }
}
