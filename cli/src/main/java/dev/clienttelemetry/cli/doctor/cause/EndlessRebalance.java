/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.Group;
import java.util.Optional;

/** Recognizes a group that is stuck in a rebalance. The time in which the group was empty does not count. */
final class EndlessRebalance implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        Optional<Group> rebalancing = symptoms.consumer().group().filter(group -> symptoms.isRebalancing());
        rebalancing.ifPresent(group -> symptoms.suspect());
        return rebalancing
                .filter(group -> symptoms.hasStopped()
                        && group.lastSampleMs() - group.lastEmptyMs() > Limits.REBALANCE_MS
                        && symptoms.stopped().get(0).timeWithoutProgressMs() >= Limits.STANDSTILL_MS
                        && symptoms.stopped().get(0).owner().isEmpty())
                .map(group -> new Explanation(
                        Rule.REBALANCES,
                        symptoms.stopped().get(0).timeLagMs() >= symptoms.limitMs(Threshold.COMMIT_SECONDS)
                                ? Severity.WARNING
                                : Severity.ADVICE,
                        "The group is in the state " + group.state() + " and is not committing offsets.",
                        "The group coordinator's log gives the reason for each rebalance. Look for members that"
                                + " restart, miss heartbeats, poll late, or change their subscription."));
    }
}
