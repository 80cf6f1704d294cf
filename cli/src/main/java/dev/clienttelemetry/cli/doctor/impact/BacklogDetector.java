/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.finding.AlertLimit;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.finding.TopicSignals;
import dev.clienttelemetry.cli.finding.TopicSignals.Measurement;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Feeds one snapshot of a consumer's topic to its {@link TopicAlert}, and judges the partitions that are not stalled: the consumer may be
 * falling behind, recovering or losing data.
 */
final class BacklogDetector {
    /** A group without members that has committed within this time is judged as a consumer that may be too slow. */
    private static final long STILL_CONSUMING_MS = 10 * Limits.MINUTE_MS;

    /** A time lag above this many times the normal one can be a warning. */
    private static final double WARNING_FACTOR = 1.5;

    private final Examination examination;
    private final ObservedConsumer consumer;
    private final List<ConsumedPartition> partitions;
    private final TopicAlert alert;
    private final Scope scope;
    private final Optional<Finding> open;

    /** The partition with the highest time lag. */
    private final ConsumedPartition worst;

    private final Map<String, Pace> paces = new HashMap<>();

    /**
     * Prepares to judge the partitions of one topic, which must have their verdicts from {@link StallDetector}.
     *
     * @param open the consumer's open finding, if there is one
     */
    BacklogDetector(
            Examination examination,
            ObservedConsumer consumer,
            List<ConsumedPartition> partitions,
            Optional<Finding> open) {
        this.examination = examination;
        this.consumer = consumer;
        this.partitions = partitions;
        worst = highest(ConsumedPartition::timeLagMs);
        alert = worst.memory().alert();
        scope = worst.scope();
        this.open = open.filter(finding -> worst.id().topic().equals(finding.topic()));
    }

    private ConsumedPartition highest(ToLongFunction<ConsumedPartition> value) {
        return partitions.stream().max(Comparator.comparingLong(value)).orElseThrow();
    }

    /** Updates the alert and the verdicts, and returns the signals with the limits that are now in effect. */
    TopicSignals judge(StallDetector stalls) {
        ConsumedPartition stillest = highest(StallDetector::unexplainedMs);
        AlertLimit stallLimit = stalls.limit(stillest);
        // A cluster can have thousands of abandoned groups, whose ever-growing signals are not worth remembering.
        if (partitions.stream().anyMatch(ConsumedPartition::isCurrent)
                && (worst.wasActive() || worst.hasActiveConsumer())) {
            SignalSample sample = sample();
            open.ifPresent(this::adopt);
            alert.limits()
                    .learn(
                            sample,
                            alert.state(),
                            limitMs(Threshold.STALL_SECONDS),
                            limitMs(Threshold.CRITICAL_LAG_SECONDS));
            alert.judge(sample, limit().ms());
            if (partitions.stream()
                    .map(ConsumedPartition::verdict)
                    .anyMatch(each -> each.impact() == Impact.STALLED && each.severity() == Severity.CRITICAL)) {
                alert.state().observeStall(sample.timeMs());
            }
        }
        TopicSignals signals = new TopicSignals(
                worst.id().topic(),
                new Measurement(
                        StallDetector.unexplainedMs(stillest),
                        stallLimit,
                        alert.limits().stalls().peaks()),
                new Measurement(
                        worst.timeLagMs(), limit(), alert.limits().timeLags().peaks()));
        // A slow consumer can take a long time to get to a partition, so progress anywhere in the topic counts.
        if (alert.state().isCritical()
                || worst.hasActiveConsumer()
                || worst.isEstablished()
                || partitions.stream().anyMatch(each -> each.movedWithin(STILL_CONSUMING_MS))) {
            Map<ConsumedPartition, Verdict> verdicts = new HashMap<>();
            partitions.stream()
                    .filter(each -> each.isCurrent()
                            && (each.hasLag() || each.lostRecords() > 0)
                            && each.verdict().impact() != Impact.STALLED)
                    .forEach(each -> judge(each).ifPresent(verdict -> verdicts.put(each, verdict)));
            verdicts.forEach(ConsumedPartition::judge);
        }
        return signals;
    }

    /** Hands a critical finding to the alert once its partition has made progress. Until then, its cause keeps it open. */
    private void adopt(Finding finding) {
        Instant since = finding.criticalSince();
        Integer partition = finding.partition();
        PartitionProgress progress =
                partition == null ? null : worst.memory().progressByPartition().get(partition);
        if (since != null && progress != null && since.toEpochMilli() < progress.movedMs()) {
            alert.state().adopt(since.toEpochMilli());
        }
    }

    private SignalSample sample() {
        ConsumedPartition delayed = highest(each -> each.timeLagMs() - each.timeWithoutProgressMs());
        return new SignalSample(
                highest(ConsumedPartition::sampleMs).sampleMs(),
                highest(ConsumedPartition::timeWithoutProgressMs).timeWithoutProgressMs(),
                worst.timeLagMs(),
                Math.max(0, delayed.timeLagMs() - delayed.timeWithoutProgressMs()),
                highest(each -> each.progress().endedLengthMs()).progress().endedLengthMs(),
                highest(each -> each.progress().cycleMs()).progress().cycleMs(),
                partitions.stream().mapToDouble(ConsumedPartition::lag).sum(),
                partitions.stream().anyMatch(each -> each.verdict().severity() == Severity.CRITICAL),
                isComplete());
    }

    private boolean isComplete() {
        return partitions.stream().noneMatch(each -> each.hasLag() && each.isUndated())
                && consumer.unknownPartitions().stream()
                        .noneMatch(id -> id.topic().equals(worst.id().topic())
                                && worst.memory().progressByPartition().containsKey(id.partition()));
    }

