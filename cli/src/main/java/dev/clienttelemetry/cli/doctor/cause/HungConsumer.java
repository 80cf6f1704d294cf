/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.PollLoop;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupType;

/** Recognizes a consumer that has stopped polling, even after it has been evicted from its group. */
final class HungConsumer implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        for (ConsumedPartition partition : symptoms.stopped()) {
            Stream<Instance> suspects = suspects(symptoms.consumer(), partition);
            Optional<Instance> hung =
                    suspects.filter(instance -> hangs(instance, partition)).findFirst();
            if (hung.isPresent()) {
                return hung.map(instance -> explain(symptoms, partition, instance));
            }
        }
        return Optional.empty();
    }

    /** Returns the instances that would stall a partition if they stopped polling. */
    private static Stream<Instance> suspects(ObservedConsumer consumer, ConsumedPartition partition) {
        Optional<Instance> assignee = consumer.instance(partition);
        boolean hasSingleOwner = partition.owner().isPresent() && consumer.groupType() != GroupType.SHARE;
        if (hasSingleOwner) {
            return assignee.stream();
        }
        // A rebalance waits for every member to poll, and all members of a share group read the same partitions.
        return consumer.instances().stream()
                .filter(each ->
                        !each.memberIds().isEmpty() || each.is(ClientKind.SHARE) || assignee.equals(Optional.of(each)));
    }

    /**
     * Returns whether an instance hangs. A poll can block for a long time on an idle topic, so the lag must predate the
     * push.
     */
    private static boolean hangs(Instance instance, ConsumedPartition partition) {
        return instance.state() != Instance.State.TERMINATED
                && PollLoop.isOverdue(instance)
                && partition.mayBeAsOldAs(
                        partition.sampleMs() - instance.lastMs() + Limits.OVERDUE_SECONDS * Limits.SECOND_MS);
    }

    private static Explanation explain(Symptoms symptoms, ConsumedPartition partition, Instance instance) {
        double seconds = PollLoop.secondsSincePoll(instance);
        Group group = symptoms.snapshot().groups().get(instance.groupId());
        boolean evicted = group != null
                && !instance.memberIds().isEmpty()
                && group.members().stream().noneMatch(member -> instance.id().equals(member.instanceId()));
        // Frameworks poll their internal consumers only when they need them.
        boolean certain = Limits.SECOND_MS * seconds
                                + Math.min(partition.timeWithoutProgressMs(), partition.sampleMs() - instance.lastMs())
                        >= symptoms.limitMs(Threshold.NO_POLL_SECONDS)
                && (group != null || !instance.memberIds().isEmpty());
        // A group evicts a member only after max.poll.interval.ms, which no healthy job exceeds.
        certain &= evicted
                || symptoms.justifiesWarning(partition, instance.lastMs() - (long) (Limits.SECOND_MS * seconds));
        if (!certain) {
            symptoms.suspect();
        }
        return new Explanation(
                        Rule.CONSUMER_HUNG,
                        !certain ? Severity.ADVICE : evicted ? symptoms.severityOfFailure(instance) : Severity.WARNING,
                        "At its last push, " + instance.clientId() + " had not called poll() for "
                                + HumanFormat.seconds(seconds) + "."
                                + (evicted ? " It is no longer a member of its group." : ""),
                        PollLoop.HUNG_REMEDY)
                .at(partition)
                .by(instance);
    }
}
