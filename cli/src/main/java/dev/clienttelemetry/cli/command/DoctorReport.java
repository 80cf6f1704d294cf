/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import dev.clienttelemetry.cli.doctor.Examination;
import dev.clienttelemetry.cli.doctor.Examination.Coverage;
import dev.clienttelemetry.cli.doctor.Finding;
import dev.clienttelemetry.cli.doctor.Observations;
import dev.clienttelemetry.cli.doctor.Rule;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import dev.clienttelemetry.otlp.Label;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes what {@code client-metrics doctor} found. */
final class DoctorReport {
    /** How many applications a rule names in text: a fault of a library is in all of them. */
    private static final int MAX_SHOWN = 10;

    private final Observations observations;
    private final Examination examination;
    private final SkippedRecords skipped;

    DoctorReport(Observations observations, Examination examination, SkippedRecords skipped) {
        this.observations = observations;
        this.examination = examination;
        this.skipped = skipped;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        List<Finding> findings = examination.findings();
        lines.add((findings.isEmpty() ? "No findings" : Counted.of(findings.size(), "finding")) + " in "
                + Counted.of(observations.pushes(), "push", "pushes") + " of "
                + Counted.of(observations.clients().size(), "client instance") + ".");
        if (!skipped.text().isEmpty()) {
            lines.addAll(Paragraph.lines("", skipped.text()));
        }
        Map<Rule, Map<Object, List<Finding>>> byRule = new LinkedHashMap<>();
        for (Finding finding : findings) {
            Object of = finding.client() == null ? finding : finding.client().application();
            byRule.computeIfAbsent(finding.rule(), rule -> new LinkedHashMap<>())
                    .computeIfAbsent(of, key -> new ArrayList<>())
                    .add(finding);
        }
        byRule.forEach((rule, applications) -> {
            lines.add("");
            lines.add(rule.name() + ": " + rule.title() + ".");
            applications.values().stream().limit(MAX_SHOWN).forEach(of -> lines.addAll(lines(of)));
            if (applications.size() > MAX_SHOWN) {
                lines.add("  and " + (applications.size() - MAX_SHOWN) + " more applications; --format json has all");
            }
            lines.addAll(Paragraph.lines("  To do: ", rule.remedy()));
        });
        lines.addAll(withoutEvidence());
        return lines;
    }

    /** Returns the lines about the instances of an application that have the same fault. */
    private static List<String> lines(List<Finding> findings) {
        Finding first = findings.get(0);
        List<String> lines = new ArrayList<>(Paragraph.lines("  ", first.who() + ": " + first.evidence()));
        if (first.client() != null) {
            String which = findings.size() == 1 ? "instance " : findings.size() + " instances, for example ";
            lines.addAll(Paragraph.lines(
                    "    ",
                    which + first.client().get(Label.CLIENT_INSTANCE_ID) + " of "
                            + first.client().get(Label.PRINCIPAL) + " at "
                            + first.client().get(Label.CLIENT_SOURCE_ADDRESS)));
        }
        return lines;
    }

    private List<String> withoutEvidence() {
        List<String> rules = new ArrayList<>();
        examination.coverage().forEach((rule, coverage) -> {
            if (coverage.withoutEvidence() > 0) {
                rules.add(rule.name());
            }
        });
        if (rules.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(Paragraph.lines(
                "",
                "Not known of some clients, because they do not push the metrics or did not push often enough: "
                        + String.join(", ", rules) + "."));
        return lines;
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("client_instances", observations.clients().size());
        json.put("pushes", observations.pushes());
        json.put("invalid_records", skipped.invalid());
        json.put("findings", examination.findings().stream().map(Finding::json).toList());
        List<Object> rules = new ArrayList<>();
        for (Map.Entry<Rule, Coverage> entry : examination.coverage().entrySet()) {
            Map<String, Object> rule = new LinkedHashMap<>();
            rule.put("rule", entry.getKey().name());
            rule.put("examined", entry.getValue().examined());
            rule.put("without_evidence", entry.getValue().withoutEvidence());
            rules.add(rule);
        }
        json.put("rules", rules);
        return json;
    }
}
