/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.name;

import java.util.List;

/**
 * Parses the settings that list prefixes of metric names. An entry may end with {@code *}, which does not change its
 * meaning, so {@code *} alone is the empty prefix and selects every name.
 */
public final class MetricPrefixes {
    /** The optional last character of an entry. */
    public static final String WILDCARD = "*";

    private MetricPrefixes() {}

    /** Returns the literal prefixes of a setting's entries. */
    public static List<String> parse(List<String> entries) {
        return entries.stream().map(MetricPrefixes::parse).toList();
    }

    /** Returns the literal prefix of one entry. */
    public static String parse(String entry) {
        return entry.endsWith(WILDCARD) ? entry.substring(0, entry.length() - WILDCARD.length()) : entry;
    }
}
