/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeriesTest {
    private final SharedTimes times = new SharedTimes();

    private static Series series(long firstMs, double... values) {
        Series series = Series.EMPTY;
        for (int i = 0; i < values.length; i++) {
            series = series.plus(firstMs + i, values[i]);
        }
        return series;
    }

    private static List<String> entries(Series series) {
        return IntStream.range(0, series.size())
                .mapToObj(i -> series.timeMs(i) + "=" + series.value(i))
                .toList();
    }

    @Test
    void compactSeriesBehavesLikeTheOriginal() {
        List<Function<Series, Object>> operations = List.of(
                SeriesTest::entries,
                each -> List.of(each.first(), each.latest(), each.min(), each.max(), each.rate()),
                each -> each.values().boxed().toList(),
                Series::unchangedSinceMs,
                each -> entries(each.plus(20, 9)),
                each -> entries(each.last(2)),
                each -> entries(each.without(1)),
                each -> entries(each.filter(index -> index != 2)),
                each -> entries(each.precededBy(series(0, 1, 2))),
                each -> entries(series(20, 1, 2).precededBy(each)));

        for (Series original : List.of(series(10, 7, 7, 7, 7), series(10, 7, 8, 7, 7))) {
            Series compact = original.compact(times);
            assertThat(operations)
                    .allSatisfy(each -> assertThat(each.apply(compact)).isEqualTo(each.apply(original)));
        }
    }

    @Test
    void timestampsAreLeftOutOfTheSizeOnlyIfACountedSeriesSharesThem() {
        Series first = series(0, 1, 2, 3).compact(times);
        Series shared = series(0, 4, 5, 6).compact(times);
        Series copy = series(0, 4, 5, 6);
        Series later = series(1, 4, 5, 6).compact(times);

        assertThat(first.bytes(times)).isGreaterThanOrEqualTo(first.bytes());
        assertThat(shared.bytes(times)).isLessThan(shared.bytes());
        assertThat(copy.bytes(times)).isGreaterThanOrEqualTo(copy.bytes());
        assertThat(later.bytes(times)).isGreaterThanOrEqualTo(later.bytes());
    }
}
