/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.harm;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import java.util.List;
import java.util.Optional;

/** Decides whether a consumer that is not stalled falls behind or loses data. */
final class Backlogs {
    private Backlogs() {}

    /** Judges the partitions of one consumer that have no harm yet. */
    static void judge(Examination examination, List<ReaderPartition> partitions) {
        Pace pace = null;
        for (ReaderPartition partition : partitions) {
            boolean running =
                    partition.isAttended() || partition.isEstablished() || partition.movedWithin(Limits.LONG_PAUSE_MS);
            if (!partition.isCurrent()
                    || !(partition.waits() || partition.lostRecords() > 0)
                    || !running
                    || partition.verdict().harm() == Harm.STALLED) {
                continue;
            }
            Optional<RetentionRisk> risk = RetentionRisk.of(examination.snapshot(), partition);
            if (risk.filter(RetentionRisk::lost).isPresent()) {
                partition.judge(new Verdict(
                        Harm.LOSING_DATA,
                        Severity.CRITICAL,
                        Rule.RETENTION_RISK,
                        false,
                        risk.get().evidence()));
                continue;
            }
            long limitMs = examination.limitMs(Threshold.LAG_SECONDS, partition.scope());
            boolean late = partition.delayMs() >= Math.max(limitMs, partition.usualPauseMs())
                    && examination.settings().maxLag(partition.scope()).isEmpty();
            if ((late || risk.isPresent()) && partition.verdict().harm() != Harm.BEHIND) {
                pace = pace == null ? Pace.of(partitions) : pace;
                judge(partition, pace, risk, limitMs);
            }
        }
    }

    private static void judge(ReaderPartition partition, Pace pace, Optional<RetentionRisk> risk, long limitMs) {
        boolean overdue = partition.verdict().overdue();
        if (risk.isPresent() && !pace.isGaining() && (pace.isKnown() || partition.pauseMs() >= Limits.STANDSTILL_MS)) {
            partition.judge(new Verdict(
                    Harm.BEHIND,
                    Severity.WARNING,
                    Rule.RETENTION_RISK,
                    overdue,
                    risk.get().evidence()));
        } else if (pace.losing() && pace.backlogMs() >= limitMs) {
            // A partition that waits for its turn is later than its consumer, so the whole backlog must be long too.
            partition.judge(new Verdict(Harm.BEHIND, Severity.WARNING, Rule.LAG_GROWS, overdue, pace.describe()));
        } else if (!pace.isGaining() && !partition.readsOn()) {
            partition.judge(new Verdict(
                    pace.isKnown() ? Harm.BEHIND : Harm.UNKNOWN,
                    Severity.ADVICE,
                    Rule.LAG_GROWS,
                    overdue,
                    pace.isKnown() ? pace.describe() : "Too few commits were sampled to tell whether it catches up."));
        }
    }
}
