/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static dev.clienttelemetry.cli.drill.RetryCases.FAULT_SECOND;
import static dev.clienttelemetry.cli.drill.RetryCases.RECOVERY_SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.drill.ScoreHistory.Alert;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scores the doctor on the recording of {@link DrillIT#retries}. */
@Tag("extended")
class RetriesReplayTest {
    @Test
    void aRetriedPoisonPillIsCriticalUntilTheConsumerMovesOn() throws IOException {
        ScoreHistory score = new ScoreHistory(RetryCases.all(), FAULT_SECOND).add(Verdicts.of("retries"));

        assertVerdicts(score);
        assertThat(RetryCases.all().stream().flatMap(scenario -> score.findings(scenario, Severity.WARNING).stream()))
                .extracting(Finding::rule)
                .doesNotContain("offsets-reset");
    }

    static void assertVerdicts(ScoreHistory score) {
        assertThat(RetryCases.stuck()).allSatisfy(scenario -> {
            assertThat(promptAlert(score, scenario).end()).isEqualTo(Alert.OPEN);
            List<Finding> critical = score.findings(scenario, Severity.CRITICAL);
            assertThat(critical).extracting(Finding::rule).containsOnly("partition-stuck");
            assertThat(critical).extracting(Finding::partition).containsOnly(0);
            assertThat(critical.stream().map(Finding::offset).distinct())
                    .singleElement()
                    .isNotNull();
        });
        assertThat(RetryCases.stuckWithMisleadingCommits()).allSatisfy(scenario -> assertThat(score.alerts(scenario))
                .extracting(Alert::end)
                .containsExactly(Alert.OPEN));
        assertThat(RetryCases.recovering()).allSatisfy(scenario -> assertThat(
                        FAULT_SECOND + promptAlert(score, scenario).end())
                .isBetween((long) RECOVERY_SECOND, score.seconds()));
        assertThat(RetryCases.advancing()).as(score::toString).allMatch(score::passes);
    }

    private static Alert promptAlert(ScoreHistory score, Scenario scenario) {
        List<Alert> alerts = score.alerts(scenario);
        assertThat(alerts).hasSize(1);
        assertThat(alerts.get(0).start()).isBetween(0L, 200L);
        return alerts.get(0);
    }
}
