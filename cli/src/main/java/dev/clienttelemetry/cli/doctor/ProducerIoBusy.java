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

/** Finds producers whose I/O thread has no time left. */
final class ProducerIoBusy extends InstanceRule {
    private static final Threshold BUSY = new Threshold(
            "max-busy-share",
            0.95,
            "share of the time",
            "From io.wait.time.ns.total, because io.ratio was 0.005 for a client that was busy for 7"
                    + " % of the time.");

    private static final Threshold RATE = new Threshold(
            "min-requests-per-second",
            10,
            "requests a second",
            "A wait counts when it ends, and an idle producer waits long.");

    ProducerIoBusy() {
        super(
                "producer-io-busy",
                "The producer's I/O thread is busy nearly all the time",
                "Do not block in callbacks of send() and in interceptors: this thread calls them. Send fewer and"
                        + " larger requests (linger.ms, batch.size), or use more producers. TLS costs time too.",
                Set.of(ClientKind.PRODUCER),
                List.of(BUSY, RATE),
                Signal.PRODUCER_IO_WAIT_NS,
                Signal.PRODUCER_REQUESTS);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double busy = 1 - client.share(Signal.PRODUCER_IO_WAIT_NS);
        double rate = client.rate(Signal.PRODUCER_REQUESTS);
        return busy > limits.of(BUSY) && rate > limits.of(RATE)
                ? Verdict.found("the I/O thread is busy for " + Evidence.percent(busy) + " of the time")
                : Verdict.nothingIfKnown(busy, rate);
    }
}
