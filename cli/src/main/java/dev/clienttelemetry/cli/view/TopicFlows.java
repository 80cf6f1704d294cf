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
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Finds the producers and consumers of each topic. Producers are known from their pushes. Consumers are known from
 * pushes and from groups, which also covers librdkafka and clients that do not push. Clients can push any topic name,
 * so the number of topics is limited.
 */
final class TopicFlows {
    private static final int MAX_PUSHED_FLOWS = 100_000;
    /** The maximum number of topics that appear in pushes but that the cluster does not list. */
    private static final int MAX_UNLISTED_TOPICS = 1_000;

    private final Snapshot snapshot;
    private final UnreportedRates unreported;
    private final Set<String> unlisted = new HashSet<>();
    private int pushedFlows;
    private final Map<String, Map<Participant, Flow>> producers = new HashMap<>();
    private final Map<String, Map<Participant, Flow>> consumers = new HashMap<>();
    /**
     * The instances that have pushed their rate for a topic. For an instance without an assignment, its group is
     * recorded instead.
     */
    private final Set<Counted> countedInstances = new HashSet<>();

    private final Set<Counted> countedGroups = new HashSet<>();

    private record Participant(ApplicationId application, String groupId) {
        Flow flow(double records, double bytes, double lag, double lagSeconds, boolean inactive) {
            return new Flow(
                    application.name(), application.principal(), groupId, records, bytes, lag, lagSeconds, inactive);
        }
    }

    private record Counted(String id, String topic) {}

    private TopicFlows(Snapshot snapshot) {
        this.snapshot = snapshot;
        this.unreported = new UnreportedRates(snapshot);
    }

    static List<TopicRow> of(Snapshot snapshot) {
        TopicFlows flows = new TopicFlows(snapshot);
        // The largest pushes are the first to be cut off by the limits.
        snapshot.instances().values().stream()
                .filter(Instance::hasCurrentRates)
                .sorted(Comparator.comparingInt(Instance::signalCount))
                .takeWhile(instance -> flows.pushedFlows < MAX_PUSHED_FLOWS)
                .forEach(flows::addPushes);
        snapshot.groups().values().forEach(flows::addOffsets);
        SortedSet<String> names = new TreeSet<>(snapshot.topics().keySet());
        names.addAll(flows.producers.keySet());
        names.addAll(flows.consumers.keySet());
        return names.stream()
                .map(name -> flows.row(name, snapshot.topics().get(name)))
                .toList();
    }

    private void addPushes(Instance instance) {
        Map<String, Series> sent = instance.byTopic(Signal.TOPIC_BYTES_SENT);
        Participant producer = new Participant(instance.application(), "");
        admitted(instance.byTopic(Signal.TOPIC_RECORDS_SENT))
                .forEach((topic, records) -> add(producers, topic, producer, rate(records), rate(sent.get(topic))));
        Group group = snapshot.groups().get(instance.groupId());
        boolean isUntrusted = group != null && !group.instanceIds().contains(instance.id());
        Participant consumer = new Participant(instance.application(), isUntrusted ? "" : instance.groupId());
        Map<String, Series> consumed = instance.byTopic(Signal.TOPIC_BYTES_CONSUMED);
        boolean inBursts = instance.countsInBursts();
        Map<String, Double> positionRates = inBursts ? instance.positionRates() : Map.of();
        admitted(instance.byTopic(Signal.TOPIC_RECORDS_CONSUMED)).forEach((topic, records) -> {
            double rate = inBursts ? positionRates.getOrDefault(topic, Double.NaN) : rate(records);
            add(consumers, topic, consumer, rate, rate(consumed.get(topic)));
            if (!Double.isNaN(rate)) {
                countedInstances.add(new Counted(instance.id(), topic));
            }
            if (rate > 0 && instance.partitions().isEmpty()) {
                countedGroups.add(new Counted(consumer.groupId(), topic));
            }
        });
    }

    private Map<String, Series> admitted(Map<String, Series> pushed) {
        pushed.keySet().removeIf(topic -> !admits(topic));
        pushedFlows += pushed.size();
        return pushed;
    }

