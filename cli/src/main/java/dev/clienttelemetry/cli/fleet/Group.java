/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.core.label.ApplicationId;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;

/**
 * A group of consumers, as the Admin API describes it. Immutable.
 *
 * @param application the application of most members; for an empty group, the last one
 * @param firstSampleMs when the group was first sampled, which may be before the window
 * @param formerMembers the members that earlier samples of the window had, without assignment
 * @param partitions the assigned or committed partitions whose offsets are known; none for a share group
 * @param unknownTopics the assigned topics whose offsets could not be read. Nothing follows from their missing commits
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
        Set<String> unknownTopics) {
    /** Returns the total lag in records. */
    public double lag() {
        return partitions.stream().mapToDouble(each -> each.lag().latest()).reduce(Double.NaN, Load::sum);
    }

    /** Returns the highest estimated lag of a partition in seconds. */
    public double lagSeconds() {
        return partitions.stream().mapToDouble(GroupPartition::lagSeconds).reduce(Double.NaN, Load::max);
    }
}
