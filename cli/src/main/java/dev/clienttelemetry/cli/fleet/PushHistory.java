/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.cli.fleet.SignalReader.Point;
import dev.clienttelemetry.cli.fleet.SignalReader.Reading;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The retained pushes of one instance. Immutable, so that snapshots share it with the writer. */
final class PushHistory {
    /** Kafka's default, and the longest interval that takes effect. */
    private static final long MAX_INTERVAL_MS = 300_000;

    private final Identity identity;
    private final long firstMs;
    private final List<PushSample> pushes;
    private final Payloads payloads;
    /** The values of the last push as pushed, in the order of its keys. */
    private final double[] pushedValues;

    private final long[] startTimes;

    PushHistory(
            @Nullable PushHistory previous,
            TelemetryRecord record,
            Reading reading,
            Retention retention,
            boolean keepsMetrics) {
        // Reusing equal objects saves the garbage collector from copying them for each push.
        Identity same =
                previous != null && previous.identity.labels().equals(record.labels()) ? previous.identity : null;
        identity = new Identity(
                same == null ? record.labels() : same.labels(),
                same == null ? record.application() : same.application(),
                reading.groupId().isEmpty() && previous != null ? previous.identity.groupId() : reading.groupId(),
                reading.transactionalId(),
                reading.rack(),
                reading.kinds() | (previous == null ? 0 : previous.identity.kinds()),
                record.nodeId(),
                record.pushIntervalMs());

        firstMs = previous == null ? record.receivedMs() : previous.firstMs;
        Payloads before = previous == null ? Payloads.NONE : previous.payloads;
        payloads = keepsMetrics ? before.plus(record.value()) : Payloads.NONE;

        List<Point> points = reading.points();
        SeriesKey[] keys = new SeriesKey[points.size()];
        pushedValues = new double[keys.length];
        startTimes = new long[keys.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = points.get(i).key();
            pushedValues[i] = points.get(i).value();
            startTimes[i] = points.get(i).startTime();
        }
        pushes = previous == null
                ? List.of(first(record.receivedMs(), reading, keys))
                : retention.append(
                        previous.pushes, previous.next(record.receivedMs(), reading, keys), PushSample::timeMs);
    }

    /** The first value of a counter is no increase, because it covers everything since the client created the metric. */
    private static PushSample first(long timeMs, Reading reading, SeriesKey[] keys) {
        double[] values = new double[keys.length];
        Arrays.setAll(
                values,
                i -> keys[i].signal().isCounter() ? 0 : reading.points().get(i).value());
        return new PushSample(timeMs, reading.memberId(), false, keys, values);
    }

    private PushSample next(long timeMs, Reading reading, SeriesKey[] keys) {
        PushSample last = last();
        boolean sameKeys = Arrays.compare(keys, last.keys()) == 0;
        boolean restarted = false;
        double[] values = new double[keys.length];
        for (int i = 0; i < keys.length; i++) {
            Point point = reading.points().get(i);
            int before = sameKeys ? i : last.indexOf(keys[i]);
            if (!keys[i].signal().isCounter()) {
                values[i] = point.value();
            } else if (before < 0) {
                Series earlier = series(keys[i]);
                values[i] = earlier.isEmpty() ? 0 : earlier.latest() + (point.delta() ? point.value() : 0);
            } else if (point.delta()) {
                values[i] = last.valueAt(before) + point.value();
            } else if (restarts(point, before)) {
                restarted = true;
                values[i] = last.valueAt(before) + point.value();
            } else {
                values[i] = last.valueAt(before) + Math.max(0, point.value() - pushedValues[before]);
            }
        }
        String memberId = reading.memberId().equals(last.memberId()) ? last.memberId() : reading.memberId();
        return new PushSample(timeMs, memberId, restarted, sameKeys ? last.keys() : keys, values);
    }

    private boolean restarts(Point point, int before) {
        // A sum over tasks also falls if a task moves to another client.
        return point.key().signal().form() != Signal.Form.COUNTER_SUM
                && (point.value() < pushedValues[before]
                        || (startTimes[before] != 0 && point.startTime() != startTimes[before]));
    }

