/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableDoubleMeasurement;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the plugin's own metrics to a metric reader of the OpenTelemetry SDK.
 *
 * <p>Values are read when they are collected, so this class adds no cost to counting, and an instrument without a value
 * is absent. The SDK's environment variables and system properties, which are meant for an agent in the same process,
 * have no effect.
 */
public final class OpenTelemetryExposition implements Exposition {
    private static final String SCOPE = "dev.clienttelemetry";
    // The semantic conventions ask for a type name. It is a literal because this package must not depend on that type.
    private static final String COMPONENT_TYPE = "dev.clienttelemetry.export.Exporter";

    private final TelemetryMetrics metrics;
    private final List<ExporterAddress> exporters;
    private final SdkMeterProvider provider;
    private final Meter meter;
    private final DistributionProducer distributions;

    @GuardedBy("this")
    private final Map<String, List<InstrumentSeries>> observed = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, AutoCloseable> instruments = new HashMap<>();

    /**
     * Publishes the metrics to a reader until this object is closed.
     *
     * @param metrics the metrics to publish
     * @param reader collects them
     * @param exporters the exporters of pushes, in the order of the configuration
     * @param identity the broker and the cluster
     */
    public OpenTelemetryExposition(
            TelemetryMetrics metrics, MetricReader reader, List<ExporterAddress> exporters, ServiceIdentity identity) {
        this.metrics = metrics;
        this.exporters = List.copyOf(exporters);
        this.distributions = new DistributionProducer(
                InstrumentationScopeInfo.builder(SCOPE)
                        .setVersion(identity.version())
                        .build(),
                reader.getAggregationTemporality(InstrumentType.HISTOGRAM));
        this.provider = SdkMeterProvider.builder()
                .setResource(identity.resource())
                .registerMetricReader(reader)
                .registerMetricProducer(distributions)
                .build();
        this.meter = provider.meterBuilder(SCOPE)
                .setInstrumentationVersion(identity.version())
                .build();
        metrics.registerHostInstruments(meter, reader.getAggregationTemporality(InstrumentType.OBSERVABLE_COUNTER));
        metrics.show(this);
    }

    @Override
    public synchronized void register(InstrumentSeries series) {
        Instrument instrument = series.instrument();
        String name = instrument.otelName();
        if (name == null || series.sum()) {
            return;
        }
        if (series.distribution() != null) {
            distributions.add(series, attributesOf(series));
            return;
        }
        List<InstrumentSeries> readings = observed.computeIfAbsent(name, absent -> new CopyOnWriteArrayList<>());
        readings.add(series);
        if (readings.size() == 1) {
            instruments.put(name, create(instrument, readings));
        }
    }

    @Override
    public synchronized void unregister(InstrumentSeries series) {
        String name = series.instrument().otelName();
        List<InstrumentSeries> readings = observed.get(name);
        if (readings != null && readings.remove(series) && readings.isEmpty()) {
            observed.remove(name);
            close(Objects.requireNonNull(instruments.remove(name)));
        }
    }

    /** Shuts the reader down. */
    public void close() {
        provider.close();
        metrics.hide(this);
    }

    private AutoCloseable create(Instrument instrument, List<InstrumentSeries> readings) {
        String name = instrument.otelName();
        String unit = instrument.unit();
        String description = instrument.description();
        return switch (instrument.kind()) {
            case COUNTER ->
                meter.counterBuilder(name)
                        .setUnit(unit)
                        .setDescription(description)
                        .buildWithCallback(measurement -> observe(readings, measurement));
            case UP_DOWN_COUNTER ->
                meter.upDownCounterBuilder(name)
                        .setUnit(unit)
                        .setDescription(description)
                        .buildWithCallback(measurement -> observe(readings, measurement));
            case GAUGE ->
                instrument.isDuration()
                        ? meter.gaugeBuilder(name)
                                .setUnit(unit)
                                .setDescription(description)
                                .buildWithCallback(measurement -> observeSeconds(readings, measurement))
                        : meter.gaugeBuilder(name)
                                .ofLongs()
                                .setUnit(unit)
                                .setDescription(description)
                                .buildWithCallback(measurement -> observe(readings, measurement));
            case DISTRIBUTION -> throw new IllegalArgumentException(name);
        };
    }

    private void observe(List<InstrumentSeries> readings, ObservableLongMeasurement measurement) {
        for (InstrumentSeries series : readings) {
            long value = series.value().getAsLong();
            if (value != Instrument.NOT_KNOWN) {
                measurement.record(value, attributesOf(series));
            }
        }
    }

    private void observeSeconds(List<InstrumentSeries> readings, ObservableDoubleMeasurement measurement) {
        for (InstrumentSeries series : readings) {
            long nanos = series.value().getAsLong();
            if (nanos != Instrument.NOT_KNOWN) {
                // A Unix timestamp in nanoseconds has more digits than a double holds, but it is a whole number of
                // milliseconds.
                double seconds = nanos % 1_000_000 == 0 ? TimeUnit.NANOSECONDS.toMillis(nanos) / 1e3 : nanos / 1e9;
                measurement.record(seconds, attributesOf(series));
            }
        }
    }

    private Attributes attributesOf(InstrumentSeries series) {
        Instrument instrument = series.instrument();
        AttributesBuilder attributes = Attributes.builder();
        if (series.tag() != null) {
            attributes.put(instrument.tag(), series.tag());
        }
        if (series.exporter() != null) {
            attributes.put(Instrument.EXPORTER_ATTRIBUTE, series.exporter());
        }
        if (instrument == Instrument.POINTS_REJECTED) {
            attributes.put(Instrument.ERROR_TYPE, Instrument.REJECTED);
        }
        if (instrument.otelName() != null && instrument.otelName().startsWith("otel.sdk.")) {
            addComponent(attributes, series.exporter());
        }
        return attributes.build();
    }

    private void addComponent(AttributesBuilder attributes, @Nullable String exporter) {
        for (int i = 0; i < exporters.size(); i++) {
            if (exporters.get(i).name().equals(exporter)) {
                attributes
                        .put("otel.component.type", COMPONENT_TYPE)
                        .put("otel.component.name", COMPONENT_TYPE + "/" + i);
                InetSocketAddress backend = exporters.get(i).backend();
                if (backend != null) {
                    attributes.put("server.address", backend.getHostString()).put("server.port", backend.getPort());
                }
            }
        }
    }

    private static void close(AutoCloseable instrument) {
        try {
            instrument.close();
        } catch (Exception e) {
            throw new IllegalStateException("An observable instrument failed unexpectedly", e);
        }
    }
}
