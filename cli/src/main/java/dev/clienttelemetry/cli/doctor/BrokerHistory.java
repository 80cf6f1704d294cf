/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.otlp.PointReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The plugin's own counters of refused and lost telemetry in one broker: by how much each rose. For one thread. */
final class BrokerHistory {
    static final List<String> METRICS = List.of(
            "client_telemetry.throttled.requests", "client_telemetry.plugin.errors", "client_telemetry.push.dropped");

    private static final List<byte[]> NAMES =
            METRICS.stream().map(name -> name.getBytes(StandardCharsets.UTF_8)).toList();

    private final double[] last = new double[NAMES.size()];
    private final double[] increases = new double[NAMES.size()];
    private long lastMs;

    BrokerHistory() {
        Arrays.fill(last, Double.NaN);
    }

    /** Returns when the last record was received, 0 before the first one. */
    long lastMs() {
        return lastMs;
    }

    /** Adds a record whose value is well-formed. */
    void add(long receivedMs, PointReader reader) {
        lastMs = receivedMs;
        double[] sums = new double[NAMES.size()];
        boolean[] deltas = new boolean[NAMES.size()];
        Arrays.fill(sums, Double.NaN);
        while (reader.nextMetric()) {
            int i = indexOf(reader);
            while (i >= 0 && reader.nextPoint()) {
                // A point for each reason and exporter.
                sums[i] = (Double.isNaN(sums[i]) ? 0 : sums[i]) + reader.doubleValue();
                deltas[i] = reader.isDelta();
            }
        }
        for (int i = 0; i < sums.length; i++) {
            if (!Double.isNaN(sums[i])) {
                increases[i] += increase(i, sums[i], deltas[i]);
                last[i] = sums[i];
            }
        }
    }

    private static int indexOf(PointReader reader) {
        for (int i = 0; i < NAMES.size(); i++) {
            if (reader.name().is(NAMES.get(i))) {
                return i;
            }
        }
        return -1;
    }

    private double increase(int i, double sum, boolean isDelta) {
        if (Double.isNaN(last[i])) {
            return 0;
        }
        // A total that falls: the plugin started again.
        return isDelta || sum < last[i] ? sum : sum - last[i];
    }

    /** Returns whether the records had any of the counters. */
    boolean isKnown() {
        return Arrays.stream(last).anyMatch(value -> !Double.isNaN(value));
    }

    /** Returns the counters that rose, with their increase, as text. */
    List<String> increases() {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < increases.length; i++) {
            if (increases[i] > 0) {
                texts.add(METRICS.get(i) + " rose by " + Evidence.number(increases[i]));
            }
        }
        return texts;
    }
}
