/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.otlp.RefusalReason;
import io.opentelemetry.api.metrics.Meter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * All instruments of one plugin instance. Each stage gets this object through its constructor and counts. Only the
 * expositions read it. Thread-safe.
 *
 * <p>An instrument that a stage or the host computes is {@linkplain #provide provided} by it, and absent until then.
 */
public final class TelemetryMetrics {
    private final Counters counters = new Counters(InstrumentSource.PLUGIN);
    private final Distribution exportTime =
            Distribution.ofMicros(5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000);
    private final ReasonCounter<RefusalReason> refusals =
            counters.counter(Instrument.PLUGIN_ERRORS, RefusalReason.class);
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
    private final List<Consumer<Meter>> hostInstruments = new CopyOnWriteArrayList<>();

    @GuardedBy("this")
    private final List<Series> series = new ArrayList<>();

    @GuardedBy("this")
    private final Map<Instrument, Series> provided = new EnumMap<>(Instrument.class);

    @GuardedBy("this")
    private final List<Exposition> expositions = new ArrayList<>();

    /** Creates the instruments, counters at zero. */
    public TelemetryMetrics() {
        series.add(Series.of(Instrument.PLUGIN_EXPORTS, exportTime::count));
        series.add(Series.of(Instrument.PLUGIN_EXPORT_TIME, null, exportTime));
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
     * Returns the counters of an exporter; creates them at the first call. To be called for all exporters before the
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
     * Counts a push that is dropped before it reaches the exporters, for each of them.
     *
     * @param reason why it is dropped
     */
    public void dropped(PushDropReason reason) {
        for (ExporterMetrics exporter : exporters) {
            exporter.pushesDropped().increment(reason);
        }
    }

    /**
     * Calls of {@code exportMetrics} and their durations, also of those that failed; KIP-714's
     * ClientMetricsPluginExportCount and ClientMetricsPluginExportTimeMs.
     */
    public Distribution exportTime() {
        return exportTime;
    }

    /** Exceptions raised from {@code exportMetrics}; KIP-714's ClientMetricsPluginErrorCount. */
    public ReasonCounter<RefusalReason> refusals() {
        return refusals;
    }

    /** Client instances that have ended. */
    public ReasonCounter<InstanceEnd> instancesEnded() {
        return instancesEnded;
    }

    /** Returns the refusals and evictions of the state budget. */
    public ReasonCounter<StateDropReason> stateDropped() {
        return stateDropped;
    }

    /** Data points of accepted pushes that were left out. */
    public ReasonCounter<PointDropReason> pointsDropped() {
        return pointsDropped;
    }

    /** Data points of accepted pushes that were left out of application metrics. */
    public ReasonCounter<ApplicationDropReason> applicationPointsDropped() {
        return applicationPointsDropped;
    }

    /** Series that began a new sequence. */
    public ReasonCounter<SequenceRestart> sequenceRestarts() {
        return sequenceRestarts;
    }

    /**
     * Shows an instrument whose value is read when it is needed: a gauge of the pipeline, or a value of the host.
     * Replaces an earlier reading.
     *
     * @param instrument what is read; not one that is counted here
     * @param reading gives the value, in nanoseconds if the instrument's unit is {@code s}, or
     *     {@link Instrument#NOT_KNOWN}; called on any thread, cheap
     */
    public synchronized void provide(Instrument instrument, LongSupplier reading) {
        if (instrument.isOfExporter()) {
            throw new IllegalArgumentException(instrument + " belongs to exporters; use ExporterMetrics.provide");
        }
        withdraw(instrument);
        if (series.stream().anyMatch(counted -> counted.instrument() == instrument)) {
            throw new IllegalArgumentException(instrument + " is counted here");
        }
        Series added = Series.of(instrument, reading);
        provided.put(instrument, added);
        add(added);
    }

    /** Stops showing an instrument that was {@linkplain #provide provided}; no effect if it was not. */
    public synchronized void withdraw(Instrument instrument) {
        Series removed = provided.remove(instrument);
        if (removed != null) {
            series.remove(removed);
            for (Exposition exposition : expositions) {
                exposition.unregister(removed);
            }
        }
    }

    /** Adds OpenTelemetry instruments of the host to each {@link OpenTelemetryExposition} that is created afterwards. */
    void addHostInstruments(Consumer<Meter> registration) {
        hostInstruments.add(registration);
    }

    void registerHostInstruments(Meter meter) {
        hostInstruments.forEach(registration -> registration.accept(meter));
    }

    /** Shows all series in an exposition, and from now on also those that appear later. */
    public synchronized void show(Exposition exposition) {
        expositions.add(exposition);
        for (Series existing : series) {
            exposition.register(existing);
        }
    }

    /** Stops showing series in an exposition. */
    public synchronized void hide(Exposition exposition) {
        expositions.remove(exposition);
    }

    private synchronized void add(Series added) {
        series.add(added);
        for (Exposition exposition : expositions) {
            exposition.register(added);
        }
    }
}
