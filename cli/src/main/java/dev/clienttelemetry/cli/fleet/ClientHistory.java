/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.DoublePredicate;

/** The last pushes of a client instance. For one thread. */
public final class ClientHistory {
    private static final int MAX_PUSHES = 10;
    /** How many of the last pushes are kept, however close they are: a trend needs three. */
    private static final int LAST_PUSHES = 3;

    private static final long MIN_EXPIRY_MS = 60_000;
    private static final Signal[] SIGNALS = Signal.values();

    private final List<Push> pushes = new ArrayList<>();
    private final Counts counts = new Counts();
    private final long spacingMs;
    private final long firstMs;
    private ClientLabels labels;
    private String groupId = "";
    private int kinds;
    private int pushIntervalMs;
    private long lastMs;
    private boolean ended;
    private boolean terminated;

    /**
     * A push.
     *
     * @param receivedMs when it was received, in milliseconds since the epoch
     * @param newestTimeMs the time of its newest point by the client's clock
     * @param values the signals: counters as totals, see {@link Counts}, others as pushed; NaN if absent
     */
    public record Push(long receivedMs, long newestTimeMs, double[] values) {
        /** Returns the value of a signal, NaN if it is absent. */
        public double value(Signal signal) {
            return values[signal.ordinal()];
        }
    }

    /**
     * Creates a history without pushes.
     *
     * @param spacingMs how far apart pushes before the last three are kept, so that a few cover a long time
     */
    ClientHistory(TopicRecord first, long spacingMs) {
        this.firstMs = first.receivedMs();
        this.spacingMs = spacingMs;
    }

    /** Adds a record; the reading is null at the end of the instance. */
    void add(TopicRecord record, PushReading reading) {
        labels = record.labels().equals(labels) ? labels : record.labels();
        lastMs = record.receivedMs();
        terminated |= record.terminating();
        ended = record.isEnd() || record.terminating();
        if (record.pushIntervalMs() > 0) {
            pushIntervalMs = Math.min(record.pushIntervalMs(), TelemetryTopic.DEFAULT_PUSH_INTERVAL_MS);
        }
        if (reading == null) {
            return;
        }
        kinds |= reading.kinds();
        if (!reading.groupId().isEmpty()) {
            groupId = reading.groupId();
        }
        counts.add(reading);
        double[] values = new double[SIGNALS.length];
        for (Signal signal : SIGNALS) {
            boolean isPresent = !Double.isNaN(reading.value(signal));
            values[signal.ordinal()] = signal.isCounter() && isPresent ? counts.total(signal) : reading.value(signal);
        }
        pushes.add(new Push(record.receivedMs(), reading.newestTimeMs(), values));
        int older = pushes.size() - LAST_PUSHES - 1;
        if (older > 0 && pushes.get(older).receivedMs() - pushes.get(older - 1).receivedMs() < spacingMs) {
            pushes.remove(older);
        } else if (pushes.size() > MAX_PUSHES) {
            pushes.remove(0);
        }
    }

    /** Returns the labels of the last record. */
    public ClientLabels labels() {
        return labels;
    }

    /** Returns the consumer group, empty if there is none. */
    public String groupId() {
        return groupId;
    }

    /** Returns whether it pushed metrics of a kind of client. */
    public boolean is(ClientKind kind) {
        return (kinds & 1 << kind.ordinal()) != 0;
    }

    /** Returns the kind of the client. */
    public ClientKind kind() {
        return ClientKind.of(kinds);
    }

    /** Returns the push interval in milliseconds, 0 if it is unknown. */
    public int pushIntervalMs() {
        return pushIntervalMs;
    }

    /** Returns the time of the first record, in milliseconds since the epoch. */
    public long firstMs() {
        return firstMs;
    }

    /** Returns the time of the last record, in milliseconds since the epoch. */
    public long lastMs() {
        return lastMs;
    }

    /** Returns whether its next push is late by half a push interval or more. */
    public boolean isOverdue(long nowMs) {
        return nowMs - lastMs > 1.5 * pushIntervalMs;
    }

    /** Returns whether it neither ended nor was silent for three push intervals, at least a minute. */
    public boolean isActive(long nowMs) {
        return !ended && nowMs - lastMs <= Math.max(3L * pushIntervalMs, MIN_EXPIRY_MS);
    }

    /** Returns whether it ended: it sent its last push, or the broker gave it up. */
    public boolean ended() {
        return ended;
    }

    /** Returns whether it sent its last push. */
    public boolean terminated() {
        return terminated;
    }

    /** Returns the pushes, the oldest first. */
    public List<Push> pushes() {
        return Collections.unmodifiableList(pushes);
    }

    /** Returns the last push; there must be one. */
    public Push lastPush() {
        return pushes.get(pushes.size() - 1);
    }

    /** Returns the value of the last push, NaN if it does not have the signal. */
    public double latest(Signal signal) {
        return pushes.isEmpty() ? Double.NaN : lastPush().value(signal);
    }

    /**
     * Returns by how much a counter rose from the first push that had it to the last one, NaN if fewer than two had.
     */
    public double increase(Signal signal) {
        List<Push> with = with(signal);
        return with.size() < 2
                ? Double.NaN
                : with.get(with.size() - 1).value(signal) - with.get(0).value(signal);
    }

    /** Returns the seconds from the first push that had a signal to the last one, NaN if fewer than two had. */
    public double seconds(Signal signal) {
        List<Push> with = with(signal);
        long span = with.size() < 2
                ? 0
                : with.get(with.size() - 1).receivedMs() - with.get(0).receivedMs();
        return span > 0 ? span / 1000.0 : Double.NaN;
    }

    /** Returns the increase of a counter by the second, NaN if fewer than two pushes had it. */
    public double rate(Signal signal) {
        return increase(signal) / seconds(signal);
    }

    /** Returns the increase of a counter by the second between the last two pushes, NaN if one does not have it. */
    public double lastRate(Signal signal) {
        if (pushes.size() < 2) {
            return Double.NaN;
        }
        Push last = lastPush();
        Push previous = pushes.get(pushes.size() - 2);
        return (last.value(signal) - previous.value(signal)) * 1000 / (last.receivedMs() - previous.receivedMs());
    }

    /** Returns the increase of a counter of nanoseconds as a share of the time, NaN if fewer than two pushes had it. */
    public double share(Signal signal) {
        return rate(signal) / 1e9;
    }

    /** Returns whether the last pushes, so many, have a signal. */
    public boolean has(Signal signal, int lastPushes) {
        return each(signal, lastPushes, value -> true);
    }

    /** Returns whether the last pushes, so many, have values of a kind. */
    public boolean each(Signal signal, int lastPushes, DoublePredicate predicate) {
        return pushes.size() >= lastPushes
                && pushes.subList(pushes.size() - lastPushes, pushes.size()).stream()
                        .mapToDouble(push -> push.value(signal))
                        .allMatch(value -> !Double.isNaN(value) && predicate.test(value));
    }

    /** Returns the values of a signal, the oldest first, without those that are absent. */
    public List<Double> values(Signal signal) {
        return with(signal).stream().map(push -> push.value(signal)).toList();
    }

    /** Returns the pushes that have a signal, the oldest first. */
    public List<Push> with(Signal signal) {
        List<Push> with = new ArrayList<>(pushes.size());
        for (Push push : pushes) {
            if (!Double.isNaN(push.value(signal))) {
                with.add(push);
            }
        }
        return with;
    }
}
