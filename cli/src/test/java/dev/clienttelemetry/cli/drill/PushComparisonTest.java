/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.clienttelemetry.cli.drill.ScoreHistory.Alert;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.source.TopicRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays each recording of incidents with and without its pushes, because pushes must never make a diagnosis worse. */
@Tag("extended")
class PushComparisonTest {
    static Stream<Arguments> recordings() {
        return Stream.of(
                arguments("drill-10s", 10, Scenario.all()),
                arguments("drill-60s", 60, Scenario.all()),
                arguments("frameworks", 60, FrameworkCases.all()),
                arguments("retries", 60, RetryCases.all()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("recordings")
    void pushesDelayAnAlertByAtMostOneIntervalAndDoNotEndItEarlier(String name, int interval, List<Scenario> scenarios)
            throws IOException {
        ScoreHistory with = new ScoreHistory(scenarios, 0).add(Verdicts.of(name));
        ScoreHistory without = new ScoreHistory(scenarios, 0)
                .add(Verdicts.replay(
                        Verdicts.open(name), RuleSettings.defaults(), each -> !(each instanceof TopicRecord)));

        List<Scenario> incidents =
                scenarios.stream().filter(each -> each.rule() != null).toList();
        List<String> worse = new ArrayList<>();
        for (Scenario incident : incidents) {
            List<Alert> alerts = with.alerts(incident);
            for (Alert control : without.alerts(incident)) {
                if (alerts.stream()
                        .noneMatch(each -> each.start() <= control.start() + interval && each.end() >= control.end())) {
                    worse.add(incident.name() + ": " + alerts + " instead of " + control);
                }
            }
        }

        assertThat(incidents).flatMap(without::alerts).isNotEmpty();
        assertThat(worse).isEmpty();
    }
}
