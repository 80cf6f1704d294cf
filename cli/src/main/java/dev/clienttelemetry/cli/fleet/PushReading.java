/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.otlp.AttributeReader;
import dev.clienttelemetry.otlp.MalformedPushException;
import dev.clienttelemetry.otlp.MetricKind;
import dev.clienttelemetry.otlp.PointReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the signals of one push after the other. Values are valid until the next {@link #read}. For one thread. */
public final class PushReading {
    /** The state of a thread of Kafka Streams that runs. */
    public static final int RUNNING = 4;

    private static final Signal[] SIGNALS = Signal.values();
    private static final byte[] GROUP_ID = "group_id".getBytes(StandardCharsets.UTF_8);
    private static final byte[] THREAD_ID = "thread_id".getBytes(StandardCharsets.UTF_8);
    private static final List<Signal> RATIOS =
            List.of(Signal.PROCESS_RATIO, Signal.PUNCTUATE_RATIO, Signal.COMMIT_RATIO);
    private static final Map<String, Signal> BY_METRIC = Arrays.stream(SIGNALS)
            .collect(Collectors.toMap(Signal::metric, signal -> signal, (first, second) -> first));

    private final PointReader reader = new PointReader();
    private final double[] values = new double[SIGNALS.length];
    private final long[] startTimes = new long[SIGNALS.length];
    private final boolean[] deltas = new boolean[SIGNALS.length];
    /** The values of each thread of Kafka Streams. */
    private final Map<String, Map<Signal, Double>> threads = new HashMap<>();

    private String groupId;
    private int kinds;
    private long newestTimeMs;

    /** Creates a reading of nothing. */
    public PushReading() {
        clear();
    }

    private void clear() {
        Arrays.fill(values, Double.NaN);
        Arrays.fill(startTimes, 0);
        Arrays.fill(deltas, false);
        threads.clear();
        kinds = 0;
        newestTimeMs = 0;
        groupId = "";
    }

    /**
     * Reads a push.
     *
     * @param push OTLP {@code MetricsData} from anybody
     * @throws MalformedPushException if it is malformed; the reading is then empty
     */
    public void read(byte[] push) throws MalformedPushException {
        clear();
        reader.read(push);
        while (reader.nextMetric()) {
            if (reader.isNewResource()) {
                readResource();
            }
            String name = reader.name().toString();
            kinds |= ClientKind.bitOf(name);
            Signal signal = BY_METRIC.get(name);
            if (signal == null) {
                readTime();
            } else {
                readPoints(signal);
            }
        }
        readThreads();
    }

    private void readResource() {
        AttributeReader attributes = reader.resourceAttributes();
        while (attributes.next()) {
            if (attributes.key().is(GROUP_ID)) {
                groupId = ClientLabels.cut(attributes.text().toString());
            }
        }
    }

    /** The first point is enough: points of one push differ by milliseconds. */
    private void readTime() {
        if (reader.nextPoint()) {
            seeTime();
        }
    }

    private void seeTime() {
        newestTimeMs = Math.max(newestTimeMs, Long.divideUnsigned(reader.time(), 1_000_000));
    }

    private void readPoints(Signal signal) {
        if (reader.kind() != MetricKind.GAUGE && reader.kind() != MetricKind.SUM) {
            return;
        }
        int index = signal.ordinal();
        while (reader.nextPoint()) {
            seeTime();
            double value = reader.doubleValue();
            boolean hasAttributes = reader.pointAttributes().next();
            if (hasAttributes != signal.hasAttributes()
                    || !reader.hasValue()
                    || reader.hasNoRecordedValue()
                    || Double.isNaN(value)) {
                continue;
            }
            deltas[index] = reader.isDelta();
            startTimes[index] = reader.startTime();
            if (signal.form() == Signal.Form.THREAD) {
                putThread(signal, value);
            } else if (signal.hasAttributes() || deltas[index]) {
                values[index] = Double.isNaN(values[index]) ? value : values[index] + value;
            } else {
                values[index] = value;
            }
        }
    }

    private void putThread(Signal signal, double value) {
        AttributeReader attributes = reader.pointAttributes();
        while (attributes.next()) {
            if (attributes.key().is(THREAD_ID)) {
                threads.computeIfAbsent(attributes.text().toString(), id -> new EnumMap<>(Signal.class))
                        .put(signal, value);
                return;
            }
        }
    }

    /** Keeps the ratios of the busiest thread, the state of one that does not run, and the average blocked time. */
    private void readThreads() {
        double busiest = Double.NEGATIVE_INFINITY;
        for (Map<Signal, Double> thread : threads.values()) {
            double busy = 0;
            for (Signal ratio : RATIOS) {
                busy += thread.getOrDefault(ratio, Double.NaN);
            }
            if (busy > busiest) {
                busiest = busy;
                RATIOS.forEach(ratio -> values[ratio.ordinal()] = thread.get(ratio));
            }
            int state = Signal.THREAD_STATE.ordinal();
            if (Double.isNaN(values[state]) || values[state] == RUNNING) {
                values[state] = thread.getOrDefault(Signal.THREAD_STATE, values[state]);
            }
        }
        values[Signal.BLOCKED_NS.ordinal()] /= Math.max(1, threads.size());
    }

    /** Returns a signal's value as pushed, NaN if there is none. */
    public double value(Signal signal) {
        return values[signal.ordinal()];
    }

    /** Returns whether a signal's value is the increase since the previous push. */
    boolean isDelta(Signal signal) {
        return deltas[signal.ordinal()];
    }

    /** Returns the start time of a signal in Unix nanoseconds, 0 if there is none. */
    long startTime(Signal signal) {
        return startTimes[signal.ordinal()];
    }

    /** Returns the consumer group that the client names, empty if it names none. */
    public String groupId() {
        return groupId;
    }

    /** Returns the kinds of the metrics, a bit for each ordinal of {@link ClientKind}. */
    public int kinds() {
        return kinds;
    }

    /** Returns the time of the newest point in milliseconds since the epoch, 0 if there is none. */
    public long newestTimeMs() {
        return newestTimeMs;
    }
}
