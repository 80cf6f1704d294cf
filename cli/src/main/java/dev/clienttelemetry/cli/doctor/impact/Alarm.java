/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.finding.Limits.LIMIT_FACTOR;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.doctor.state.SavedConsumer.Interval;
import dev.clienttelemetry.cli.finding.HourlyPeaks;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.PageLimit;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether a consumer pages in one topic, and learns the limits for that decision. A page begins when the consumer is stalled or
 * far behind, and lasts until its time lag has recovered.
 */
final class Alarm {
    private Baseline stalls = new Baseline();
    private Baseline timeLags = new Baseline();

    /** The two longest stalls of up to {@link Limits#LONG_GAP_MS} in the last 15 days, longest first. */
    private List<Interval> shortStalls = List.of();

    /** The last page, from the time that its lag began. It has no length if another page ended less than a day before it. */
    private Interval incident = Interval.NONE;

    private long firstMs;
    private long sampledMs;
    private long timeLagMs;

    /** The highest time without progress since the last one ended. */
    private long stallMs;

    /** The delay from which growth is measured, and the highest lag in records since then. */
    private long startDelayMs;

    private double highestLag;
    private boolean growing;
    private boolean paging;

    /** The highest time lag of the current page, and when it was reached. */
    private long worstMs;

    private long worstAtMs;
    private long stalledAtMs;

    /** The start of the last critical finding that {@link #adopt} has seen. */
    private long adoptedMs;

    /**
     * What one sample shows. The durations are maxima over the partitions.
     *
     * @param delayMs the time lag without the current time without progress, so that it does not rise and fall with each commit
     * @param endedMs see {@link ProgressGap#endedMs}
     * @param cycleMs see {@link ProgressGap#cycleMs}
     * @param lag the lag in records, summed over the partitions
     * @param stalled whether {@link Stalls} has found a partition stalled
     * @param complete whether the offsets of all partitions and the ages of their records are known
     */
    record Sample(
            long timeMs,
            long stallMs,
            long timeLagMs,
            long delayMs,
            long endedMs,
            long cycleMs,
            double lag,
            boolean stalled,
            boolean complete) {}

    Alarm() {}

    Alarm(SavedConsumer.Alarm saved) {
        learnFrom(saved);
        sampledMs = saved.sampledMs();
        timeLagMs = saved.timeLagMs();
        stallMs = saved.stallMs();
        startDelayMs = saved.startDelayMs();
        highestLag = saved.highestLag();
        paging = saved.paging();
        worstMs = saved.worstMs();
        worstAtMs = saved.worstAtMs();
        adoptedMs = saved.adoptedMs();
    }

    /** Takes over what a saved alarm has learned, but not its page. */
    void learnFrom(SavedConsumer.Alarm saved) {
        stalls = new Baseline(saved.stalls());
        timeLags = new Baseline(saved.timeLags());
        shortStalls = saved.shortStalls();
        incident = saved.incident();
        firstMs = saved.firstMs();
    }

    SavedConsumer.Alarm save() {
        return new SavedConsumer.Alarm(
                stalls.save(),
                timeLags.save(),
                shortStalls,
                incident,
                firstMs,
                sampledMs,
                timeLagMs,
                stallMs,
                startDelayMs,
                highestLag,
                paging,
                paging ? worstMs : 0,
                paging ? worstAtMs : 0,
                adoptedMs);
    }

    /** Treats a critical finding as this alarm's page, so that the finding lasts until the time lag has recovered, whatever raised it. */
    void adopt(long criticalSinceMs) {
        paging |= criticalSinceMs != adoptedMs;
        adoptedMs = criticalSinceMs;
    }

    /**
     * Learns from a sample.
     *
     * @param minStallMs the threshold {@code stall-seconds}
     * @param minTimeLagMs the threshold {@code critical-lag-seconds}
     */
    void learn(Sample sample, long minStallMs, long minTimeLagMs) {
        long nowMs = sample.timeMs();
        firstMs = firstMs == 0 ? nowMs : firstMs;
        // The hourly peaks cannot show a cycle in the first hour, or while a page is open.
        long presumedMs = sample.cycleMs();
        // The time without progress also falls if a stuck partition seems to be queued, so only a commit in that
        // partition ends it.
        long endedMs = Math.min(stallMs, sample.endedMs());
        if (endedMs > 0 && sample.stallMs() < stallMs) {
            presumedMs = nowMs - firstMs < Limits.HOUR_MS ? endedMs : presumedMs;
            learnShortStall(new Interval(endedMs, nowMs));
            stallMs = 0;
        }
        stallMs = Math.max(stallMs, sample.stallMs());
        stalls.add(nowMs, sample.stallMs(), minStallMs);
        timeLags.add(nowMs, sample.timeLagMs(), minTimeLagMs);
        // A page must not end only because the time of a usual peak has come.
        if (!paging || sample.timeLagMs() <= worstMs / LIMIT_FACTOR) {
            stalls.learnSeasons();
            timeLags.learnSeasons();
        }
        stalls.learnLevel(sample.stallMs(), minStallMs, paging, incident);
        timeLags.learnLevel(sample.timeLagMs(), minTimeLagMs, paging, incident);
        stalls.presume(presumedMs);
        timeLags.presume(presumedMs);
    }

