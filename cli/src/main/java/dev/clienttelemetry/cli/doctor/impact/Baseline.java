/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.finding.HourlyPeaks.MISSING;
import static dev.clienttelemetry.cli.finding.Limits.HOURS_PER_DAY;
import static dev.clienttelemetry.cli.finding.Limits.LIMIT_FACTOR;
import static dev.clienttelemetry.cli.finding.Limits.SECOND_MS;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.doctor.state.SavedConsumer.Interval;
import dev.clienttelemetry.cli.finding.AlertLimit;
import dev.clienttelemetry.cli.finding.HourlyPeaks;
import dev.clienttelemetry.cli.finding.Limits;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Learns what is normal for one signal of a consumer in one topic, from the signal's hourly peaks. Normal is the highest of what is
 * usual over the last 24 hours, at this time of day, and at this time of the week.
 */
final class Baseline {
    /** A time lag that has changed by less than this counts as constant. */
    private static final long GROWTH_MS = 4 * Limits.MINUTE_MS;

    private static final int DAYS_PER_WEEK = 7;
    private static final int HOURS_PER_WEEK = DAYS_PER_WEEK * HOURS_PER_DAY;

    /** A new level is accepted after this many hours, before it is the median of the day. */
    private static final int RECENT_HOURS = 3;

    private HourlyPeaks peaks = HourlyPeaks.NONE;
    private long levelMs;
    private long dailyMs;
    private long weeklyMs;

    /** The hours for which the level and the two seasonal values were last calculated. */
    private long levelHour;

    private long seasonalHour;

    Baseline() {}

    Baseline(SavedConsumer.Baseline saved) {
        peaks = saved.toPeaks();
        levelMs = saved.levelMs();
        dailyMs = saved.dailyMs();
        weeklyMs = saved.weeklyMs();
    }

    SavedConsumer.Baseline save() {
        return new SavedConsumer.Baseline(
                peaks.hour() * Limits.HOUR_MS, peaks.latest(), peaks.earlier(), levelMs, dailyMs, weeklyMs);
    }

    /** Adds a value to the peaks. Peaks below half of the minimum limit cannot raise the limit, so they are not kept for long. */
    void add(long nowMs, long valueMs, long minimumMs) {
        peaks = peaks.with(nowMs, valueMs, minimumMs / LIMIT_FACTOR);
    }

    /**
     * Recalculates, at most once an hour, what is usual over the last 24 hours. A signal that is rising or paging must not raise its own
     * limit, so the calculation waits until the signal is low, unless it has been constant.
     *
     * @param incident a period that is not usual, unless the signal has been constantly high
     */
    void learnLevel(long valueMs, long minimumMs, boolean critical, Interval incident) {
        if (levelHour == peaks.hour()) {
            return;
        }
        int[] allHours = lastDay(Interval.NONE);
        boolean constant = isConstant(allHours);
        // Among low peaks, a short outage is within the tolerance of a constant signal.
        boolean alwaysHigh = Arrays.stream(allHours).allMatch(peak -> LIMIT_FACTOR * SECOND_MS * peak >= minimumMs);
        int[] day = constant && alwaysHigh ? allHours : lastDay(incident);
        if (day.length == 0) {
            levelHour = peaks.hour();
            return;
        }
        long earlierMs = SECOND_MS * (day.length == 1 ? day[0] / LIMIT_FACTOR : Math.min(day[0], day[1]));
        if (constant || (!critical && valueMs <= Math.max(normalMs(), Math.min(minimumMs, earlierMs)))) {
            int recent = Arrays.stream(day).limit(RECENT_HOURS).min().orElseThrow();
            levelMs = SECOND_MS * Math.max(median(Arrays.stream(day)), recent);
            levelHour = peaks.hour();
        }
    }

