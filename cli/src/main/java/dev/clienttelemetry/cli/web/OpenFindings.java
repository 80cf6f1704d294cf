/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import dev.clienttelemetry.cli.doctor.Finding;
import dev.clienttelemetry.cli.doctor.Severity;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps findings from flapping. A finding opens or gets worse at once. It closes or gets milder only after several
 * evaluations in a row agree. For one thread.
 */
final class OpenFindings {
    /** At the default interval, this spans more than one push at the recommended interval. */
    static final int EVALUATIONS_TO_CLOSE = 6;

    /** While a source is away, a missing finding proves nothing. The limit only bounds memory. */
    private static final int EVALUATIONS_TO_CLOSE_DURING_OUTAGE = 240;

    private Map<String, Open> open = Map.of();

    private record Open(Finding finding, Instant start, int misses) {}

    /** Takes the findings of an evaluation and returns the open ones, worst first. */
    List<Finding> update(List<Finding> found, Instant now, boolean outage) {
        Map<String, Open> next = new LinkedHashMap<>();
        for (Finding finding : found) {
            Open previous = open.get(finding.key());
            Instant start = previous != null ? previous.start() : Objects.requireNonNullElse(finding.since(), now);
            next.putIfAbsent(finding.key(), new Open(finding, start, 0));
        }
        Set<String> harmed = found.stream()
                .filter(finding -> finding.severity() != Severity.ADVICE)
                .map(Finding::subject)
                .collect(Collectors.toSet());
        int limit = outage ? EVALUATIONS_TO_CLOSE_DURING_OUTAGE : EVALUATIONS_TO_CLOSE;
        open.forEach((key, previous) -> {
            Open current = next.get(key);
            boolean improved = current == null
                    || current.finding().severity().compareTo(previous.finding().severity()) > 0;
            // Advice on an undecided trend ends when a rule has decided it.
            boolean decided = previous.finding().severity() == Severity.ADVICE
                    && harmed.contains(previous.finding().subject());
            if (improved && !decided && previous.misses() + 1 < limit) {
                next.put(key, new Open(previous.finding(), previous.start(), previous.misses() + 1));
            }
        });
        open = next;
        return next.values().stream()
                .map(Open::finding)
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
    }

    /** Restarts the count of evaluations, because the rules need new history after an outage. */
    void outageEnded() {
        open = new LinkedHashMap<>(open);
        open.replaceAll((key, each) -> new Open(each.finding(), each.start(), 0));
    }

    /** Returns the start of each open finding by key. It stays fixed while the doctor's window moves on. */
    Map<String, Instant> starts() {
        return open.entrySet().stream().collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, each -> each.getValue()
                .start()));
    }
}
