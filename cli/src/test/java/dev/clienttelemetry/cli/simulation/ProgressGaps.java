/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import dev.clienttelemetry.cli.simulation.Application.Commits;
import java.util.Arrays;
import java.util.List;

/**
 * Measures a consumer's true times without progress, independently of the doctor. Such a gap lasts while a partition has
 * lag and the consumer does not commit in it. For a consumer that never commits, a push with a new position ends the gap.
 */
final class ProgressGaps {
    private final Cluster cluster;
    private final List<Cursor> cursors;
    private final long[] offsets;
    private final long[] gapsMs;
    private long longestMs;
    private long lastMs;

    ProgressGaps(Cluster cluster) {
        this.cluster = cluster;
        cursors = cluster.application.cursors;
        offsets = new long[cursors.size()];
        gapsMs = new long[cursors.size()];
        lastMs = cluster.time.nowMs();
    }

    /** Extends or ends the gaps. Time in which the cluster is down does not count. */
    void update() {
        long elapsedMs = cluster.isUp() ? cluster.time.nowMs() - lastMs : 0;
        lastMs = cluster.time.nowMs();
        for (int i = 0; i < offsets.length; i++) {
            Cursor cursor = cursors.get(i);
            long offset = cluster.application.commits == Commits.NEVER ? cursor.pushed : cursor.committed;
            // A lag of 1 may be a transaction marker. So may a lag of 2, if the consumer has passed the last record.
            boolean hasLag = cursor.subscribed && cursor.log.end - offset > 1 && cursor.log.dataEnd > offset;
            gapsMs[i] = hasLag && offset == offsets[i] ? gapsMs[i] + elapsedMs : 0;
            offsets[i] = offset;
            longestMs = Math.max(longestMs, gapsMs[i]);
        }
    }

    /** Restarts the measurement of the current gaps. */
    void restart() {
        Arrays.fill(gapsMs, 0);
    }

    long longestMs() {
        return longestMs;
    }

    /** Returns the longest current gap of the partitions that a stop affects. */
    long currentMs(Stop stop) {
        return stop == Stop.ONE_PARTITION
                ? gapsMs[0]
                : Arrays.stream(gapsMs).max().orElseThrow();
    }
}
