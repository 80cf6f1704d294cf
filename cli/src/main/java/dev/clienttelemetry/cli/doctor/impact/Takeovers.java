/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.Limits;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Recognizes deployments that move a topic to another group, or that remove a topic from a group's subscription. */
final class Takeovers {
    private final List<ObservedConsumer> consumers;

    Takeovers(List<ObservedConsumer> consumers) {
        this.consumers = consumers;
    }

    /**
     * Stops expecting progress in an abandoned partition if a deployment explains it. A successor inherits the expectation, so
     * it pages if it stops, however briefly it has run.
     */
    void examine(ObservedConsumer consumer, ConsumedPartition partition) {
        long deployedMs = stoppedMs(partition) - Limits.HANDOVER_MS;
        Optional<TopicMemory> successor = successor(consumer, partition, deployedMs);
        successor.ifPresent(memory -> memory.inherit(partition.memory()));
        if (successor.isPresent() || isDropped(consumer, partition, deployedMs)) {
            partition.memory().handOver();
        }
    }

    /**
     * Returns when the old consumer was last known to be running. On a quiet topic, this can be long before the first
     * unconsumed record.
     */
    private static long stoppedMs(ConsumedPartition partition) {
        long keptUpMs = partition.memory().activity().keptUpMs();
        return keptUpMs == 0 ? partition.gapStartMs() : keptUpMs;
    }

    /** Returns the memory of the application's new group that committed last, if that was after the old group's last commit. */
    private Optional<TopicMemory> successor(ObservedConsumer consumer, ConsumedPartition partition, long deployedMs) {
        long lastMoveMs = partition.memory().activity().lastMoveMs();
        return consumers.stream()
                .filter(other -> other.group().isPresent()
                        && other.application()
                                .name()
                                .equals(consumer.application().name()))
                .flatMap(other -> other.partitions().stream())
                .filter(other -> other.id().topic().equals(partition.id().topic()))
                .map(ConsumedPartition::memory)
                .filter(memory -> memory.activity().firstMoveMs() > deployedMs
                        && memory.activity().lastMoveMs() > lastMoveMs)
                .max(Comparator.comparingLong(memory -> memory.activity().lastMoveMs()));
    }

    private static boolean isDropped(ObservedConsumer consumer, ConsumedPartition partition, long deployedMs) {
        return !partition.progress().isStalled()
                && consumer.hasMembers()
                && consumer.members().stream()
                        .allMatch(member -> member.firstSeenMs()
                                > Math.max(
                                        deployedMs,
                                        consumer.group().orElseThrow().firstSampleMs()));
    }
}
