/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.finding.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides for one snapshot whether a consumer that is not stalled is falling behind, recovering or losing data. */
final class Backlogs {
    private final Examination examination;
    private final List<ConsumedPartition> partitions;
    private final Optional<Finding> open;
    private @Nullable Pace pace;

    /**
     * Prepares to judge the partitions of one consumer.
     *
     * @param open the open finding of the consumer's group, if there is one
     */
    Backlogs(Examination examination, List<ConsumedPartition> partitions, Optional<Finding> open) {
        this.examination = examination;
        this.partitions = partitions;
        this.open = open;
    }

    /** Measures the lag in the partitions in which the consumer has just committed. */
    void noteCommits() {
        for (ConsumedPartition partition : partitions) {
            if (partition.isCurrent()
                    && partition.hasJustCommitted()
                    && LagAtCommit.isMeasurable(partition.offsets())) {
                partition
                        .lagMemory()
                        .add(
                                LagAtCommit.of(partition.offsets()),
                                lagMs(partition),
                                criticalMs(partition),
                                openSeverity(partition) == Severity.CRITICAL);
            }
        }
    }

    /** Measures the total lag of one topic. Call it after {@link #noteCommits} for all members of the group. */
    static void noteTotal(Examination examination, List<ConsumedPartition> topic, Optional<Finding> open) {
        ConsumedPartition any = topic.get(0);
        TotalLag total = any.memory().totalLag();
        if (topic.stream().allMatch(each -> each.lagMemory().abnormalBacklog().isEmpty())) {
            total.clear();
        } else if (topic.stream().allMatch(ConsumedPartition::isCurrent)
                && topic.stream().anyMatch(ConsumedPartition::hasJustCommitted)) {
            Backlogs all = new Backlogs(examination, topic, open);
            total.add(
                    topic.stream().map(Backlogs::currentLag).toList(),
                    all.lagMs(any),
                    all.openSeverity(any) == Severity.CRITICAL);
        }
    }

    private static LagAtCommit currentLag(ConsumedPartition partition) {
        long ageMs = partition.ageMs();
        return new LagAtCommit(partition.sampleMs(), partition.log().end().latest(), partition.lag(), ageMs, ageMs);
    }

    /** Judges the partitions that are not stalled. */
    void judge() {
        // A slow consumer can take a long time to get to a partition, so progress anywhere in the topic counts.
        Set<String> consumedTopics = partitions.stream()
                .filter(each -> each.movedWithin(Limits.LONG_GAP_MS))
                .map(each -> each.id().topic())
                .collect(Collectors.toSet());
        for (ConsumedPartition partition : partitions) {
            boolean running = partition.hasActiveConsumer()
                    || partition.isEstablished()
                    || consumedTopics.contains(partition.id().topic());
            if (partition.isCurrent()
                    && (partition.hasLag() || partition.lostRecords() > 0)
                    && running
                    && partition.verdict().impact() != Impact.STALLED) {
                judge(partition).ifPresent(partition::judge);
            }
        }
    }

    private Optional<Verdict> judge(ConsumedPartition partition) {
        Optional<RetentionRisk> risk = RetentionRisk.of(examination.snapshot(), partition);
        if (risk.filter(RetentionRisk::lost).isPresent()) {
            return risk.map(lost ->
                    new Verdict(Impact.LOSING_DATA, Severity.CRITICAL, Rule.RETENTION_RISK, false, lost.evidence()));
        }
        if (partition.verdict().impact() == Impact.BEHIND) {
            return Optional.empty();
        }
        boolean overdue = partition.verdict().overdue();
        Optional<Verdict> nearRetention = risk.filter(each ->
                        !pace().isFasterThanInput() && (pace().isKnown() || partition.gapMs() >= Limits.STANDSTILL_MS))
                .map(each ->
                        new Verdict(Impact.BEHIND, Severity.WARNING, Rule.RETENTION_RISK, overdue, each.evidence()));
        if (examination.settings().maxLag(partition.scope()).isPresent()) {
            return nearRetention;
        }
        Optional<Verdict> byTimeLag = partition
                .lagMemory()
                .abnormalBacklog()
                .map(backlog -> byTimeLag(partition, backlog))
                .filter(verdict -> verdict.severity() != Severity.ADVICE);
        return byTimeLag
                .filter(verdict -> verdict.severity() == Severity.CRITICAL || nearRetention.isEmpty())
                .or(() -> nearRetention)
                .or(() -> byCurrentTimeLag(partition))
                .or(() -> byPace(partition, risk.isPresent()));
    }

