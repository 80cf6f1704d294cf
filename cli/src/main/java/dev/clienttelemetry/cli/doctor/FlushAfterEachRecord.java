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

/** Finds producers that wait in flush(). */
final class FlushAfterEachRecord extends InstanceRule {
    private static final Threshold SHARE = new Threshold(
            "max-flush-share",
            0.1,
            "share of the time",
            "flush() waits for all records that were sent before; recorded healthy producers do not" + " call it.");

    FlushAfterEachRecord() {
        super(
                "flush-after-each-record",
                "The application spends much of its time in flush()",
                "Do not call flush() after each record. Use the callback of send(), and flush once at the"
                        + " end of a unit of work.",
                Set.of(ClientKind.PRODUCER),
                List.of(SHARE),
                Signal.FLUSH_NS);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double share = client.share(Signal.FLUSH_NS);
        return share > limits.of(SHARE)
                ? Verdict.found(Evidence.percent(share) + " of the time is spent in flush()")
                : Verdict.nothingIfKnown(share);
    }
}
