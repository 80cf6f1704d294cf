/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import dev.clienttelemetry.core.topic.TelemetryRecord;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.instance.Labels;
import dev.clienttelemetry.metrics.ServiceIdentity;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Creates the {@link TelemetryRecord}s of one host. Immutable. */
final class TopicRecords {
    private final String topic;
    private final ServiceIdentity host;
    private final int nodeId;

    TopicRecords(String topic, ServiceIdentity host) {
        this.topic = topic;
        this.host = host;
        this.nodeId = TelemetryRecord.number(host.nodeId());
    }

    /**
     * Returns the record for a push or for the end of an instance. Its headers carry all labels, including those that
     * the payload omits.
     */
    ProducerRecord<byte[], byte[]> of(OutgoingPush push) {
        return new TelemetryRecord(
                        push.instance().idText(),
                        push.receivedEpochMillis(),
                        Labels.of(host.nodeId(), host.clusterId(), push.instance(), push.client()),
                        push.pushIntervalMs(),
                        push.terminating(),
                        nodeId,
                        push.bytes())
                .toProducerRecord(topic);
    }

    /** Returns whether the host has a numeric node id, which the key of its own metrics needs. */
    boolean hasNodeId() {
        return nodeId >= 0;
    }

    ProducerRecord<byte[], byte[]> ofOwnMetrics(byte[] value, long epochMillis) {
        return TelemetryRecord.ofBroker(nodeId, epochMillis, value).toProducerRecord(topic);
    }
}
