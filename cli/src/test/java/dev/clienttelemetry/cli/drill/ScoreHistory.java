/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Scores the successive examinations of a console. Only a critical incident may page, only once, and not before its fault. At the
 * end, each incident must be reported with the expected rule and severity.
 */
final class ScoreHistory {
    private final List<Scenario> scenarios;
    private final int faultSecond;
    private List<KnownMiss> knownMisses = List.of();
    private final NavigableMap<Long, Score> scoresByTimeMs = new TreeMap<>();

    /** A period in which a scenario was critical, in seconds since the faults began. */
    record Alert(long start, long end) {
        static final long OPEN = Integer.MAX_VALUE;
    }

    /** @param faultSecond how long all scenarios stay healthy after the first examination */
    ScoreHistory(List<Scenario> scenarios, int faultSecond) {
        this.scenarios = scenarios;
        this.faultSecond = faultSecond;
    }

    ScoreHistory tolerating(List<KnownMiss> misses) {
        knownMisses = misses;
        return this;
    }

    /** Adds all examinations of a replay. */
    ScoreHistory add(Verdicts verdicts) {
        verdicts.findingsByTimeMs().forEach(this::add);
        return this;
    }

    List<Scenario> scenarios() {
        return scenarios;
    }

    void add(long timeMs, List<Finding> findings) {
        scoresByTimeMs.put(timeMs, new Score(scenarios, findings));
    }

    /** Returns the time from the first to the last examination. */
    long seconds() {
        return scoresByTimeMs.isEmpty() ? 0 : (scoresByTimeMs.lastKey() - scoresByTimeMs.firstKey()) / 1000;
    }

    private long faultMs() {
        return scoresByTimeMs.firstKey() + 1000L * faultSecond;
    }

    boolean passes(Scenario scenario) {
        Score last = scoresByTimeMs.lastEntry().getValue();
        Severity expected = scenario.mayTurnCritical() && last.worst(scenario) == Severity.CRITICAL
                ? Severity.CRITICAL
                : scenario.severity();
        boolean isNamed = scenario.rule() == null || (last.passes(scenario) && last.worst(scenario) == expected);
        long firstAlertMs = firstAlertMs(scenario);
        return isNamed
                && firstAlertMs >= faultMs()
                && scoresByTimeMs.tailMap(firstAlertMs).values().stream()
                        .allMatch(score -> score.worst(scenario) == Severity.CRITICAL && expected == Severity.CRITICAL);
    }

    private long firstAlertMs(Scenario scenario) {
        return scoresByTimeMs.keySet().stream()
                .filter(timeMs -> scoresByTimeMs.get(timeMs).worst(scenario) == Severity.CRITICAL)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private Optional<KnownMiss> knownMiss(Scenario scenario) {
        Score last = scoresByTimeMs.lastEntry().getValue();
        List<String> worst = last.of(scenario)
                .filter(finding -> finding.severity() == last.worst(scenario))
                .map(finding -> finding.severity() + " " + finding.rule())
                .toList();
        return knownMisses.stream()
                .filter(miss -> miss.scenario().equals(scenario.name())
                        && firstAlertMs(scenario) >= faultMs()
                        && miss.allowsAlerts().test(alertTimesMs(scenario)))
                .filter(miss -> worst.stream().anyMatch(finding -> finding.matches(miss.finding())))
                .findFirst();
    }

    /** Returns the exact time of the examination with which each alert began. */
    private List<Long> alertTimesMs(Scenario scenario) {
        return alerts(scenario).stream()
                .map(alert -> scoresByTimeMs.ceilingKey(faultMs() + 1000 * alert.start()))
                .toList();
    }

    /** Returns the findings of a scenario with one severity, from all examinations. */
    List<Finding> findings(Scenario scenario, Severity severity) {
        return scoresByTimeMs.values().stream()
                .flatMap(score -> score.of(scenario))
                .filter(finding -> finding.severity() == severity)
                .toList();
    }

    List<Alert> alerts(Scenario scenario) {
        List<Alert> alerts = new ArrayList<>();
        boolean wasCritical = false;
        for (var entry : scoresByTimeMs.entrySet()) {
            long second = (entry.getKey() - faultMs()) / 1000;
            boolean critical = entry.getValue().worst(scenario) == Severity.CRITICAL;
            if (critical != wasCritical) {
                alerts.add(
                        critical
                                ? new Alert(second, Alert.OPEN)
                                : new Alert(alerts.remove(alerts.size() - 1).start(), second));
            }
            wasCritical = critical;
        }
        return alerts;
    }

    /** Returns the rows of the misjudged scenarios, except for known misses, and the alerts that concern no scenario. */
    List<String> mistakes() {
        return Stream.concat(
                        scenarios.stream()
                                .filter(scenario ->
                                        !passes(scenario) && knownMiss(scenario).isEmpty())
                                .map(this::row),
                        distinct(score -> score.unrelated().filter(finding -> finding.severity() == Severity.CRITICAL)))
                .toList();
    }

    /** Returns every warning and critical finding that concerned a healthy case, or no scenario. */
    List<String> falseAlarms() {
        return distinct(score -> score.falseAlarms().stream()).toList();
    }

    private Stream<String> distinct(Function<Score, Stream<Finding>> findings) {
        return scoresByTimeMs.values().stream()
                .flatMap(findings)
                .map(finding -> finding.severity() + " " + finding.rule() + " " + finding.subject())
                .distinct();
    }

    /** Lists each change of the alarms, with its time in seconds since the faults began. */
    private String changes(Function<Score, Stream<Finding>> findings) {
        List<String> changes = new ArrayList<>();
        List<String> before = List.of();
        for (var entry : scoresByTimeMs.entrySet()) {
            List<String> alarms = findings.apply(entry.getValue())
                    .filter(Score::isAlarm)
                    .map(finding -> finding.severity() + " " + finding.rule())
                    .toList();
            if (!alarms.equals(before)) {
                changes.add((entry.getKey() - faultMs()) / 1000 + " s " + alarms);
            }
            before = alarms;
        }
        return String.join(", ", changes);
    }

    private String row(Scenario scenario) {
        String reason = knownMiss(scenario)
                .filter(miss -> !passes(scenario))
                .map(miss -> " Known miss: " + miss.reason())
                .orElse("");
        return scenario.row(passes(scenario), changes(score -> score.of(scenario)) + reason);
    }

    @Override
    public String toString() {
        return scenarios.stream().map(this::row).collect(Collectors.joining("\n", "", "\n"))
                + "Alarms of no scenario: " + changes(Score::unrelated) + "\n"
                + Scenario.totals(scenarios, this::passes);
    }
}
