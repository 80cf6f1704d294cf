/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.core.label.ApplicationId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/**
 * A group, or the consumers of one application that commit no offsets, in one snapshot.
 *
 * @param id the id of the finding that reports its harm
 * @param group absent if only pushes show the reader
 * @param instances the instances whose pushes may speak for it, also ended ones
 * @param partitions its partitions, without retired and silenced topics
 * @param unknownPartitions its further partitions, whose offsets this process has never been able to read
 */
public record ObservedConsumer(
        String id,
        String subject,
        ApplicationId application,
        Optional<Group> group,
        List<Instance> instances,
        List<ConsumedPartition> partitions,
        Set<TopicPartition> unknownPartitions) {

    public Scope scope() {
        return new Scope(application.name(), group.map(Group::id).orElse(null), null, subject);
    }

    public List<Member> members() {
        return group.map(Group::members).orElse(List.of());
    }

    public boolean hasMembers() {
        return !members().isEmpty();
    }

    /** Returns the partitions whose offsets this snapshot does not show, for example because they have no leader. */
    Stream<TopicPartition> unreadable() {
        return Stream.concat(
                unknownPartitions.stream(),
                partitions.stream().filter(each -> !each.isCurrent()).map(ConsumedPartition::id));
    }

    Membership membership(String topic) {
        return new Membership(isDead(), hasMembers(), attends(topic));
    }

    boolean isDead() {
        return group.filter(Group::inactive).isPresent();
    }

    /** Returns whether a push of this instance proves something about the reader, and does not only claim it. */
    public boolean trusts(Instance instance) {
        return group.isEmpty() || instance.isVerified();
    }

    /** Returns the instance that reads a partition, if it pushes. */
    public Optional<Instance> instance(ConsumedPartition partition) {
        return partition.pushed().map(Position::instance).or(() -> partition
                .owner()
                .flatMap(owner -> instances.stream()
                        .filter(each -> each.id().equals(owner.instanceId()))
                        .findFirst()));
    }

    /** Returns whether a consumer is there for a topic. Absent during a rebalance, when no member has a partition. */
    private Optional<Boolean> attends(String topic) {
        if (group.isEmpty()) {
            return Optional.of(instances.stream()
                    .anyMatch(each -> each.isPushing() && !each.memberIds().isEmpty()));
        }
        boolean assigned = members().stream()
                .flatMap(member -> member.assignment().stream())
                .anyMatch(id -> id.topic().equals(topic));
        boolean settled = !hasMembers()
                || (group.get().state() == GroupState.STABLE
                        && members().stream()
                                .anyMatch(member -> !member.assignment().isEmpty()));
        return assigned || settled ? Optional.of(assigned) : Optional.empty();
    }

    /** Returns the pace of the consumer that owns a partition. */
    public Pace pace(ConsumedPartition partition) {
        return Pace.of(partitions.stream()
                .filter(each -> each.consumerId().equals(partition.consumerId()))
                .map(ConsumedPartition::offsets)
                .toList());
    }

    /** Returns the partitions of each consumer. Those without an owner count as one consumer's. */
    public Collection<List<ConsumedPartition>> byConsumer() {
        return partitions.stream()
                .collect(Collectors.groupingBy(ConsumedPartition::consumerId, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    Map<String, List<ConsumedPartition>> byTopic() {
        return partitions.stream()
                .collect(Collectors.groupingBy(each -> each.id().topic(), LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns whether the group has a committed offset. Kafka omits those of topics that the principal may not describe. */
    public boolean hasOffsets() {
        return partitions.stream().anyMatch(each -> !each.committed().isEmpty());
    }
}
