/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.PollLoop;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.doctor.impact.Position;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Series;
import java.util.Comparator;
import java.util.Optional;

/** Recognizes a consumer that is alive, but does not move in one partition: a poison pill, or a pause without an end. */
final class Standstill implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (symptoms.changedWithin(Limits.STANDSTILL_MS)) {
            return Optional.empty();
        }
        // Advice must not name a finding that the offsets have raised for another reason.
        return symptoms.paused().stream()
                .flatMap(partition -> explain(symptoms, partition).stream())
                .min(Comparator.comparing(Explanation::least))
                .filter(each ->
                        each.least() != Severity.ADVICE || symptoms.harmed().isEmpty());
    }

    private static Optional<Explanation> explain(Symptoms symptoms, ConsumedPartition partition) {
        boolean frozen = isFrozen(symptoms, partition);
        if (!frozen && !(partition.pushed().isEmpty() && movesElsewhere(symptoms, partition))) {
            return Optional.empty();
        }
        boolean warns = symptoms.is(Impact.STALLED)
                || (frozen ? isUnusual(symptoms, partition) : symptoms.justifiesWarning(partition));
        return Optional.of(new Explanation(
                        Rule.PARTITION_STUCK,
                        warns ? Severity.WARNING : Severity.ADVICE,
                        frozen
                                ? "The consumer polls, but its position does not move."
                                : "The same consumer commits its other partitions.",
                        symptoms.isStreams()
                                ? "Look in the application's log for a task that is paused, restores state, waits for another input"
                                        + " (max.task.idle.ms) or retries after a timeout."
                                : "Either one record fails again and again, or the partition was paused and not resumed. If the"
                                        + " application's log has an exception at this offset, fix or skip that record. Otherwise look for"
                                        + " pause() without resume(), and check that the principal may still read the topic.")
                .at(partition));
    }

    private static boolean isFrozen(Symptoms symptoms, ConsumedPartition partition) {
        Position position = partition
                .pushed()
                .filter(each ->
                        each.instance().isPushing() && each.lead().last(2).increase() == 0)
                .orElse(null);
        if (position == null || !(PollLoop.secondsSincePoll(position.instance()) < Limits.OVERDUE_SECONDS)) {
            return false;
        }
        if (symptoms.is(Impact.STALLED)) {
            return true;
        }
        boolean hasRecords = position.lag().latest() > 0
                || (partition.owner().isPresent()
                        && (partition.lag() >= Limits.FEW_RECORDS
                                || partition.log().end().increase() > 0));
        return hasRecords
                && frozenMs(partition, position) >= Limits.STANDSTILL_MS
                && (partition.position() == partition.offset() || partition.gapMs() >= Limits.STANDSTILL_MS)
                && !drainsBacklog(symptoms, partition);
    }

    /** Returns for how long the position had stood still at the last push, although a record was due. */
    private static long frozenMs(ConsumedPartition partition, Position position) {
        long pushMs = position.instance().lastMs();
        // A consumer that delays records on purpose waits until the next one is as old as the last one that it read.
        long restMs = partition.sampleMs() - position.lead().unchangedSinceMs();
        long delayMs = Math.max(0, partition.ageMs(partition.offset() - 1) - restMs);
        long overdueMs = partition.ageMs() - (partition.sampleMs() - pushMs) - delayMs;
        return Math.min(overdueMs, pushMs - position.lead().unchangedSinceMs());
    }

    /** The pushes of a consumer with back pressure show earlier standstills, even from before the first sample. */
    private static boolean isUnusual(Symptoms symptoms, ConsumedPartition partition) {
        Position position = partition.pushed().orElseThrow();
        long frozenMs = frozenMs(partition, position);
        return frozenMs >= Math.min(Limits.EARLY_WARNING_MS, Limits.GAP_FACTOR * longestEndedRestMs(position.lead()))
                && symptoms.justifiesWarning(partition, position.instance().lastMs() - frozenMs);
    }

    /** Returns the longest time for which the pushed position stood still before it advanced again. */
    private static long longestEndedRestMs(Series lead) {
        long longestMs = 0;
        int restStart = 0;
        for (int i = 1; i < lead.size(); i++) {
            if (lead.value(i) != lead.value(i - 1)) {
                longestMs = Math.max(longestMs, lead.timeMs(i - 1) - lead.timeMs(restStart));
                restStart = i;
            }
        }
        return longestMs;
    }

    /** A consumer with a backlog drains one partition after the other, so the others can stand still for minutes. */
    private static boolean drainsBacklog(Symptoms symptoms, ConsumedPartition partition) {
        return symptoms.ofSameConsumer(partition).stream()
                .anyMatch(each -> (each.movedWithin(Limits.STANDSTILL_MS) && each.delayMs() >= Limits.STANDSTILL_MS)
                        || each.pushed()
                                .filter(pushed -> pushed.lead().size() == 1
                                        || Trends.tail(pushed.lead(), Limits.RECENT_MS)
                                                        .increase()
                                                > 0)
                                .filter(pushed -> each.ageMs(each.position() - 1)
                                                        - (each.sampleMs()
                                                                - pushed.instance()
                                                                        .lastMs())
                                                >= Limits.STANDSTILL_MS
                                        || each.ageMs(each.log().end().latest()
                                                        - pushed.lag().latest())
                                                >= Limits.STANDSTILL_MS)
                                .isPresent());
    }

    private static boolean movesElsewhere(Symptoms symptoms, ConsumedPartition partition) {
        return partition.owner().isPresent()
                && partition.gapMs() >= Math.max(Limits.STANDSTILL_MS, Limits.GAP_FACTOR * partition.baselineGapMs())
                && (symptoms.is(Impact.STALLED) || partition.lag() >= Limits.FEW_RECORDS)
                && !drainsBacklog(symptoms, partition)
                && symptoms.ofSameConsumer(partition).stream()
                        .anyMatch(each -> each.movedWithin(Math.min(partition.gapMs(), Limits.STANDSTILL_MS))
                                && each.ageMs() < partition.gapMs());
    }
}
