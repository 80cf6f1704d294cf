/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.junit.jupiter.api.Test;

class TopicSamplerTest {
    private static final long NOW = 1_000_000;

    private static Map<Long, Long> ends(long start, long offset, long timestamp) {
        return TopicSampler.earlierEnds(
                new TreeMap<>(Map.of(
                        100_000L, new ListOffsetsResultInfo(offset, timestamp, Optional.empty()),
                        900_000L, new ListOffsetsResultInfo(-1, -1, Optional.empty()))),
                start,
                50,
                NOW);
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
}