    /** Judges a partition whose time lag is above normal. */
    private Verdict byTimeLag(ConsumedPartition partition, Backlog backlog) {
        Severity severity = severity(partition, backlog);
        String evidence = describeTimeLag(partition, backlog.last().timeLagMs());
        Impact impact = Impact.RECOVERING;
        if (backlog.isCatchingUp(pace())
                && (pace().isFasterThanInput() || partition.memory().totalLag().hasPeaked())) {
            double seconds = pace().isFasterThanInput()
                    ? pace().lag() / (pace().read() - pace().written())
                    : backlog.last().records() / backlog.drainRate();
            evidence += " The consumer is recovering, and will have caught up in about "
                    + Words.seconds(Math.ceil(seconds)) + ".";
        } else if (backlog.last().equals(backlog.first()) && severity == Severity.CRITICAL) {
            evidence += " The consumer is making progress again, and may be recovering.";
        } else {
            impact = Impact.BEHIND;
            evidence += pace().isKnown() ? " " + pace().describe() : "";
        }
        return new Verdict(impact, severity, Rule.LAG_GROWS, partition.verdict().overdue(), evidence);
    }

    private Severity severity(ConsumedPartition partition, Backlog backlog) {
        LagBaseline baseline = partition.lagMemory().baseline();
        LagAtCommit last = backlog.last();
        TotalLag total = partition.memory().totalLag();
        boolean notCatchingUp = backlog.isNotCatchingUp(pace()) || (total.isGrowing() && !pace().isFasterThanInput());
        long limitMs = Math.max(criticalMs(partition), Limits.LAG_FACTOR * baseline.normalMs());
        boolean overLimit = last.timeLagMs() > limitMs;
        // A backlog that appears at once, as after an offset reset, has no trend yet.
        boolean hasTrend = backlog.first().timeLagMs() <= limitMs
                || last.timeMs() - backlog.first().timeMs() >= Limits.TREND_MS;
        boolean comparable = baseline.isKnown() || baseline.hasGrown(last);
        if (overLimit && hasTrend && notCatchingUp && comparable) {
            return Severity.CRITICAL;
        }
        // A critical finding stays critical while the lag is getting worse, regardless of the rule that opened it.
        if (openSeverity(partition) == Severity.CRITICAL
                && !(backlog.isClearlyCatchingUp(pace()) && total.hasDrained())
                && (overLimit
                        || pace().fallingBehind()
                        || backlog.msSinceHigh() < Limits.TREND_MS
                        || backlog.isInDip()
                        || total.hasRecentHigh())) {
            return Severity.CRITICAL;
        }
        // The measured rates are too imprecise to reveal a consumer that is only slightly too slow.
        boolean growingSlowly =
                notCatchingUp && comparable && last.hasGrownSince(backlog.first(), Limits.CLEAR_GROWTH_MS);
        // A delay that may turn out to be normal does not prolong the warning of another rule.
        boolean staysOpen = openSeverity(partition) != Severity.ADVICE
                && (openSeverity(partition) == Severity.CRITICAL
                        || open.orElseThrow().rule().equals(Rule.LAG_GROWS.toString())
                        || baseline.isExceededBy(last.timeLagMs()));
        return growingSlowly || staysOpen ? Severity.WARNING : Severity.ADVICE;
    }

