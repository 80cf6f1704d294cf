/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Remedies;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * Recognizes a stable group whose members have no partitions at all, or that leaves a partition of one of its topics
 * unassigned.
 */
final class NoAssignment implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        ObservedConsumer consumer = symptoms.consumer();
        Optional<Group> stable = consumer.group()
                .filter(group -> group.state() == GroupState.STABLE
                        && consumer.hasMembers()
                        && group.unknownPartitions().isEmpty());
        if (stable.isEmpty()) {
            return Optional.empty();
        }
        if (consumer.members().stream().allMatch(member -> member.assignment().isEmpty())) {
            return Optional.of(new Explanation(
                    Rule.NO_ASSIGNMENT,
                    severity(symptoms, stable.get().lastSampleMs() - unassignedSinceMs(consumer)),
                    "The group is stable with "
                            + HumanFormat.count(consumer.members().size(), "member")
                            + ", but no partition is assigned.",
                    "Either the subscription matches no topic, or the principal is not authorized to describe the"
                            + " topic. Run kafka-topics.sh --list with the application's credentials, and compare the"
                            + " result with the subscription."));
        }
        return Stream.concat(symptoms.stopped().stream(), symptoms.impacted().stream())
                .filter(NoAssignment::isUnassigned)
                .findFirst()
                .map(partition -> new Explanation(
                                Rule.NO_ASSIGNMENT,
                                severity(
                                        symptoms,
                                        partition.timeLagMs() >= Limits.NEW_PARTITION_MS
                                                ? partition.timeLagMs()
                                                : partition.timeWithoutProgressMs()),
                                "The group consumes " + partition.id().topic() + ", but no member is assigned"
                                        + " partition "
                                        + partition.id().partition() + ".",
                                remedy(consumer, partition))
                        .at(partition))
                .or(() -> beforeFirstCommit(symptoms));
    }

    /**
     * Keeps this cause after the partition has been assigned. Until the first commit, the lag is still measured from the
     * start of the partition, so it does not show that the consumer is slow or stuck.
     */
    private static Optional<Explanation> beforeFirstCommit(Symptoms symptoms) {
        if (symptoms.open()
                .filter(open -> Rule.named(open.rule()) == Rule.NO_ASSIGNMENT)
                .isEmpty()) {
            return Optional.empty();
        }
        return symptoms.impacted().stream()
                .filter(NoAssignment::awaitsFirstCommit)
                .findFirst()
                .map(partition -> new Explanation(
                                Rule.NO_ASSIGNMENT,
                                Severity.ADVICE,
                                partition.id() + " has now been assigned, but the group has not committed an offset"
                                        + " in it yet.",
                                "If no commit follows, look for an exception in the application's log. "
                                        + skipRisk(
                                                symptoms.consumer().groupType(),
                                                Symptoms.lagging(symptoms.consumer()).stream()
                                                        .filter(NoAssignment::awaitsFirstCommit)
                                                        .map(ConsumedPartition::id)
                                                        .toList()))
                        .at(partition));
    }

    private static boolean awaitsFirstCommit(ConsumedPartition partition) {
        boolean pushesLag =
                partition.pushed().filter(pushed -> pushed.lag().latest() > 0).isPresent();
        return partition.owner().isPresent() && partition.committed().isEmpty() && !pushesLag;
    }

    private static boolean isUnassigned(ConsumedPartition partition) {
        return partition.hasActiveConsumer() && partition.owner().isEmpty();
    }

    private static String remedy(ObservedConsumer consumer, ConsumedPartition unassigned) {
        String restart =
                "If the partition stays unassigned, restart a member. If the group uses a custom assignor, check that too. ";
        List<TopicPartition> withoutCommit = consumer.partitions().stream()
                .filter(each -> isUnassigned(each) && each.committed().isEmpty())
                .map(ConsumedPartition::id)
                .toList();
        String remedy = unassigned.committed().isEmpty()
                ? "Consumers notice an added partition after metadata.max.age.ms, 5 minutes by default. " + restart
                : restart + "The group will resume at its committed offset "
                        + (long) unassigned.committed().latest() + ". ";
        return withoutCommit.isEmpty() ? remedy.strip() : remedy + skipRisk(consumer.groupType(), withoutCommit);
    }

    private static String skipRisk(GroupType type, List<TopicPartition> withoutCommit) {
        return "With " + Remedies.autoOffsetReset(type)
                + "=latest, the default, a consumer skips the records that arrive before it is assigned"
                + " a partition without a committed offset. If it has skipped records that you need, and can safely"
                + " process the later ones again, "
                + Remedies.resetToEarliest(type, withoutCommit);
    }

    private static long unassignedSinceMs(ObservedConsumer consumer) {
        LongStream pushed = consumer.instances().stream()
                .filter(instance -> instance.isPushing()
                        && consumer.trusts(instance)
                        && instance.latest(Signal.ASSIGNED_PARTITIONS) == 0)
                .mapToLong(
                        instance -> instance.series(Signal.ASSIGNED_PARTITIONS).unchangedSinceMs());
        return LongStream.concat(pushed, consumer.members().stream().mapToLong(Member::firstSeenMs))
                .min()
                .orElseThrow();
    }

    /** A stable group can be without an assignment for a moment, while members come and go. */
    private static Severity severity(Symptoms symptoms, long lastedMs) {
        if (lastedMs >= Limits.REBALANCE_MS
                && !symptoms.changedWithin(Limits.REBALANCE_MS)
                && symptoms.consumer().partitions().stream()
                        .noneMatch(each -> each.owner().isEmpty() && each.movedWithin(Limits.STANDSTILL_MS))) {
            return Severity.WARNING;
        }
        symptoms.suspect();
        return Severity.ADVICE;
    }
}
