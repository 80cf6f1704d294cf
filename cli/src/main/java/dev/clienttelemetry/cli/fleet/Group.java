/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.core.label.ApplicationId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * A group of consumers, as the Admin API describes it. Immutable.
 *
 * @param application the application of most members; for an empty group, the last one
 * @param firstSampleMs when the group was first sampled, which may be before the window
 * @param formerMembers the members that earlier samples of the window had, without assignment
 * @param partitions the partitions with a commit, and all partitions of assigned topics, if their offsets were ever read
 * @param unknownPartitions the others, such as a partition that had no leader in any sample. Nothing follows from their missing commits
 * @param current whether members and commits were read when they were last due. An inactive group's last commits count as current
 * @param inactive whether the group has had no member, commit or push for an hour. Timestamps of records estimate the time before the
 *     first sample. A watched group is never inactive
 * @param commitsDue whether the group's lag in a topic has risen from 0 since its commits were last read. A job that commits without
 *     joining the group may have consumed the new records
 * @param instanceIds the instances whose pushes may speak for the group: those of the principals with verified pushes, or else
 *     of the first principal that pushed for it
 */
public record Group(
        String id,
        GroupType type,
        GroupState state,
        ApplicationId application,
        long firstSampleMs,
        long lastSampleMs,
        List<Member> members,
        List<Member> formerMembers,
        List<GroupPartition> partitions,
        Set<TopicPartition> unknownPartitions,
        boolean current,
        boolean inactive,
        boolean commitsDue,
        List<String> instanceIds) {
    /** Returns the topics of {@link #unknownPartitions}. */
    public Set<String> unknownTopics() {
        return unknownPartitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    /** Returns whether the group and all partitions that count in its totals are current. */
    public boolean isLagKnown() {
        return current && unknownPartitions.isEmpty() && counted().allMatch(GroupPartition::current);
    }

    /** Returns the total lag in records; NaN if a part is not current. */
    public double lag() {
        return isLagKnown()
                ? counted().mapToDouble(GroupPartition::currentLag).reduce(Double.NaN, Load::sum)
                : Double.NaN;
    }

    /** Returns the highest estimated lag of a partition in seconds; NaN if a part is not current. */
    public double lagSeconds() {
        return isLagKnown()
                ? counted().mapToDouble(GroupPartition::lagSeconds).reduce(Double.NaN, Load::max)
                : Double.NaN;
    }

    private Stream<GroupPartition> counted() {
        return partitions.stream().filter(each -> !each.retired());
    }
}
