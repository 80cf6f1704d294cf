/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.otlp.RejectionReason;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Holds all instruments of one plugin instance. Each stage receives this object through its constructor and updates the
 * counters, and only the expositions read them. Thread-safe.
 *
 * <p>If a stage or the host computes an instrument's value itself, the instrument is absent until it is
 * {@linkplain #provide provided}.
 */
public final class TelemetryMetrics {
    private final Counters counters = new Counters(InstrumentSource.PLUGIN);
    private final Distribution exportTime =
            Distribution.ofMicros(5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000);
    private final ReasonCounter<RejectionReason> rejections =
            counters.counter(Instrument.PLUGIN_ERRORS, RejectionReason.class);
    private final ReasonCounter<PointDropReason> pointsDropped =
            counters.counter(Instrument.POINTS_DROPPED, PointDropReason.class);
    private final ReasonCounter<SequenceRestart> sequenceRestarts =
            counters.counter(Instrument.SEQUENCES_RESTARTED, SequenceRestart.class);
    private final ReasonCounter<ApplicationDropReason> applicationPointsDropped =
            counters.counter(Instrument.APPLICATION_POINTS_DROPPED, ApplicationDropReason.class);
    private final ReasonCounter<InstanceEnd> instancesEnded =
            counters.counter(Instrument.INSTANCES_ENDED, InstanceEnd.class);
    private final ReasonCounter<StateDropReason> stateDropped =
            counters.counter(Instrument.STATE_DROPPED, StateDropReason.class);

    private final List<ExporterMetrics> exporters = new CopyOnWriteArrayList<>();
    private final List<BiConsumer<Meter, AggregationTemporality>> hostInstruments = new CopyOnWriteArrayList<>();

    @GuardedBy("this")
    private final List<InstrumentSeries> series = new ArrayList<>();

    @GuardedBy("this")
    private final Map<Instrument, InstrumentSeries> provided = new EnumMap<>(Instrument.class);

    @GuardedBy("this")
    private final List<Exposition> expositions = new ArrayList<>();

    /** Creates the instruments with all counters at zero. */
    public TelemetryMetrics() {
        series.add(InstrumentSeries.of(Instrument.PLUGIN_EXPORTS, exportTime::count));
        series.add(InstrumentSeries.of(Instrument.PLUGIN_EXPORT_TIME, null, exportTime));
        series.addAll(counters.series());
    }

    /**
     * Returns the counter of an instrument that is counted once in the plugin and has no tag.
     *
     * @throws IllegalArgumentException for any other instrument
     */
    public Counter counter(Instrument instrument) {
        return counters.counter(instrument);
    }

    /**
     * Returns the counters of an exporter, creating them on the first call. Call this for every exporter before the
     * first push. Their series have an attribute with the exporter's name.
     *
     * @param name as in {@code client.telemetry.exporters}
     */
    public synchronized ExporterMetrics exporter(String name) {
        for (ExporterMetrics exporter : exporters) {
            if (exporter.name().equals(name)) {
                return exporter;
            }
        }
        ExporterMetrics added = new ExporterMetrics(name, this::add);
        exporters.add(added);
        return added;
    }

    /**
     * Counts a push that is dropped before it reaches the exporters as dropped by every exporter.
     *
     * @param reason why it is dropped
     */
    public void dropped(PushDropReason reason) {
        for (ExporterMetrics exporter : exporters) {
            exporter.pushesDropped().increment(reason);
        }
    }

    /**
     * Returns the number and the durations of {@code exportMetrics} calls, including failed ones. These are KIP-714's
     * ClientMetricsPluginExportCount and ClientMetricsPluginExportTimeMs.
     */
    public Distribution exportTime() {
        return exportTime;
    }

    /**
     * Returns the counter of exceptions thrown by {@code exportMetrics}, which is KIP-714's
     * ClientMetricsPluginErrorCount.
     */
    public ReasonCounter<RejectionReason> rejections() {
        return rejections;
    }

    /** Returns whether the host has passed on any push, even one that was empty, dropped or rejected. */
    public boolean hasReceivedPush() {
        return counter(Instrument.PUSHES).total() > 0 || rejections.total() > 0;
    }

    /** Returns the counter of client instances that have ended. */
    public ReasonCounter<InstanceEnd> instancesEnded() {
        return instancesEnded;
    }

    /** Returns the counter of the state budget's rejections and evictions. */
    public ReasonCounter<StateDropReason> stateDropped() {
        return stateDropped;
    }

    /** Returns the counter of data points that were dropped from accepted pushes. */
    public ReasonCounter<PointDropReason> pointsDropped() {
        return pointsDropped;
    }

    /** Returns the counter of data points that were left out of application metrics. */
    public ReasonCounter<ApplicationDropReason> applicationPointsDropped() {
        return applicationPointsDropped;
    }

    /** Returns the counter of series that began a new sequence. */
    public ReasonCounter<SequenceRestart> sequenceRestarts() {
        return sequenceRestarts;
    }

    /**
     * Publishes an instrument whose value is read on demand, such as a gauge of the pipeline or a value from the host.
     * It replaces any earlier reading of that instrument.
     *
     * @param instrument an instrument that this class does not count itself
     * @param reading returns the value, in nanoseconds if the instrument's unit is {@code s}, or
     *     {@link Instrument#NOT_KNOWN}. It may be called on any thread, and must be cheap
     */
    public synchronized void provide(Instrument instrument, LongSupplier reading) {
        if (instrument.isOfExporter()) {
            throw new IllegalArgumentException(instrument + " belongs to exporters; use ExporterMetrics.provide");
        }
        withdraw(instrument);
        if (series.stream().anyMatch(counted -> counted.instrument() == instrument)) {
            throw new IllegalArgumentException(instrument + " is counted by TelemetryMetrics, and cannot be provided");
        }
        InstrumentSeries added = InstrumentSeries.of(instrument, reading);
        provided.put(instrument, added);
        add(added);
    }

    /**
     * Stops publishing a {@linkplain #provide provided} instrument. Does nothing if the instrument was not provided.
     */
    public synchronized void withdraw(Instrument instrument) {
        InstrumentSeries removed = provided.remove(instrument);
        if (removed != null) {
            series.remove(removed);
            for (Exposition exposition : expositions) {
                exposition.unregister(removed);
            }
        }
    }

    /** Adds OpenTelemetry instruments of the host to each {@link OpenTelemetryExposition} that is created afterwards. */
    void addHostInstruments(BiConsumer<Meter, AggregationTemporality> registration) {
        hostInstruments.add(registration);
    }

    /** Registers the host's instruments for a reader that collects observable counters with the given temporality. */
    void registerHostInstruments(Meter meter, AggregationTemporality temporality) {
        hostInstruments.forEach(registration -> registration.accept(meter, temporality));
    }

    /** Publishes all current and future series in an exposition. */
    public synchronized void show(Exposition exposition) {
        expositions.add(exposition);
        for (InstrumentSeries existing : series) {
            exposition.register(existing);
        }
    }

    /** Stops publishing series in an exposition. */
    public synchronized void hide(Exposition exposition) {
        expositions.remove(exposition);
    }

    private synchronized void add(InstrumentSeries added) {
        series.add(added);
        for (Exposition exposition : expositions) {
            exposition.register(added);
        }
    }
}
