/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.Locale;

/** The kinds of clients, detected by the names of the metrics that they push. */
public enum ClientKind {
    /** Pushes metrics of Kafka Streams beside those of its consumer. */
    STREAMS("org.apache.kafka.stream."),
    /** A consumer of a share group. */
    SHARE("org.apache.kafka.consumer.share."),
    /** A consumer. */
    CONSUMER("org.apache.kafka.consumer."),
    /** A producer. */
    PRODUCER("org.apache.kafka.producer."),
    /** An admin client. */
    ADMIN("org.apache.kafka.admin.client."),
    /** Pushes none of these names. */
    OTHER("");

    private final String prefix;

    ClientKind(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the bit of the kind of clients that push a metric. */
    static int bitOf(String metric) {
        for (ClientKind kind : values()) {
            if (metric.startsWith(kind.prefix)) {
                return 1 << kind.ordinal();
            }
        }
        throw new IllegalStateException("each name starts with the last prefix");
    }

    /** Returns the most specific of several kinds. */
    public static ClientKind of(int bits) {
        for (ClientKind kind : values()) {
            if ((bits & 1 << kind.ordinal()) != 0) {
                return kind;
            }
        }
        return OTHER;
    }

    /** Returns the name that users see. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
