/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.Limits;

/**
 * Remembers how far and for how long a lag has dipped before it rose to a new maximum. If the input arrives in batches,
 * the lag of a slow consumer falls most of the time. A fall indicates recovery only if it exceeds these earlier dips.
 */
final class Dips {
    private LagAtCommit maximum;
    private double lowestSinceMaximum;
    private double deepest;
    private long longestMs;

    Dips(LagAtCommit first) {
        maximum = first;
        lowestSinceMaximum = first.records();
    }

    void add(LagAtCommit commit) {
        if (commit.records() < maximum.records()) {
            lowestSinceMaximum = Math.min(lowestSinceMaximum, commit.records());
            return;
        }
        deepest = Math.max(deepest, maximum.records() - lowestSinceMaximum);
        longestMs = Math.max(longestMs, Math.min(Limits.MAX_TREND_MS, commit.timeMs() - maximum.timeMs()));
        maximum = commit;
        lowestSinceMaximum = commit.records();
    }

    /** Returns whether the lag has been below its maximum for clearly longer, or is clearly lower, than in any earlier dip. */
    boolean areExceededBy(LagAtCommit commit) {
        return commit.timeMs() - maximum.timeMs() > Limits.DIP_FACTOR * longestMs
                || maximum.records() - commit.records() > Limits.DIP_FACTOR * deepest;
    }

    /** Returns the highest lag in records so far. */
    double maximum() {
        return maximum.records();
    }
}
