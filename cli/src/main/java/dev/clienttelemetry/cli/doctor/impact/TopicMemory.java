/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.doctor.state.SavedLag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Holds the state that is kept between snapshots for one consumer in one topic. */
final class TopicMemory {
    private ProgressBaseline baseline = new ProgressBaseline();
    private final Map<Integer, ProgressGap> gaps = new TreeMap<>();
    private final Map<Integer, LagMemory> lags = new TreeMap<>();
    private final TotalLag totalLag = new TotalLag();
    private LostRecords lostRecords = new LostRecords(Map.of());

    /** Whether the topic had an active consumer in the last sample outside a rebalance. */
    private boolean hasActiveConsumer = true;

    /** Whether a deployment has moved the topic to another group, or has dropped it. */
    private boolean handedOver;

    TopicMemory() {}

    TopicMemory(SavedConsumer.Topic saved) {
        baseline = new ProgressBaseline(saved.baseline());
        saved.partitions().forEach((number, progress) -> gaps.put(number, new ProgressGap(progress)));
        saved.lags().forEach((number, lag) -> lags.put(number, new LagMemory(lag)));
        lostRecords = new LostRecords(saved.losses());
        hasActiveConsumer = saved.hasActiveConsumer();
        handedOver = saved.handedOver();
    }

    SavedConsumer.Topic save() {
        Map<Integer, SavedConsumer.Progress> partitions = new TreeMap<>();
        gaps.forEach((number, gap) -> partitions.put(number, gap.save()));
        Map<Integer, SavedLag> savedLags = new TreeMap<>();
        lags.forEach((number, lag) -> savedLags.put(number, lag.save()));
        return new SavedConsumer.Topic(
                baseline.save(), partitions, savedLags, lostRecords.save(), hasActiveConsumer, handedOver);
    }

    /**
     * Processes a sample of the consumer's partitions of this topic, and returns those in which it has made progress.
     */
    List<ConsumerOffsets> update(List<ConsumerOffsets> partitions, Membership members) {
        List<ConsumerOffsets> moved = new ArrayList<>();
        for (ConsumerOffsets partition : partitions) {
            if (gapOf(partition).update(partition, baseline, members)) {
                moved.add(partition);
            }
        }
        if (!moved.isEmpty()) {
            baseline.moved(moved.get(0).sampleMs());
            handedOver = false;
        }
        boolean before = hasActiveConsumer;
        hasActiveConsumer = members.assigned().orElse(hasActiveConsumer);
        if (hasActiveConsumer && !before && !baseline.isEstablished()) {
            gaps.values().forEach(ProgressGap::restartLimit);
        }
        if (!hasActiveConsumer) {
            baseline.scaledToZero();
        } else if (members.assigned().isPresent() && partitions.stream().allMatch(this::hasNoLag)) {
            baseline.keptUp(partitions.get(0).sampleMs());
        }
        return moved;
    }

    private boolean hasNoLag(ConsumerOffsets partition) {
        return partition.current() && !gapOf(partition).hasLag(partition);
    }

    private ProgressGap gapOf(ConsumerOffsets partition) {
        return Objects.requireNonNull(gaps.get(partition.log().id().partition()));
    }

    /** Discards the baseline, so that the consumer is no longer expected to make progress in this topic. */
    void handOver() {
        baseline = new ProgressBaseline();
        handedOver = true;
        gaps.values().forEach(gap -> gap.setStalled(false));
    }

    /** Returns whether the consumer is expected to continue, or has stalled and has made no progress since. */
    boolean expectsProgress() {
        return baseline.isEstablished() || gaps.values().stream().anyMatch(ProgressGap::isStalled);
    }

    ProgressBaseline baseline() {
        return baseline;
    }

    LagMemory lag(int partition) {
        return lags.computeIfAbsent(partition, number -> new LagMemory());
    }

    /** Forgets the partitions with the given numbers. */
    void forget(Predicate<Integer> isGone) {
        gaps.keySet().removeIf(isGone);
        lags.keySet().removeIf(isGone);
    }

    Map<Integer, ProgressGap> gaps() {
        return gaps;
    }

    TotalLag totalLag() {
        return totalLag;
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
