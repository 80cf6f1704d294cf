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
 * A consumer, streams or share group, as the Admin API describes it. Immutable.
 *
 * @param application the application of most members; an empty group keeps its last application
 * @param firstSampleMs when the group was first sampled, which may be before the window
 * @param lastEmptyMs the time of the last sample in which the group had no members, or 0 if there was none
 * @param formerMembers the members that have left the group within the window; their assignments are empty
 * @param partitions the partitions with a committed offset and all partitions of the assigned topics, provided that
 *     their log offsets have been read at least once
 * @param unknownPartitions the partitions whose log offsets have never been read, for example because they had no
 *     leader in any sample. It is unknown whether the group has commits or lag in them
 * @param current whether members and commits were read when they were last due. An inactive group's last commits count
 *     as current
 * @param inactive whether the group has had no member, commit or push for an hour. For the time before the first
 *     sample, this is estimated from record timestamps. A watched group is never inactive
 * @param retired whether the group has no member, no pushing consumer and no commit in the last minute. A watched group
 *     is never retired
 * @param commitsDue whether the group's lag in a topic has risen from 0 since its commits were last read. A job that
 *     commits without joining the group may have consumed the new records
 * @param instanceIds the instances whose pushes are trusted for this group. They belong to the principals with verified
 *     pushes or, if there are none, to the first principal that pushed the group's id
 */
public record Group(
        String id,
        GroupType type,
        GroupState state,
        ApplicationId application,
        long firstSampleMs,
        long lastSampleMs,
        long lastEmptyMs,
        List<Member> members,
        List<Member> formerMembers,
        List<GroupPartition> partitions,
        Set<TopicPartition> unknownPartitions,
        boolean current,
        boolean inactive,
        boolean retired,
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

    /** Returns the total lag in records, or NaN unless {@link #isLagKnown}. */
    public double lag() {
        return isLagKnown()
                ? counted().mapToDouble(GroupPartition::currentLag).reduce(Double.NaN, Load::sum)
                : Double.NaN;
    }

    /** Returns the highest estimated time lag of any partition in seconds, or NaN unless {@link #isLagKnown}. */
    public double lagSeconds() {
        return isLagKnown()
                ? counted().mapToDouble(GroupPartition::lagSeconds).reduce(Double.NaN, Load::max)
                : Double.NaN;
    }

    private Stream<GroupPartition> counted() {
        return partitions.stream().filter(each -> !each.retired());
    }
}
