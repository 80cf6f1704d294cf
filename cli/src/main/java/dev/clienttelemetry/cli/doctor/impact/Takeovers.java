/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.Limits;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Recognizes deployments after which another group consumes a topic, or after which a group consumes only other topics. */
final class Takeovers {
    private final List<ObservedConsumer> readers;

    Takeovers(List<ObservedConsumer> readers) {
        this.readers = readers;
    }

    /**
     * Stops expecting progress in an abandoned partition if a deployment explains it. A successor inherits the expectation, so
     * it pages if it stops, however briefly it has run.
     */
    void examine(ObservedConsumer reader, ConsumedPartition partition) {
        long deployedMs = stoppedMs(partition) - Limits.HANDOVER_MS;
        Optional<ProgressBaseline> successor = successor(reader, partition, deployedMs);
        successor.ifPresent(usual -> usual.inherit(partition.memory().usual()));
        if (successor.isPresent() || isDropped(reader, partition, deployedMs)) {
            partition.memory().handOver();
        }
    }

    /** On a quiet topic, a deployment can be long before the first unconsumed record. */
    private static long stoppedMs(ConsumedPartition partition) {
        long keptUpMs = partition.memory().usual().keptUpMs();
        return keptUpMs == 0 ? partition.gapStartMs() : keptUpMs;
    }

    /** Returns the baseline of the application's new group that committed last, if that was after the old group's last commit. */
    private Optional<ProgressBaseline> successor(
            ObservedConsumer reader, ConsumedPartition partition, long deployedMs) {
        long lastMoveMs = partition.memory().usual().lastMoveMs();
        return readers.stream()
                .filter(other -> other.group().isPresent()
                        && other.application()
                                .name()
                                .equals(reader.application().name()))
                .flatMap(other -> other.partitions().stream())
                .filter(other -> other.id().topic().equals(partition.id().topic()))
                .map(other -> other.memory().usual())
                .filter(usual -> usual.firstMoveMs() > deployedMs && usual.lastMoveMs() > lastMoveMs)
                .max(Comparator.comparingLong(ProgressBaseline::lastMoveMs));
    }

    private static boolean isDropped(ObservedConsumer reader, ConsumedPartition partition, long deployedMs) {
        return !partition.pause().isStalled()
                && reader.hasMembers()
                && reader.members().stream()
                        .allMatch(member -> member.firstSeenMs()
                                > Math.max(
                                        deployedMs, reader.group().orElseThrow().firstSampleMs()));
    }
}
