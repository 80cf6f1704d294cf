/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.metrics.ServiceIdentity;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;

/** Makes the records of the telemetry topic. Their form is API: {@code src/site/markdown/topic.md}. Thread-safe. */
final class TopicRecords {
    private static final Pattern NODE_ID = Pattern.compile("[0-9]{1,10}");

    private final String topic;
    private final BiFunction<ServiceIdentity, OutgoingPush, Map<String, String>> labels;
    private final ServiceIdentity host;
    /** Null if it is not a number: a gateway's may be any text. */
    private final byte[] nodeId;

    /**
     * Creates records of one host.
     *
     * @param labels returns all known labels of a push by their keys
     */
    TopicRecords(
            String topic, BiFunction<ServiceIdentity, OutgoingPush, Map<String, String>> labels, ServiceIdentity host) {
        this.topic = topic;
        this.labels = labels;
        this.host = host;
        boolean isNumber =
                host.nodeId() != null && NODE_ID.matcher(host.nodeId()).matches();
        this.nodeId = isNumber ? utf8(host.nodeId()) : null;
    }

    /** Returns the record of a push or of an instance's end, the same one for each attempt. */
    ProducerRecord<byte[], byte[]> of(OutgoingPush push) {
        byte[] value = push.bytes();
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                topic, null, push.receivedEpochMillis(), utf8(push.instance().idText()), value);
        Headers headers = record.headers();
        labels.apply(host, push).forEach((key, label) -> headers.add(key, utf8(label)));
        if (push.pushIntervalMs() > 0) {
            headers.add("push_interval_ms", utf8(String.valueOf(push.pushIntervalMs())));
        }
        headers.add("terminating", utf8(String.valueOf(push.terminating())));
        addNodeId(headers);
        return record;
    }

    /** Returns whether the host has a numeric node id, which the key of its own metrics needs. */
    boolean hasNodeId() {
        return nodeId != null;
    }

    ProducerRecord<byte[], byte[]> ofOwnMetrics(byte[] value, long epochMillis) {

        ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>(topic, null, epochMillis, utf8("broker-" + host.nodeId()), value);
        addNodeId(record.headers());
        return record;
    }

    private void addNodeId(Headers headers) {
        if (nodeId != null) {
            headers.add("node_id", nodeId);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
