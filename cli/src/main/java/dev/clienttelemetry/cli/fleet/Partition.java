/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.Producers;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of a partition over the window. {@code start}, {@code lastStable} and {@code end} have the same times and are never empty. Immutable.
 *
 * @param earlierEnds coarse end offsets of the last hour, sampled or estimated from the timestamps of records
 * @param producers present if producer ids are requested at a high rate and the principal may read the topic
 */
public record Partition(
        TopicPartition id,
        int leader,
        Series start,
        Series lastStable,
        Series end,
        Series earlierEnds,
        @Nullable Producers producers) {
    private static final long HOUR_MS = 3_600_000;
    private static final long COARSE_STEP_MS = 300_000;

    static Partition empty(TopicPartition id) {
        return new Partition(id, -1, Series.EMPTY, Series.EMPTY, Series.EMPTY, Series.EMPTY, null);
    }

    Partition plus(long timeMs, PartitionSample sample, Retention retention) {
        return new Partition(
                id,
                sample.leader(),
                retention.append(start, timeMs, (double) sample.start()),
                retention.append(lastStable, timeMs, (double) sample.lastStable()),
                retention.append(end, timeMs, (double) sample.end()),
                coarseEnds(timeMs, sample),
                sample.producers());
    }

    private Series coarseEnds(long timeMs, PartitionSample sample) {
        Series ends = earlierEnds;
        if (ends.isEmpty() || timeMs - ends.timeMs(ends.size() - 1) >= COARSE_STEP_MS) {
            ends = ends.plus(timeMs, (double) sample.end()).since(timeMs - HOUR_MS - COARSE_STEP_MS);
        }
        Series estimates = Series.EMPTY;
        for (Map.Entry<Long, Long> estimate : new TreeMap<>(sample.earlierEnds()).entrySet()) {
            estimates = estimates.plus(estimate.getKey(), estimate.getValue().doubleValue());
        }
        return ends.precededBy(estimates);
    }

    /**
     * Estimates how many seconds before the last sample an offset was written, by interpolation between end offsets.
     * Returns 0 for the end offset, at most an hour, and NaN if the history does not reach back far enough. For a deleted
     * offset before the history, returns the age of the oldest remaining record.
     */
    public double ageSeconds(double offset) {
        if (Double.isNaN(offset) || offset >= end.latest()) {
            return Double.isNaN(offset) ? Double.NaN : 0;
        }
        Series ends = end.precededBy(earlierEnds);
        long nowMs = ends.timeMs(ends.size() - 1);
        for (int i = ends.size() - 2; i >= 0; i--) {
            if (ends.value(i) <= offset) {
                // Records are taken to be evenly spaced, each in the middle of its share of the time.
                double share = (offset + 0.5 - ends.value(i)) / (ends.value(i + 1) - ends.value(i));
                double writtenMs = ends.timeMs(i) + share * (ends.timeMs(i + 1) - ends.timeMs(i));
                return Math.min((double) HOUR_MS, nowMs - writtenMs) / 1000;
            }
        }
        if (offset < start.latest()) {
            return ageSeconds(start.latest());
        }
        return ends.spanMs() >= HOUR_MS - COARSE_STEP_MS ? Math.min(HOUR_MS, ends.spanMs()) / 1000.0 : Double.NaN;
    }

    long bytes() {
        return 160 + start.bytes() + lastStable.bytes() + end.bytes() + earlierEnds.bytes();
    }
}
