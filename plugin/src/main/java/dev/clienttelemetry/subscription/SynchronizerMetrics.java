/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import dev.clienttelemetry.metrics.Counter;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Holds the values of the plugin's own metrics about subscriptions. Thread-safe. */
final class SynchronizerMetrics {
    private static final List<Instrument> INSTRUMENTS = List.of(
            Instrument.SUBSCRIPTIONS_SUPPLIED,
            Instrument.SUBSCRIPTIONS_APPLIED,
            Instrument.SUBSCRIPTIONS_DRIFTED,
            Instrument.SUBSCRIPTIONS_LAST_SUCCESS,
            Instrument.SUBSCRIPTIONS_LAST_ERROR);

    private final LongSupplier epochMillis;
    private final Counter applied = new Counter();
    private volatile long suppliedCount = Instrument.NOT_KNOWN;
    private volatile long driftedCount = Instrument.NOT_KNOWN;
    private volatile long lastSuccessNanos = Instrument.NOT_KNOWN;
    private volatile long lastErrorNanos = Instrument.NOT_KNOWN;

    SynchronizerMetrics(LongSupplier epochMillis) {
        this.epochMillis = epochMillis;
    }

    void publishIn(TelemetryMetrics metrics) {
        metrics.provide(Instrument.SUBSCRIPTIONS_SUPPLIED, () -> suppliedCount);
        metrics.provide(Instrument.SUBSCRIPTIONS_APPLIED, applied::total);
        metrics.provide(Instrument.SUBSCRIPTIONS_DRIFTED, () -> driftedCount);
        metrics.provide(Instrument.SUBSCRIPTIONS_LAST_SUCCESS, () -> lastSuccessNanos);
        metrics.provide(Instrument.SUBSCRIPTIONS_LAST_ERROR, () -> lastErrorNanos);
    }

    void withdrawFrom(TelemetryMetrics metrics) {
        INSTRUMENTS.forEach(metrics::withdraw);
    }

    void setSupplied(long count) {
        suppliedCount = count;
    }

    /** Sets how many subscriptions differ between the source and the cluster, or {@link Instrument#NOT_KNOWN}. */
    void setDrifted(long count) {
        driftedCount = count;
    }

    void recordAppliedChange() {
        applied.increment();
    }

    void recordSuccess() {
        lastSuccessNanos = epochNanos();
    }

    void recordError() {
        lastErrorNanos = epochNanos();
    }

    private long epochNanos() {
        return TimeUnit.MILLISECONDS.toNanos(epochMillis.getAsLong());
    }
}
