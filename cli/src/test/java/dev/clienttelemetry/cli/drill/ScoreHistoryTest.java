/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.view.Json;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScoreHistoryTest {
    /** Each word of {@code severities} is one examination. The fault begins at the second one. */
    @ParameterizedTest
    @CsvSource({
        "CRITICAL, lag-grows, billing, advice warning critical critical, true",
        "CRITICAL, lag-grows, billing, advice warning warning warning, false",
        "CRITICAL, lag-grows, billing, critical critical critical critical, false",
        "CRITICAL, lag-grows, billing, advice critical advice critical, false",
        "CRITICAL, crash-loop, billing, advice critical critical critical, false",
        "WARNING, lag-grows, consumer-billing-1, advice advice warning warning, true",
        "WARNING, lag-grows, billing, advice critical warning warning, false",
        "WARNING, lag-grows, billing, advice warning warning advice, false",
        "ADVICE, , billing, warning warning advice advice, true",
        "ADVICE, , billing, advice critical advice advice, false",
        "ADVICE, , other, advice critical advice advice, false"
    })
    void tellsWarningsFromCriticalFindings(Severity expected, String rule, String id, String severities, boolean right)
            throws IOException {
        ScoreHistory score = new ScoreHistory(List.of(new Scenario("billing", rule, expected, c -> {})), 1);

        String[] examinations = severities.split(" ");
        for (int second = 0; second < examinations.length; second++) {
            score.add(1000L * second, lagGrows(id, examinations[second]));
        }

        assertThat(score.mistakes()).hasSize(right ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource({
        "billing, advice critical warning, true",
        "other, advice critical warning, false",
        "billing, advice critical advice, false",
        "billing, critical warning warning, false",
        "billing, advice critical warning critical warning, false"
    })
    void aKnownMissExcusesOnlyTheOutcomeThatItDescribes(String scenario, String severities, boolean excused)
            throws IOException {
        ScoreHistory score = new ScoreHistory(List.of(Scenario.warning("billing", "lag-grows", c -> {})), 1)
                .tolerating(List.of(
                        new KnownMiss(scenario, "warning lag-grows", KnownMiss.atMost(1), "It may stall once.")));

        String[] examinations = severities.split(" ");
        for (int second = 0; second < examinations.length; second++) {
            score.add(1000L * second, lagGrows("billing", examinations[second]));
        }

        assertThat(score.mistakes()).hasSize(excused ? 0 : 1);
    }

    private static List<Finding> lagGrows(String clientId, String severity) throws IOException {
        return LiveConsole.findings(Json.mapper().readTree("""
                {"findings": [{"rule": "lag-grows", "severity": "%s", "client_ids": ["%s"], "group_ids": []}]}
                """.formatted(severity, clientId)));
    }
}
