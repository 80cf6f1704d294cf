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

/**
 * Recognizes a consumer that is alive but is not advancing in one partition, typically because of a poison pill or a
 * {@code pause()} without a {@code resume()}.
 */
final class StuckPartition implements Cause {
    /** A consumer is draining a backlog if the records that it fetches are at least this old. */
    private static final long BACKLOG_AGE_MS = 45 * Limits.SECOND_MS;

    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (symptoms.changedWithin(Limits.REBALANCE_MS)) {
            return Optional.empty();
        }
        if (hasUncommittedPartition(symptoms)) {
            symptoms.suspect();
        }
        // A cause that is only advice must not rename a finding that the offsets have raised for another reason.
        return symptoms.stopped().stream()
                .flatMap(partition -> explain(symptoms, partition).stream())
                .min(Comparator.comparing(Explanation::minSeverity))
                .filter(each -> each.minSeverity() != Severity.ADVICE
                        || symptoms.impacted().isEmpty());
    }

    /** Returns whether a member that does not push has never committed in one of its partitions, whose lag only further samples can show. */
    private static boolean hasUncommittedPartition(Symptoms symptoms) {
        return symptoms.consumer().hasOffsets()
                && symptoms.consumer().partitions().stream().anyMatch(StuckPartition::hasUnknownLag);
    }

    private static boolean hasUnknownLag(ConsumedPartition partition) {
        boolean hasRecords =
                partition.log().end().latest() > partition.log().start().latest();
        boolean hasNoOffset =
                partition.committed().isEmpty() && partition.pushed().isEmpty();
        return partition.owner().isPresent() && hasRecords && hasNoOffset;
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
                                ? "The consumer is polling, but its position is not advancing."
                                : "The same consumer is committing its other partitions.",
                        symptoms.isStreams()
                                ? "Look in the application's log for a task that is paused, is restoring state, is"
                                        + " waiting for another input (max.task.idle.ms) or is retrying after a"
                                        + " timeout."
                                : "Typically, one record keeps failing, or the partition was paused and not resumed. If the"
                                        + " application's log has an exception for a record "
                                        + StoppedPartitions.AT_OR_AFTER_OFFSET + ", fix or skip"
                                        + " that record. Otherwise look for pause() without resume(), and check that the principal still has READ on"
                                        + " the topic.")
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
        boolean offsetsShowRecords =
                partition.lag() >= Limits.FEW_RECORDS || partition.log().end().increase() > 0;
        boolean hasRecords = position.lag().latest() > 0 || (partition.owner().isPresent() && offsetsShowRecords);
        boolean positionStandsStill = frozenMs(partition, position) >= Limits.FROZEN_POSITION_MS;
        boolean commitsAgree =
                partition.position() == partition.offset() || partition.timeWithoutProgressMs() >= Limits.STANDSTILL_MS;
        return hasRecords && positionStandsStill && commitsAgree && !drainsBacklog(symptoms, partition);
    }

    /** Returns how long the position had not advanced at the last push, although a record was due. */
    private static long frozenMs(ConsumedPartition partition, Position position) {
        long pushMs = position.instance().lastMs();
        // A consumer that delays records on purpose waits until the next one is as old as the last one that it read.
        long unchangedMs = partition.sampleMs() - position.lead().unchangedSinceMs();
        long delayMs = Math.max(0, partition.recordAgeMs(partition.offset() - 1) - unchangedMs);
        long overdueMs = partition.timeLagMs() - (partition.sampleMs() - pushMs) - delayMs;
        return Math.min(overdueMs, pushMs - position.lead().unchangedSinceMs());
    }

    /**
     * Returns whether the standstill is unusual for this consumer. If it applies back pressure, its pushes show earlier
     * standstills, even from before the first sample.
     */
    private static boolean isUnusual(Symptoms symptoms, ConsumedPartition partition) {
        Position position = partition.pushed().orElseThrow();
        long frozenMs = frozenMs(partition, position);
        long limitMs =
                Math.min(Limits.EARLY_WARNING_MS, Limits.LIMIT_FACTOR * longestEarlierStandstillMs(position.lead()));
        return frozenMs >= limitMs
                && symptoms.justifiesWarning(partition, position.instance().lastMs() - frozenMs);
    }

    /** Returns the longest time for which the pushed position stood still before it advanced again. */
    private static long longestEarlierStandstillMs(Series lead) {
        long longestMs = 0;
        int start = 0;
        for (int i = 1; i < lead.size(); i++) {
            if (lead.value(i) != lead.value(i - 1)) {
                longestMs = Math.max(longestMs, lead.timeMs(i - 1) - lead.timeMs(start));
                start = i;
            }
        }
        return longestMs;
    }

    /**
     * Returns whether the consumer is draining a backlog. It does so one partition at a time, so the other partitions
     * can make no progress for minutes.
     */
    private static boolean drainsBacklog(Symptoms symptoms, ConsumedPartition partition) {
        return symptoms.ofSameConsumer(partition).stream().anyMatch(StuckPartition::fetchesOldRecords);
    }

    private static boolean fetchesOldRecords(ConsumedPartition partition) {
        Position pushed = partition.pushed().orElse(null);
        if (pushed == null) {
            return false;
        }
        boolean mayBeAdvancing = pushed.lead().size() == 1
                || Trends.tail(pushed.lead(), Limits.RECENT_MS).increase() > 0;
        long sincePushMs = partition.sampleMs() - pushed.instance().lastMs();
        long ageByPositionMs = partition.recordAgeMs(partition.position() - 1) - sincePushMs;
        long ageByLagMs = partition.recordAgeMs(
                partition.log().end().latest() - pushed.lag().latest());
        return mayBeAdvancing && Math.max(ageByPositionMs, ageByLagMs) >= BACKLOG_AGE_MS;
    }

    private static boolean movesElsewhere(Symptoms symptoms, ConsumedPartition partition) {
        long gapMs = partition.timeWithoutProgressMs();
        boolean unusuallyLong =
                gapMs >= Math.max(Limits.STANDSTILL_MS, Limits.LIMIT_FACTOR * partition.baselineGapMs());
        boolean hasRecords = symptoms.is(Impact.STALLED) || partition.lag() >= Limits.FEW_RECORDS;
        if (partition.owner().isEmpty() || !unusuallyLong || !hasRecords || drainsBacklog(symptoms, partition)) {
            return false;
        }
        return symptoms.ofSameConsumer(partition).stream()
                .anyMatch(each -> each.movedWithin(Math.min(gapMs, Limits.STANDSTILL_MS)) && each.timeLagMs() < gapMs);
    }
}
