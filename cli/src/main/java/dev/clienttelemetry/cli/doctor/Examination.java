/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the rules say of everything that was read. */
public final class Examination {
    private final RuleSettings limits;
    private final List<Finding> findings = new ArrayList<>();
    private final Map<Rule, Coverage> coverage = new LinkedHashMap<>();

    /**
     * What a rule had evidence for.
     *
     * @param examined how many client instances, applications or brokers the rule examined
     * @param withoutEvidence for how many of them there was no evidence
     */
    public record Coverage(int examined, int withoutEvidence) {
        private Coverage and(Verdict verdict) {
            int none = verdict.outcome() == Verdict.Outcome.NO_EVIDENCE ? 1 : 0;
            return new Coverage(examined + 1, withoutEvidence + none);
        }
    }

    private Examination(RuleSettings limits) {
        this.limits = limits;
    }

    /** Applies all rules that run. */
    public static Examination of(Observations observations, RuleSettings settings) {
        Examination examination = new Examination(settings);
        for (Rule rule : Rules.all()) {
            if (settings.isOn(rule)) {
                examination.coverage.put(rule, new Coverage(0, 0));
                rule.examine(observations, examination);
            }
        }
        return examination;
    }

    RuleSettings limits() {
        return limits;
    }

    /** Adds what a rule says of one client instance. */
    void add(Rule rule, ClientHistory client, Verdict verdict) {
        add(rule, verdict, Finding.ofInstance(rule, client, verdict.evidence()));
    }

    /** Adds what a rule says of a broker or of several instances, named by a text. */
    void add(Rule rule, String subject, Verdict verdict) {
        add(rule, verdict, Finding.of(rule, subject, verdict.evidence()));
    }

    private void add(Rule rule, Verdict verdict, Finding finding) {
        coverage.compute(rule, (key, sofar) -> sofar.and(verdict));
        if (verdict.outcome() == Verdict.Outcome.FOUND) {
            findings.add(finding);
        }
    }

    /** Returns the findings, by rule. */
    public List<Finding> findings() {
        return Collections.unmodifiableList(findings);
    }

    /** Returns for each rule that ran what it had evidence for. */
    public Map<Rule, Coverage> coverage() {
        return Collections.unmodifiableMap(coverage);
    }
}
