/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.memory.HeapSize;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a series within its application. Immutable. It is comparable so that {@code HashMap} can fall back to a
 * tree search when hash codes collide.
 */
final class SeriesKey implements Comparable<SeriesKey> {
    final ApplicationMetric metric;
    private final List<AttributeKey<String>> keys;
    private final String[] values;

    /** Takes one value for each key. An empty value means that the attribute is absent, as in Prometheus. */
    SeriesKey(ApplicationMetric metric, List<AttributeKey<String>> keys, String... values) {
        this.metric = metric;
        this.keys = keys;
        this.values = values;
    }

    Attributes attributes() {
        AttributesBuilder attributes = Attributes.builder();
        for (int i = 0; i < values.length; i++) {
            if (!values[i].isEmpty()) {
                attributes.put(keys.get(i), values[i]);
            }
        }
        return attributes.build();
    }

    /** Returns the heap size of the name, which is ASCII, and of the attribute values and the references to them. */
    long textBytes() {
        long bytes = metric.stem().length();
        for (String value : values) {
            bytes += 12 + (value.isEmpty() ? 0 : HeapSize.of(value));
        }
        return bytes;
    }

    @Override
    public int compareTo(SeriesKey other) {
        int byMetric = metric.compareTo(other.metric);
        return byMetric != 0 ? byMetric : Arrays.compare(values, other.values);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SeriesKey key && metric.equals(key.metric) && Arrays.equals(values, key.values);
    }

    @Override
    public int hashCode() {
        return 31 * metric.stem().hashCode() + Arrays.hashCode(values);
    }
}
