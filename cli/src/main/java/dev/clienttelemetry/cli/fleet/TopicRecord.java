/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.cli.fleet.SkippedRecords.Reason;
import dev.clienttelemetry.otlp.Label;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/**
 * A record of the telemetry topic: a push, the end of a client instance, or the metrics of the plugin itself.
 *
 * @param key the client instance id in Kafka's 22 characters, or {@code broker-N}
 * @param receivedMs when the broker received the push, in milliseconds since the epoch
 * @param labels the labels of the client
 * @param pushIntervalMs the push interval of the client's subscriptions, 0 if it is unknown
 * @param terminating whether the client said that this is its last push
 * @param nodeId the broker that wrote the record, -1 if it is unknown
 * @param value OTLP {@code MetricsData}, not checked yet; empty at the end of an instance
 */
public record TopicRecord(
        String key,
        long receivedMs,
        ClientLabels labels,
        int pushIntervalMs,
        boolean terminating,
        int nodeId,
        byte[] value) {
    private static final String PUSH_INTERVAL = "push_interval_ms";
    private static final String TERMINATING = "terminating";
    private static final String NODE_ID = "node_id";

    private static final Pattern INSTANCE_ID = Pattern.compile("[A-Za-z0-9_-]{22}");
    private static final Pattern BROKER = Pattern.compile("broker-[0-9]{1,10}");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final int MAX_KEY = 32;
    private static final int MAX_HEADERS = 64;
    /** How far the clock of a broker may be ahead of this machine's. */
    private static final long MAX_AHEAD_MS = 300_000;

    private static final Map<String, Label> LABELS = labelsByKey();

    private static Map<String, Label> labelsByKey() {
        Map<String, Label> labels = new HashMap<>();
        for (Label label : Label.values()) {
            labels.put(label.key(), label);
        }
        return labels;
    }

    /**
     * Reads a record's key and headers.
     *
     * @param record a record that anybody may have written
     * @param nowMs the time, in milliseconds since the epoch
     * @param skipped counts the record if it is invalid
     * @return the record, null if it is invalid
     */
    static TopicRecord of(ConsumerRecord<byte[], byte[]> record, long nowMs, SkippedRecords skipped) {
        byte[] keyBytes = record.key();
        String key = keyBytes == null || keyBytes.length > MAX_KEY ? "" : new String(keyBytes, StandardCharsets.UTF_8);
        if (!INSTANCE_ID.matcher(key).matches() && !BROKER.matcher(key).matches()) {
            skipped.add(Reason.KEY);
            return null;
        }
        if (record.timestamp() > nowMs + MAX_AHEAD_MS) {
            skipped.add(Reason.FUTURE);
            return null;
        }
        String[] labels = new String[Label.values().length];
        Map<String, String> own = new HashMap<>();
        int headers = 0;
        for (Header header : record.headers()) {
            Label label = LABELS.get(header.key());
            boolean repeated;
            if (label != null) {
                repeated = labels[label.ordinal()] != null;
                labels[label.ordinal()] = text(header.value());
            } else if (isOwn(header.key())) {
                repeated = own.put(header.key(), text(header.value())) != null;
            } else {
                repeated = false;
            }
            if (repeated || ++headers > MAX_HEADERS) {
                skipped.add(Reason.HEADERS);
                return null;
            }
        }
        String id = labels[Label.CLIENT_INSTANCE_ID.ordinal()];
        String interval = own.getOrDefault(PUSH_INTERVAL, "0");
        String node = own.get(NODE_ID);
        String terminating = own.getOrDefault(TERMINATING, "false");
        if (id != null && !id.equals(key)
                || !NUMBER.matcher(interval).matches()
                || node != null && !NUMBER.matcher(node).matches()
                || !terminating.equals("true") && !terminating.equals("false")) {
            skipped.add(Reason.HEADERS);
            return null;
        }
        labels[Label.CLIENT_INSTANCE_ID.ordinal()] = BROKER.matcher(key).matches() ? null : key;
        return new TopicRecord(
                key,
                record.timestamp(),
                new ClientLabels(labels),
                Integer.parseInt(interval),
                terminating.equals("true"),
                node == null ? -1 : Integer.parseInt(node),
                record.value() == null ? new byte[0] : record.value());
    }

    private static boolean isOwn(String key) {
        return key.equals(PUSH_INTERVAL) || key.equals(TERMINATING) || key.equals(NODE_ID);
    }

    /** Decodes a label and cuts it. Malformed UTF-8 becomes U+FFFD. */
    private static String text(byte[] value) {
        if (value == null) {
            return "";
        }
        int maxBytes = 4 * ClientLabels.MAX_LENGTH;
        return ClientLabels.cut(new String(value, 0, Math.min(value.length, maxBytes), StandardCharsets.UTF_8));
    }

    /** Returns whether the record has the plugin's own metrics. */
    public boolean isOfBroker() {
        return labels.get(Label.CLIENT_INSTANCE_ID).isEmpty();
    }

    /** Returns whether this is the end of a client instance, without a push. */
    public boolean isEnd() {
        return value.length == 0;
    }
}
