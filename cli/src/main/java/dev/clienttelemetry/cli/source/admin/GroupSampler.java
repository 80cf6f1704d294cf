/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.core.message.ExceptionText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeShareGroupsOptions;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;

/** Reads the members and committed offsets of consumer, streams and share groups, for one sample. */
final class GroupSampler {
    private static final String SUBJECT = "the group";

    private static final int PARTS = 8;

    private final Admin admin;
    private final PartialResults results;
    private final Set<String> malformed;
    private final Set<String> deleted = new HashSet<>();

    /**
     * Prepares one sample.
     *
     * @param malformed the groups whose description could not be parsed in the previous sample. This sample updates the
     *     set
     */
    GroupSampler(Admin admin, PartialResults results, Set<String> malformed) {
        this.admin = admin;
        this.results = results;
        this.malformed = malformed;
    }

    /** Returns the groups that could be read completely. Without its offsets, a group would seem never to commit. */
    List<GroupSample> sample(Map<String, GroupType> types) {
        List<GroupSample> groups = new ArrayList<>();
        describeConsumerGroups(ids(types, GroupType.CLASSIC, GroupType.CONSUMER))
                .forEach((id, group) -> {
                    if (group.groupState() == GroupState.DEAD) {
                        deleted.add(id);
                    } else {
                        groups.add(new GroupSample(id, group.type(), group.groupState(), members(group), Map.of()));
                    }
                });
        results.required(
                        SUBJECT,
                        admin.describeStreamsGroups(
                                        ids(types, GroupType.STREAMS),
                                        results.timed(new DescribeStreamsGroupsOptions()))
                                .describedGroups(),
                        deleted::add)
                .forEach((id, group) -> groups.add(
                        new GroupSample(id, GroupType.STREAMS, group.groupState(), members(group), Map.of())));
        List<GroupSample> complete = withOffsets(groups);
        complete.addAll(shareGroups(ids(types, GroupType.SHARE)));
        return List.copyOf(complete);
    }

    /** Returns the groups that this sample has found not to exist. */
    Set<String> deleted() {
        return deleted;
    }

    /**
     * Describes groups in batches. The leader of a classic group chooses the bytes of its assignments, and Kafka's
     * client fails a whole batch if it cannot parse one. Such a batch is split until the malformed group is isolated.
     */
    private Map<String, ConsumerGroupDescription> describeConsumerGroups(List<String> ids) {
        List<List<String>> batches = new ArrayList<>();
        batches.add(ids.stream().filter(id -> !malformed.contains(id)).toList());
        ids.stream().filter(malformed::contains).forEach(id -> batches.add(List.of(id)));
        Map<String, ConsumerGroupDescription> described = new HashMap<>();
        Map<String, KafkaException> failures = new HashMap<>();
        while (!batches.isEmpty()) {
            DescribeConsumerGroupsOptions options = results.timed(new DescribeConsumerGroupsOptions());
            var requests = batches.stream()
                    .map(batch -> admin.describeConsumerGroups(batch, options).describedGroups())
                    .toList();
            batches.clear();
            for (var request : requests) {
                described.putAll(PartialResults.collect(request, failures));
                List<String> unparsed = request.keySet().stream()
                        .filter(id -> !described.containsKey(id) && !(failures.get(id) instanceof ApiException))
                        .toList();
                if (unparsed.size() == 1) {
                    malformed.addAll(unparsed);
                } else {
                    int size = unparsed.size() / PARTS + 1;
                    for (int from = 0; from < unparsed.size(); from += size) {
                        batches.add(unparsed.subList(from, Math.min(unparsed.size(), from + size)));
                    }
                }
            }
        }
        malformed.removeAll(described.keySet());
        failures.keySet().removeAll(described.keySet());
        failures.replaceAll((id, failure) -> failure instanceof ApiException
                ? failure
                : new KafkaException("a member has a malformed assignment (" + ExceptionText.text(failure) + ")"));
        results.failed(SUBJECT, failures, deleted::add);
        return described;
    }

    private List<GroupSample> shareGroups(List<String> ids) {
        Map<String, ListShareGroupOffsetsSpec> specs = new HashMap<>();
        Map<String, ShareGroupDescription> groups = results.required(
                SUBJECT,
                admin.describeShareGroups(ids, results.timed(new DescribeShareGroupsOptions()))
                        .describedGroups(),
                deleted::add);
        groups.keySet().forEach(id -> specs.put(id, new ListShareGroupOffsetsSpec()));
        Map<String, Map<TopicPartition, SharePartitionOffsetInfo>> offsets = results.required(
                "the offsets of the group",
                PartialResults.byKey(
                        specs.keySet(),
                        admin.listShareGroupOffsets(specs, results.timed(new ListShareGroupOffsetsOptions()))
                                ::partitionsToOffsetInfo));
        List<GroupSample> complete = new ArrayList<>();
        groups.forEach((id, group) -> {
            Map<TopicPartition, SharePartitionOffsetInfo> ofGroup = offsets.get(id);
            if (ofGroup != null) {
                Map<TopicPartition, Long> starts = new HashMap<>();
                Map<TopicPartition, Long> lags = new HashMap<>();
                ofGroup.forEach((partition, info) -> {
                    if (info != null && info.startOffset() >= 0) {
                        starts.put(partition, info.startOffset());
                        info.lag().ifPresent(lag -> lags.put(partition, lag));
                    }
                });
                complete.add(new GroupSample(id, GroupType.SHARE, group.groupState(), members(group), starts, lags));
            }
        });
        return complete;
    }

