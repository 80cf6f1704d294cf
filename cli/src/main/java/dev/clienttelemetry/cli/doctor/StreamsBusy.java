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

/** Finds threads of Kafka Streams without a reserve. */
final class StreamsBusy extends InstanceRule {
    private static final Threshold BUSY = new Threshold(
            "max-busy-ratio",
            0.9,
            "share of the time",
            "The rest is the time in poll(). Two pushes in a row are needed.");

    StreamsBusy() {
        super(
                "streams-busy",
                "A Kafka Streams thread is busy nearly all the time",
                "Raise num.stream.threads or start more instances, up to the number of tasks, or make"
                        + " processors faster.",
                Set.of(ClientKind.STREAMS),
                List.of(BUSY),
                Signal.PROCESS_RATIO,
                Signal.PUNCTUATE_RATIO,
                Signal.COMMIT_RATIO);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        List<ClientHistory.Push> pushes = client.pushes();
        if (pushes.size() < 2) {
            return Verdict.NO_EVIDENCE;
        }
        double busy = busy(client.lastPush());
        double before = busy(pushes.get(pushes.size() - 2));
        return Math.min(busy, before) > limits.of(BUSY)
                ? Verdict.found("a thread is busy for " + Evidence.percent(busy) + " of the time")
                : Verdict.nothingIfKnown(busy);
    }

    private static double busy(ClientHistory.Push push) {
        return push.value(Signal.PROCESS_RATIO) + push.value(Signal.PUNCTUATE_RATIO) + push.value(Signal.COMMIT_RATIO);
    }
}
