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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * Represents, in one snapshot, the unit whose progress the doctor judges. This is either a consumer group, or all
 * standalone consumers of one application. Consumers count as standalone if they have no committed offsets, usually
 * because they use {@code assign()}, so that only their pushed positions show their progress. Where the doctor's
 * classes say "consumer" without qualification, they cover both cases.
 *
 * <p>An instance is valid only until the next snapshot is assessed, and is not thread-safe.
 *
 * @param id the id of the finding that reports the impact on this consumer, and its key in the state file
 * @param subject the name of this consumer in findings
 * @param group the consumer group, or empty for standalone consumers
 * @param instances the client instances whose pushes are attributed to this consumer, including terminated ones
 * @param partitions the partitions with known offsets, excluding those of retired and silenced topics
 * @param unknownPartitions the remaining partitions, whose offsets this process has never been able to read
 */
public record ObservedConsumer(
        String id,
        String subject,
        ApplicationId application,
        Optional<Group> group,
        List<Instance> instances,
        List<ConsumedPartition> partitions,
        Set<TopicPartition> unknownPartitions) {

    /** Returns the scope in which thresholds and silences are looked up for this consumer. */
    public Scope scope() {
        return new Scope(application.name(), group.map(Group::id).orElse(null), null, subject);
    }

    /** Returns the type of the group, which is {@code UNKNOWN} for standalone consumers. */
    public GroupType groupType() {
        return group.map(Group::type).orElse(GroupType.UNKNOWN);
    }

    /** Returns the members of the group, or an empty list for standalone consumers. */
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

    boolean isInactive() {
        return group.filter(Group::inactive).isPresent();
    }

    /**
     * Returns whether the pushes of an instance count as proof. For a group, the instance must be a verified member,
     * because any client can claim a group id.
     */
    public boolean trusts(Instance instance) {
        return group.isEmpty() || instance.isVerified();
    }

    /** Returns the client instance that consumes a partition, if that instance pushes metrics. */
    public Optional<Instance> instance(ConsumedPartition partition) {
        return partition.pushed().map(Position::instance).or(() -> partition
                .owner()
                .flatMap(owner -> instances.stream()
                        .filter(each -> each.id().equals(owner.instanceId()))
                        .findFirst()));
    }

    /**
     * Returns whether a topic has an active consumer. The result is empty during a rebalance, when no member has an
     * assignment.
     */
    Optional<Boolean> hasActiveConsumer(String topic) {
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

    /** Returns the consume and produce rates over all partitions that have the same owner as the given partition. */
    public Pace pace(ConsumedPartition partition) {
        return Pace.of(partitions.stream()
                .filter(each -> each.consumerId().equals(partition.consumerId()))
                .map(ConsumedPartition::offsets)
                .toList());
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
