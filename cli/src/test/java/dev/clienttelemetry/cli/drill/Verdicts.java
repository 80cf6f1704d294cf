/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.command.inspection.ExaminationLoop;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.recording.Playback;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Holds the open findings after each examination of a recording. */
public record Verdicts(NavigableMap<Long, List<Finding>> findingsByTimeMs) {
    private static final Map<String, Verdicts> BUNDLED = new HashMap<>();

    /**
     * Says that a finding opened, changed its severity or rule, or resolved.
     *
     * @param second the time since the first examination
     * @param severity the new severity, or {@code resolved}
     */
    public record Line(long second, String subject, String severity, String rule) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%5d  %-44s %-8s %s", second, subject, severity, rule);
        }
    }

    /** Returns the verdicts on a committed recording with the default rules. Each recording is replayed once for all tests. */
    public static synchronized Verdicts of(String name) throws IOException {
        if (!BUNDLED.containsKey(name)) {
            BUNDLED.put(name, replay(open(name)));
        }
        return BUNDLED.get(name);
    }

    static InputStream open(String name) {
        return Verdicts.class.getResourceAsStream(name + ".recording");
    }

    /** Replays a recording with the default rules, and closes the stream. */
    static Verdicts replay(InputStream recording) throws IOException {
        return replay(recording, RuleSettings.defaults(), observation -> true);
    }

    /** Replays only the selected observations, and fails if the doctor has an internal error. */
    static Verdicts replay(InputStream recording, RuleSettings rules, Predicate<Observation> selected)
            throws IOException {
        NavigableMap<Long, List<Finding>> findings = new TreeMap<>();
        try (Playback playback = new Playback(recording)) {
            Doctor doctor = new Doctor(rules);
            if (playback.start().state().length > 0) {
                doctor.restore(playback.start().state());
            }
            FleetHistory fleet = new FleetHistory(
                    FleetSettings.of(Duration.ofMillis(playback.start().windowMs())));
            ExaminationLoop loop = new ExaminationLoop(doctor).follow(fleet);
            playback.play(each -> Optional.of(each).filter(selected).ifPresent(fleet::add), timeMs -> {
                Snapshot snapshot = fleet.snapshot(timeMs);
                if (snapshot.coverage().loaded()) {
                    Diagnosis diagnosis = loop.examine(snapshot);
                    assertThat(diagnosis.errors()).isEmpty();
                    findings.put(timeMs, diagnosis.findings());
                }
            });
        }
        return new Verdicts(Collections.unmodifiableNavigableMap(findings));
    }

    /** Returns the findings that are open at the end. */
    public List<Finding> last() {
        return findingsByTimeMs.lastEntry().getValue();
    }

    /** Returns the findings about a subject from all examinations. */
    public List<Finding> about(String subject) {
        return findingsByTimeMs.values().stream()
                .flatMap(List::stream)
                .filter(finding -> finding.subject().equals(subject))
                .toList();
    }

    /** Returns each change of a finding, sorted by subject and then by time. */
    public List<Line> changes() {
        List<Line> lines = new ArrayList<>();
        Map<String, Finding> open = new HashMap<>();
        findingsByTimeMs.forEach((timeMs, findings) -> {
            long second = (timeMs - findingsByTimeMs.firstKey()) / 1000;
            for (Finding finding : findings) {
                Finding before = open.remove(finding.id());
                if (before == null
                        || before.severity() != finding.severity()
                        || !before.rule().equals(finding.rule())) {
                    lines.add(new Line(
                            second, finding.subject(), finding.severity().toString(), finding.rule()));
                }
            }
            open.values().forEach(ended -> lines.add(new Line(second, ended.subject(), "resolved", ended.rule())));
            open.clear();
            findings.forEach(finding -> open.put(finding.id(), finding));
        });
        lines.sort(
                Comparator.comparing(Line::subject).thenComparing(Line::second).thenComparing(Line::toString));
        return lines;
    }

    /** Returns the content of a verdict file. */
    String text() {
        return changes().stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
