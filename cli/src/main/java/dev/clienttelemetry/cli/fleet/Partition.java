/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.cli.source.ClusterSample.Producers;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of a partition over the window. {@code start}, {@code lastStable} and {@code end} have the same
 * timestamps. They are empty if the offsets were never read, for example because the partition had no leader.
 * Immutable.
 *
 * @param leader -1 if the partition has none
 * @param replicas the ids of the assigned brokers, of which the first is the preferred leader
 * @param described whether the leader and the replicas are from a recent sample, which is also possible without offsets
 * @param current whether the offsets were read when they were last due, and that sample is recent
 * @param earlierEnds coarse end offsets before the window, sampled or estimated from the timestamps of records
 * @param producers present if producer ids are requested at a high rate and the principal may read the topic
 */
public record Partition(
        TopicPartition id,
        int leader,
        List<Integer> replicas,
        List<Integer> inSyncReplicas,
        boolean described,
        boolean current,
        Series start,
        Series lastStable,
        Series end,
        Series earlierEnds,
        @Nullable Producers producers) {
    /** Returns a partition that has not been sampled yet. */
    public static Partition empty(TopicPartition id) {
        return new Partition(
                id,
                -1,
                List.of(),
                List.of(),
                false,
                false,
                Series.EMPTY,
                Series.EMPTY,
                Series.EMPTY,
                Series.EMPTY,
                null);
    }

    /** Returns a copy that keeps its history, but is marked as neither described nor current. */
    public Partition stale() {
        return described
                ? new Partition(
                        id, leader, replicas, inSyncReplicas, false, false, start, lastStable, end, earlierEnds, null)
                : this;
    }

    /** Returns whether the leader is the first of the assigned replicas. */
    public boolean hasPreferredLeader() {
        return !replicas.isEmpty() && replicas.get(0) == leader;
    }

    /** Returns whether fewer replicas are in sync than are assigned. */
    public boolean isUnderReplicated() {
        return inSyncReplicas.size() < replicas.size();
    }

    /**
     * Estimates how many seconds before the last sample an offset was written, by interpolation between end offsets.
     * Returns 0 for the end offset, and NaN if the history does not reach back far enough. For a deleted offset,
     * returns the age of the oldest remaining record. Does not allocate.
     */
    public double ageSeconds(double offset) {
        double wanted = Math.max(offset, start.latest());
        if (Double.isNaN(wanted) || wanted >= end.latest()) {
            return Double.isNaN(wanted) ? Double.NaN : 0;
        }
        long nowMs = end.timeMs(end.size() - 1);
        long laterMs = nowMs;
        double later = end.latest();
        // Walks back through the window, and then through the coarse offsets before it.
        for (int i = earlierEnds.size() + end.size() - 2; i >= 0; i--) {
            Series ends = i < earlierEnds.size() ? earlierEnds : end;
            int index = i < earlierEnds.size() ? i : i - earlierEnds.size();
            if (ends.timeMs(index) >= laterMs) {
                continue;
            }
            if (ends.value(index) <= wanted) {
                // Records are assumed to be evenly spaced, each in the middle of its time slot.
                double share = (wanted + 0.5 - ends.value(index)) / (later - ends.value(index));
                return (nowMs - ends.timeMs(index) - share * (laterMs - ends.timeMs(index))) / 1000;
            }
            laterMs = ends.timeMs(index);
            later = ends.value(index);
        }
        return Double.NaN;
    }
}
