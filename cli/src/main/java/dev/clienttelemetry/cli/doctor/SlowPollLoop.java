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

/** Finds consumers that are about to lose their partitions. */
final class SlowPollLoop extends InstanceRule {
    private static final Threshold INTERVAL = new Threshold(
            "max-poll-interval-ms",
            300000,
            "ms",
            "The default of max.poll.interval.ms, which is not pushed: set what your consumers use."
                    + " Half of it is a finding.");

    private static final Threshold IDLE = new Threshold(
            "min-idle-ratio",
            0.1,
            "share of the time in poll()",
            "A recorded healthy consumer has 0.47. Three pushes in a row are needed.");

    SlowPollLoop() {
        super(
                "slow-poll-loop",
                "The application takes long between two calls of poll()",
                "Process records faster, give slow work to other threads, or add members if there are partitions for them."
                        + " If minutes pass between two polls, lower max.poll.records or raise max.poll.interval.ms.",
                Set.of(ClientKind.CONSUMER),
                List.of(INTERVAL, IDLE),
                Signal.POLL_INTERVAL_MAX,
                Signal.LAST_POLL,
                Signal.POLL_IDLE);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double half = limits.of(INTERVAL) / 2;
        double longest = client.latest(Signal.POLL_INTERVAL_MAX);
        double last = client.latest(Signal.LAST_POLL) * 1000;
        double idle = limits.of(IDLE);
        if (longest > half || last > half) {
            return Verdict.found(
                    "up to " + Evidence.number(Math.max(longest > half ? longest : 0, last > half ? last : 0))
                            + " ms between two calls of poll()");
        }
        if (client.each(Signal.POLL_IDLE, 3, ratio -> ratio < idle)) {
            return Verdict.found("the application is busy for " + Evidence.percent(1 - client.latest(Signal.POLL_IDLE))
                    + " of the time");
        }
        return Verdict.nothingIfKnown(longest)
                .or(Verdict.nothingIfKnown(last))
                .or(client.has(Signal.POLL_IDLE, 3) ? Verdict.NOTHING : Verdict.NO_EVIDENCE);
    }
}
