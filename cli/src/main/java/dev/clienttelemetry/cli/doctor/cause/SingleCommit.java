/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.Series;
import java.util.Optional;

/**
 * Keeps the rule of a page for a stuck partition until the offset has advanced twice. A consumer also advances once if it commits the
 * records before the one that fails, or skips one bad record and stops at the next.
 */
final class SingleCommit implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        boolean wasStuck = symptoms.open()
                .filter(open -> open.severity() == Severity.CRITICAL && Rule.named(open.rule()) == Rule.PARTITION_STUCK)
                .isPresent();
        return symptoms.impacted().stream()
                .findFirst()
                .filter(partition -> wasStuck
                        && partition.verdict().severity() == Severity.CRITICAL
                        && partition.verdict().rule() == Rule.LAG_GROWS
                        && lastCommitEndedStall(symptoms, partition)
                        && !symptoms.consumer().pace(partition).isFasterThanInput())
                .map(partition -> new Explanation(
                        Rule.PARTITION_STUCK,
                        Severity.ADVICE,
                        "However, the offset has advanced only once, to " + (long) partition.offset()
                                + ", so the consumer could be stuck again.",
                        "If the offset keeps advancing, the stall is over. If it stays the same, scaling out will not help: look in the"
                                + " application's log for a record that fails "
                                + StoppedPartitions.AT_OR_AFTER_OFFSET + "."));
    }

    private static boolean lastCommitEndedStall(Symptoms symptoms, ConsumedPartition partition) {
        Series commits = Trends.rises(partition.committed()).last(2);
        if (commits.isEmpty()) {
            return false;
        }
        long gapMs = commits.size() == 2
                ? commits.spanMs()
                : commits.timeMs(0) - partition.committed().timeMs(0);
        return gapMs
                > Math.max(symptoms.limitMs(Threshold.STALL_SECONDS), Limits.LIMIT_FACTOR * partition.baselineGapMs());
    }
}
