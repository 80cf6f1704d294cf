/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import static dev.clienttelemetry.cli.simulation.Timeline.HOUR;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Measures a consumer's true lag and time lag at its position, independently of the doctor. */
final class Lags {
    private static final int KEPT_STEPS = (int) (HOUR / Cluster.STEP_MS);

    private final Cluster cluster;

    /** For each partition, the end offsets that the consumer has not reached yet. */
    private final List<Deque<End>> unconsumed = new ArrayList<>();

    private final List<Lag> recent = new ArrayList<>();
    private long longestMs;

    private record End(long timeMs, long offset) {}

    private record Lag(long records, long timeLagMs) {}

    Lags(Cluster cluster) {
        this.cluster = cluster;
        cluster.application.cursors.forEach(cursor -> unconsumed.add(new ArrayDeque<>()));
    }

    void update() {
        long nowMs = cluster.time.nowMs();
        long records = 0;
        long timeLagMs = 0;
        for (int i = 0; i < unconsumed.size(); i++) {
            Cursor cursor = cluster.application.cursors.get(i);
            Deque<End> ends = unconsumed.get(i);
            ends.add(new End(nowMs, cursor.log.end));
            while (!ends.isEmpty() && (ends.peek().offset() <= cursor.position || !cursor.subscribed)) {
                ends.remove();
            }
            if (!ends.isEmpty()) {
                records += cursor.log.end - cursor.position;
                timeLagMs = Math.max(timeLagMs, nowMs - ends.peek().timeMs());
            }
        }
        longestMs = Math.max(longestMs, timeLagMs);
        recent.add(0, new Lag(records, timeLagMs));
        if (recent.size() > KEPT_STEPS) {
            recent.remove(KEPT_STEPS);
        }
    }

    /** Returns whether both lags are higher than they were at the start of each of these periods, of up to an hour. */
    boolean haveGrownOver(long... periodsMs) {
        for (long periodMs : periodsMs) {
            Lag earlier = recent.get((int) Math.min(recent.size() - 1, periodMs / Cluster.STEP_MS));
            if (earlier.records() >= recent.get(0).records() || earlier.timeLagMs() >= timeLagMs()) {
                return false;
            }
        }
        return true;
    }

    long timeLagMs() {
        return recent.get(0).timeLagMs();
    }

    /** Returns the highest time lag so far. */
    long longestMs() {
        return longestMs;
    }
}