    private boolean admits(String topic) {
        return snapshot.topicNames().contains(topic)
                || unlisted.contains(topic)
                || (unlisted.size() < MAX_UNLISTED_TOPICS && unlisted.add(topic));
    }

    private static double rate(@Nullable Series counter) {
        return counter == null ? Double.NaN : counter.last(2).rate();
    }

    private void addOffsets(Group group) {
        for (Member member : group.members()) {
            member.assignment().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .filter(this::admits)
                    .forEach(topic -> add(
                            consumers,
                            topic,
                            new Participant(member.application(), group.id()),
                            Double.NaN,
                            Double.NaN));
        }
        boolean uncounted = Objects.requireNonNull(snapshot.applications().get(group.application()))
                .uncountedGroupIds()
                .contains(group.id());
        Set<String> unknown = new HashSet<>(group.unknownTopics());
        group.partitions().stream()
                .filter(partition -> !partition.current())
                .forEach(partition -> unknown.add(partition.id().topic()));
        for (GroupPartition partition : group.partitions()) {
            Member owner = partition.owner();
            String topic = partition.id().topic();
            boolean isCounted = (owner != null && owner.instanceId() != null)
                    ? countedInstances.contains(new Counted(owner.instanceId(), topic))
                    : countedGroups.contains(new Counted(group.id(), topic));
            Participant consumer =
                    new Participant(owner == null ? group.application() : owner.application(), group.id());
            boolean known = !unknown.contains(topic);
            add(
                    consumers,
                    topic,
                    consumer,
                    consumer.flow(
                            isCounted ? Double.NaN : partition.commitRate(),
                            Double.NaN,
                            known ? partition.currentLag() : Double.NaN,
                            known ? partition.lagSeconds() : Double.NaN,
                            group.inactive() || uncounted || partition.retired()));
        }
    }

    private static void add(
            Map<String, Map<Participant, Flow>> flows,
            String topic,
            Participant participant,
            double records,
            double bytes) {
        add(flows, topic, participant, participant.flow(records, bytes, Double.NaN, Double.NaN, false));
    }

    private static void add(
            Map<String, Map<Participant, Flow>> flows, String topic, Participant participant, Flow flow) {
        flows.computeIfAbsent(topic, name -> new HashMap<>()).merge(participant, flow, TopicFlows::sum);
    }

    private static Flow sum(Flow one, Flow other) {
        return new Flow(
                one.application(),
                one.principal(),
                one.groupId(),
                Load.sum(one.recordsPerSecond(), other.recordsPerSecond()),
                Load.sum(one.bytesPerSecond(), other.bytesPerSecond()),
                Load.sum(one.lag(), other.lag()),
                Load.max(one.lagSeconds(), other.lagSeconds()),
                one.inactive() || other.inactive());
    }

    private TopicRow row(String name, @Nullable Topic topic) {
        List<Flow> writing = sorted(producers, name);
        List<Flow> reading = sorted(consumers, name);
        Collection<Partition> partitions =
                topic == null ? List.of() : topic.partitions().values();
        boolean current = partitions.stream().allMatch(Partition::current);
        double rate = partitions.stream()
                .filter(partition -> current)
                .mapToDouble(partition -> partition.end().currentRate())
                .reduce(Double.NaN, Load::sum);
        if (Double.isNaN(rate)) {
            rate = writing.stream().mapToDouble(Flow::recordsPerSecond).reduce(Double.NaN, Load::sum);
        }
        return new TopicRow(
                name,
                partitions.size(),
                rate,
                topic == null ? Double.NaN : unreported.of(topic),
                reading.stream()
                        .filter(flow -> !flow.inactive())
                        .mapToDouble(Flow::lag)
                        .reduce(Double.NaN, Load::max),
                writing,
                reading);
    }

    private static List<Flow> sorted(Map<String, Map<Participant, Flow>> flows, String topic) {
        return flows.getOrDefault(topic, Map.of()).values().stream()
                .sorted(Comparator.comparing(Flow::application)
                        .thenComparing(Flow::principal)
                        .thenComparing(Flow::groupId))
                .toList();
    }
}
