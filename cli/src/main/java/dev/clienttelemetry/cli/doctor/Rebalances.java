/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.Set;

/** Finds members whose group rebalances often. */
final class Rebalances extends InstanceRule {
    private static final Threshold RATE = new Threshold(
            "max-rebalances-per-hour",
            2,
            "rebalances an hour, and at least so many",
            "A deployment causes one or two. failed.rebalance.rate.per.hour is not used: recorded"
                    + " healthy clients have 3 and 4.");

    Rebalances() {
        super(
                "rebalances",
                "The consumer group rebalances again and again",
                "Use group.protocol=consumer or the CooperativeStickyAssignor, set group.instance.id for"
                        + " members that restart, and see slow-poll-loop and heartbeats-late.",
                Set.of(ClientKind.CONSUMER),
                List.of(RATE),
                Signal.REBALANCES);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double rebalances = client.increase(Signal.REBALANCES);
        double hours = Math.max(1, client.seconds(Signal.REBALANCES) / 3600);
        return rebalances > limits.of(RATE) * hours
                ? Verdict.found(Evidence.number(rebalances) + " rebalances within "
                        + Evidence.number(client.seconds(Signal.REBALANCES)) + " s")
                : Verdict.nothingIfKnown(rebalances);
    }
}