    /** Returns the observed peaks of the last 24 complete hours, newest first, without the hours that overlap a period. */
    private int[] lastDay(Interval without) {
        int[] byAge = peaks.byAge(peaks.hour());
        long newest = peaks.hour() - without.endMs() / Limits.HOUR_MS;
        long oldest = peaks.hour() - (without.endMs() - without.lengthMs()) / Limits.HOUR_MS;
        return IntStream.rangeClosed(1, HOURS_PER_DAY)
                .filter(age -> without.lengthMs() == 0 || age < newest || age > oldest)
                .map(age -> byAge[age])
                .filter(peak -> peak != MISSING)
                .toArray();
    }

    /** Returns whether the peaks of the last day are nearly equal and no longer rising, as with a deliberate delay. */
    private static boolean isConstant(int[] day) {
        long lowestMs = SECOND_MS * Arrays.stream(day).min().orElse(0);
        long highestMs = SECOND_MS * Arrays.stream(day).skip(1).max().orElse(0);
        return day.length > 1 && SECOND_MS * day[0] <= highestMs && highestMs - lowestMs <= toleranceMs(lowestMs);
    }

    /** Returns by how much a time lag can change and still count as constant. The ages of old records are less precise. */
    static long toleranceMs(long timeLagMs) {
        return Math.max(
                GROWTH_MS, Math.min(Limits.MAX_TIME_LAG_ERROR_MS, (long) (Limits.TIME_LAG_ERROR_SHARE * timeLagMs)));
    }

    /** Recalculates, at most once an hour, what is usual at this time of day and at this time of the week. */
    void learnSeasons() {
        if (seasonalHour == peaks.hour()) {
            return;
        }
        seasonalHour = peaks.hour();
        int[] byAge = peaks.byAge(seasonalHour);
        int[] days = IntStream.rangeClosed(1, DAYS_PER_WEEK)
                .map(ago -> peakAround(byAge, ago * HOURS_PER_DAY, HOURS_PER_DAY))
                .filter(peak -> peak != MISSING)
                .toArray();
        // The additional zero makes a peak normal only if it has occurred on more than half of the days.
        dailyMs = days.length < 2 ? 0 : SECOND_MS * median(IntStream.concat(IntStream.of(0), Arrays.stream(days)));
        weeklyMs = SECOND_MS
                * Math.max(
                        0,
                        Math.min(
                                peakAround(byAge, HOURS_PER_WEEK, HOURS_PER_WEEK),
                                peakAround(byAge, 2 * HOURS_PER_WEEK, HOURS_PER_WEEK)));
    }

    /**
     * Returns the highest peak within an hour of the given age. The peak counts as 0 unless the signal fell to half of it within the
     * following period, so that a long incident cannot look like a repetition of itself.
     */
    private static int peakAround(int[] byAge, int age, int period) {
        int peak = Arrays.stream(byAge, age - 1, age + 2).max().orElseThrow();
        boolean ended = Arrays.stream(byAge, age - period, age)
                .anyMatch(later -> later != MISSING && later <= peak / LIMIT_FACTOR);
        return ended ? peak : Math.min(0, peak);
    }

    /** Returns the median, or the higher of the two middle values. */
    private static int median(IntStream values) {
        int[] sorted = values.sorted().toArray();
        return sorted[sorted.length / 2];
    }

    /** Takes a value as normal until the hourly peaks decide. */
    void presume(long valueMs) {
        levelMs = Math.max(levelMs, valueMs);
    }

    long normalMs() {
        return Math.max(levelMs, Math.max(dailyMs, weeklyMs));
    }

    /** Returns twice the normal value, or the minimum if that is higher. */
    AlertLimit limit(AlertLimit minimum) {
        return minimum.atLeast(LIMIT_FACTOR * levelMs, "twice the usual hourly peak")
                .atLeast(LIMIT_FACTOR * dailyMs, "twice the usual peak at this time of day")
                .atLeast(LIMIT_FACTOR * weeklyMs, "twice the usual peak at this time of the week");
    }

    HourlyPeaks peaks() {
        return peaks;
    }
}
