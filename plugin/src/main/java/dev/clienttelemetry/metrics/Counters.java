/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Holds the counters of all instruments that have the same {@linkplain Instrument#source source}. Thread-safe. */
final class Counters {
    private final Map<Instrument, Counter> plain = new EnumMap<>(Instrument.class);
    private final Map<Instrument, ReasonCounter<?>> byReason = new EnumMap<>(Instrument.class);

    /** Creates a counter for each instrument with this source. */
    Counters(InstrumentSource source) {
        for (Instrument instrument : Instrument.values()) {
            if (instrument.source() != source || instrument.kind() != InstrumentKind.COUNTER) {
                continue;
            }
            if (instrument.reasons() != null) {
                byReason.put(instrument, counterOf(instrument.reasons()));
            } else if (instrument.tag() == null) {
                plain.put(instrument, new Counter());
            }
        }
    }

    private static <R extends Enum<R>> ReasonCounter<R> counterOf(Class<?> reasons) {
        @SuppressWarnings("unchecked")
        Class<R> type = (Class<R>) reasons;
        return new ReasonCounter<>(type);
    }

    /**
     * Returns the counter of an instrument without a tag.
     *
     * @throws IllegalArgumentException if the instrument is not counted here
     */
    Counter counter(Instrument instrument) {
        Counter counter = plain.get(instrument);
        if (counter == null) {
            throw new IllegalArgumentException(instrument + " is not a counter of this kind");
        }
        return counter;
    }

    /** Returns the counter of an instrument that is split by these reasons. */
    @SuppressWarnings("unchecked")
    <R extends Enum<R>> ReasonCounter<R> counter(Instrument instrument, Class<R> reasons) {
        if (instrument.reasons() != reasons) {
            throw new IllegalArgumentException(instrument + " is not split by " + reasons.getSimpleName());
        }
        return (ReasonCounter<R>) Objects.requireNonNull(byReason.get(instrument));
    }

    /** Returns the series of all counters, grouped by instrument. */
    List<InstrumentSeries> series() {
        List<InstrumentSeries> series = new ArrayList<>();
        plain.forEach((instrument, counter) -> series.add(InstrumentSeries.of(instrument, counter::total)));
        byReason.forEach((instrument, counter) -> addByReason(series, instrument, counter));
        return series;
    }

    private static <R extends Enum<R>> void addByReason(
            List<InstrumentSeries> series, Instrument instrument, ReasonCounter<R> counter) {
        series.add(InstrumentSeries.sum(instrument, counter::total));
        for (R reason : counter.reasons()) {
            series.add(InstrumentSeries.tagged(
                    instrument, reason.name().toLowerCase(Locale.ROOT), () -> counter.total(reason)));
        }
    }
}
