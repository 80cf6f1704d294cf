/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Scores the doctor on the recording of {@link DrillIT#frameworks}. */
class FrameworksReplayTest {
    @Test
    void onlyCriticalIncidentsAlert() throws IOException {
        ScoreHistory score = new ScoreHistory(FrameworkCases.all(), FrameworkCases.FAULT_SECOND)
                .tolerating(KnownMiss.ALL)
                .add(Verdicts.of("frameworks"));

        assertThat(score.seconds()).isGreaterThanOrEqualTo(FrameworkCases.END_SECOND);
        assertThat(score.mistakes()).as(score::toString).isEmpty();
    }
}
