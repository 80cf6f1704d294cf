/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.fleet.Series;
import java.util.List;
import java.util.function.Function;

/**
 * Compares a consumer's consume rate with the produce rate of its partitions. Lag follows a sawtooth pattern, so both
 * rates are measured from one commit to another. Immutable.
 *
 * @param written the produce rate in records per second, or NaN if there are too few commits
 * @param read the consume rate in records per second, or NaN if there are too few commits
 * @param lag the lag in records at the last commit
 * @param fallingBehind whether the lag has grown and is still growing
 */
public record Pace(double written, double read, double lag, boolean fallingBehind) {
    /** A rate is known only after at least this period and {@link Limits#PACE_COMMITS} commits. */
    private static final long MIN_PACE_MS = 20 * Limits.SECOND_MS;

    /** A consumer is keeping up if it consumes at least this share of the produced records. */
    private static final double PACE_TOLERANCE = 0.95;

    /**
     * Random variation in the produce rate changes a lag by up to this many times the square root of the record count.
     */
    private static final int LAG_NOISE = 3;

    private static final Pace UNKNOWN = new Pace(Double.NaN, Double.NaN, Double.NaN, false);

    /**
     * Measures the partitions of one consumer together, because it drains them one after the other. If commits are too
     * rare, pushed positions are used instead.
     */
    static Pace of(List<ConsumerOffsets> partitions) {
        Pace byCommits = of(partitions, ConsumerOffsets::committed);
        return byCommits.isKnown() ? byCommits : of(partitions, ConsumerOffsets::positions);
    }

    private static Pace of(List<ConsumerOffsets> partitions, Function<ConsumerOffsets, Series> offsetsOf) {
        List<ConsumerOffsets> known = partitions.stream()
                .filter(each -> each.current() && !offsetsOf.apply(each).isEmpty())
                .toList();
        List<Series> offsets = known.stream().map(offsetsOf).toList();
        Series end = Trends.sum(known.stream().map(each -> each.log().end()).toList());
        Series progress =
                Trends.sum(offsets).since(Math.max(Trends.commonStartMs(offsets), end.isEmpty() ? 0 : end.timeMs(0)));
        // A consumer that had caught up was idle, so its rate is measured from its next commit on.
        Series rises = Trends.rises(progress).since(lastCaughtUpMs(progress, end, known.size()) + 1);
        Series commits = rises.last(
                Math.max(Limits.PACE_COMMITS, Trends.tail(rises, Limits.PACE_MS).size()));
        if (commits.size() < Limits.PACE_COMMITS
                || commits.spanMs() < MIN_PACE_MS
                || progress.latest() < progress.max()) {
            return UNKNOWN;
        }
        Series lag = Series.EMPTY;
        for (int i = 0; i < commits.size(); i++) {
            lag = lag.plus(commits.timeMs(i), Trends.valueAt(end, commits.timeMs(i)) - commits.value(i));
        }
        double read = commits.rate();
        double written = read + lag.rate();
        // A burst or an outage raises the lag in one step, so it must have grown in both halves of the period.
        double middle = lag.value(lag.size() / 2);
        boolean fallingBehind = read < PACE_TOLERANCE * written
                && lag.first() < middle
                && middle < lag.latest()
                && lag.increase() > LAG_NOISE * Math.sqrt(lag.increase() + 2 * commits.increase())
                && Trends.tail(lag, MIN_PACE_MS).increase() > 0;
        return new Pace(written, read, lag.latest(), fallingBehind);
    }

    private static long lastCaughtUpMs(Series progress, Series end, int partitions) {
        for (int i = progress.size() - 1; i >= 0; i--) {
            if (Trends.valueAt(end, progress.timeMs(i)) - progress.value(i) <= Limits.MARKER_LAG * partitions) {
                return progress.timeMs(i);
            }
        }
        return 0;
    }

    /** Returns whether there were enough commits or pushed positions to measure the rates. */
    public boolean isKnown() {
        return !Double.isNaN(read);
    }

    /** Returns how long the consumer needs to consume its current lag. */
    double backlogMs() {
        return Limits.SECOND_MS * lag / read;
    }

    /** Returns whether the consume rate is clearly higher than the produce rate, or false if the rates are unknown. */
    public boolean isFasterThanInput() {
        return PACE_TOLERANCE * read > written;
    }

    /** Returns whether the lag has grown at all, which may be a fluctuation. */
    boolean isSlowerThanInput() {
        return read < written;
    }

    /** Returns a sentence for a finding that states both rates, which must be known. */
    public String describe() {
        return "The consumer is consuming " + HumanFormat.number(read) + " records/s, and its partitions receive "
                + HumanFormat.number(written) + " records/s.";
    }
}
