/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.core.label.ApplicationId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Holds the state that is kept between snapshots for one {@link ObservedConsumer}. */
final class ConsumerMemory {
    private final Map<String, TopicMemory> topics = new TreeMap<>();

    /** Whether the last members were console consumers, which people start and stop at will. */
    private boolean interactive;

    /** The application of standalone consumers, or null for a consumer group. */
    private @Nullable ApplicationId application;

    private long lastPushMs;

    static ConsumerMemory of(ApplicationId application) {
        ConsumerMemory memory = new ConsumerMemory();
        memory.application = application;
        return memory;
    }

    static ConsumerMemory restore(SavedConsumer saved) {
        ConsumerMemory memory = new ConsumerMemory();
        saved.topics().forEach((name, topic) -> memory.topics.put(name, new TopicMemory(topic)));
        memory.interactive = saved.interactive();
        SavedConsumer.Application application = saved.application();
        memory.application =
                application == null ? null : new ApplicationId(application.name(), application.principal());
        memory.lastPushMs = saved.lastPushMs();
        return memory;
    }

    SavedConsumer save() {
        Map<String, SavedConsumer.Topic> saved = new TreeMap<>();
        topics.forEach((name, topic) -> saved.put(name, topic.save()));
        return new SavedConsumer(
                saved,
                interactive,
                application == null ? null : new SavedConsumer.Application(application.name(), application.principal()),
                lastPushMs);
    }

    Map<String, TopicMemory> topics() {
        return topics;
    }

    TopicMemory topic(String name) {
        return topics.computeIfAbsent(name, key -> new TopicMemory());
    }

    boolean has(TopicPartition id) {
        return topics.containsKey(id.topic())
                && topic(id.topic()).progressByPartition().containsKey(id.partition());
    }

    boolean isStalled(TopicPartition id) {
        TopicMemory topic = topics.get(id.topic());
        PartitionProgress progress =
                topic == null ? null : topic.progressByPartition().get(id.partition());
        return progress != null && progress.isStalled();
    }

    /** Returns whether the consumer is expected to continue in any topic. */
    boolean isEstablished() {
        return topics.values().stream().anyMatch(topic -> topic.activity().isEstablished());
    }

    List<TopicPartition> partitions() {
        List<TopicPartition> all = new ArrayList<>();
        topics.forEach((name, topic) ->
                topic.progressByPartition().keySet().forEach(number -> all.add(new TopicPartition(name, number))));
        return all;
    }

    /** Removes the partitions that match, and the topics that have no partitions left. */
    void forget(Predicate<TopicPartition> isGone) {
        topics.forEach((name, topic) -> topic.forget(number -> isGone.test(new TopicPartition(name, number))));
        topics.values().removeIf(topic -> topic.progressByPartition().isEmpty());
    }

    boolean isInteractive() {
        return interactive;
    }

    void setInteractive(boolean value) {
        interactive = value;
    }

    @Nullable
    ApplicationId application() {
        return application;
    }

    long lastPushMs() {
        return lastPushMs;
    }

    void pushed(long timeMs) {
        lastPushMs = Math.max(lastPushMs, timeMs);
    }
}
