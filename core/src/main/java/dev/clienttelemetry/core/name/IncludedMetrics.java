/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.name;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Selects the client metrics that may be exported by the prefixes of their names. Immutable. */
public final class IncludedMetrics {
    /** The key of the setting. */
    public static final String KEY = "client.telemetry.metrics.include";

    /** The prefix of all standard metrics, and of those that an application registers with a Java client. */
    public static final String KAFKA_PREFIX = "org.apache.kafka.";

    /** The reserved prefixes, formatted for a message. */
    public static final String RESERVED_PREFIXES = "client_metrics., client_telemetry. and kafka.";

    /** The default of the setting. */
    public static final IncludedMetrics DEFAULT = new IncludedMetrics(List.of(KAFKA_PREFIX));

    /** All metrics whose names are not reserved. */
    public static final IncludedMetrics ALL = new IncludedMetrics(List.of(MetricPrefixes.WILDCARD));

    private final List<String> prefixes;
    private final byte[][] encoded;

    /** Includes the names that begin with one of the entries, which have the syntax of {@link MetricPrefixes}. */
    public IncludedMetrics(List<String> entries) {
        this.prefixes = MetricPrefixes.parse(entries);
        this.encoded = this.prefixes.stream()
                .map(prefix -> prefix.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
    }

    /** Returns whether the name in a range of UTF-8 bytes, which must not be empty, is reserved. */
    public static boolean isReserved(byte[] bytes, int start, int end) {
        return ReservedNames.contain(bytes, start, end);
    }

    /** Returns whether a prefix selects only reserved names. */
    public static boolean isReserved(String prefix) {
        // No reserved word ends with x, so this name is reserved only if the prefix alone decides that.
        byte[] name = (prefix + "x").getBytes(StandardCharsets.UTF_8);
        return ReservedNames.contain(name, 0, name.length);
    }

    /**
     * Returns whether the name in a range of UTF-8 bytes, which must not be empty, is included. A reserved name never
     * is.
     */
    public boolean includes(byte[] bytes, int start, int end) {
        for (byte[] prefix : encoded) {
            if (end - start >= prefix.length
                    && Arrays.equals(bytes, start, start + prefix.length, prefix, 0, prefix.length)) {
                return !isReserved(bytes, start, end);
            }
        }
        return false;
    }

    /** Returns whether other literal prefixes cover every included prefix, apart from a final dot. */
    public boolean areAllCoveredBy(List<String> others) {
        return prefixes.stream()
                .map(prefix -> prefix.isEmpty() || prefix.endsWith(".") ? prefix : prefix + ".")
                .allMatch(prefix -> others.stream().anyMatch(prefix::startsWith));
    }

    /** Returns whether at least some of the names that begin with a prefix are included. */
    public boolean includesAnyOf(String prefix) {
        return !isReserved(prefix)
                && prefixes.stream().anyMatch(included -> prefix.startsWith(included) || included.startsWith(prefix));
    }
}
