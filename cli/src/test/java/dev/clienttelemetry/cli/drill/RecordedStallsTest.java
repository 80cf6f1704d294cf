/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordedStallsTest {
    private static final long MINUTE_MS = 60_000;

    /** The first partition stands still from minute 1 to 4, and the second from minute 5 on. */
    private final RecordedStalls stalls = new RecordedStalls(List.of(
            sample(0, 0, 0),
            sample(1, 10, 10),
            sample(2, 10, 20),
            sample(3, 10, 30),
            sample(4, 10, 40),
            sample(5, 50, 50),
            sample(6, 60, 50),
            sample(7, 70, 50)));

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "one alert for each stall, billing, 3 7, true",
        "an early alert, billing, 2, false",
        "an early second alert, billing, 3 6, false",
        "an alert after the stall, billing, 5, false",
        "two alerts for one stall, billing, 3 4, false",
        "the stall of another group, shipping, 3, false"
    })
    void eachAlertNeedsAStallOfItsOwn(String description, String group, String alertMinutes, boolean justified) {
        List<Long> alertTimesMs = Stream.of(alertMinutes.split(" "))
                .map(minute -> Long.parseLong(minute) * MINUTE_MS)
                .toList();

        assertThat(stalls.justify(group, Duration.ofMinutes(2), alertTimesMs)).isEqualTo(justified);
    }

    private static Observation sample(int minute, long firstOffset, long secondOffset) {
        Map<TopicPartition, Long> committed =
                Map.of(new TopicPartition("orders", 0), firstOffset, new TopicPartition("orders", 1), secondOffset);
        GroupSample group =
                new GroupSample("billing", GroupType.CLASSIC, GroupState.EMPTY, List.of(), committed, Map.of());
        return new ClusterSample(
                minute * MINUTE_MS, Set.of("billing"), List.of(group), Set.of(), List.of(), List.of(), List.of(), null);
    }
}
