/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.lifecycle;

import dev.clienttelemetry.cli.doctor.state.SavedFinding;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Report;
import dev.clienttelemetry.cli.finding.Severity;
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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps findings open until their subject is seen to recover. A warning or critical finding opens and escalates
 * immediately, but it is downgraded or resolved only after {@link #RECOVERY_MS} of observed recovery. Advice has
 * no lifecycle, and is shown for as long as it is reported. Not thread-safe.
 */
public final class Lifecycle {
    /** A finding resolves or is downgraded after this period of observed recovery, which spans more than one push. */
    private static final long RECOVERY_MS = 90 * Limits.SECOND_MS;

    /** A resolved finding is listed for this time. */
    private static final long HISTORY_MS = Limits.DAY_MS;

    /** The maximum number of resolved findings that are listed. */
    private static final int MAX_HISTORY = 1000;

    /**
     * The maximum number of findings per principal that stay open without new evidence, because pushes can be forged.
     */
    private static final int MAX_UNCONFIRMED = 1000;

    private static final String OFFSETS_LOST =
            "The group has not recovered: its committed offsets have expired or were deleted.";

    private final Map<String, Open> open = new LinkedHashMap<>();
    private final Deque<Finding> resolved = new ArrayDeque<>();
    private List<Finding> advice = List.of();

    /** The reports of the last snapshot that have a lower severity than their open finding, by the finding's id. */
    private final Map<String, Finding> lessSevereReports = new HashMap<>();

    /** The rules of the critical findings, by the finding's id. They are not saved. */
    private final Map<String, RuleChanges> ruleChanges = new HashMap<>();

    /**
     * An open warning or critical finding.
     *
     * @param worst the last description of the problem at its highest severity, which the history shows
     * @param event whether the finding reports something that happened, and so expires instead of recovering
     * @param reportedMs the last time that the finding was reported at its current severity
     * @param observedMs the time since which recovery has been observed, or 0 if the subject is not recovering
     */
    private record Open(Finding finding, Finding worst, boolean event, long reportedMs, long observedMs) {}

    /** Continues from the results of {@link #saveOpen()} and {@link #saveResolved()}, which may be empty. */
    public Lifecycle(List<SavedFinding.Open> savedOpen, List<SavedFinding> savedResolved) {
        for (SavedFinding.Open each : savedOpen) {
            Finding finding = each.finding().toFinding();
            open.put(
                    finding.id(),
                    new Open(finding, each.worst().toFinding(), each.event(), each.reportedMs(), each.observedMs()));
        }
        savedResolved.forEach(each -> resolved.add(each.toFinding()));
    }

    /** Returns the open findings in the form in which they are saved. */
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

    /** Returns the resolved findings in the form in which they are saved, the latest first. */
    public List<SavedFinding> saveResolved() {
        return resolved.stream().map(SavedFinding::of).toList();
    }

    /**
     * Applies the reports for one snapshot, and returns the resulting changes.
     *
     * @param reports the reports, which must have distinct ids
     * @param nowMs the time of the snapshot, in milliseconds since the epoch
     * @param visibility tells whether a missing or less severe report means that the subject has recovered
     * @param lostOffsetsRemedy returns the remedy for a group that has lost its offsets, by its id
     */
    public List<Change> update(
            List<Report> reports,
            long nowMs,
            Function<Finding, Visibility> visibility,
            UnaryOperator<String> lostOffsetsRemedy) {
        Map<String, Report> alerts = new LinkedHashMap<>();
        reports.stream()
                .filter(each -> each.finding().severity() != Severity.ADVICE)
                .forEach(each -> alerts.put(each.finding().id(), each));
        lessSevereReports.clear();
        List<Change> changes = new ArrayList<>();
        Map<String, Integer> unconfirmed = new HashMap<>();
        for (Open before : List.copyOf(open.values())) {
            Finding finding = before.finding();
            Report report = alerts.remove(finding.id());
            Open after = report == null ? null : fire(report, before, nowMs);
            boolean offsetsLost = false;
            if (after == null || !after.finding().severity().isAtLeast(finding.severity())) {
                if (report != null) {
                    lessSevereReports.put(finding.id(), report.finding());
                }
                Visibility visible = visibility.apply(finding);
                offsetsLost = visible == Visibility.OFFSETS_LOST;
                after = recover(before, after, visible, nowMs);
            }
            if (report == null
                    && finding.principal() != null
                    && unconfirmed.merge(finding.principal(), 1, Integer::sum) > MAX_UNCONFIRMED) {
                after = null;
            }
            if (after == null) {
                changes.add(resolve(before, offsetsLost, lostOffsetsRemedy, nowMs));
            } else {
                change(finding, after).ifPresent(changes::add);
            }
        }
        alerts.forEach((id, report) -> {
            Open started = fire(report, null, nowMs);
            open.put(id, started);
            changes.add(new Change(Change.Kind.FIRING, started.finding()));
        });
        ruleChanges.keySet().removeIf(id -> open(id).filter(each -> each.severity() == Severity.CRITICAL)
                .isEmpty());
        advice = reports.stream()
                .map(Report::finding)
                .filter(each -> each.severity() == Severity.ADVICE && !open.containsKey(each.id()))
                .toList();
        while (resolved.size() > MAX_HISTORY
                || (!resolved.isEmpty() && ageMs(resolved.getLast().end(), nowMs) > HISTORY_MS)) {
            resolved.removeLast();
        }
        return changes;
    }

    private Open fire(Report report, @Nullable Open before, long nowMs) {
        Finding found = report.finding();
        if (before != null && before.event() && report.event() && !isLater(found, before.finding())) {
            // The evidence of an event leaves the window piece by piece, so its first description is the most complete.
            return before;
        }
        Instant now = Instant.ofEpochSecond(nowMs / Limits.SECOND_MS);
        Instant start = before == null ? now : before.finding().start();
        // Keep the original start of the problem, even after it has left the window that the evidence covers.
        Instant since = before == null || report.event()
                ? Objects.requireNonNullElse(found.since(), start)
                : before.finding().since();
        Severity severity = ageMs(start, nowMs) < report.pendingMs() ? Severity.WARNING : found.severity();
        Instant criticalSince = Objects.requireNonNullElse(
                before == null ? null : before.finding().criticalSince(), now);
        Finding current =
                found.with(severity, since, start, severity == Severity.CRITICAL ? criticalSince : null, null);
        Finding finding = before == null ? current : withoutAlternation(before.finding(), current, nowMs);
        boolean isWorst = before == null
                || (report.recovering()
                        ? !before.worst().severity().isAtLeast(severity)
                        : severity.isAtLeast(before.worst().severity()));
        return new Open(finding, before == null || isWorst ? finding : before.worst(), report.event(), nowMs, 0);
    }

    private static boolean isLater(Finding event, Finding other) {
        return Objects.requireNonNull(event.since()).isAfter(other.since());
    }

    /** Keeps the rule of a critical finding if the change would be an alternation. The texts always describe the current evidence. */
    private Finding withoutAlternation(Finding was, Finding now, long nowMs) {
        if (was.severity() != Severity.CRITICAL || now.severity() != Severity.CRITICAL) {
            return now;
        }
        RuleChanges changes = ruleChanges.computeIfAbsent(now.id(), id -> new RuleChanges());
        return changes.allows(was.rule(), now.rule(), nowMs) ? now : now.withRule(was.rule());
    }

    /**
     * Returns the next state of a finding that is less severe or absent in this snapshot, or null if it has resolved.
     */
    private static @Nullable Open recover(Open before, @Nullable Open lessSevere, Visibility visibility, long nowMs) {
        if (visibility == Visibility.GONE || visibility == Visibility.OFFSETS_LOST) {
            return lessSevere;
        }
        if (before.event()) {
            return ageMs(before.finding().since(), nowMs) >= Limits.EVENT_MS ? lessSevere : before;
        }
        if (before.finding().principal() != null && nowMs - before.reportedMs() >= Limits.EXPIRY_MS) {
            return lessSevere;
        }
        long observedMs = visibility == Visibility.UNKNOWN ? 0 : before.observedMs() == 0 ? nowMs : before.observedMs();
        return observedMs != 0 && nowMs - observedMs >= RECOVERY_MS
                ? lessSevere
                : new Open(before.finding(), before.worst(), false, before.reportedMs(), observedMs);
    }

    private Change resolve(Open before, boolean offsetsLost, UnaryOperator<String> lostOffsetsRemedy, long nowMs) {
        Finding worst = before.worst();
        Finding ended = worst.with(
                worst.severity(),
                worst.since(),
                worst.start(),
                worst.criticalSince(),
                Instant.ofEpochSecond(nowMs / Limits.SECOND_MS));
        if (offsetsLost) {
            ended = ended.describedAs(
                    OFFSETS_LOST + " The earlier evidence was: " + worst.evidence(),
                    worst.consequences(),
                    lostOffsetsRemedy.apply(Objects.requireNonNull(worst.groupId())));
        }
        open.remove(ended.id());
        resolved.addFirst(ended);
        return new Change(Change.Kind.RESOLVED, ended, offsetsLost ? OFFSETS_LOST : "");
    }

    private Optional<Change> change(Finding was, Open after) {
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
        Finding lessSevere = lessSevereReports.get(finding.id());
        return lessSevere != null
                ? finding.describedAs(lessSevere.evidence(), lessSevere.consequences(), lessSevere.remedy())
                : finding.describedAs(
                        "The problem is no longer observed, so " + finding.subject() + " should be recovering.",
                        List.of(),
                        "No action is needed. The finding resolves if the problem does not return within "
                                + HumanFormat.duration(RECOVERY_MS) + ".");
    }

    /** Returns the findings that resolved within {@link #HISTORY_MS}, the latest first. */
    public List<Finding> resolved() {
        return List.copyOf(resolved);
    }
}
