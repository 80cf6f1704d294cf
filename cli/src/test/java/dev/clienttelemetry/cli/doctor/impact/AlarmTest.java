/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.finding.Limits.HOUR_MS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests what depends on the exact sample in which an hour begins. The other tests of the alarm replay whole histories. */
class AlarmTest {
    private static final long MINUTE_MS = 60_000;
    private static final long MIN_STALL_MS = 2 * MINUTE_MS;

    private final Alarm alarm = new Alarm();

    private void learn(long timeMs, long cycleMs) {
        alarm.learn(new Alarm.Sample(timeMs, 0, 0, 0, cycleMs, cycleMs, 0, false, true), MIN_STALL_MS, 10 * MINUTE_MS);
    }

    @Test
    void aCycleThatEndsInTheFirstSampleOfAnHourSurvivesThatHoursCalculation() {
        for (long timeMs = HOUR_MS; timeMs < 4 * HOUR_MS; timeMs += MINUTE_MS) {
            learn(timeMs, 0);
        }

        learn(4 * HOUR_MS, 30 * MINUTE_MS);
        learn(4 * HOUR_MS + MINUTE_MS, 0);

        assertThat(alarm.stallLimit(MIN_STALL_MS).ms()).isEqualTo(HOUR_MS);
    }
}
