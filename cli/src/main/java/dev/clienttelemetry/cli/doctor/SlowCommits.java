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

/** Finds consumers that spend their time in commits. */
final class SlowCommits extends InstanceRule {
    private static final Threshold LATENCY = new Threshold(
            "max-latency-ms",
            100,
            "ms on average",
            "A commit is a small produce request. Two pushes in a row are needed.");

    private static final Threshold SHARE = new Threshold(
            "max-sync-share",
            0.1,
            "share of the time",
            "The application does nothing else while it waits in commitSync().");

    private static final Threshold PER_RECORD = new Threshold(
            "max-commits-per-record", 0.5, "commits for each record", "A commit for two records, or for each.");

    private static final Threshold RATE = new Threshold(
            "min-commits-per-second",
            1,
            "commits a second",
            "A consumer that reads little still commits every auto.commit.interval.ms (5 s).");

    SlowCommits() {
        super(
                "commits",
                "Commits are slow, or too many",
                "Commit once per batch, not per record, and use commitAsync() in the loop. If commits are"
                        + " slow, look at the group coordinator.",
                Set.of(ClientKind.CONSUMER),
                List.of(LATENCY, SHARE, PER_RECORD, RATE),
                Signal.COMMIT_LATENCY,
                Signal.COMMIT_SYNC_NS,
                Signal.COMMITS,
                Signal.RECORDS_CONSUMED);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double max = limits.of(LATENCY);
        double share = client.share(Signal.COMMIT_SYNC_NS);
        double rate = client.rate(Signal.COMMITS);
        double perRecord = client.increase(Signal.COMMITS) / client.increase(Signal.RECORDS_CONSUMED);
        if (client.each(Signal.COMMIT_LATENCY, 2, ms -> ms > max)) {
            return Verdict.found(
                    "a commit takes " + Evidence.number(client.latest(Signal.COMMIT_LATENCY)) + " ms on average");
        }
        if (share > limits.of(SHARE)) {
            return Verdict.found(Evidence.percent(share) + " of the time is spent in commitSync()");
        }
        if (rate > limits.of(RATE) && perRecord > limits.of(PER_RECORD)) {
            return Verdict.found(Evidence.number(perRecord) + " commits for each record, at " + Evidence.number(rate)
                    + " commits/s");
        }
        return Verdict.nothingIfKnown(share)
                .or(Verdict.nothingIfKnown(rate))
                .or(client.has(Signal.COMMIT_LATENCY, 2) ? Verdict.NOTHING : Verdict.NO_EVIDENCE);
    }
}
