/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.otlp.RejectionReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the metrics page documents exactly the instruments and reasons that exist. */
class MetricsDocsTest {
    @Test
    void theTableHasEveryInstrumentWithItsNamesAndUnit() throws IOException {
        List<List<String>> documented = new ArrayList<>();
        for (List<String> row : MetricsDocs.rows("## All metrics")) {
            documented.add(List.of(
                    row.get(0).isEmpty() ? MetricsDocs.codes(row.get(1)).get(0).split(",")[0] : row.get(0),
                    MetricsDocs.codes(row.get(2)).get(0),
                    MetricsDocs.codes(row.get(3)).get(0)));
            assertThat(row.get(4)).isNotEmpty();
            assertThat(row.get(5)).isNotEmpty();
        }
        List<List<String>> defined = new ArrayList<>();
        for (Instrument instrument : Instrument.values()) {
            String otel = instrument.otelName();
            if (instrument == Instrument.REQUEST_ERRORS) {
                otel = Instrument.REQUEST_TIME.otelName();
            }
            defined.add(List.of(instrument.jmxName(), otel, instrument.unit()));
        }

        assertThat(documented).containsExactlyInAnyOrderElementsOf(defined);
    }

    @ParameterizedTest
    @MethodSource
    void theDocumentedReasonsMatchTheCode(String heading, Enum<?>[] reasons) throws IOException {
        Set<String> documented = new LinkedHashSet<>();
        for (List<String> row : MetricsDocs.rows(heading)) {
            documented.add(MetricsDocs.codes(row.get(0)).get(0));
        }
        List<String> defined = Stream.of(reasons)
                .map(reason -> reason.name().toLowerCase(Locale.ROOT))
                .toList();

        assertThat(documented).containsExactlyInAnyOrderElementsOf(defined);
    }

    static Stream<Arguments> theDocumentedReasonsMatchTheCode() {
        return Stream.of(
                Arguments.of("### Errors of exportMetrics", RejectionReason.values()),
                Arguments.of("### Pushes dropped", PushDropReason.values()),
                Arguments.of("### Points dropped", PointDropReason.values()),
                Arguments.of("### Points left out of applications", ApplicationDropReason.values()),
                Arguments.of("### Sequences restarted", SequenceRestart.values()),
                Arguments.of("### Client instances ended", InstanceEnd.values()));
    }
}
