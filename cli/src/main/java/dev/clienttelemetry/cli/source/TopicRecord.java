/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.core.otlp.PushCheck;
import dev.clienttelemetry.core.topic.MalformedRecordException;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A record of the telemetry topic with a valid key, valid headers and a value that {@link PushCheck} accepts. */
public record TopicRecord(TelemetryRecord record) implements Observation {
    /** Checks and parses a record from any writer. */
    public static TopicRecord parse(ConsumerRecord<byte[], byte[]> consumed)
            throws MalformedRecordException, MalformedPushException {
        TelemetryRecord record = TelemetryRecord.parse(consumed);
        PushCheck.check(record.value(), record.value().length);
        return new TopicRecord(record);
    }

    @Override
    public long timeMs() {
        return record.receivedMs();
    }

    /** Returns this record with another payload. */
    public TopicRecord withValue(byte[] value) {
        return new TopicRecord(new TelemetryRecord(
                record.key(),
                record.receivedMs(),
                record.labels(),
                record.pushIntervalMs(),
                record.terminating(),
                record.nodeId(),
                value));
    }
}
