/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.finding.Limits.HOUR_MS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests what depends on the exact sample in which an hour begins. The other tests of the alert replay whole histories. */
class TopicAlertTest {
    private static final long MINUTE_MS = 60_000;
    private static final long MIN_STALL_MS = 2 * MINUTE_MS;

    private final TopicAlert alert = new TopicAlert();

    private void learn(long timeMs, long cycleMs) {
        alert.limits()
                .learn(
                        new SignalSample(timeMs, 0, 0, 0, cycleMs, cycleMs, 0, false, true),
                        alert.state(),
                        MIN_STALL_MS,
                        10 * MINUTE_MS);
    }

    @Test
    void aCycleThatEndsInTheFirstSampleOfAnHourSurvivesThatHoursCalculation() {
        for (long timeMs = HOUR_MS; timeMs < 4 * HOUR_MS; timeMs += MINUTE_MS) {
            learn(timeMs, 0);
        }

        learn(4 * HOUR_MS, 30 * MINUTE_MS);
        learn(4 * HOUR_MS + MINUTE_MS, 0);

        assertThat(alert.limits().stallLimit(MIN_STALL_MS).ms()).isEqualTo(HOUR_MS);
    }
}
