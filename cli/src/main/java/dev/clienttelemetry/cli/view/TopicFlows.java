/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Topic;
import dev.clienttelemetry.cli.view.TopicRow.Flow;
import dev.clienttelemetry.core.label.ApplicationId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Finds who writes and reads each topic. Writers come from pushes. Readers come from pushes and from groups, which also
 * cover librdkafka and clients that do not push.
 */
final class TopicFlows {
    private final Map<String, Map<End, Flow>> writers = new HashMap<>();
    private final Map<String, Map<End, Flow>> readers = new HashMap<>();
    /** The instances, and the groups of instances without assignment, that pushed their rate of a topic. */
    private final Set<Counted> countedInstances = new HashSet<>();

    private final Set<Counted> countedGroups = new HashSet<>();

    private record End(ApplicationId application, String groupId) {}

    private record Counted(String id, String topic) {}

    private TopicFlows() {}

    static List<TopicRow> of(Snapshot snapshot) {
        TopicFlows flows = new TopicFlows();
        snapshot.instances().values().stream().filter(Instance::isActive).forEach(flows::addPushes);
        snapshot.groups().values().forEach(flows::addOffsets);
        SortedSet<String> names = new TreeSet<>(snapshot.topics().keySet());
        names.addAll(flows.writers.keySet());
        names.addAll(flows.readers.keySet());
        return names.stream()
                .map(name -> flows.row(name, snapshot.topics().get(name)))
                .toList();
    }

    private void addPushes(Instance instance) {
        Map<String, Series> sent = instance.byTopic(Signal.TOPIC_BYTES_SENT);
        instance.byTopic(Signal.TOPIC_RECORDS_SENT)
                .forEach((topic, records) -> add(
                        writers,
                        topic,
                        new End(instance.application(), ""),
                        rate(records),
                        rate(sent.get(topic)),
                        null));
        Map<String, Series> consumed = instance.byTopic(Signal.TOPIC_BYTES_CONSUMED);
        boolean inBursts = instance.countsInBursts();
        Map<String, Double> positionRates = inBursts ? instance.positionRates() : Map.of();
        instance.byTopic(Signal.TOPIC_RECORDS_CONSUMED).forEach((topic, records) -> {
            double rate = inBursts ? positionRates.getOrDefault(topic, Double.NaN) : rate(records);
            add(
                    readers,
                    topic,
                    new End(instance.application(), instance.groupId()),
                    rate,
                    rate(consumed.get(topic)),
                    null);
            if (!Double.isNaN(rate)) {
                countedInstances.add(new Counted(instance.id(), topic));
            }
            if (rate > 0 && instance.partitions().isEmpty()) {
                countedGroups.add(new Counted(instance.groupId(), topic));
            }
        });
    }

    private static double rate(@Nullable Series counter) {
        return counter == null ? Double.NaN : counter.last(2).rate();
    }

    private void addOffsets(Group group) {
        for (Member member : group.members()) {
            member.assignment().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .forEach(topic -> add(
                            readers, topic, new End(member.application(), group.id()), Double.NaN, Double.NaN, null));
        }
        for (GroupPartition partition : group.partitions()) {
            Member owner = partition.owner();
            String topic = partition.id().topic();
            boolean isCounted = owner != null && owner.instanceId() != null
                    ? countedInstances.contains(new Counted(owner.instanceId(), topic))
                    : countedGroups.contains(new Counted(group.id(), topic));
            End reader = new End(owner == null ? group.application() : owner.application(), group.id());
            add(readers, topic, reader, isCounted ? Double.NaN : partition.commitRate(), Double.NaN, partition);
        }
    }

    private static void add(
            Map<String, Map<End, Flow>> flows,
            String topic,
            End end,
            double records,
            double bytes,
            @Nullable GroupPartition offsets) {
        Flow flow = new Flow(
                end.application().name(),
                end.application().principal(),
                end.groupId(),
                records,
                bytes,
                offsets == null ? Double.NaN : offsets.lag().latest(),
                offsets == null ? Double.NaN : offsets.lagSeconds());
        flows.computeIfAbsent(topic, name -> new HashMap<>()).merge(end, flow, TopicFlows::sum);
    }

    private static Flow sum(Flow one, Flow other) {
        return new Flow(
                one.application(),
                one.principal(),
                one.groupId(),
                Load.sum(one.recordsPerSecond(), other.recordsPerSecond()),
                Load.sum(one.bytesPerSecond(), other.bytesPerSecond()),
                Load.sum(one.lag(), other.lag()),
                Load.max(one.lagSeconds(), other.lagSeconds()));
    }

    private TopicRow row(String name, @Nullable Topic topic) {
        List<Flow> writing = sorted(writers, name);
        List<Flow> reading = sorted(readers, name);
        Collection<Partition> partitions =
                topic == null ? List.of() : topic.partitions().values();
        double rate = partitions.stream()
                .mapToDouble(partition -> partition.end().currentRate())
                .reduce(Double.NaN, Load::sum);
        if (Double.isNaN(rate)) {
            rate = writing.stream().mapToDouble(Flow::recordsPerSecond).reduce(Double.NaN, Load::sum);
        }
        return new TopicRow(
                name,
                partitions.size(),
                rate,
                reading.stream().mapToDouble(Flow::lag).reduce(Double.NaN, Load::max),
                writing,
                reading);
    }

    private static List<Flow> sorted(Map<String, Map<End, Flow>> flows, String topic) {
        return flows.getOrDefault(topic, Map.of()).values().stream()
                .sorted(Comparator.comparing(Flow::application)
                        .thenComparing(Flow::principal)
                        .thenComparing(Flow::groupId))
                .toList();
    }
}
