/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Identity;
import dev.clienttelemetry.cli.fleet.Payloads;
import dev.clienttelemetry.cli.fleet.PushSample;
import dev.clienttelemetry.cli.fleet.RetainedPushes;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.SeriesKey;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.SignalReader.Point;
import dev.clienttelemetry.cli.history.SignalReader.PushContent;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds a push to the retained pushes of an instance, and turns its counters into totals that continue across restarts.
 */
final class PushHistory {
    private PushHistory() {}

    /** Returns the pushes of an instance with one more push. */
    static RetainedPushes append(
            @Nullable RetainedPushes previous,
            TelemetryRecord record,
            PushContent content,
            Downsampling downsampling,
            boolean keepsMetrics) {
        // Reusing equal objects saves the garbage collector from copying them for each push.
        Identity same =
                previous != null && previous.identity().labels().equals(record.labels()) ? previous.identity() : null;
        Identity identity = new Identity(
                same == null ? Collections.unmodifiableMap(record.labels()) : same.labels(),
                same == null ? record.application() : same.application(),
                content.groupId().isEmpty() && previous != null
                        ? previous.identity().groupId()
                        : content.groupId(),
                content.transactionalId(),
                content.rack(),
                content.kinds() | (previous == null ? 0 : previous.identity().kinds()),
                record.nodeId(),
                record.pushIntervalMs());

        long firstMs = previous == null ? record.receivedMs() : previous.firstMs();
        Payloads before = previous == null ? Payloads.NONE : previous.payloads();
        Payloads payloads = keepsMetrics ? before.plus(record.value()) : Payloads.NONE;

        List<Point> points = content.points();
        SeriesKey[] keys = new SeriesKey[points.size()];
        double[] pushedValues = new double[keys.length];
        long[] startTimes = new long[keys.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = points.get(i).key();
            pushedValues[i] = points.get(i).value();
            startTimes[i] = points.get(i).startTime();
        }
        List<PushSample> pushes = previous == null
                ? List.of(first(record.receivedMs(), content, keys))
                : downsampling.append(previous.pushes(), next(previous, record, content, keys), PushSample::timeMs);
        return new RetainedPushes(identity, firstMs, pushes, payloads, pushedValues, startTimes);
    }

    /**
     * The first value of a counter does not count as an increase, because it covers everything since the client created
     * the metric.
     */
    private static PushSample first(long timeMs, PushContent content, SeriesKey[] keys) {
        double[] values = new double[keys.length];
        Arrays.setAll(
                values,
                i -> keys[i].signal().isCounter() ? 0 : content.points().get(i).value());
        return new PushSample(timeMs, content.memberId(), false, List.of(keys), values);
    }

    private static PushSample next(
            RetainedPushes previous, TelemetryRecord record, PushContent content, SeriesKey[] keys) {
        PushSample last = previous.last();
        boolean sameKeys = Arrays.asList(keys).equals(last.keys());
        // Each broker accumulates its own totals, and starts them again when the client returns.
        boolean moved = record.nodeId() != previous.identity().nodeId();
        boolean restarted = false;
        double[] values = new double[keys.length];
        for (int i = 0; i < keys.length; i++) {
            Point point = content.points().get(i);
            int before = sameKeys ? i : last.indexOf(keys[i]);
            if (!keys[i].signal().isCounter()) {
                values[i] = point.value();
            } else if (before < 0) {
                Series earlier = previous.series(keys[i]);
                values[i] = earlier.isEmpty() ? 0 : earlier.latest() + (point.delta() ? point.value() : 0);
            } else if (point.delta()) {
                values[i] = last.valueAt(before) + point.value();
            } else if (restarts(previous, point, before, moved)) {
                restarted = true;
                values[i] = last.valueAt(before) + point.value();
            } else {
                values[i] = last.valueAt(before) + Math.max(0, point.value() - previous.pushedValueAt(before));
            }
        }
        String memberId = content.memberId().equals(last.memberId()) ? last.memberId() : content.memberId();
        return new PushSample(record.receivedMs(), memberId, restarted, sameKeys ? last.keys() : List.of(keys), values);
    }

    private static boolean restarts(RetainedPushes previous, Point point, int before, boolean moved) {
        if (point.key().signal().form() == Signal.Form.COUNTER_SUM) {
            // A sum over tasks also falls if a task moves to another client.
            return moved;
        }
        return point.value() < previous.pushedValueAt(before)
                || (previous.startTimeAt(before) != 0 && point.startTime() != previous.startTimeAt(before));
    }
}