    /** A short stall, such as a deployment, is normal at any time of day, but a stall that paged must occur twice. */
    private void learnShortStall(Interval stall) {
        // The partitions of one outage may resume one after the other, and must not confirm each other.
        boolean overlaps =
                paging && shortStalls.stream().anyMatch(earlier -> earlier.endMs() > stall.endMs() - stall.lengthMs());
        if (stall.lengthMs() <= Limits.LONG_GAP_MS && !overlaps) {
            shortStalls = Stream.concat(
                            paging ? Stream.of(stall) : Stream.of(stall, stall), recentShortStalls().stream())
                    .sorted(Comparator.comparingLong(Interval::lengthMs).reversed())
                    .limit(2)
                    .toList();
        }
    }

    private List<Interval> recentShortStalls() {
        return shortStalls.stream()
                .filter(stall -> sampledMs - stall.endMs() < HourlyPeaks.HOURS * Limits.HOUR_MS)
                .toList();
    }

    /** Opens or closes the page. Call {@link #learn} first with the same sample. */
    void judge(Sample sample, long limitMs) {
        long nowMs = sample.timeMs();
        followGrowth(sample, limitMs);
        if (!paging || timeLagMs > worstMs) {
            worstMs = timeLagMs;
            worstAtMs = nowMs;
        }
        stalledAtMs = sample.stalled() ? nowMs : stalledAtMs;
        // A consumer that resumes too slowly has not recovered, even if its time lag is still low.
        boolean recovered = sample.complete()
                && (timeLagMs <= timeLags.normalMs()
                        || (timeLagMs <= limitMs / LIMIT_FACTOR
                                && (timeLagMs <= worstMs / LIMIT_FACTOR || hasPeaked())));
        boolean wasPaging = paging;
        paging = sample.stalled() || (timeLagMs > limitMs && growing) || (paging && !recovered);
        if (paging) {
            incident = new Interval(incidentMs(nowMs, wasPaging), nowMs);
        }
    }

    /** Returns how much of the time up to now does not count as usual. A second page within a day may be part of a cycle, so it counts. */
    private long incidentMs(long nowMs, boolean wasPaging) {
        long sinceMs = nowMs - incident.endMs();
        if (sinceMs > Limits.DAY_MS) {
            return timeLagMs;
        }
        return wasPaging && incident.lengthMs() > 0 ? incident.lengthMs() + sinceMs : 0;
    }

    private void followGrowth(Sample sample, long limitMs) {
        long stepMs = Math.min(sample.timeMs() - sampledMs, Limits.MAX_STEP_MS);
        if (sampledMs == 0
                || sample.timeLagMs() <= limitMs / LIMIT_FACTOR
                || sample.delayMs() <= startDelayMs / LIMIT_FACTOR) {
            startDelayMs = sample.delayMs();
            highestLag = sample.lag();
        } else if (sample.timeLagMs() - timeLagMs > stepMs) {
            // A time lag cannot grow faster than the clock. The excess is a corrected estimate, an offset reset or an
            // unobserved period.
            startDelayMs = Math.min(sample.delayMs(), startDelayMs + sample.timeLagMs() - timeLagMs - stepMs);
        }
        if (stepMs > 0) {
            // The high fades, so that a lag that would need more than a day to drain does not count as draining.
            highestLag -= sample.complete() ? highestLag * stepMs / Limits.DAY_MS : 0;
            growing = sample.delayMs() > startDelayMs + Baseline.toleranceMs(startDelayMs) && sample.lag() > highestLag;
        }
        highestLag = Math.max(highestLag, sample.lag());
        sampledMs = sample.timeMs();
        timeLagMs = sample.timeLagMs();
    }

    /** Returns the limit for the time without progress, given the threshold {@code stall-seconds}. */
    PageLimit stallLimit(long minimumMs) {
        return stalls.limit(new PageLimit(minimumMs, "the minimum set by stall-seconds"))
                .atLeast(LIMIT_FACTOR * shortStallMs(), "twice the longest short interruption of the last 15 days");
    }

    /** Returns the limit for the time lag, given the threshold {@code critical-lag-seconds}. */
    PageLimit timeLagLimit(long minimumMs) {
        return timeLags.limit(new PageLimit(minimumMs, "the minimum set by critical-lag-seconds"));
    }

    private long shortStallMs() {
        return shortStalls.size() < 2 || recentShortStalls().size() < 2
                ? 0
                : shortStalls.get(1).lengthMs();
    }

    long normalStallMs() {
        return Math.max(stalls.normalMs(), shortStallMs());
    }

    Baseline stalls() {
        return stalls;
    }

    Baseline timeLags() {
        return timeLags;
    }

    boolean isPaging() {
        return paging;
    }

    /** Returns whether the time lag has clearly grown, and the lag in records is at a new high. */
    boolean isGrowing() {
        return growing;
    }

    /** Returns whether the time lag has stayed below the highest value of this page for longer than the usual time between commits. */
    boolean hasPeaked() {
        return sampledMs - worstAtMs >= Limits.LONG_GAP_MS + stalls.normalMs();
    }

    /** Returns whether a stall has ended so recently that the consume rate may not be known yet. */
    boolean hasJustResumed() {
        return sampledMs - stalledAtMs <= Limits.PACE_MS;
    }
}
