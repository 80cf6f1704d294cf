/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Remedies;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Names the partitions that have stopped together. One record that fails can stop all partitions of its member, and the offsets do not
 * show which of them has that record. An operator who skipped a record in the wrong partition would lose it, and repair nothing.
 */
final class StoppedPartitions {
    /** The words with which a remedy must locate a failing record, so that they are replaced if several partitions have stopped. */
    static final String AT_OR_AFTER_OFFSET = "at or after this offset";

    /** Matches those words, and captures the rest of their sentence. */
    private static final Pattern AT_THIS_OFFSET = Pattern.compile(Pattern.quote(AT_OR_AFTER_OFFSET) + "([^.]*\\.)");

    private static final String IN_ANY_PARTITION =
            "at or after the offset of a stopped partition$1 A failing record can be in any of the stopped"
                    + " partitions, and only the application's exception identifies it.";

    private StoppedPartitions() {}

    /**
     * Adds the stopped partitions to a finding about a stall or a failing record, and returns the remedy that fits them.
     *
     * @param place the partition that the finding names
     */
    static String describe(
            Symptoms symptoms, ConsumedPartition place, Explanation explanation, FindingBuilder finding) {
        if (symptoms.is(Impact.STALLED)) {
            symptoms.impacted().forEach(each -> finding.stoppedIn(each.id()));
        } else if (!AT_THIS_OFFSET.matcher(explanation.remedy()).find()) {
            return explanation.remedy();
        }
        List<ConsumedPartition> stopped = ofSameConsumer(symptoms, place);
        if (stopped.size() < 2 || explanation.rule() == Rule.GROUP_EMPTY) {
            return explanation.remedy();
        }
        stopped.forEach(each -> finding.stoppedIn(each.id()));
        List<String> offsets = stopped.stream()
                .map(each -> each.id() + " at offset " + (long) each.offset())
                .toList();
        finding.evidence("No progress is visible in " + offsets.size() + Finding.PARTITION_LIST_INTRO
                + HumanFormat.list(offsets) + ".");
        return AT_THIS_OFFSET.matcher(explanation.remedy()).replaceFirst(IN_ANY_PARTITION);
    }

    /**
     * Returns the stopped partitions, with the given one first. The partitions of a member reach their limit at different times, so one
     * that has waited half as long as the given one also counts.
     */
    private static List<ConsumedPartition> ofSameConsumer(Symptoms symptoms, ConsumedPartition place) {
        long periodMs = Math.max(Limits.STANDSTILL_MS, place.timeWithoutProgressMs() / Limits.LIMIT_FACTOR);
        return symptoms.ofSameConsumer(place).stream()
                .filter(ConsumedPartition::isCurrent)
                .filter(each ->
                        each.verdict().overdue() || (each.timeLagMs() >= periodMs && !each.movedWithin(periodMs)))
                .sorted(Comparator.comparing(
                                (ConsumedPartition each) -> !each.id().equals(place.id()))
                        .thenComparing(ConsumedPartition::id, Remedies.ORDER))
                .toList();
    }
}
