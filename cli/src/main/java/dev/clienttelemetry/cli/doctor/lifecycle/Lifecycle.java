/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.lifecycle;

import dev.clienttelemetry.cli.doctor.state.SavedFinding;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Report;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Words;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps findings open until their subject is seen to recover. A warning or critical finding starts and gets worse at
 * once. It gets milder or resolves only after {@link Limits#RECOVERY_MS} of observed recovery. Advice has no lifecycle:
 * it lasts while it is reported. For one thread.
 */
public final class Lifecycle {
    private final Map<String, Open> open = new LinkedHashMap<>();
    private final Deque<Finding> resolved = new ArrayDeque<>();
    private List<Finding> advice = List.of();

    /** The milder reports of the last snapshot, by the id of their open finding. */
    private final Map<String, Finding> milderReports = new HashMap<>();

    /**
     * An open warning or critical finding.
     *
     * @param worst the finding at its highest severity, which the history shows
     * @param reportedMs the last time that it was reported with its severity
     * @param observedMs the time since which it is seen to be better; 0 if it is not
     */
    private record Open(Finding finding, Finding worst, boolean event, long reportedMs, long observedMs) {}

    /** Starts with the results of an earlier {@link #saveOpen()} and {@link #saveResolved()}, or with empty lists. */
    public Lifecycle(List<SavedFinding.Open> savedOpen, List<SavedFinding> savedResolved) {
        for (SavedFinding.Open each : savedOpen) {
            Finding finding = each.finding().toFinding();
            open.put(
                    finding.id(),
                    new Open(finding, each.worst().toFinding(), each.event(), each.reportedMs(), each.observedMs()));
        }
        savedResolved.forEach(each -> resolved.add(each.toFinding()));
    }

    public List<SavedFinding.Open> saveOpen() {
        return open.values().stream()
                .map(each -> new SavedFinding.Open(
                        SavedFinding.of(each.finding()),
                        SavedFinding.of(each.worst()),
                        each.event(),
                        each.reportedMs(),
                        each.observedMs()))
                .toList();
    }

    public List<SavedFinding> saveResolved() {
        return resolved.stream().map(SavedFinding::of).toList();
    }

    /** Takes the reports about a snapshot, which have distinct ids, and returns what has changed. */
    public List<Change> update(List<Report> reports, long nowMs, Function<Finding, Visibility> visibility) {
        Map<String, Report> alarms = new LinkedHashMap<>();
        reports.stream()
                .filter(each -> each.finding().severity() != Severity.ADVICE)
                .forEach(each -> alarms.put(each.finding().id(), each));
        milderReports.clear();
        List<Change> changes = new ArrayList<>();
        Map<String, Integer> unconfirmed = new HashMap<>();
        for (Open before : List.copyOf(open.values())) {
            Finding finding = before.finding();
            Report report = alarms.remove(finding.id());
            Open after = report == null ? null : fire(report, before, nowMs);
            if (after == null || !after.finding().severity().isAtLeast(finding.severity())) {
                if (report != null) {
                    milderReports.put(finding.id(), report.finding());
                }
                after = recover(before, after, visibility.apply(finding), nowMs);
            }
            if (report == null
                    && finding.principal() != null
                    && unconfirmed.merge(finding.principal(), 1, Integer::sum) > Limits.MAX_UNCONFIRMED) {
                after = null;
            }
            change(before, after, nowMs).ifPresent(changes::add);
        }
        alarms.forEach((id, report) -> {
            Open started = fire(report, null, nowMs);
            open.put(id, started);
            changes.add(new Change(Change.Kind.FIRING, started.finding()));
        });
        advice = reports.stream()
                .map(Report::finding)
                .filter(each -> each.severity() == Severity.ADVICE && !open.containsKey(each.id()))
                .toList();
        while (resolved.size() > Limits.MAX_HISTORY
                || (!resolved.isEmpty() && ageMs(resolved.getLast().end(), nowMs) > Limits.HISTORY_MS)) {
            resolved.removeLast();
        }
        return changes;
    }

    private static Open fire(Report report, @Nullable Open before, long nowMs) {
        Finding found = report.finding();
        Instant start = before == null
                ? Instant.ofEpochSecond(nowMs / Limits.SECOND_MS)
                : before.finding().start();
        // The window of the evidence moves on, but the beginning of the problem does not.
        Instant since = before == null || report.event()
                ? Objects.requireNonNullElse(found.since(), start)
                : before.finding().since();
        Finding finding = found.with(
                ageMs(start, nowMs) < report.pendingMs() ? Severity.WARNING : found.severity(), since, start, null);
        boolean isWorst =
                before == null || finding.severity().isAtLeast(before.worst().severity());
        return new Open(finding, before == null || isWorst ? finding : before.worst(), report.event(), nowMs, 0);
    }

    /** Returns the next state of a finding that is milder or absent in this snapshot. */
    private static @Nullable Open recover(Open before, @Nullable Open milder, Visibility visibility, long nowMs) {
        if (visibility == Visibility.GONE) {
            return milder;
        }
        if (before.event()) {
            return ageMs(before.finding().since(), nowMs) >= Limits.EVENT_MS ? milder : before;
        }
        if (before.finding().principal() != null && nowMs - before.reportedMs() >= Limits.EXPIRY_MS) {
            return milder;
        }
        long observedMs = visibility == Visibility.UNKNOWN ? 0 : before.observedMs() == 0 ? nowMs : before.observedMs();
        return observedMs != 0 && nowMs - observedMs >= Limits.RECOVERY_MS
                ? milder
                : new Open(before.finding(), before.worst(), false, before.reportedMs(), observedMs);
    }

    private Optional<Change> change(Open before, @Nullable Open after, long nowMs) {
        Finding was = before.finding();
        if (after == null) {
            Finding worst = before.worst();
            Finding ended = worst.with(
                    worst.severity(), worst.since(), worst.start(), Instant.ofEpochSecond(nowMs / Limits.SECOND_MS));
            open.remove(was.id());
            resolved.addFirst(ended);
            return Optional.of(new Change(Change.Kind.RESOLVED, ended));
        }
        open.put(was.id(), after);
        return Optional.of(after.finding())
                .filter(now -> now.severity() != was.severity() || !now.rule().equals(was.rule()))
                .map(now -> new Change(Change.Kind.CHANGED, now));
    }

    private static long ageMs(@Nullable Instant time, long nowMs) {
        return nowMs - Objects.requireNonNull(time).toEpochMilli();
    }

    /** Returns the open warning or critical finding with an id. */
    public Optional<Finding> open(String id) {
        return Optional.ofNullable(open.get(id)).map(Open::finding);
    }

    /** Returns the open warnings and critical findings. */
    public Stream<Finding> open() {
        return open.values().stream().map(Open::finding);
    }

    /** Returns the open findings and the current advice, worst first. */
    public List<Finding> findings() {
        return Stream.concat(open.values().stream().map(this::describe), advice.stream())
                .sorted(Finding.WORST_FIRST)
                .toList();
    }

    /** Replaces the description of a problem that has ended, because its remedy would invite a needless restart. */
    private Finding describe(Open each) {
        Finding finding = each.finding();
        if (each.observedMs() == 0) {
            return finding;
        }
        Finding milder = milderReports.get(finding.id());
        return milder != null
                ? finding.describedAs(milder.evidence(), milder.consequences(), milder.remedy())
                : finding.describedAs(
                        "The problem is no longer observed, so " + finding.subject() + " is recovering.",
                        List.of(),
                        "No action is needed. The finding resolves if the problem does not return within "
                                + Words.duration(Limits.RECOVERY_MS) + ".");
    }

    /** Returns the findings that resolved within {@link Limits#HISTORY_MS}, the latest first. */
    public List<Finding> resolved() {
        return List.copyOf(resolved);
    }
}
