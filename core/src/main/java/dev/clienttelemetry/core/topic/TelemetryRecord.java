/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.topic;

import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.topic.MalformedRecordException.Part;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * A record of the telemetry topic: a push, the end of a client instance, or the plugin's own metrics. The format is
 * public API, see {@code topic.md}.
 *
 * @param key the client instance id in Kafka's 22-character Base64 form, or {@code broker-N}
 * @param receivedMs when the broker received the push, in milliseconds since the epoch
 * @param labels the known labels of the client
 * @param pushIntervalMs the push interval; 0 if it is unknown
 * @param terminating whether this is the client's terminating push
 * @param nodeId the broker that wrote the record; -1 if it is unknown
 * @param value OTLP {@code MetricsData}, not checked and not copied; empty at the end of an instance
 */
public record TelemetryRecord(
        String key,
        long receivedMs,
        Map<Label, String> labels,
        int pushIntervalMs,
        boolean terminating,
        int nodeId,
        byte[] value) {
    /** {@link #parse} truncates labels to this many characters. */
    public static final int MAX_LABEL_LENGTH = 1024;

    /** The header with the id of the cluster to which a record was first written. A mirror copies it unchanged. */
    public static final String ORIGIN = "origin_cluster_id";

    private static final String PUSH_INTERVAL = "push_interval_ms";
    private static final String TERMINATING = "terminating";
    private static final String NODE_ID = "node_id";
    private static final Set<String> OTHER_HEADERS = Set.of(PUSH_INTERVAL, TERMINATING, NODE_ID);
    private static final int MAX_HEADERS = 64;
    private static final int INSTANCE_ID_LENGTH = 22;
    private static final int MAX_DIGITS = 10;
    private static final Pattern BROKER_KEY = Pattern.compile("broker-[0-9]{1,10}");

    /** Returns a record of the plugin's own metrics. */
    public static TelemetryRecord ofBroker(int nodeId, long epochMs, byte[] value) {
        return new TelemetryRecord("broker-" + nodeId, epochMs, Map.of(), 0, false, nodeId, value);
    }

    /**
     * Reads the key and the headers of a record from any source. Unknown headers are ignored.
     *
     * @throws MalformedRecordException if they are not in this format
     */
    public static TelemetryRecord parse(ConsumerRecord<byte[], byte[]> record) throws MalformedRecordException {
        String key = text(record.key());
        require(isInstanceId(key) || BROKER_KEY.matcher(key).matches(), Part.KEY);
        Map<Label, String> labels = new EnumMap<>(Label.class);
        Map<String, String> others = new HashMap<>();
        int headers = 0;
        for (Header header : record.headers()) {
            require(++headers <= MAX_HEADERS, Part.HEADERS);
            Label label = Label.of(header.key());
            if (label != null) {
                require(labels.put(label, text(header.value())) == null, Part.HEADERS);
            } else if (OTHER_HEADERS.contains(header.key())) {
                require(others.put(header.key(), text(header.value())) == null, Part.HEADERS);
            }
        }
        String id = labels.remove(Label.CLIENT_INSTANCE_ID);
        require(id == null || id.equals(key), Part.HEADERS);
        if (key.length() == INSTANCE_ID_LENGTH) {
            labels.put(Label.CLIENT_INSTANCE_ID, key);
        }
        int interval = number(others.getOrDefault(PUSH_INTERVAL, "0"));
        int nodeId = number(others.get(NODE_ID));
        String terminating = others.getOrDefault(TERMINATING, "false");
        require(interval >= 0 && (nodeId >= 0 || !others.containsKey(NODE_ID)), Part.HEADERS);
        require(terminating.equals("true") || terminating.equals("false"), Part.HEADERS);
        byte[] value = record.value() == null ? new byte[0] : record.value();
        return new TelemetryRecord(
                key, record.timestamp(), labels, interval, terminating.equals("true"), nodeId, value);
    }

    /** Returns whether a record was first written to another cluster; false if either cluster id is unknown. */
    public static boolean isMirrored(ConsumerRecord<?, ?> record, @Nullable String clusterId) {
        Header origin = record.headers().lastHeader(ORIGIN);
        return origin != null && clusterId != null && !clusterId.equals(text(origin.value()));
    }

    private static boolean isInstanceId(String key) {
        for (int i = 0; i < key.length(); i++) {
            char c = key.charAt(i);
            if (!isDigit(c) && (c < 'A' || c > 'Z') && (c < 'a' || c > 'z') && c != '_' && c != '-') {
                return false;
            }
        }
        return key.length() == INSTANCE_ID_LENGTH;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /** Parses a node id or an interval; returns -1 unless the text is a non-negative int. */
    public static int number(@Nullable String text) {
        if (text == null || text.isEmpty() || text.length() > MAX_DIGITS) {
            return -1;
        }
        long number = 0;
        for (int i = 0; i < text.length(); i++) {
            if (!isDigit(text.charAt(i))) {
                return -1;
            }
            number = 10 * number + text.charAt(i) - '0';
        }
        return number > Integer.MAX_VALUE ? -1 : (int) number;
    }

    /** Encodes the record. */
    public ProducerRecord<byte[], byte[]> toProducerRecord(String topic) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, null, receivedMs, utf8(key), value);
        Headers headers = record.headers();
        labels.forEach((label, text) -> headers.add(label.key(), utf8(text)));
        if (pushIntervalMs > 0) {
            headers.add(PUSH_INTERVAL, utf8(pushIntervalMs));
        }
        if (!isOfBroker()) {
            headers.add(TERMINATING, utf8(terminating));
        }
        if (nodeId >= 0) {
            headers.add(NODE_ID, utf8(nodeId));
        }
        return record;
    }

    /** Returns the value of a label; empty if it is unknown. */
    public String label(Label label) {
        return labels.getOrDefault(label, "");
    }

    /** Returns the client's application. If the record has no application name, the built-in rules derive one. */
    public ApplicationId application() {
        String name = label(Label.CLIENT_APPLICATION);
        String principal = label(Label.PRINCIPAL);
        if (name.isEmpty()) {
            name = ApplicationRules.BUILT_IN
                    .match(label(Label.CLIENT_ID), null, principal)
                    .name();
        }
        return new ApplicationId(name, principal);
    }

    /** Returns whether the record contains the plugin's own metrics. */
    public boolean isOfBroker() {
        return key.length() != INSTANCE_ID_LENGTH;
    }

    /** Returns whether this is the end of a client instance, without a push. */
    public boolean isEnd() {
        return value.length == 0;
    }

    private static void require(boolean valid, Part part) throws MalformedRecordException {
        if (!valid) {
            throw new MalformedRecordException(part);
        }
    }

    private static String text(byte @Nullable [] bytes) {
        if (bytes == null) {
            return "";
        }
        String text = new String(bytes, 0, Math.min(bytes.length, 4 * MAX_LABEL_LENGTH), StandardCharsets.UTF_8);
        return text.substring(0, Math.min(text.length(), MAX_LABEL_LENGTH));
    }

    private static byte[] utf8(Object value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }
}