    private AlertLimit limit() {
        return examination.settings().maxLag(scope).map(AlertLimit::of).orElseGet(() -> alert.limits()
                .timeLagLimit(limitMs(Threshold.CRITICAL_LAG_SECONDS)));
    }

    private Optional<Verdict> judge(ConsumedPartition partition) {
        Optional<RetentionRisk> risk = RetentionRisk.of(examination.snapshot(), partition);
        if (risk.filter(RetentionRisk::lost).isPresent()) {
            return risk.map(lost ->
                    new Verdict(Impact.LOSING_DATA, Severity.CRITICAL, Rule.RETENTION_RISK, false, lost.evidence()));
        }
        if (partition.verdict().impact() == Impact.BEHIND) {
            return Optional.of(
                    withTrend(partition, Severity.CRITICAL, partition.verdict().evidence()));
        }
        boolean learned = examination.settings().maxLag(scope).isEmpty();
        if (learned && isCriticallyBehind(partition)) {
            return Optional.of(behind(partition, Severity.CRITICAL));
        }
        return risk.filter(each -> isNotCatchingUp(partition))
                .map(each -> new Verdict(
                        Impact.BEHIND,
                        Severity.WARNING,
                        Rule.RETENTION_RISK,
                        partition.verdict().overdue(),
                        each.evidence()))
                .or(() -> learned ? belowLimit(partition) : Optional.empty());
    }

    /** Returns whether the alert is reported for the time lag of this partition. A stalled partition takes precedence. */
    private boolean isCriticallyBehind(ConsumedPartition partition) {
        return alert.state().isCritical()
                && partitions.stream().noneMatch(each -> each.verdict().impact() == Impact.STALLED)
                && partition.timeLagMs() >= Math.min(worst.timeLagMs(), limit().ms());
    }

    private boolean isNotCatchingUp(ConsumedPartition partition) {
        boolean hasStopped = partition.timeWithoutProgressMs() >= Limits.STANDSTILL_MS;
        return !pace(partition).isFasterThanInput() && (pace(partition).isKnown() || hasStopped);
    }

    /** Warns about a consumer that is too slow, which also works in a single run of the doctor. */
    private Optional<Verdict> belowLimit(ConsumedPartition partition) {
        long lagMs = limitMs(Threshold.LAG_SECONDS);
        Optional<Finding> warning = open.filter(finding -> finding.severity() == Severity.WARNING);
        // An open warning lasts until the time lag is normal again.
        double factor = warning.isPresent() ? 1 : WARNING_FACTOR;
        long delayMs = warning.isPresent() ? partition.timeLagMs() : partition.delayMs();
        boolean shortDelay = delayMs < Math.max(lagMs, partition.baselineGapMs());
        boolean normalTimeLag =
                partition.timeLagMs() <= factor * alert.limits().timeLags().normalMs();
        if (shortDelay || normalTimeLag) {
            return Optional.empty();
        }
        Pace pace = pace(partition);
        // A burst in a retry topic raises only the lag in records, and a queued partition overstates the delay of its
        // consumer.
        boolean slower = pace.fallingBehind()
                && pace.backlogMs() >= lagMs
                && partition.offsets().mayHaveLostTime();
        boolean staysOpen = warning.filter(
                        finding -> finding.rule().equals(Rule.LAG_GROWS.toString()) || pace.isSlowerThanInput())
                .isPresent();
        if (slower || alert.growth().isGrowing() || staysOpen) {
            return Optional.of(behind(partition, Severity.WARNING));
        }
        if (pace.isFasterThanInput() || partition.isAdvancingWithoutCommits()) {
            return Optional.empty();
        }
        return Optional.of(new Verdict(
                pace.isKnown() ? Impact.BEHIND : Impact.UNKNOWN,
                Severity.ADVICE,
                Rule.LAG_GROWS,
                partition.verdict().overdue(),
                pace.isKnown()
                        ? pace.describe()
                        : "Too few commits were sampled to tell whether the consumer is catching up."));
    }

    private Verdict behind(ConsumedPartition partition, Severity severity) {
        boolean critical = severity == Severity.CRITICAL;
        String evidence = partition.describeTimeLag() + " " + limit().describe(critical ? "limit" : "limit for a page");
        boolean aboveLimit = partition.timeLagMs() > limit().ms();
        if (critical && !aboveLimit) {
            evidence += " The finding stays critical until the time lag has recovered.";
        } else if (!critical && aboveLimit) {
            evidence += " The finding becomes critical only if the backlog keeps growing.";
        }
        return withTrend(partition, severity, evidence);
    }

    /** Returns the verdict for a consumer with a high time lag, which says whether the consumer is recovering. */
    private Verdict withTrend(ConsumedPartition partition, Severity severity, String observation) {
        Pace pace = pace(partition);
        String evidence = observation;
        Impact impact = Impact.RECOVERING;
        if (pace.isFasterThanInput() && !alert.growth().isGrowing()) {
            evidence += " The consumer is recovering, and will have caught up in about "
                    + HumanFormat.seconds(Math.ceil(pace.lag() / (pace.read() - pace.written()))) + ".";
        } else if (severity == Severity.CRITICAL && alert.hasJustResumed()) {
            evidence += " The consumer has made progress, and may be recovering.";
        } else {
            impact = Impact.BEHIND;
            evidence += pace.isKnown() ? " " + pace.describe() : "";
        }
        return new Verdict(impact, severity, Rule.LAG_GROWS, partition.verdict().overdue(), evidence);
    }

    private long limitMs(Threshold threshold) {
        return examination.limitMs(threshold, scope);
    }

    /** Measures the pace of a partition's member only when it is needed, because most consumers are not behind. */
    private Pace pace(ConsumedPartition partition) {
        return paces.computeIfAbsent(partition.consumerId(), member -> consumer.pace(partition));
    }
}
