/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import dev.clienttelemetry.cli.source.Selection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Removes excluded topics from samples, along with the groups that consume only excluded topics. Not thread-safe. */
final class Exclusions {
    private final Set<String> groupsOfExcludedTopics = new HashSet<>();
    private final Set<String> groupsOfSelectedTopics = new HashSet<>();
    private Selection selection = Selection.ALL;

    ClusterSample apply(ClusterSample sample) {
        selection = sample.selection();
        if (selection.topics().equals(Selection.ALL.topics())) {
            return sample;
        }
        groupsOfExcludedTopics.retainAll(sample.groupIds());
        // While a topic is hidden, a group that consumes it can seem to consume only excluded topics.
        groupsOfSelectedTopics.retainAll(sample.possiblyHiddenTopics().isEmpty() ? Set.of() : sample.groupIds());
        List<GroupSample> groups = new ArrayList<>();
        for (GroupSample group : sample.groups()) {
            GroupSample selected = selected(group);
            if (consumes(selected)) {
                groupsOfExcludedTopics.remove(group.id());
                groupsOfSelectedTopics.add(group.id());
            } else if (consumes(group) && !groupsOfSelectedTopics.contains(group.id())) {
                groupsOfExcludedTopics.add(group.id());
            }
            if (!groupsOfExcludedTopics.contains(group.id())) {
                groups.add(selected);
            }
        }
        return new ClusterSample(
                sample.timeMs(),
                sample.groupIds().stream().filter(this::selectsGroup).collect(Collectors.toSet()),
                groups,
                sample.topicNames().stream().filter(selection.topics()::selects).collect(Collectors.toSet()),
                sample.topics(),
                sample.transactions(),
                sample.gaps(),
                null,
                sample.clusterId(),
                sample.deferred(),
                selection,
                sample.brokers());
    }

    private static boolean consumes(GroupSample group) {
        return !group.committed().isEmpty()
                || group.members().stream()
                        .anyMatch(member -> !member.assignment().isEmpty());
    }

    private GroupSample selected(GroupSample group) {
        Predicate<TopicPartition> isSelected = partition -> selection.topics().selects(partition.topic());
        Map<TopicPartition, Long> committed = new HashMap<>(group.committed());
        committed.keySet().removeIf(isSelected.negate());
        List<MemberSample> members = group.withAssignments(isSelected).members();
        return new GroupSample(group.id(), group.type(), group.state(), members, committed, group.shareLags());
    }

    /** Returns whether a group is selected. The empty id of a client without a group is always selected. */
    boolean selectsGroup(String id) {
        return id.isEmpty() || (selection.groups().selects(id) && !groupsOfExcludedTopics.contains(id));
    }
}
