/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Holds the state that is kept between snapshots for one consumer in one topic. */
final class TopicMemory {
    private Activity activity = new Activity();
    private TopicAlert alert = new TopicAlert();
    private final Map<Integer, PartitionProgress> progressByPartition = new TreeMap<>();

    private LostRecords lostRecords = new LostRecords(Map.of());

    /** Whether the topic had an active consumer in the last sample outside a rebalance. */
    private boolean hasActiveConsumer = true;

    /** Whether a deployment has moved the topic to another group, or has dropped it. */
    private boolean handedOver;

    TopicMemory() {}

    TopicMemory(SavedConsumer.Topic saved) {
        activity = new Activity(saved.activity());
        alert = new TopicAlert(saved.alert());
        saved.partitions()
                .forEach((number, progress) -> progressByPartition.put(number, new PartitionProgress(progress)));
        lostRecords = new LostRecords(saved.losses());
        hasActiveConsumer = saved.hasActiveConsumer();
        handedOver = saved.handedOver();
    }

    SavedConsumer.Topic save() {
        Map<Integer, SavedConsumer.Progress> partitions = new TreeMap<>();
        progressByPartition.forEach((number, progress) -> partitions.put(number, progress.save()));
        return new SavedConsumer.Topic(
                activity.save(), alert.save(), partitions, lostRecords.save(), hasActiveConsumer, handedOver);
    }

    /**
     * Processes a sample of the consumer's partitions of this topic, and returns those in which it has made progress.
     *
     * @param assigned whether the topic has an active consumer; absent during a rebalance
     */
    List<ConsumerOffsets> update(List<ConsumerOffsets> partitions, Optional<Boolean> assigned) {
        List<ConsumerOffsets> moved = new ArrayList<>();
        boolean again = false;
        for (ConsumerOffsets partition : partitions) {
            boolean hasMoved = progressOf(partition).movedMs() != 0;
            if (progressOf(partition).update(partition, activity)) {
                moved.add(partition);
                again |= hasMoved;
            }
        }
        if (!moved.isEmpty()) {
            activity.moved(moved.get(0).sampleMs(), again);
            handedOver = false;
        }
        boolean before = hasActiveConsumer;
        hasActiveConsumer = assigned.orElse(hasActiveConsumer);
        if (hasActiveConsumer && !before && !activity.isEstablished()) {
            progressByPartition.values().forEach(PartitionProgress::restartLimit);
        }
        if (!hasActiveConsumer) {
            activity.scaledToZero();
        } else if (assigned.isPresent() && partitions.stream().allMatch(this::hasNoLag)) {
            activity.keptUp(partitions.get(0).sampleMs());
        }
        return moved;
    }

    private boolean hasNoLag(ConsumerOffsets partition) {
        return partition.current() && !progressOf(partition).hasLag(partition);
    }

    PartitionProgress progressOf(ConsumerOffsets partition) {
        return Objects.requireNonNull(
                progressByPartition.get(partition.log().id().partition()));
    }

    /** Continues from what was learned about a group that this consumer has replaced. */
    void inherit(TopicMemory predecessor) {
        activity.inherit(predecessor.activity);
        alert.limits().inherit(predecessor.alert.save());
    }

    /** Discards what was learned, so that the consumer is no longer expected to make progress in this topic. */
    void handOver() {
        activity = new Activity();
        alert = new TopicAlert();
        handedOver = true;
        progressByPartition.values().forEach(progress -> progress.setStalled(false));
    }

    /** Returns whether the consumer is expected to continue, or has stalled and has made no progress since. */
    boolean expectsProgress() {
        return activity.isEstablished() || progressByPartition.values().stream().anyMatch(PartitionProgress::isStalled);
    }

    Activity activity() {
        return activity;
    }

    TopicAlert alert() {
        return alert;
    }

    /** Forgets the partitions with the given numbers. */
    void forget(Predicate<Integer> isGone) {
        progressByPartition.keySet().removeIf(isGone);
    }

    Map<Integer, PartitionProgress> progressByPartition() {
        return progressByPartition;
    }

    LostRecords lostRecords() {
        return lostRecords;
    }

    boolean hasActiveConsumer() {
        return hasActiveConsumer;
    }

    boolean isHandedOver() {
        return handedOver;
    }
}
