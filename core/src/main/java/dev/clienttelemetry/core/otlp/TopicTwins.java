/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.nio.charset.StandardCharsets;

/**
 * Drops the duplicates that Java consumers have pushed since Kafka 4.1 (KIP-1109), such as a point with
 * {@code topic=orders_v1} in addition to the same point with {@code topic=orders.v1}. Not thread-safe.
 */
final class TopicTwins {
    static final byte[] TOPIC = "topic".getBytes(StandardCharsets.UTF_8);

    /** Kafka's limit for the name of a topic. */
    private static final int MAX_TOPIC_BYTES = 249;

    private final Push push;
    private final HashIndex dottedSeries = new HashIndex();
    private final byte[] underscored = new byte[MAX_TOPIC_BYTES];

    /** Whether the topic of the most recently hashed point contains a dot. */
    private boolean dotted;

    TopicTwins(Push push) {
        this.push = push;
    }

    static boolean hasDot(byte[] bytes, int start, int end) {
        for (int at = start; at < end; at++) {
            if (bytes[at] == '.') {
                return true;
            }
        }
        return false;
    }

    void drop() {
        for (PushedPoint point : push.points) {
            long series = underscoredSeries(point);
            if (dotted) {
                dottedSeries.put(series, 0);
            }
        }
        for (PushedPoint point : push.points) {
            long series = underscoredSeries(point);
            if (!dotted && dottedSeries.get(series) >= 0) {
                point.drop();
                push.omit(Push.Omission.TOPIC_TWIN);
            }
        }
        dottedSeries.clear();
    }

    /** Hashes the name and the attributes of a point, with underscores instead of the dots in its topic. */
    private long underscoredSeries(PushedPoint point) {
        dotted = false;
        long name = push.metrics.at(point.metric).nameHash;
        long series = name;
        if ((point.form & PushedPoint.BY_TOPIC) == 0) {
            return series;
        }
        AttributeReader attributes = point.attributes();
        for (int at = point.attributesStart; attributes.next(); at = attributes.position()) {
            Utf8 value = attributes.text();
            if (attributes.key().is(TOPIC) && value.length() <= MAX_TOPIC_BYTES) {
                for (int i = 0; i < value.length(); i++) {
                    byte character = push.bytes[value.start + i];
                    dotted |= character == '.';
                    underscored[i] = character == '.' ? (byte) '_' : character;
                }
                series += KeyedHash.quick(name, underscored, 0, value.length());
            } else {
                series += KeyedHash.quick(name, push.bytes, at, attributes.position());
            }
        }
        return series;
    }
}
