/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A single value or distribution of an instrument, which can be read at any time.
 *
 * @param exporter the exporter that it belongs to, shown as an attribute
 * @param instrument what is measured
 * @param tag the value of the instrument's {@linkplain Instrument#tag() tag}
 * @param sum whether this is the sum of the instrument's other series, which is shown beside them in JMX, as Kafka does
 * @param value returns the value, in nanoseconds if the unit is {@code s}, or {@link Instrument#NOT_KNOWN}. For a
 *     distribution it returns the count. It may be called on any thread
 * @param distribution present if the instrument is a distribution
 */
public record InstrumentSeries(
        @Nullable String exporter,
        Instrument instrument,
        @Nullable String tag,
        boolean sum,
        LongSupplier value,
        @Nullable Distribution distribution) {

    static InstrumentSeries of(Instrument instrument, LongSupplier value) {
        return new InstrumentSeries(null, instrument, null, false, value, null);
    }

    static InstrumentSeries sum(Instrument instrument, LongSupplier value) {
        return new InstrumentSeries(null, instrument, null, true, value, null);
    }

    static InstrumentSeries tagged(Instrument instrument, String tag, LongSupplier value) {
        return new InstrumentSeries(null, instrument, tag, false, value, null);
    }

    static InstrumentSeries of(Instrument instrument, @Nullable String tag, Distribution distribution) {
        return new InstrumentSeries(null, instrument, tag, false, distribution::count, distribution);
    }

    /** Returns a copy that belongs to an exporter. */
    InstrumentSeries ofExporter(String name) {
        return new InstrumentSeries(name, instrument, tag, sum, value, distribution);
    }
}
