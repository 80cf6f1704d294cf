/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import java.util.Optional;

/**
 * Qualifies a growing lag in a partition that has not been seen to advance. The rates of a member are summed over its
 * partitions, so a member that is stuck in one of them looks slow at first, and more members would not help.
 */
final class SlowOrStuck implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (!symptoms.is(Impact.BEHIND) || symptoms.impacted().get(0).verdict().rule() != Rule.LAG_GROWS) {
            return Optional.empty();
        }
        return symptoms.notAdvancing().stream()
                .filter(each -> symptoms.impacted().contains(each)
                        && !each.isAdvancingWithoutCommits()
                        && !isQueued(symptoms, each))
                .findFirst()
                .map(partition -> new Explanation(
                                Rule.LAG_GROWS,
                                Severity.ADVICE,
                                partition.describeGap()
                                        + " That is too short to tell whether the consumer is slow or stuck.",
                                "Watch the group for longer, with 'doctor --for 5m' or the console. If the offset"
                                        + " stays the same, scaling out will not help: look in the application's log"
                                        + " for a record that fails "
                                        + StoppedPartitions.AT_OR_AFTER_OFFSET + ".")
                        .at(partition));
    }

    /** Returns whether the same member is working through a backlog in another partition, which shows that it is slow. */
    private static boolean isQueued(Symptoms symptoms, ConsumedPartition partition) {
        return symptoms.ofSameConsumer(partition).stream()
                .anyMatch(each -> each.movedWithin(Limits.STANDSTILL_MS)
                        && each.delayMs() >= symptoms.limitMs(Threshold.LAG_SECONDS));
    }
}