    /**
     * Keeps an open finding from resolving while a partition is waiting for its turn. The time lag of that partition was
     * normal at its last commit, and has been growing since.
     */
    private Optional<Verdict> byCurrentTimeLag(ConsumedPartition partition) {
        long timeLagMs = partition.ageMs() - partition.baselineGapMs();
        if (openSeverity(partition) == Severity.ADVICE
                || partition.isAdvancingWithoutCommits()
                || !pace().isKnown()
                || pace().isFasterThanInput()
                || timeLagMs <= lagMs(partition)
                || !partition.lagMemory().baseline().isExceededBy(timeLagMs)) {
            return Optional.empty();
        }
        return Optional.of(new Verdict(
                Impact.BEHIND,
                Severity.WARNING,
                Rule.LAG_GROWS,
                partition.verdict().overdue(),
                describeTimeLag(partition, partition.ageMs()) + " " + pace().describe()));
    }

    /** Gives an early warning from the recent rates, which is all that a single run of the doctor can measure. */
    private Optional<Verdict> byPace(ConsumedPartition partition, boolean nearRetention) {
        LagBaseline baseline = partition.lagMemory().baseline();
        long lagMs = lagMs(partition);
        long delayMs = partition.delayMs();
        if (!nearRetention
                && delayMs
                        < Math.max(
                                Math.max(lagMs, partition.baselineGapMs()),
                                Limits.LAG_TOLERANCE * baseline.normalMs())) {
            return Optional.empty();
        }
        boolean overdue = partition.verdict().overdue();
        // After a longer observation, the time lag must have grown too, because a burst in a retry topic raises only
        // the lag in records.
        boolean confirmed = partition.log().end().spanMs() < Limits.BRIEF_WATCH_MS || baseline.isExceededBy(delayMs);
        // A partition that is queued behind others overstates the consumer's delay, so the time needed for the whole
        // backlog must exceed the threshold too.
        if (confirmed && pace().fallingBehind() && pace().backlogMs() >= lagMs) {
            return Optional.of(new Verdict(
                    Impact.BEHIND,
                    Severity.WARNING,
                    Rule.LAG_GROWS,
                    overdue,
                    describeTimeLag(partition, delayMs) + " " + pace().describe()));
        }
        if (pace().isFasterThanInput() || partition.isAdvancingWithoutCommits()) {
            return Optional.empty();
        }
        return Optional.of(new Verdict(
                pace().isKnown() ? Impact.BEHIND : Impact.UNKNOWN,
                Severity.ADVICE,
                Rule.LAG_GROWS,
                overdue,
                pace().isKnown()
                        ? pace().describe()
                        : "Too few commits were sampled to tell whether the consumer is catching up."));
    }

    private String describeTimeLag(ConsumedPartition partition, long timeLagMs) {
        long normalMs = partition.lagMemory().baseline().normalMs();
        return "The time lag in " + partition.id() + " is about " + rounded(timeLagMs) + "."
                + (normalMs > lagMs(partition) ? " Up to " + rounded(normalMs) + " is normal for this consumer." : "");
    }

    private static String rounded(long ms) {
        return Words.seconds((double) Math.round((double) ms / Limits.SECOND_MS));
    }

    /** Returns the severity of the open finding if it is about the partition's topic, and otherwise advice. */
    private Severity openSeverity(ConsumedPartition partition) {
        return open.filter(finding -> partition.id().topic().equals(finding.topic()))
                .map(Finding::severity)
                .orElse(Severity.ADVICE);
    }

    private long lagMs(ConsumedPartition partition) {
        return examination.limitMs(Threshold.LAG_SECONDS, partition.scope());
    }

    private long criticalMs(ConsumedPartition partition) {
        return examination.limitMs(Threshold.CRITICAL_LAG_SECONDS, partition.scope());
    }

    /** Measures the pace only when it is needed, because most consumers are not behind. */
    private Pace pace() {
        if (pace == null) {
            pace = Pace.of(partitions.stream().map(ConsumedPartition::offsets).toList());
        }
        return pace;
    }
}
