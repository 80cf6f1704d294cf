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

/** Finds producers that wait for transactions to end. */
final class SlowTransactions extends InstanceRule {
    private static final Threshold SHARE = new Threshold(
            "max-end-share",
            0.2,
            "share of the time",
            "The number of transactions is not pushed, so their share of the time is the only" + " measure.");

    SlowTransactions() {
        super(
                "slow-transactions",
                "The producer spends much of its time on ending transactions",
                "Put more records into a transaction (in Kafka Streams, raise commit.interval.ms), and"
                        + " look at the latency of the transaction coordinator.",
                Set.of(ClientKind.PRODUCER),
                List.of(SHARE),
                Signal.TXN_COMMIT_NS,
                Signal.TXN_ABORT_NS);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double commit = client.share(Signal.TXN_COMMIT_NS);
        double abort = client.share(Signal.TXN_ABORT_NS);
        double share = (Double.isNaN(commit) ? 0 : commit) + (Double.isNaN(abort) ? 0 : abort);
        return share > limits.of(SHARE)
                ? Verdict.found(Evidence.percent(share) + " of the time is spent in ending transactions")
                : Verdict.nothingIfKnown(commit).or(Verdict.nothingIfKnown(abort));
    }
}
