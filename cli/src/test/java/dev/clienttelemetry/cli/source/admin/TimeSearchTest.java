/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.junit.jupiter.api.Test;

class TimeSearchTest {
    private static final long NOW = 1_000_000;

    private static Map<Long, Long> ends(long start, long offset, long timestamp) {
        TimeSearch search = new TimeSearch(NOW, start, 50, false);
        search.found(100_000, new ListOffsetsResultInfo(offset, timestamp, Optional.empty()));
        search.found(900_000, new ListOffsetsResultInfo(-1, -1, Optional.empty()));
        return search.ends(0);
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
            TimeSearch search = new TimeSearch(nowMs, 0, timesMs.length, false);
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

            TreeMap<Long, Long> ends = new TreeMap<>(search.ends(0));
            long afterMs = ends.entrySet().stream()
                    .filter(end -> end.getValue() > wanted)
                    .findFirst()
                    .orElseThrow()
                    .getKey();
            assertThat(afterMs - ends.lowerKey(afterMs)).isLessThanOrEqualTo((nowMs - timesMs[wanted]) / 5);
        }
    }

    /** Runs a search in a log with the given ages by offset, and returns the age of an offset in the model. */
    private static double ageSeconds(NavigableMap<Long, Long> agesMs, long wanted, boolean compacted) {
        long nowMs = 1_800_000_000_000L;
        long end = agesMs.lastKey() + 1;
        TimeSearch search = new TimeSearch(nowMs, 0, end, compacted);
        search.find(wanted);
        for (OptionalLong next = search.nextMs(); next.isPresent(); next = search.nextMs()) {
            long ageMs = nowMs - next.getAsLong();
            search.found(
                    next.getAsLong(),
                    agesMs.entrySet().stream()
                            .filter(each -> each.getValue() <= ageMs)
                            .map(each ->
                                    new ListOffsetsResultInfo(each.getKey(), nowMs - each.getValue(), Optional.empty()))
                            .findFirst()
                            .orElse(new ListOffsetsResultInfo(-1, -1, Optional.empty())));
        }
        FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        PartitionSample partition = new PartitionSample(0, 1, 0, end, end, search.ends(0), null);
        List<TopicSample> topics = List.of(new TopicSample("t", "id", List.of(partition), Map.of()));
        fleet.add(new ClusterSample(nowMs, Set.of(), List.of(), Set.of("t"), topics, List.of(), List.of(), null));
        return fleet.snapshot(nowMs).topics().get("t").partitions().get(0).ageSeconds(wanted);
    }

    @Test
    void anOffsetInAHoleGetsTheAgeOfTheNextRecordWithinTwentyPercent() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            NavigableMap<Long, Long> agesMs = new TreeMap<>();
            long ageMs = 600_000;
            for (long offset = 1_000_000; agesMs.size() < 300; ) {
                agesMs.put(offset, ageMs);
                boolean hole = random.nextInt(60) == 0;
                offset -= hole ? 2 + random.nextInt(50_000) : 1;
                ageMs += 2 + (hole ? random.nextLong(1L << random.nextInt(10, 33)) : random.nextInt(1000));
            }
            long wanted = random.nextLong(agesMs.firstKey() - 10_000, 1_000_000);
            double expected = agesMs.ceilingEntry(wanted).getValue() / 1000.0;

            assertThat(ageSeconds(agesMs, wanted, true)).as("seed " + seed).isCloseTo(expected, within(expected / 5));
        }
    }

    @Test
    void aHoleAtTheStartIsFoundWithoutTheConfigurationOfTheTopic() {
        assertThat(ageSeconds(new TreeMap<>(Map.of(19_950L, 18_000L)), 100, false))
                .isCloseTo(18, within(0.01));
    }

    @Test
    void aHoleAfterAnAncientRecordIsFound() {
        NavigableMap<Long, Long> agesMs = new TreeMap<>(Map.of(0L, 1000 * 86_400_000L, 500L, 18_000L));

        assertThat(ageSeconds(agesMs, 100, true)).isCloseTo(18, within(0.01));
        assertThat(ageSeconds(agesMs, 0, true)).isNaN();
    }

    @Test
    void recordsWithTheSameTimestampAreNotAHole() {
        NavigableMap<Long, Long> agesMs = new TreeMap<>(Map.of(0L, 900_000L, 1L, 900_000L, 2L, 18_000L));

        assertThat(ageSeconds(agesMs, 1, false)).isCloseTo(900, within(180.0));
    }

    @Test
    void aRecordThatArrivesDuringASlowSearchIsNotFromTheFuture() {
        TimeSearch search = new TimeSearch(NOW, 0, 50, false);
        search.found(900_000, new ListOffsetsResultInfo(50, NOW + 60_000, Optional.empty()));
        search.found(100_000, new ListOffsetsResultInfo(7, 500_000, Optional.empty()));

        assertThat(search.ends(0)).containsEntry(900_000L, 50L).containsEntry(500_000L, 7L);
    }
}
