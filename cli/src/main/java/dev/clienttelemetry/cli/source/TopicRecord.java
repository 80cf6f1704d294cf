/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import dev.clienttelemetry.core.topic.TelemetryRecord;

/** A record of the telemetry topic with a valid key and headers. Its value is not checked yet. */
public record TopicRecord(TelemetryRecord record) implements Observation {
    @Override
    public long timeMs() {
        return record.receivedMs();
    }

    /** Returns this record with a different payload. */
    public TopicRecord withValue(byte[] value) {
        return with(record.receivedMs(), value);
    }

    /** Returns this record with its timestamp shifted by {@code shiftMs}, which may be negative. */
    public TopicRecord later(long shiftMs) {
        return shiftMs == 0 ? this : with(record.receivedMs() + shiftMs, record.value());
    }

    private TopicRecord with(long receivedMs, byte[] value) {
        return new TopicRecord(new TelemetryRecord(
                record.key(),
                receivedMs,
                record.labels(),
                record.pushIntervalMs(),
                record.terminating(),
                record.nodeId(),
                value));
    }
}
