/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.PushReading;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.Set;

/** Finds threads of Kafka Streams that do not run, drop records or wait for brokers. */
final class StreamsThread extends InstanceRule {
    private static final Threshold NOT_RUNNING =
            new Threshold("max-not-running-seconds", 300, "s", "Restoring state may take minutes. Running is state 4.");

    private static final Threshold DROPPED =
            new Threshold("max-dropped-records", 0, "records", "Dropped records are missing in the result.");

    private static final Threshold BLOCKED = new Threshold(
            "max-blocked-share",
            0.5,
            "share of the time",
            "Kafka counts the wait for new records too, so an idle thread is blocked all the time.");

    private static final Threshold LAG = new Threshold(
            "min-lag-records",
            1000,
            "records in each push",
            "Only a thread that waits although there are records is slowed down. Two pushes in a row" + " are needed.");

    StreamsThread() {
        super(
                "streams-thread",
                "A Kafka Streams thread does not run, drops records or waits for brokers",
                "Look at the log of the application: for the state, at rebalances and restoring; for"
                        + " dropped records, at late records and null keys. If the thread waits, look at the"
                        + " latency of the brokers.",
                Set.of(ClientKind.STREAMS),
                List.of(NOT_RUNNING, DROPPED, BLOCKED, LAG),
                Signal.THREAD_STATE,
                Signal.DROPPED_RECORDS,
                Signal.BLOCKED_NS,
                Signal.LAG);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double dropped = client.increase(Signal.DROPPED_RECORDS);
        if (dropped > limits.of(DROPPED)) {
            return Verdict.found(Evidence.number(dropped) + " records were dropped");
        }
        double seconds = client.seconds(Signal.THREAD_STATE);
        if (seconds > limits.of(NOT_RUNNING)
                && client.values(Signal.THREAD_STATE).stream().allMatch(state -> state != PushReading.RUNNING)) {
            return Verdict.found("a thread is in state " + Evidence.number(client.latest(Signal.THREAD_STATE)) + " for "
                    + Evidence.number(seconds) + " s; running is " + PushReading.RUNNING);
        }
        double blocked = client.share(Signal.BLOCKED_NS);
        double least = limits.of(LAG);
        if (blocked > limits.of(BLOCKED) && client.each(Signal.LAG, 2, lag -> lag >= least)) {
            return Verdict.found("threads wait for brokers for " + Evidence.percent(blocked)
                    + " of the time, with a lag of " + Evidence.number(client.latest(Signal.LAG)) + " records");
        }
        return Verdict.nothingIfKnown(dropped)
                .or(Verdict.nothingIfKnown(seconds))
                .or(Verdict.nothingIfKnown(blocked));
    }
}
