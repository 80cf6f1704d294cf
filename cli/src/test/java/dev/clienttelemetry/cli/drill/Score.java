/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the findings of one examination with the scenarios that caused them. A warning suffices for a critical incident, because
 * it may be too early for a page; {@link ScoreHistory} requires the exact severity.
 */
record Score(List<Scenario> scenarios, List<Finding> findings) {
    static boolean isAlarm(Finding finding) {
        return finding.severity().isAtLeast(Severity.WARNING);
    }

    /** Assigns each group, client id and topic to the scenario with the longest name that it contains. */
    private Stream<Scenario> concerned(Finding finding) {
        return Stream.of(finding.groupIds().stream(), finding.clientIds().stream(), Stream.ofNullable(finding.topic()))
                .flatMap(ids -> ids)
                .flatMap(id -> scenarios.stream()
                        .filter(scenario -> id.contains(scenario.name()))
                        .max(Comparator.comparingInt(scenario -> scenario.name().length()))
                        .stream());
    }

    Stream<Finding> of(Scenario scenario) {
        return findings.stream()
                .filter(finding -> concerned(finding).map(Scenario::name).anyMatch(scenario.name()::equals));
    }

    Stream<Finding> unrelated() {
        return findings.stream().filter(finding -> concerned(finding).findAny().isEmpty());
    }

    Severity worst(Scenario scenario) {
        return of(scenario)
                .map(Finding::severity)
                .min(Comparator.naturalOrder())
                .orElse(Severity.ADVICE);
    }

    /** Returns whether an incident was reported by the expected rule, and no other rule has raised an alarm. */
    boolean passes(Scenario scenario) {
        String rule = scenario.rule();
        boolean needsAlarm = scenario.severity() != Severity.ADVICE;
        return of(scenario).filter(Score::isAlarm).map(Finding::rule).allMatch(each -> each.equals(rule))
                && (rule == null
                        || of(scenario)
                                .anyMatch(finding -> finding.rule().equals(rule) && isAlarm(finding) == needsAlarm));
    }

    /** Returns the warnings and critical findings that concern a healthy case, or no scenario. */
    List<Finding> falseAlarms() {
        return Stream.concat(unrelated(), findings.stream().filter(finding -> concerned(finding)
                        .anyMatch(scenario -> scenario.rule() == null)))
                .filter(Score::isAlarm)
                .toList();
    }

    List<String> mistakes() {
        return Stream.concat(
                        scenarios.stream().filter(scenario -> !passes(scenario)).map(this::row),
                        falseAlarms().stream().map(Finding::toString))
                .toList();
    }

    private String row(Scenario scenario) {
        return scenario.row(
                passes(scenario),
                of(scenario)
                        .map(finding -> finding.severity() + " " + finding.rule())
                        .collect(Collectors.joining(", ")));
    }

    @Override
    public String toString() {
        return scenarios.stream().map(this::row).collect(Collectors.joining("\n", "", "\n"))
                + Scenario.totals(scenarios, this::passes);
    }
}