    private static List<String> ids(Map<String, GroupType> types, GroupType... wanted) {
        return types.keySet().stream()
                .filter(id -> Arrays.asList(wanted).contains(types.get(id)))
                .toList();
    }

    private List<GroupSample> withOffsets(List<GroupSample> groups) {
        Map<String, ListConsumerGroupOffsetsSpec> specs = new HashMap<>();
        groups.forEach(group -> specs.put(group.id(), new ListConsumerGroupOffsetsSpec()));
        Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets = results.required(
                "the offsets of the group",
                PartialResults.byKey(
                        specs.keySet(),
                        admin.listConsumerGroupOffsets(specs, results.timed(new ListConsumerGroupOffsetsOptions()))
                                ::partitionsToOffsetAndMetadata));
        List<GroupSample> complete = new ArrayList<>();
        for (GroupSample group : groups) {
            Map<TopicPartition, OffsetAndMetadata> ofGroup = offsets.get(group.id());
            if (ofGroup != null) {
                Map<TopicPartition, Long> committed = ofGroup.entrySet().stream()
                        .filter(entry -> entry.getValue() != null)
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> entry.getValue().offset()));
                complete.add(new GroupSample(group.id(), group.type(), group.state(), group.members(), committed));
            }
        }
        return complete;
    }

    private static List<MemberSample> members(ConsumerGroupDescription group) {
        return group.members().stream()
                .map(each -> member(
                        each.consumerId(),
                        each.groupInstanceId().orElse(""),
                        each.clientId(),
                        each.host(),
                        each.assignment().topicPartitions()))
                .toList();
    }

    private static List<MemberSample> members(ShareGroupDescription group) {
        return group.members().stream()
                .map(each -> member(
                        each.consumerId(),
                        "",
                        each.clientId(),
                        each.host(),
                        each.assignment().topicPartitions()))
                .toList();
    }

    private static List<MemberSample> members(StreamsGroupDescription group) {
        Map<String, Set<String>> inputs = new HashMap<>();
        for (StreamsGroupSubtopologyDescription subtopology : group.subtopologies()) {
            Set<String> topics = new HashSet<>(subtopology.sourceTopics());
            topics.addAll(subtopology.repartitionSourceTopics().keySet());
            inputs.put(subtopology.subtopologyId(), topics);
        }
        List<MemberSample> members = new ArrayList<>();
        for (StreamsGroupMemberDescription each : group.members()) {
            Set<TopicPartition> assignment = new HashSet<>();
            for (StreamsGroupMemberAssignment.TaskIds tasks : each.assignment().activeTasks()) {
                for (String topic : inputs.getOrDefault(tasks.subtopologyId(), Set.of())) {
                    tasks.partitions().forEach(partition -> assignment.add(new TopicPartition(topic, partition)));
                }
            }
            members.add(member(
                    each.memberId(), each.instanceId().orElse(""), each.clientId(), each.clientHost(), assignment));
        }
        return members;
    }

    /**
     * Removes the partitions that do not exist from the assignments of streams groups. Kafka assigns tasks, and a task
     * that merges topics of different sizes has no partition in the smaller ones.
     */
    static List<GroupSample> withExistingPartitions(List<GroupSample> groups, List<TopicSample> topics) {
        Map<String, Integer> sizes = new HashMap<>();
        topics.forEach(topic -> sizes.put(topic.name(), topic.partitions().size()));
        Predicate<TopicPartition> mayExist = id -> id.partition() < sizes.getOrDefault(id.topic(), Integer.MAX_VALUE);
        return groups.stream()
                .map(group -> group.type() == GroupType.STREAMS ? group.withAssignments(mayExist) : group)
                .toList();
    }

    private static MemberSample member(
            String id, String groupInstanceId, String clientId, String host, Set<TopicPartition> assignment) {
        // Kafka formats the host as InetAddress does: an optional name, a slash, the address.
        return new MemberSample(
                id, groupInstanceId, clientId, host.substring(host.indexOf('/') + 1), List.copyOf(assignment));
    }
}
