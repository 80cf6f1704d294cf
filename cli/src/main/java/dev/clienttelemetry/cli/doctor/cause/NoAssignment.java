/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Words;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.kafka.common.GroupState;

/** Recognizes a stable group whose members have no partition at all, or that leaves out a partition of a topic that it reads. */
final class NoAssignment implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        ObservedConsumer reader = symptoms.reader();
        Optional<Group> stable = reader.group()
                .filter(group -> group.state() == GroupState.STABLE
                        && reader.hasMembers()
                        && group.unknownPartitions().isEmpty());
        if (stable.isEmpty()) {
            return Optional.empty();
        }
        if (reader.members().stream().allMatch(member -> member.assignment().isEmpty())) {
            return Optional.of(new Explanation(
                    Rule.NO_ASSIGNMENT,
                    severity(symptoms, stable.get().lastSampleMs() - unassignedSinceMs(reader)),
                    "The group is stable with " + Words.count(reader.members().size(), "member")
                            + ", and no partition is assigned.",
                    "Either the subscribed topic or pattern matches no topic, or the principal may not describe it. Run"
                            + " kafka-topics.sh --list with the application's credentials, and compare."));
        }
        return symptoms.paused().stream()
                .filter(each -> each.hasActiveConsumer() && each.owner().isEmpty())
                .findFirst()
                .map(partition -> new Explanation(
                                Rule.NO_ASSIGNMENT,
                                severity(
                                        symptoms,
                                        partition.ageMs() >= Limits.LONG_GAP_MS
                                                ? partition.ageMs()
                                                : partition.gapMs()),
                                "The members read " + partition.id().topic() + ", but none has partition "
                                        + partition.id().partition() + ".",
                                "Consumers notice an added partition after metadata.max.age.ms, 5 minutes by default. If it stays"
                                        + " unassigned, restart a member, and check a custom assignor.")
                        .at(partition));
    }

    private static long unassignedSinceMs(ObservedConsumer reader) {
        LongStream pushed = reader.instances().stream()
                .filter(instance -> instance.isPushing()
                        && reader.trusts(instance)
                        && instance.latest(Signal.ASSIGNED_PARTITIONS) == 0)
                .mapToLong(
                        instance -> instance.series(Signal.ASSIGNED_PARTITIONS).unchangedSinceMs());
        return LongStream.concat(pushed, reader.members().stream().mapToLong(Member::firstSeenMs))
                .min()
                .orElseThrow();
    }

    /** A stable group can be without an assignment for a moment, while members come and go. */
    private static Severity severity(Symptoms symptoms, long lastedMs) {
        if (lastedMs >= Limits.STANDSTILL_MS
                && !symptoms.changedWithin(Limits.STANDSTILL_MS)
                && symptoms.reader().partitions().stream()
                        .noneMatch(each -> each.owner().isEmpty() && each.movedWithin(Limits.STANDSTILL_MS))) {
            return Severity.WARNING;
        }
        symptoms.suspect();
        return Severity.ADVICE;
    }
}
