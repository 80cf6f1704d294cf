/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.SharedTimes;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import java.util.Map;
import java.util.TreeMap;

/** Adds samples to the offset history of a partition, and thins out the older entries. */
final class PartitionHistory {
    private static final long COARSE_STEP_MS = 300_000;
    /**
     * The maximum time between two coarse end offsets, relative to their age. It bounds the error of an estimated time
     * lag.
     */
    private static final double AGE_PRECISION = 0.2;

    private PartitionHistory() {}

    /** Returns a partition with one more sample. */
    static Partition append(
            Partition before, long timeMs, PartitionSample sample, Downsampling downsampling, SharedTimes times) {
        if (!sample.hasOffsets()) {
            return new Partition(
                    before.id(),
                    sample.leader(),
                    sample.replicas(),
                    sample.inSyncReplicas(),
                    true,
                    false,
                    before.start(),
                    before.lastStable(),
                    before.end(),
                    before.earlierEnds(),
                    null);
        }
        Series ends =
                downsampling.append(before.end(), timeMs, (double) sample.end()).compact(times);
        Series stable = downsampling.append(before.lastStable(), timeMs, (double) sample.lastStable());
        return new Partition(
                before.id(),
                sample.leader(),
                sample.replicas(),
                sample.inSyncReplicas(),
                true,
                true,
                downsampling
                        .append(before.start(), timeMs, (double) sample.start())
                        .compact(times),
                // The last stable offsets differ from the end offsets only if a sample has seen an open transaction.
                stable.hasSameValues(ends) ? ends : stable.compact(times),
                ends,
                coarseEnds(before, timeMs, sample).compact(times),
                sample.producers());
    }

    private static Series coarseEnds(Partition before, long timeMs, PartitionSample sample) {
        Series ends = before.earlierEnds();
        if (ends.isEmpty() || timeMs - ends.timeMs(ends.size() - 1) >= COARSE_STEP_MS) {
            ends = thinned(ends.plus(timeMs, (double) sample.end()), timeMs, sample.start());
        }
        if (sample.earlierEnds().isEmpty()) {
            return ends;
        }
        Series estimates = Series.EMPTY;
        for (Map.Entry<Long, Long> estimate : new TreeMap<>(sample.earlierEnds()).entrySet()) {
            estimates = estimates.plus(estimate.getKey(), estimate.getValue().doubleValue());
        }
        return ends.precededBy(estimates);
    }

    /**
     * Drops the end offsets that are not needed to estimate the age of a record: those that cover only deleted records,
     * those within an idle period, and those that add more precision than required.
     */
    private static Series thinned(Series ends, long nowMs, long startOffset) {
        boolean[] kept = new boolean[ends.size()];
        int newer = ends.size() - 1;
        kept[newer] = true;
        for (int i = newer - 1; i >= 0 && ends.value(newer) >= startOffset; i--) {
            kept[i] = i == 0
                    || (ends.value(i - 1) != ends.value(newer)
                            && ends.timeMs(newer) - ends.timeMs(i - 1) > AGE_PRECISION * (nowMs - ends.timeMs(newer)));
            if (kept[i]) {
                newer = i;
            }
        }
        return ends.filter(index -> kept[index]);
    }

    /** Returns the estimated heap size of a partition. */
    static long bytes(Partition partition, SharedTimes times) {
        return 200
                + partition.start().bytes(times)
                + (partition.lastStable() == partition.end()
                        ? 0
                        : partition.lastStable().bytes(times))
                + partition.end().bytes(times)
                + partition.earlierEnds().bytes(times);
    }
}
