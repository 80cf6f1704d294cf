/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.Observation;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds stalls in the committed offsets of a recording, independently of the doctor. It assumes that records keep arriving in
 * every partition.
 */
record RecordedStalls(List<Observation> observations) {
    /** A committed offset, and when it was first sampled. */
    private record Commit(long offset, long sinceMs) {}

    /** Returns whether each alert began during a stall of its own, which had already lasted for {@code minStall}. */
    boolean justify(String groupId, Duration minStall, List<Long> alertTimesMs) {
        Set<Long> alertedStallsMs = new HashSet<>();
        for (long alertMs : alertTimesMs) {
            long stallMs = oldestCommitMs(groupId, alertMs);
            if (alertMs - stallMs < minStall.toMillis() || !alertedStallsMs.add(stallMs)) {
                return false;
            }
        }
        return true;
    }

    /** Returns when the partition that has stood still the longest last moved, or {@code nowMs} if nothing is committed. */
    private long oldestCommitMs(String groupId, long nowMs) {
        Map<TopicPartition, Commit> commits = new HashMap<>();
        for (Observation observation : observations) {
            if (observation instanceof ClusterSample sample && sample.timeMs() <= nowMs) {
                committed(sample, groupId).forEach((partition, offset) -> {
                    Commit last = commits.get(partition);
                    if (last == null || last.offset() != offset) {
                        commits.put(partition, new Commit(offset, sample.timeMs()));
                    }
                });
            }
        }
        return commits.values().stream().mapToLong(Commit::sinceMs).min().orElse(nowMs);
    }

    private static Map<TopicPartition, Long> committed(ClusterSample sample, String groupId) {
        return sample.groups().stream()
                .filter(group -> group.id().equals(groupId))
                .findFirst()
                .map(ClusterSample.GroupSample::committed)
                .orElse(Map.of());
    }
}