    Identity identity() {
        return identity;
    }

    long firstMs() {
        return firstMs;
    }

    List<PushSample> pushes() {
        return pushes;
    }

    PushSample last() {
        return pushes.get(pushes.size() - 1);
    }

    Payloads payloads() {
        return payloads;
    }

    List<String> memberIds() {
        return pushes.stream()
                .map(PushSample::memberId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
    }

    long intervalMs() {
        long intervalMs = identity.pushIntervalMs();
        if (intervalMs <= 0 && pushes.size() > 1) {
            intervalMs = last().timeMs() - pushes.get(pushes.size() - 2).timeMs();
        }
        return intervalMs <= 0 ? MAX_INTERVAL_MS : Math.min(intervalMs, MAX_INTERVAL_MS);
    }

    double pushed(SeriesKey key) {
        int index = last().indexOf(key);
        return index < 0 ? Double.NaN : pushedValues[index];
    }

    /**
     * Returns how much the last push added to one of its counters.
     *
     * @param newSinceMs the first value of a counter is an increase only if its sequence started at or after this time
     */
    double lastIncrease(SeriesKey key, long newSinceMs) {
        Series totals = series(key);
        if (totals.size() > 1) {
            return last().value(key) - totals.value(totals.size() - 2);
        }
        return startTimes[last().indexOf(key)] / 1_000_000 >= newSinceMs ? pushed(key) : 0;
    }

    Series series(SeriesKey key) {
        long[] timesMs = new long[pushes.size()];
        double[] values = new double[pushes.size()];
        SeriesKey[] searched = null;
        int index = -1;
        int size = 0;
        for (PushSample push : pushes) {
            if (push.keys() != searched) {
                searched = push.keys();
                index = push.indexOf(key);
            }
            if (index >= 0 && Double.isFinite(push.valueAt(index))) {
                timesMs[size] = push.timeMs();
                values[size++] = push.valueAt(index);
            }
        }
        return size == 0 ? Series.EMPTY : new Series(Arrays.copyOf(timesMs, size), Arrays.copyOf(values, size));
    }

    /** Returns the load between the last two pushes. */
    Load load() {
        return load(pushes.size() - 1);
    }

    /** Returns the load between a push and the one before it. */
    Load load(int index) {
        PushSample push = pushes.get(index);
        return new Load(
                push.timeMs(),
                1,
                rate(index, Signal.RECORDS_SENT),
                rate(index, Signal.RECORDS_CONSUMED, Signal.SHARE_RECORDS),
                rate(index, Signal.PRODUCER_BYTES, Signal.BYTES_CONSUMED, Signal.SHARE_BYTES),
                rate(index, Signal.RECORD_ERRORS, Signal.SHARE_ACK_ERRORS),
                rate(index, Signal.RECORD_RETRIES),
                push.value(Signal.PRODUCER_LATENCY),
                Load.max(
                        push.value(Signal.PRODUCE_THROTTLE),
                        Load.max(push.value(Signal.FETCH_THROTTLE), push.value(Signal.SHARE_THROTTLE))),
                Double.NaN,
                Double.NaN);
    }

    private double rate(int index, Signal... counters) {
        if (index == 0) {
            return Double.NaN;
        }
        PushSample from = pushes.get(index - 1);
        PushSample to = pushes.get(index);
        double increase = Double.NaN;
        for (Signal counter : counters) {
            increase = Load.sum(increase, to.value(counter) - from.value(counter));
        }
        return increase * 1000 / (to.timeMs() - from.timeMs());
    }

    long bytes() {
        long bytes = 384 + identity.bytes() + payloads.bytes() + 16L * pushedValues.length;
        SeriesKey[] counted = null;
        for (PushSample push : pushes) {
            bytes += 64 + 8L * push.keys().length + Texts.bytes(push.memberId());
            if (push.keys() != counted) {
                counted = push.keys();
                for (SeriesKey key : counted) {
                    bytes += key.bytes();
                }
            }
        }
        return bytes;
    }
}
