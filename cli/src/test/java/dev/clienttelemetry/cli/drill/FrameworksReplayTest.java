/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.drill.ScoreHistory.Alert;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scores the doctor on the recording of {@link DrillIT#frameworks}. */
@Tag("extended")
class FrameworksReplayTest {
    @Test
    void onlyCriticalIncidentsAlert() throws IOException {
        ScoreHistory score =
                new ScoreHistory(FrameworkCases.all(), FrameworkCases.FAULT_SECOND).add(Verdicts.of("frameworks"));

        assertThat(score.seconds()).isGreaterThanOrEqualTo(FrameworkCases.END_SECOND);
        // The one mistake is a name: under this much back pressure, Flink stops polling for minutes, which looks like a
        // hang.
        assertThat(score.mistakes())
                .as(score::toString)
                .singleElement()
                .asString()
                .contains("flink-back-pressure");
        Scenario flink = FrameworkCases.all().stream()
                .filter(scenario -> !score.passes(scenario))
                .findFirst()
                .orElseThrow();
        assertThat(score.alerts(flink))
                .singleElement()
                .matches(alert -> alert.start() > 0 && alert.end() == Alert.OPEN);
        assertThat(score.findings(flink, Severity.CRITICAL))
                .extracting(Finding::rule)
                .containsOnly("lag-grows", "consumer-hung");
    }
}
