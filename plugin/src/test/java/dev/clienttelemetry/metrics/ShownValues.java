/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Reads the current values of instruments, without their breakdown by tag. Thread-safe. */
public final class ShownValues implements Exposition {
    private final Map<Key, InstrumentSeries> shown = new ConcurrentHashMap<>();

    /** The exporter is empty if the instrument does not belong to one. */
    private record Key(Instrument instrument, String exporter) {
        static Key of(InstrumentSeries series) {
            return new Key(series.instrument(), series.exporter() == null ? "" : series.exporter());
        }
    }

    @Override
    public void register(InstrumentSeries series) {
        if (series.tag() == null) {
            shown.put(Key.of(series), series);
        }
    }

    @Override
    public void unregister(InstrumentSeries series) {
        shown.remove(Key.of(series), series);
    }

    /** Returns the instruments that are shown. */
    public Set<Instrument> instruments() {
        return shown.keySet().stream().map(Key::instrument).collect(Collectors.toSet());
    }

    /** Returns an instrument's value, or {@link Instrument#NOT_KNOWN} if it is not exposed. */
    public long value(Instrument instrument) {
        return value(instrument, null);
    }

    /** Returns an instrument's value for an exporter, or the plugin-wide value if the exporter is null. */
    public long value(Instrument instrument, String exporter) {
        InstrumentSeries series = shown.get(new Key(instrument, exporter == null ? "" : exporter));
        return series == null ? Instrument.NOT_KNOWN : series.value().getAsLong();
    }
}
