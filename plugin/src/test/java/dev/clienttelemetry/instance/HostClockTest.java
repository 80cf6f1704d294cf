/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.testing.junit.CapturedLog;
import org.junit.jupiter.api.Test;

class HostClockTest {
    private static final long MINUTE = 60_000;
    private static final long START = 1_800_000_000_000L;

    private final ManualClock monotonic = new ManualClock();
    private long wallMillis = START;
    private final HostClock clock = new HostClock(() -> wallMillis, monotonic);

    @Test
    void followsAStepForwardAtOnce() {
        wallMillis += 120 * MINUTE;

        assertThat(minutesAfter(1)).isEqualTo(121);
    }

    @Test
    void runsAtHalfSpeedUntilTheWallClockHasMadeUpASmallStepBack() {
        try (CapturedLog log = new CapturedLog()) {
            wallMillis -= 4 * MINUTE;

            assertThat(minutesAfter(0)).isZero();
            assertThat(minutesAfter(2)).isEqualTo(1);
            assertThat(minutesAfter(6)).isEqualTo(4);
            assertThat(minutesAfter(2)).isEqualTo(6);
            assertThat(log.lines()).noneMatch(line -> line.contains("stepped back"));
        }
    }

    @Test
    void followsALargeStepBackAndLogsItOnce() {
        try (CapturedLog log = new CapturedLog()) {
            wallMillis -= 6 * MINUTE;

            assertThat(minutesAfter(1)).isEqualTo(-5);
            assertThat(minutesAfter(1)).isEqualTo(-4);
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("stepped back"))
                    .singleElement()
                    .asString()
                    .contains("by about 360 s");
        }
    }

    /** Lets minutes pass, and returns the clock's time in minutes since the start. */
    private double minutesAfter(long minutes) {
        monotonic.advanceMillis(minutes * MINUTE);
        wallMillis += minutes * MINUTE;
        return (double) (clock.nowMillis() - START) / MINUTE;
    }
}
