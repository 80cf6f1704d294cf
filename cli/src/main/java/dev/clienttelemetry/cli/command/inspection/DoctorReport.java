/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.SetupStep;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.terminal.TerminalText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Formats the result of {@code client-metrics doctor}. This record is also its JSON.
 *
 * @param instances the number of client instances that were examined
 * @param groups the number of groups that were examined
 */
record DoctorReport(
        Instant time, int instances, int groups, long sampledSeconds, List<Finding> findings, List<String> notChecked) {
    private static final int MAX_LISTED = 5;

    static DoctorReport of(Snapshot snapshot, Diagnosis diagnosis, Predicate<Finding> selected, long sampledMs) {
        List<String> notChecked = new ArrayList<>(diagnosis.notChecked());
        SetupStep step = snapshot.coverage().missingStep();
        if (step != null) {
            notChecked.add(
                    step.message() + " " + step.command(snapshot.coverage().topicName()));
        }
        return new DoctorReport(
                Instant.ofEpochMilli(snapshot.timeMs()),
                snapshot.instances().size(),
                (int) snapshot.groups().values().stream().filter(Group::current).count(),
                sampledMs / 1000,
                diagnosis.findings().stream().filter(selected).toList(),
                notChecked);
    }

    static List<String> rules() {
        List<String> lines = new ArrayList<>();
        for (Rule rule : Rule.values()) {
            lines.add("%-23s %s".formatted(rule, rule.title()));
            rule.thresholds().forEach(threshold -> lines.add("  " + threshold + ": " + threshold.defaultValue()));
        }
        return lines;
    }

    /** Returns the report as text that is safe on a terminal. */
    List<String> lines(boolean adviceInFull, boolean withPeriods, int width) {
        List<String> lines = new ArrayList<>();
        Map<String, List<String>> advice = new LinkedHashMap<>();
        for (Finding finding : findings) {
            if (adviceInFull || finding.severity() != Severity.ADVICE) {
                lines.addAll(describe(finding, width));
                if (withPeriods && finding.start() != null) {
                    lines.add("  Start:   " + finding.start());
                    lines.add("  End:     " + Objects.toString(finding.end(), "still open"));
                }
                lines.add("");
            } else {
                advice.computeIfAbsent(finding.rule(), rule -> new ArrayList<>())
                        .add(finding.subject());
            }
        }
        if (!advice.isEmpty()) {
            lines.add("Advice (--advice shows it in full):");
            advice.forEach((rule, subjects) -> lines.add(TerminalText.fit(
                            "  " + rule + " (" + subjects.size() + "): " + TerminalText.of(HumanFormat.list(subjects)),
                            width)
                    .stripTrailing()));
            lines.add("");
        }
        if (!notChecked.isEmpty()) {
            lines.add("Not checked:");
            notChecked.forEach(note -> lines.addAll(Paragraph.lines("  - ", note, width)));
            lines.add("");
        }
        lines.addAll(Paragraph.lines("", summary(), width));
        return lines;
    }

    private String summary() {
        return (findings.isEmpty()
                        ? "No findings"
                        : count(Severity.CRITICAL) + " critical, "
                                + HumanFormat.count((double) count(Severity.WARNING), "warning") + ", "
                                + count(Severity.ADVICE) + " advice")
                + ". Examined " + HumanFormat.count(instances, "client instance") + " and "
                + HumanFormat.count(groups, "group")
                + (sampledSeconds > 0 ? "; sampled for " + sampledSeconds + " s." : ".");
    }

    private long count(Severity severity) {
        return findings.stream()
                .filter(finding -> finding.severity() == severity)
                .count();
    }

    static List<String> describe(Finding finding, int width) {
        List<String> lines = new ArrayList<>(
                Paragraph.lines(finding.severity().name() + " ", finding.rule() + ": " + finding.subject(), width));
        lines.addAll(Paragraph.lines("  ", finding.title() + ". " + finding.evidence(), width));
        String place = Stream.of(
                        part("application", finding.application()),
                        part("topic", finding.topic()),
                        part("partition", finding.listsSeveralPartitions() ? null : finding.partition()),
                        part("offset", finding.listsSeveralPartitions() ? null : finding.offset()),
                        part("host", finding.host()))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
        Map<String, String> rows = new LinkedHashMap<>();
        rows.put("Where:", place);
        rows.put("Clients:", HumanFormat.list(finding.clientIds()));
        rows.put("Since:", finding.since() == null ? "" : finding.since() + " or earlier");
        rows.put(
                "Effect:",
                finding.consequences().stream().limit(MAX_LISTED).collect(Collectors.joining(" "))
                        + (finding.consequences().size() > MAX_LISTED
                                ? " --format json has "
                                        + (finding.consequences().size() - MAX_LISTED) + " more."
                                : ""));
        rows.put("To do:", finding.remedy());
        rows.values().removeIf(String::isEmpty);
        rows.forEach((label, text) -> lines.addAll(Paragraph.lines("  %-9s".formatted(label), text, width)));
        return lines;
    }

    private static Optional<String> part(String name, @Nullable Object value) {
        return Optional.ofNullable(value).map(known -> name + " " + known);
    }
}
