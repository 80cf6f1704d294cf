/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.Series;
import java.util.List;

/**
 * Compares how fast a consumer's partitions are written and read, in records per second. Lag is a sawtooth, so rates are
 * measured from one commit to another.
 *
 * @param read NaN if there are too few samples
 * @param losing whether the lag has grown and still grows
 */
record Pace(double written, double read, boolean losing) {
    private static final long MIN_SPAN_MS = 20_000;
    private static final long SPAN_MS = 90_000;
    private static final double TOLERANCE = 0.95;

    static Pace of(List<PartitionProgress> partitions, long minObservedMs) {
        List<PartitionProgress> known = partitions.stream()
                .filter(each -> each.hasCommit() && !each.isBlocked())
                .toList();
        Series end = Trends.sum(known.stream().map(each -> each.log().end()).toList());
        Series committed = Trends.sum(
                known.stream().map(each -> each.offsets().committed()).toList());
        Series commits = Trends.tail(Trends.rises(committed), SPAN_MS);
        if (committed.spanMs() < minObservedMs
                || commits.isEmpty()
                || committed.latest() < Trends.tail(committed, 2 * SPAN_MS).max()) {
            return new Pace(end.currentRate(), Double.NaN, false);
        }
        double writtenNow = Trends.tail(end, MIN_SPAN_MS).rate();
        if (commits.spanMs() < MIN_SPAN_MS) {
            // The batch took at least as long as the longer of the pauses before and after its commit.
            long pauseMs =
                    Math.max(commits.timeMs(0) - committed.timeMs(0), Trends.lastMs(committed) - commits.timeMs(0));
            double atMost = 1000 * committed.increase() / pauseMs;
            return atMost < TOLERANCE * Math.min(writtenNow, end.rate())
                    ? new Pace(end.rate(), atMost, true)
                    : new Pace(end.rate(), Double.NaN, false);
        }
        Series lag = Series.EMPTY;
        for (int i = 0; i < commits.size(); i++) {
            lag = lag.plus(commits.timeMs(i), Trends.valueAt(end, commits.timeMs(i)) - commits.value(i));
        }
        double read = commits.rate();
        double written = read + lag.rate();
        // After a burst or an outage the lag is higher than before, but it falls.
        return new Pace(
                written,
                read,
                read < TOLERANCE * Math.min(written, writtenNow)
                        && Trends.tail(lag, MIN_SPAN_MS).increase() > 0);
    }

    boolean isKnown() {
        return !Double.isNaN(read);
    }

    boolean isGaining() {
        return TOLERANCE * read > written;
    }

    String describe() {
        return "The consumer reads " + Words.number(read) + " records/s, and its partitions receive "
                + Words.number(written) + ".";
    }
}
