/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.doctor.impact.Position;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Optional;

/** Recognizes members that are consuming, or may be consuming, but do not commit. */
final class NoCommits implements Cause {
    private static final String OFFSETS_ELSEWHERE =
            " If the application stores its offsets elsewhere, disable this rule for it in the rules file.";

    private static final String NO_OFFSETS = "Commit after processing, or set enable.auto.commit=true. If the "
            + "application does commit, look for failed commits in its log." + OFFSETS_ELSEWHERE;

    /** Never advises auto-commit, which would skip a record that the application is holding back because it has failed. */
    private static final String MISSING_COMMITS = "Look in the application's log for failed commits, and for a record "
            + StoppedPartitions.AT_OR_AFTER_OFFSET + " that keeps failing.";

    private static final String NO_MEMBER =
            "The consumer is no longer a member of its group. Check its log to see whether its"
                    + " principal has lost READ on the group, or whether it cannot reach the group coordinator.";

    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (symptoms.is(Impact.STALLED)) {
            return symptoms.impacted().stream()
                    .filter(ConsumedPartition::isConsuming)
                    .findFirst()
                    .map(partition -> stall(symptoms, partition).at(partition));
        }
        if (symptoms.consumer().group().isEmpty()) {
            return Optional.empty();
        }
        if (!symptoms.impacted().isEmpty()) {
            return behind(symptoms);
        }
        return symptoms.consumer().hasOffsets() ? lateCommits(symptoms) : noOffsets(symptoms);
    }

    /** Explains the stall of a consumer whose position is advancing. A member that commits its other partitions is able to commit. */
    private static Explanation stall(Symptoms symptoms, ConsumedPartition partition) {
        long recentMs = partition.timeWithoutProgressMs() / Limits.LIMIT_FACTOR;
        if (symptoms.ofSameConsumer(partition).stream().anyMatch(each -> each.movedWithin(recentMs))) {
            return new Explanation(
                    Rule.PARTITION_STUCK,
                    Severity.WARNING,
                    "The consumer is fetching later records and is committing its other partitions, but it does not commit"
                            + " past this offset.",
                    "Look in the application's log for a record "
                            + StoppedPartitions.AT_OR_AFTER_OFFSET + " that keeps failing or is never"
                            + " completed. Fix the cause, or send that record to a dead-letter topic.");
        }
        return new Explanation(
                Rule.NO_COMMITS,
                Severity.WARNING,
                "The consumer is still consuming, but it is not committing.",
                symptoms.consumer().hasMembers() ? MISSING_COMMITS : NO_MEMBER);
    }

    /** Names the missing commits of a consumer that also has a backlog. The verdict on the backlog stays part of the evidence. */
    private static Optional<Explanation> behind(Symptoms symptoms) {
        long commitMs = symptoms.limitMs(Threshold.COMMIT_SECONDS);
        return symptoms.impacted().stream()
                .filter(partition -> partition.verdict().rule() == Rule.LAG_GROWS
                        && partition.isConsuming()
                        && partition.areCommitsOverdue(commitMs))
                .findFirst()
                .map(partition -> new Explanation(
                                Rule.NO_COMMITS,
                                Severity.WARNING,
                                "The consumer is also not committing. " + partition.describeGap(),
                                (symptoms.consumer().hasOffsets() ? MISSING_COMMITS + OFFSETS_ELSEWHERE : NO_OFFSETS)
                                        + " Unless the consumer is catching up, it also needs to process records faster.")
                        .at(partition));
    }

    private static Optional<Explanation> lateCommits(Symptoms symptoms) {
        long commitMs = symptoms.limitMs(Threshold.COMMIT_SECONDS);
        return symptoms.stopped().stream()
                .filter(partition ->
                        partition.isAdvancingWithoutCommits() && partition.recordAgeMs(partition.offset()) >= commitMs)
                .findFirst()
                .map(partition -> new Explanation(
                                Rule.NO_COMMITS,
                                partition.verdict().overdue() ? Severity.WARNING : Severity.ADVICE,
                                "The consumer is still consuming, but its committed offsets are behind by about "
                                        + HumanFormat.duration(partition.recordAgeMs(partition.offset())) + ".",
                                symptoms.consumer().hasMembers() ? MISSING_COMMITS + OFFSETS_ELSEWHERE : NO_MEMBER)
                        .at(partition));
    }

    /**
     * Examines a group without offsets. A member whose position does not advance is judged elsewhere, as a standalone
     * consumer.
     */
    private static Optional<Explanation> noOffsets(Symptoms symptoms) {
        ObservedConsumer consumer = symptoms.consumer();
        for (ConsumedPartition partition : consumer.partitions()) {
            Optional<Instance> instance = consumer.instance(partition).filter(consumer::trusts);
            Series lead = partition.pushed().map(Position::lead).orElse(Series.EMPTY);
            Series activity = Trends.rises(lead.isEmpty() ? partition.log().end() : lead);
            if (!partition.isCurrent()
                    || partition.owner().isEmpty()
                    || !consumer.group().orElseThrow().unknownPartitions().isEmpty()) {
                continue;
            }
            if (activity.size() < 2
                    || (!lead.isEmpty() && !(Trends.tail(lead, Limits.RECENT_MS).increase() > 0))) {
                if (lead.isEmpty()
                        && partition.recordAgeMs(partition.log().end().latest() - 1) < Limits.MINUTE_MS
                        && partition.log().end().latest() > 0) {
                    symptoms.suspect();
                }
                continue;
            }
            long sinceMs =
                    lead.isEmpty() ? partition.sampleMs() - partition.timeWithoutProgressMs() : activity.timeMs(0);
            Severity minSeverity = partition.sampleMs() - sinceMs >= symptoms.limitMs(Threshold.COMMIT_SECONDS)
                    ? Severity.WARNING
                    : Severity.ADVICE;
            if (lead.isEmpty()
                    && instance.filter(each ->
                                    each.lastMs() > activity.timeMs(0) && each.pushed(Signal.RECORDS_CONSUMED) == 0)
                            .isPresent()) {
                return Optional.of(new Explanation(
                                Rule.PARTITION_STUCK,
                                minSeverity == Severity.WARNING ? Severity.CRITICAL : minSeverity,
                                "Records are arriving, but the consumer has not consumed any, and the group has no"
                                        + " committed offsets.",
                                "Look for an exception from poll() in the application's log. Typical causes are auto.offset.reset=none,"
                                        + " missing READ on the topic, and a wrong deserializer. Otherwise look for pause() without resume().")
                        .at(partition));
            }
            return Optional.of(new Explanation(
                            Rule.NO_COMMITS,
                            minSeverity,
                            "Records are arriving in the assigned partitions, but the group has no committed offsets.",
                            NO_OFFSETS)
                    .at(partition));
        }
        return Optional.empty();
    }
}
