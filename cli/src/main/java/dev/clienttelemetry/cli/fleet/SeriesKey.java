/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.Arrays;
import java.util.List;

/**
 * Identifies a series of an instance.
 *
 * @param topic the topic as pushed; empty unless the signal is by topic or partition
 * @param number the partition or node id; -1 if the signal has neither
 */
public record SeriesKey(Signal signal, String topic, int number) implements Comparable<SeriesKey> {
    private static final List<SeriesKey> PLAIN = Arrays.stream(Signal.values())
            .map(signal -> new SeriesKey(signal, "", -1))
            .toList();

    /** Returns the key of a signal that has one value per instance. */
    public static SeriesKey of(Signal signal) {
        return PLAIN.get(signal.ordinal());
    }

    long bytes() {
        return topic.isEmpty() && number < 0 ? 4 : 28 + ClientStrings.bytes(topic);
    }

    @Override
    public int compareTo(SeriesKey other) {
        if (signal != other.signal) {
            return signal.ordinal() - other.signal.ordinal();
        }
        int byTopic = topic.compareTo(other.topic);
        return byTopic != 0 ? byTopic : Integer.compare(number, other.number);
    }
}
