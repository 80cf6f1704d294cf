/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterClockTest {
    private long nowMs = 1_800_000_000_000L;
    private final InstantSource time = () -> Instant.ofEpochMilli(nowMs);
    private final ClusterClock clock = new ClusterClock(time.withZone(ZoneOffset.UTC));

    private void watchAMinute(LongUnaryOperator delayMsBySecond) {
        for (int second = 0; second <= 61; second++) {
            nowMs += 1000;
            clock.saw(nowMs - delayMsBySecond.applyAsLong(second), nowMs - 1000);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {240_000, -420_000})
    void newRecordsRevealClockSkewAndItsCorrection(long aheadMs) {
        watchAMinute(second -> aheadMs + 100 * (second % 5));

        assertThat(clock.aheadMs()).isBetween(aheadMs, aheadMs + 500);
        assertThat(clock.note().orElseThrow().message()).contains(aheadMs > 0 ? "240 s ahead" : "420 s behind");

        watchAMinute(second -> 100);

        assertThat(clock.note()).isEmpty();
    }

    @Test
    void aBacklogAndForgedTimesChangeNothing() {
        watchAMinute(second -> second < 20 ? 300_000 : second % 2 == 0 ? 100 : -3_000_000);

        assertThat(clock.aheadMs()).isZero();
    }

    @Test
    void recordsThatThisProcessReadsLateChangeNothing() {
        for (int second = 0; second < 100; second++) {
            nowMs += 1000;
            clock.saw(nowMs - 200_000, nowMs - 201_000);
        }

        assertThat(clock.aheadMs()).isZero();
    }
}
