/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.otlp;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Labels, merges and converts checked pushes. For one thread; {@link #series()} may be read from any.
 *
 * <p>A push is read in one pass ({@link PushReader}) into positions ({@link PushOutline}), its delta sums are replaced
 * by cumulative ones ({@link SumConverter}), and the result is written at once ({@link PushWriter}).
 */
public final class PushConverter {
    private static final long NANOS_PER_MS = 1_000_000;
    private static final long SWEEP_INTERVAL_MS = 60_000;
    private static final PointDropReason[] DROP_REASONS = PointDropReason.values();

    private final ConversionSettings settings;
    private final TelemetryMetrics metrics;
    private final KeyedHash hash = KeyedHash.withRandomKey();
    private final PushReader reader;
    private final SumConverter sums;
    private final CanonicalForm canonicalForm = new CanonicalForm();
    private final PushOutline outline = new PushOutline();
    private final Map<ClientInstance, InstanceState> states = new HashMap<>();
    private boolean anyPush;
    /** The latest reception of a push, and the time from the first to it. */
    private long latestNanos;

    private long nowNanos;
    private long lastSweepMs;
    private final AtomicInteger series;

    /** The state of an instance between pushes. */
    private static final class InstanceState {
        final SeriesTable table = new SeriesTable();
        LabelBlock labels;
        boolean endedAtLastSweep;
    }

    /**
     * Creates a converter without state.
     *
     * @param settings the configuration
     * @param metrics counts dropped points by reason
     */
    public PushConverter(ConversionSettings settings, TelemetryMetrics metrics) {
        this(settings, metrics, new AtomicInteger());
    }

    /**
     * Creates one of several converters that share the bound on series.
     *
     * @param settings the configuration
     * @param metrics counts dropped points by reason
     * @param series the number of series with state in all of them
     */
    public PushConverter(ConversionSettings settings, TelemetryMetrics metrics, AtomicInteger series) {
        this.series = series;
        this.settings = settings;
        this.metrics = metrics;
        this.reader = new PushReader(settings, hash, outline);
        this.sums = new SumConverter(settings, metrics, outline);
    }

    /**
     * Converts one push. Pushes of an instance must come in the order in which they were received.
     *
     * @param instance the instance that pushed. Its state is kept for its next push, unless it expired or was evicted.
     *     After the terminating push the caller must call {@link #forget}. Until then the state of a
     *     {@linkplain ClientInstance#terminated() terminated} instance is kept, because the instance ends on the
     *     request thread while earlier pushes may still wait here
     * @param client the client as the host knew it when it pushed
     * @param payload a payload that {@link PushCheck} accepted; it is not changed
     * @param receivedNanos when it was received, by a monotonic clock. Pushes of different instances may come in any
     *     order
     * @return the push to send, with no points if none is left
     */
    public ConvertedPush convert(ClientInstance instance, Client client, byte[] payload, long receivedNanos) {
        long nowMs = nowMs(receivedNanos);
        InstanceState state = states.get(instance);
        if (state == null) {
            state = new InstanceState();
            states.put(instance, state);
        }
        if (state.labels == null || !state.labels.isOf(client)) {
            state.labels = new LabelBlock(settings, instance, client, hash);
        }

        byte[] canonical = read(payload, state.labels);
        int before = state.table.size();
        sums.convert(state.table, series.get() - before, nowMs, instance.pushIntervalNanos());
        PushWriter writer = new PushWriter(outline, canonical, state.labels.bytes());
        byte[] written = writer.write();
        outline.release();
        addSeries(state.table.size() - before);
        if (instance.ended() && !instance.terminated()) {
            forget(instance);
        }
        sweep(nowMs);
        return new ConvertedPush(
                written, writer.points(), sums.droppedBySeriesMax(), sums.droppedBySeriesMaxPerInstance());
    }

    /** Drops the state of an instance that ended. */
    public void forget(ClientInstance instance) {
        InstanceState state = states.remove(instance);
        if (state != null) {
            addSeries(-state.table.size());
        }
    }

    private void addSeries(int change) {
        // The volatile write would be the largest cost of a small push.
        if (change != 0) {
            series.addAndGet(change);
        }
    }

    /** Returns the number of series with state, in all converters that share the bound. */
    public int series() {
        return series.get();
    }

    /** Returns the milliseconds since the first push; never less than before. */
    private long nowMs(long receivedNanos) {
        if (!anyPush) {
            anyPush = true;
            latestNanos = receivedNanos;
        }
        long later = receivedNanos - latestNanos;
        if (later > 0) {
            latestNanos = receivedNanos;
            nowNanos += later;
        }
        return nowNanos / NANOS_PER_MS;
    }

    /** Reads a push and returns the bytes that were read: the payload, in canonical form if it was not yet. */
    private byte[] read(byte[] payload, LabelBlock labels) {
        byte[] canonical = payload;
        int forged = 0;
        try {
            reader.read(payload, labels);
        } catch (CanonicalForm.NotCanonicalException unusual) {
            canonical = canonicalForm.rewrite(payload);
            forged = canonicalForm.forgedAttributes();
            try {
                reader.read(canonical, labels);
            } catch (CanonicalForm.NotCanonicalException impossible) {
                throw new IllegalStateException("A push in canonical form was not read as such", impossible);
            }
        }
        if (forged > 0) {
            metrics.counter(Instrument.FORGED_ATTRIBUTES).add(forged);
        }
        if (reader.passedThrough() > 0) {
            metrics.counter(Instrument.POINTS_PASSED_THROUGH).add(reader.passedThrough());
        }
        if (reader.dropped() > 0) {
            for (PointDropReason reason : DROP_REASONS) {
                int dropped = reader.dropped(reason);
                if (dropped > 0) {
                    metrics.pointsDropped().add(reason, dropped);
                }
            }
        }
        return canonical;
    }

    /**
     * Drops the state of instances that ended without a call of {@link #forget}, because they had ended before one of
     * their pushes was converted. Keeps it for one more interval after the end is noticed, because the terminating push
     * may still be waiting.
     */
    private void sweep(long nowMs) {
        if (nowMs - lastSweepMs < SWEEP_INTERVAL_MS) {
            return;
        }
        lastSweepMs = nowMs;
        for (Iterator<Map.Entry<ClientInstance, InstanceState>> all =
                        states.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<ClientInstance, InstanceState> entry = all.next();
            InstanceState state = entry.getValue();
            if (state.endedAtLastSweep) {
                all.remove();
                addSeries(-state.table.size());
            } else {
                state.endedAtLastSweep = entry.getKey().ended();
            }
        }
    }
}
