/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.evidence;

import static dev.clienttelemetry.cli.doctor.Story.ms;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrendsTest {
    /** Returns values that are 25 s apart, from the second 0 on. */
    private static Series series(String values) {
        Series series = Series.EMPTY;
        for (String value : values.split(" ")) {
            series = series.plus(25_000L * series.size(), Double.parseDouble(value));
        }
        return series;
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "25000, 2", "25001, 3", "50000, 3", "900000, 4"})
    void aTailHasTheFewestValuesThatCoverItsPeriod(long periodMs, int size) {
        assertThat(Trends.tail(series("1 2 3 4"), periodMs).size()).isEqualTo(size);
    }

    @ParameterizedTest
    @CsvSource({"-1, 1", "24999, 1", "25000, 2", "50000, 3", "900000, 3"})
    void aValueHoldsUntilTheNextOne(long timeMs, double value) {
        assertThat(Trends.valueAt(series("1 2 3"), timeMs)).isEqualTo(value);
    }

    @Test
    void anEqualOrLowerValueIsNotARise() {
        assertThat(Trends.rises(series("1 2 2 1 3")).values()).containsExactly(2.0, 3.0);
    }

    @ParameterizedTest
    @CsvSource({
        "0 1 2 3 4 5, true",
        "0 1 2 3 4, false",
        "0 0 1 2 3 4, false",
        "0 1 2 3 4 5 5, true",
        "0 1 2 3 4 5 5 5, false",
        "0 1 1 2 2 3, true",
        "0 1 1 1 2 3, false"
    })
    void aCounterKeepsRisingIfItRisesFor100SecondsAndIsNeverFlatFor50(String values, boolean expected) {
        assertThat(Trends.keepsRising(series(values))).isEqualTo(expected);
    }

    @Test
    void aSumHasTheTimesOfItsLongestPart() {
        List<Series> parts = List.of(Series.EMPTY.plus(30_000, 10).plus(40_000, 20), series("1 2 3"));

        assertThat(Trends.sum(parts).values()).containsExactly(11.0, 12.0, 23.0);
        assertThat(Trends.commonStartMs(parts)).isEqualTo(30_000);
    }

    @Test
    void missingValuesAreUnknownAndAddNothing() {
        assertThat(Trends.tail(Series.EMPTY, 1000).isEmpty()).isTrue();
        assertThat(Trends.valueAt(Series.EMPTY, 0)).isNaN();
        assertThat(Trends.sum(List.of(Series.EMPTY, series("1 2"))).values()).containsExactly(1.0, 2.0);
    }

    @ParameterizedTest
    @CsvSource({"10, 10", "50, 30", "-1800000000, 30"})
    void aClientHasStartedNoLaterThanItsFirstPush(long pushed, long expected) {
        Story story = new Story();
        story.client("app").with(Signal.START_TIME, second -> ms(pushed));

        assertThat(story.runUntil(ofSeconds(30)).snapshot().instances().values())
                .extracting(Trends::startMs)
                .containsExactly(ms(expected));
    }
}
