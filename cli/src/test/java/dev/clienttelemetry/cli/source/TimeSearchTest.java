/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.junit.jupiter.api.Test;

class TimeSearchTest {
    private static final long NOW = 1_000_000;

    private static Map<Long, Long> ends(long start, long offset, long timestamp) {
        TimeSearch search = new TimeSearch(NOW);
        search.found(100_000, new ListOffsetsResultInfo(offset, timestamp, Optional.empty()));
        search.found(900_000, new ListOffsetsResultInfo(-1, -1, Optional.empty()));
        return search.ends(start, 50, 0);
    }

    @Test
    void endOffsetRisesAtTheTimestampOfTheRecord() {
        assertThat(ends(0, 7, 500_000)).isEqualTo(Map.of(100_000L, 7L, 500_000L, 7L, 500_001L, 8L, 900_000L, 50L));
    }

    @Test
    void futureAndOldTimestampsGiveNoEstimate() {
        assertThat(ends(0, 7, NOW + 60_000)).isEmpty();
        assertThat(ends(0, -1, -1)).isEmpty();
    }

    @Test
    void theOldestRemainingRecordSaysNothingAboutEarlierTimes() {
        assertThat(ends(7, 7, 500_000)).containsOnlyKeys(500_000L, 500_001L, 900_000L);
    }

    @Test
    void estimatesTheAgeOfAnyOffsetInABurstyMonthWithinTwentyPercent() {
        long nowMs = 1_800_000_000_000L;
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            long[] timesMs = new long[2_000];
            long timeMs = nowMs - 600_000;
            for (int offset = timesMs.length - 1; offset >= 0; offset--) {
                timeMs -= 2 + (random.nextInt(50) == 0 ? random.nextInt(130_000_000) : random.nextInt(1000));
                timesMs[offset] = timeMs;
            }
            int wanted = random.nextInt(timesMs.length);
            TimeSearch search = new TimeSearch(nowMs);
            search.find(wanted);

            int lookups = 0;
            for (OptionalLong next = search.nextMs(); next.isPresent(); next = search.nextMs()) {
                int index = Arrays.binarySearch(timesMs, next.getAsLong());
                int first = index >= 0 ? index : -index - 1;
                search.found(
                        next.getAsLong(),
                        first == timesMs.length
                                ? new ListOffsetsResultInfo(-1, -1, Optional.empty())
                                : new ListOffsetsResultInfo(first, timesMs[first], Optional.empty()));
                assertThat(++lookups).isLessThanOrEqualTo(16);
            }

            TreeMap<Long, Long> ends = new TreeMap<>(search.ends(0, timesMs.length, 0));
            long afterMs = ends.entrySet().stream()
                    .filter(end -> end.getValue() > wanted)
                    .findFirst()
                    .orElseThrow()
                    .getKey();
            assertThat(afterMs - ends.lowerKey(afterMs)).isLessThanOrEqualTo((nowMs - timesMs[wanted]) / 5);
        }
    }
}
