/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TelemetryMetricsTest {
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final ExporterMetrics exporter = metrics.exporter("otlp");
    private final Recording recording = new Recording();

    private static final class Recording implements Exposition {
        private final List<InstrumentSeries> shown = new ArrayList<>();

        @Override
        public void register(InstrumentSeries series) {
            shown.add(series);
        }

        @Override
        public void unregister(InstrumentSeries series) {
            assertThat(shown.remove(series)).isTrue();
        }

        List<InstrumentSeries> of(Instrument instrument) {
            return shown.stream()
                    .filter(series -> series.instrument() == instrument)
                    .toList();
        }

        long value(Instrument instrument, String tag) {
            return of(instrument).stream()
                    .filter(series -> Objects.equals(series.tag(), tag))
                    .findFirst()
                    .orElseThrow()
                    .value()
                    .getAsLong();
        }
    }

    @Test
    void countersAreExposedFromTheStartButProvidedValuesAreNot() {
        metrics.show(recording);

        Set<Instrument> shown = new HashSet<>();
        recording.shown.forEach(series -> shown.add(series.instrument()));
        assertThat(shown)
                .containsOnlyOnce(Instrument.PLUGIN_EXPORTS, Instrument.PUSHES, Instrument.REQUESTS)
                .doesNotContain(
                        Instrument.INSTANCES,
                        Instrument.ACTIVE_INSTANCES,
                        Instrument.NEW_INSTANCES,
                        Instrument.UNKNOWN_INSTANCES,
                        Instrument.UNKNOWN_SUBSCRIPTIONS,
                        Instrument.THROTTLED,
                        Instrument.BUFFER_BYTES,
                        Instrument.BUFFER_LIMIT,
                        Instrument.SERIES,
                        Instrument.OLDEST_PUSH_AGE,
                        Instrument.BACKEND_REACHABLE,
                        Instrument.POINTS_IN_FLIGHT);
        for (Instrument instrument : Instrument.values()) {
            if (!shown.contains(instrument)) {
                if (instrument.isOfExporter()) {
                    exporter.provide(instrument, () -> 7);
                } else {
                    metrics.provide(instrument, () -> 7);
                }
                assertThat(recording.value(instrument, null)).isEqualTo(7);
            }
        }
    }

    @Test
    void aCounterWithReasonsIsExposedAsATotalAndPerReason() {
        metrics.show(recording);
        exporter.pushesDropped().increment(PushDropReason.BUFFER_FULL);
        exporter.pushesDropped().add(PushDropReason.TOO_OLD, 2);

        assertThat(recording.of(Instrument.PUSHES_DROPPED)).hasSize(1 + PushDropReason.values().length);
        assertThat(recording.value(Instrument.PUSHES_DROPPED, null)).isEqualTo(3);
        assertThat(recording.value(Instrument.PUSHES_DROPPED, "buffer_full")).isEqualTo(1);
        assertThat(recording.value(Instrument.PUSHES_DROPPED, "too_old")).isEqualTo(2);
        assertThat(recording.value(Instrument.PUSHES_DROPPED, "shutdown")).isZero();
    }

    @Test
    void everyPlainCounterIsFoundByItsInstrument() {
        metrics.show(recording);
        for (Instrument instrument : Instrument.values()) {
            if (instrument.kind() != InstrumentKind.COUNTER || instrument.tag() != null) {
                continue;
            }
            if (instrument.source() == InstrumentSource.PLUGIN) {
                metrics.counter(instrument).add(3);
            } else if (instrument.source() == InstrumentSource.EXPORTER) {
                exporter.counter(instrument).add(3);
            } else {
                assertThatThrownBy(() -> metrics.counter(instrument)).hasMessageContaining(instrument.name());
                continue;
            }
            assertThat(recording.value(instrument, null)).as("%s", instrument).isEqualTo(3);
        }
        assertThat(metrics.counter(Instrument.PUSHES).total()).isEqualTo(3);
        assertThat(exporter.counter(Instrument.REQUESTS).total()).isEqualTo(3);
    }

    @Test
    void eachExporterHasItsOwnSeries() {
        metrics.show(recording);
        ExporterMetrics second = metrics.exporter("topic");
        exporter.attemptFailed("503");
        second.attemptFailed("timeout");
        second.counter(Instrument.PUSHES_DELIVERED).increment();
        for (Instrument instrument : Instrument.values()) {
            if (instrument.source() == InstrumentSource.PROVIDED_BY_EXPORTER) {
                exporter.provide(instrument, () -> 1);
                second.provide(instrument, () -> 2);
            }
        }

        for (Instrument instrument : Instrument.values()) {
            List<String> expected = new ArrayList<>();
            recording.of(instrument).stream()
                    .filter(series -> "otlp".equals(series.exporter()))
                    .forEach(series -> expected.add(String.valueOf(series.tag()).replace("503", "timeout")));
            assertThat(recording.of(instrument).stream().filter(series -> "topic".equals(series.exporter())))
                    .as("%s", instrument)
                    .extracting(series -> String.valueOf(series.tag()))
                    .containsExactlyElementsOf(expected);
            assertThat(expected.isEmpty()).as("%s", instrument).isEqualTo(!instrument.isOfExporter());
            assertThat(recording.of(instrument))
                    .as("%s", instrument)
                    .allMatch(series -> (series.exporter() != null) == instrument.isOfExporter());
        }
        assertThat(recording.of(Instrument.PUSHES_DELIVERED))
                .extracting(InstrumentSeries::exporter, series -> series.value().getAsLong())
                .containsExactly(tuple("otlp", 0L), tuple("topic", 1L));
    }

    /** An instrument that no stage counts or provides would be documented and never shown. */
    @Test
    void aProvidedValueIsExposedUntilItIsWithdrawnOrReplaced() {
        metrics.provide(Instrument.INSTANCES, () -> 1);
        metrics.show(recording);
        assertThat(recording.value(Instrument.INSTANCES, null)).isEqualTo(1);

        metrics.provide(Instrument.INSTANCES, () -> 2);
        assertThat(recording.of(Instrument.INSTANCES)).hasSize(1);
        assertThat(recording.value(Instrument.INSTANCES, null)).isEqualTo(2);

        metrics.withdraw(Instrument.INSTANCES);
        metrics.withdraw(Instrument.INSTANCES);
        assertThat(recording.of(Instrument.INSTANCES)).isEmpty();
    }

    @Test
    void anInstrumentOfTheWrongKindCannotBeProvided() {
        assertThatThrownBy(() -> metrics.provide(Instrument.PUSHES, () -> 1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("PUSHES");
        assertThatThrownBy(() -> metrics.provide(Instrument.BACKEND_REACHABLE, () -> 1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("BACKEND_REACHABLE");
        assertThatThrownBy(() -> exporter.provide(Instrument.INSTANCES, () -> 1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("INSTANCES");
    }

    @Test
    void anErrorTypeIsShownFromItsFirstOccurrenceOn() {
        metrics.show(recording);
        assertThat(recording.of(Instrument.REQUEST_ERRORS)).hasSize(1);

        exporter.requestTime().record(1_000_000);
        exporter.requestErrors().of("503").record(2_000_000);
        exporter.requestErrors().of("503").record(3_000_000);
        exporter.requestErrors().of("timeout").record(4_000_000);

        assertThat(recording.value(Instrument.REQUEST_ERRORS, null)).isEqualTo(3);
        assertThat(recording.value(Instrument.REQUEST_ERRORS, "503")).isEqualTo(2);
        assertThat(recording.value(Instrument.REQUEST_ERRORS, "timeout")).isEqualTo(1);
        assertThat(recording.of(Instrument.DELIVERY_TIME)).hasSize(1);
        assertThat(recording.of(Instrument.REQUEST_TIME))
                .extracting(
                        InstrumentSeries::tag, series -> series.distribution().totalNanos())
                .containsExactly(tuple(null, 1_000_000L), tuple("503", 5_000_000L), tuple("timeout", 4_000_000L));
    }

    @Test
    void anErrorTypeIsExposedAtZeroAfterTheFirstFailedAttempt() {
        metrics.show(recording);

        exporter.attemptFailed("503");

        assertThat(recording.value(Instrument.POINTS_FAILED, "503")).isZero();
        assertThat(recording.of(Instrument.DELIVERY_TIME))
                .extracting(
                        InstrumentSeries::tag, series -> series.distribution().count())
                .containsExactly(tuple(null, 0L), tuple("503", 0L));
        exporter.pointsFailed().of("503").add(7);
        exporter.deliveryErrors().of("503").record(2_000_000);
        assertThat(recording.value(Instrument.POINTS_FAILED, "503")).isEqualTo(7);
        assertThat(recording.value(Instrument.POINTS_FAILED, null)).isEqualTo(7);
        assertThat(recording.of(Instrument.DELIVERY_TIME).get(1).distribution().totalNanos())
                .isEqualTo(2_000_000);
        assertThat(recording.of(Instrument.POINTS_FAILED)).hasSize(2);
    }

    @Test
    void errorTypesAreBoundedForAnyBackendResponse() {
        metrics.show(recording);
        for (int i = 0; i < 1_000; i++) {
            exporter.requestErrors().of("error-" + i).record(1);
        }
        exporter.requestErrors().of("error-0").record(1);

        assertThat(recording.of(Instrument.REQUEST_ERRORS)).hasSize(1 + 32 + 1);
        assertThat(recording.value(Instrument.REQUEST_ERRORS, null)).isEqualTo(1_001);
        assertThat(recording.value(Instrument.REQUEST_ERRORS, "error-0")).isEqualTo(2);
        assertThat(recording.value(Instrument.REQUEST_ERRORS, "_OTHER")).isEqualTo(1_000 - 32);
    }

    @Test
    void aHiddenExpositionReceivesNoUpdates() {
        metrics.show(recording);
        metrics.hide(recording);
        metrics.provide(Instrument.INSTANCES, () -> 1);

        assertThat(recording.of(Instrument.INSTANCES)).isEmpty();
    }
}
