/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.core.otlp.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Predicate;

/** The kinds of clients, detected by the names of the metrics that they push. */
public enum ClientKind {
    /** Pushes metrics of Kafka Streams in addition to those of its consumer. */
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

    private static final ClientKind[] ALL = values();

    private final String prefix;
    private final byte[] prefixUtf8;

    ClientKind(String prefix) {
        this.prefix = prefix;
        this.prefixUtf8 = prefix.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the kind of client that pushes a metric, as the bit {@code 1 << ordinal()}. See {@link #of}. */
    public static int bitOf(String metric) {
        return firstBit(kind -> metric.startsWith(kind.prefix));
    }

    /** Does the same as {@link #bitOf(String)} without decoding the name. */
    public static int bitOf(Utf8 metric) {
        return firstBit(kind -> metric.startsWith(kind.prefixUtf8));
    }

    private static int firstBit(Predicate<ClientKind> matches) {
        for (ClientKind kind : ALL) {
            if (matches.test(kind)) {
                return 1 << kind.ordinal();
            }
        }
        throw new IllegalStateException("The empty prefix of OTHER must match every name");
    }

    /** Returns the most specific kind in a bit set that was built with {@link #bitOf(String)}. */
    public static ClientKind of(int bits) {
        for (ClientKind kind : ALL) {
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
