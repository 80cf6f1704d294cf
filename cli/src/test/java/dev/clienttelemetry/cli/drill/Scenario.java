/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import dev.clienttelemetry.cli.finding.Severity;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One incident or healthy case of the drill.
 *
 * @param name the name of its topic and its group, which its client ids and other topics also contain
 * @param rule the rule that must report the incident, or null for a healthy case
 * @param severity the expected severity of an incident, or the highest acceptable one for a healthy case
 * @param mayTurnCritical whether the incident becomes critical if the drill lasts long enough
 * @param script creates its topics and runs its clients
 */
record Scenario(String name, @Nullable String rule, Severity severity, boolean mayTurnCritical, Script script) {
    Scenario(String name, @Nullable String rule, Severity severity, Script script) {
        this(name, rule, severity, false, script);
    }

    /** Runs on its own thread until it is interrupted. */
    interface Script {
        void run(Clients clients) throws Exception;
    }

    static Scenario healthy(String name, Script script) {
        return new Scenario(name, null, Severity.ADVICE, script);
    }

    static Scenario advice(String name, String rule, Script script) {
        return new Scenario(name, rule, Severity.ADVICE, script);
    }

    static Scenario warning(String name, String rule, Script script) {
        return new Scenario(name, rule, Severity.WARNING, script);
    }

    /**
     * Returns an incident with a slow client, which first gets a warning. It pages if the client falls ten minutes behind,
     * stalls or loses records before the drill ends.
     */
    static Scenario worsening(String name, String rule, Script script) {
        return new Scenario(name, rule, Severity.WARNING, true, script);
    }

    static Scenario critical(String name, String rule, Script script) {
        return new Scenario(name, rule, Severity.CRITICAL, script);
    }

    static List<Scenario> all() {
        return Stream.of(ConsumerIncidents.all(), ProducerIncidents.all(), HealthyCases.all())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the line of this scenario in a score. */
    String row(boolean passes, String findings) {
        return "%-5s %-26s %-32s %s"
                .formatted(passes ? "ok" : "WRONG", name, rule == null ? "(healthy)" : severity + " " + rule, findings);
    }

    /** Returns the last line of a score. */
    static String totals(List<Scenario> scenarios, Predicate<Scenario> passes) {
        List<Scenario> incidents =
                scenarios.stream().filter(each -> each.rule != null).toList();
        List<Scenario> healthy =
                scenarios.stream().filter(each -> each.rule == null).toList();
        return "Right: %d of %d incidents, %d of %d healthy cases."
                .formatted(
                        incidents.stream().filter(passes).count(),
                        incidents.size(),
                        healthy.stream().filter(passes).count(),
                        healthy.size());
    }
}
