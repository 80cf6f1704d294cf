/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.topic.MalformedRecordException;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** Builds records of the telemetry topic. */
public final class Records {
    private final String key;
    private final Map<String, String> headers = new LinkedHashMap<>();

    private Records(String key) {
        this.key = key;
    }

    /** Returns the client instance id for a number. */
    public static String id(int number) {
        byte[] bytes = new byte[16];
        bytes[0] = 1;
        for (int i = 0; i < 4; i++) {
            bytes[12 + i] = (byte) (number >>> 8 * (3 - i));
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Starts the records of a Java client. */
    public static Records of(int number, String clientId) {
        return new Records(id(number))
                .with(Label.CLIENT_INSTANCE_ID, id(number))
                .with(Label.CLIENT_ID, clientId)
                .with(Label.CLIENT_SOFTWARE_NAME, "apache-kafka-java")
                .with(Label.CLIENT_SOFTWARE_VERSION, "4.4.0")
                .with(Label.CLIENT_SOURCE_ADDRESS, "127.0.0.1")
                .with(Label.PRINCIPAL, "User:ANONYMOUS")
                .with(Label.BROKER_ID, "1")
                .with("push_interval_ms", "10000")
                .with("terminating", "false")
                .with("node_id", "1");
    }

    /** Starts the records of the plugin in a broker. */
    public static Records ofBroker(int node) {
        return new Records("broker-" + node).with("node_id", Integer.toString(node));
    }

    /** Sets a label. */
    public Records with(Label label, String value) {
        return with(label.key(), value);
    }

    /** Sets a header. */
    public Records with(String header, String value) {
        headers.put(header, value);
        return this;
    }

    /** Returns the record as a command sees it. */
    public TopicRecord at(long receivedMs, byte[] value) {
        try {
            return new TopicRecord(TelemetryRecord.parse(
                    consumed(key.getBytes(StandardCharsets.UTF_8), receivedMs, value, headers())));
        } catch (MalformedRecordException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Returns the record in the form that a producer sends. */
    public ProducerRecord<byte[], byte[]> toTopic(String topic, long receivedMs, byte[] value) {
        return new ProducerRecord<>(topic, null, receivedMs, key.getBytes(StandardCharsets.UTF_8), value, headers());
    }

    /** Returns the headers. */
    public Headers headers() {
        RecordHeaders all = new RecordHeaders();
        headers.forEach((name, value) -> all.add(name, value.getBytes(StandardCharsets.UTF_8)));
        return all;
    }

    static ConsumerRecord<byte[], byte[]> consumed(byte[] key, long receivedMs, byte[] value, Headers headers) {
        return new ConsumerRecord<>(
                "t", 0, 0, receivedMs, TimestampType.CREATE_TIME, 0, 0, key, value, headers, Optional.empty());
    }
}
