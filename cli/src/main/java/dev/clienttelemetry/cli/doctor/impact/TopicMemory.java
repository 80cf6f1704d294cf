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

/** Holds what is remembered about one reader in one topic. */
final class TopicMemory {
    private ProgressBaseline usual = new ProgressBaseline();
    private final Map<Integer, ProgressGap> pauses = new TreeMap<>();
    private final Map<Integer, LagMemory> lags = new TreeMap<>();
    private LostRecords lostRecords = new LostRecords(Map.of());

    /** Whether a consumer is there for this topic, by the last sample outside a rebalance. */
    private boolean attended = true;

    /** Whether a deployment has moved the topic to another group, or has dropped it. */
    private boolean handedOver;

    TopicMemory() {}

    TopicMemory(SavedConsumer.Topic saved) {
        usual = new ProgressBaseline(saved.baseline());
        saved.partitions().forEach((number, progress) -> pauses.put(number, new ProgressGap(progress)));
        saved.lags().forEach((number, lag) -> lags.put(number, new LagMemory(lag)));
        lostRecords = new LostRecords(saved.losses());
        attended = saved.hasActiveConsumer();
        handedOver = saved.handedOver();
    }

    SavedConsumer.Topic save() {
        Map<Integer, SavedConsumer.Progress> partitions = new TreeMap<>();
        pauses.forEach((number, pause) -> partitions.put(number, pause.save()));
        Map<Integer, SavedLag> savedLags = new TreeMap<>();
        lags.forEach((number, lag) -> savedLags.put(number, lag.save()));
        return new SavedConsumer.Topic(usual.save(), partitions, savedLags, lostRecords.save(), attended, handedOver);
    }

    /** Takes a sample of the reader's partitions of this topic. Returns those in which it has moved. */
    List<ConsumerOffsets> update(List<ConsumerOffsets> partitions, Membership members) {
        List<ConsumerOffsets> moved = new ArrayList<>();
        for (ConsumerOffsets partition : partitions) {
            if (pauseOf(partition).update(partition, usual, members)) {
                moved.add(partition);
            }
        }
        if (!moved.isEmpty()) {
            usual.moved(moved.get(0).sampleMs());
            handedOver = false;
        }
        boolean before = attended;
        attended = members.assigned().orElse(attended);
        if (attended && !before && !usual.isEstablished()) {
            pauses.values().forEach(ProgressGap::restartLimit);
        }
        if (!attended) {
            usual.scaledToZero();
        } else if (members.assigned().isPresent() && partitions.stream().allMatch(this::hasNoLag)) {
            usual.keptUp(partitions.get(0).sampleMs());
        }
        return moved;
    }

    private boolean hasNoLag(ConsumerOffsets partition) {
        return partition.current() && !pauseOf(partition).hasLag(partition);
    }

    private ProgressGap pauseOf(ConsumerOffsets partition) {
        return Objects.requireNonNull(pauses.get(partition.log().id().partition()));
    }

    /** Forgets the reader's habits, so that no progress is expected from it any more. */
    void handOver() {
        usual = new ProgressBaseline();
        handedOver = true;
        pauses.values().forEach(pause -> pause.setStalled(false));
    }

    /** Returns whether the consumer is expected to continue, or has stalled and has not moved since. */
    boolean expectsProgress() {
        return usual.isEstablished() || pauses.values().stream().anyMatch(ProgressGap::isStalled);
    }

    ProgressBaseline usual() {
        return usual;
    }

    LagMemory lag(int partition) {
        return lags.computeIfAbsent(partition, number -> new LagMemory());
    }

    /** Forgets the partitions with the given numbers. */
    void forget(Predicate<Integer> isGone) {
        pauses.keySet().removeIf(isGone);
        lags.keySet().removeIf(isGone);
    }

    Map<Integer, ProgressGap> pauses() {
        return pauses;
    }

    LostRecords lostRecords() {
        return lostRecords;
    }

    boolean hasActiveConsumer() {
        return attended;
    }

    boolean isHandedOver() {
        return handedOver;
    }
}
