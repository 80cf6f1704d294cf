/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The counters of one exporter. Thread-safe.
 *
 * <p>For each exporter: received ({@link Instrument#PUSHES}) = {@linkplain Instrument#PUSHES_DELIVERED delivered} +
 * {@linkplain Instrument#PUSHES_DROPPED dropped} + {@linkplain Instrument#PUSHES_EMPTY empty} +
 * {@linkplain Instrument#PUSHES_PENDING pending}.
 */
public final class ExporterMetrics {
    private final String name;
    private final Consumer<InstrumentSeries> onNewSeries;
    private final Counters counters = new Counters(InstrumentSource.EXPORTER);
    private final ReasonCounter<PushDropReason> pushesDropped =
            counters.counter(Instrument.PUSHES_DROPPED, PushDropReason.class);
    private final Distribution requestTime = newRequestTime();
    private final ByErrorType<Distribution> requestErrors;
    private final Distribution deliveryTime = newDeliveryTime();
    private final ByErrorType<Distribution> deliveryErrors;
    private final ByErrorType<Counter> pointsFailed;

    /**
     * Creates counters at zero.
     *
     * @param name the exporter's name, which its series have as an attribute
     * @param onNewSeries called for every series, whether it exists from the start, belongs to a new error type, or is
     *     provided later
     */
    ExporterMetrics(String name, Consumer<InstrumentSeries> onNewSeries) {
        this.name = name;
        this.onNewSeries = onNewSeries;
        this.requestErrors =
                new ByErrorType<>(ExporterMetrics::newRequestTime, Distribution::count, (errorType, times) -> {
                    register(InstrumentSeries.tagged(Instrument.REQUEST_ERRORS, errorType, times::count));
                    register(InstrumentSeries.of(Instrument.REQUEST_TIME, errorType, times));
                });
        this.deliveryErrors = new ByErrorType<>(
                ExporterMetrics::newDeliveryTime,
                Distribution::count,
                (errorType, times) -> register(InstrumentSeries.of(Instrument.DELIVERY_TIME, errorType, times)));
        this.pointsFailed = new ByErrorType<>(
                Counter::new,
                Counter::total,
                (errorType, points) ->
                        register(InstrumentSeries.tagged(Instrument.POINTS_FAILED, errorType, points::total)));
        counters.series().forEach(this::register);
        register(InstrumentSeries.sum(Instrument.REQUEST_ERRORS, requestErrors::total));
        register(InstrumentSeries.of(Instrument.REQUEST_TIME, null, requestTime));
        register(InstrumentSeries.of(Instrument.DELIVERY_TIME, null, deliveryTime));
        register(InstrumentSeries.sum(Instrument.POINTS_FAILED, pointsFailed::total));
    }

    /** Returns the exporter's name. */
    String name() {
        return name;
    }

    private void register(InstrumentSeries series) {
        onNewSeries.accept(series.ofExporter(name));
    }

    /**
     * Creates a distribution with the buckets that the semantic conventions recommend for requests, plus two smaller
     * ones for a local collector.
     */
    private static Distribution newRequestTime() {
        return Distribution.ofMillis(1, 2, 5, 10, 25, 50, 75, 100, 250, 500, 750, 1_000, 2_500, 5_000, 7_500, 10_000);
    }

    /**
     * Creates a distribution whose buckets range from an immediate success to
     * {@code client.telemetry.batch.max.age.ms}.
     */
    private static Distribution newDeliveryTime() {
        return Distribution.ofMillis(
                1, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000, 60_000, 300_000, 900_000,
                2_700_000);
    }

    /**
     * Publishes a gauge for this exporter, whose value is read on demand. Call this once for each instrument.
     *
     * @param instrument one with the source {@link InstrumentSource#PROVIDED_BY_EXPORTER}
     * @param reading as for {@link TelemetryMetrics#provide}
     */
    public void provide(Instrument instrument, LongSupplier reading) {
        if (instrument.source() != InstrumentSource.PROVIDED_BY_EXPORTER) {
            throw new IllegalArgumentException(instrument + " is not provided by exporters");
        }
        register(InstrumentSeries.of(instrument, reading));
    }

    /**
     * Returns the counter of an instrument that is counted for each exporter and has no tag.
     *
     * @throws IllegalArgumentException for any other instrument
     */
    public Counter counter(Instrument instrument) {
        return counters.counter(instrument);
    }

    /** Returns the counter of accepted pushes that did not reach the backend. */
    public ReasonCounter<PushDropReason> pushesDropped() {
        return pushesDropped;
    }

    /** Returns the durations of requests that succeeded. */
    public Distribution requestTime() {
        return requestTime;
    }

    /** Returns the durations of requests that failed. Each retry counts as a separate request. */
    public ByErrorType<Distribution> requestErrors() {
        return requestErrors;
    }

    /** Returns the durations of deliveries that succeeded, from the start of a batch's first attempt to its end. */
    public Distribution deliveryTime() {
        return deliveryTime;
    }

    /** Returns the durations of deliveries that the backend did not fully accept, by the last failure's error type. */
    public ByErrorType<Distribution> deliveryErrors() {
        return deliveryErrors;
    }

    /**
     * Returns the counter of data points that were dropped after being sent at least once, by the last failure's error
     * type.
     */
    public ByErrorType<Counter> pointsFailed() {
        return pointsFailed;
    }

    /**
     * Registers an error type with every instrument that may count it. Call this when an attempt fails, and without
     * holding a lock, because it takes the locks of the expositions.
     *
     * @param errorType {@code error.type} of OpenTelemetry's semantic conventions
     */
    public void attemptFailed(String errorType) {
        pointsFailed.of(errorType);
        deliveryErrors.of(errorType);
    }
}
