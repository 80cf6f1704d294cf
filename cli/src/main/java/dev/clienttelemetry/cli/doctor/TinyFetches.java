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

/** Finds consumers that fetch little, often. */
final class TinyFetches extends InstanceRule {
    private static final Threshold RATE = new Threshold(
            "max-fetches-per-second",
            50,
            "requests a second",
            "With fetch.min.bytes=1 each record that arrives ends a fetch.");

    private static final Threshold BYTES = new Threshold(
            "min-bytes-per-fetch", 1024, "bytes", "A request and its response have about 150 bytes of their own.");

    private static final Threshold RECORDS = new Threshold(
            "min-records-per-fetch",
            10,
            "records",
            "A recorded healthy consumer of small records fetches 932 bytes, but 50 records, 128" + " times a second.");

    TinyFetches() {
        super(
                "tiny-fetches",
                "The consumer fetches little at a time, and often",
                "Raise fetch.min.bytes (1 by default), for example to 65536. fetch.max.wait.ms bounds the"
                        + " latency that this adds.",
                Set.of(ClientKind.CONSUMER),
                List.of(RATE, BYTES, RECORDS),
                Signal.FETCHES,
                Signal.BYTES_CONSUMED,
                Signal.RECORDS_CONSUMED);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double rate = client.rate(Signal.FETCHES);
        double bytes = client.increase(Signal.BYTES_CONSUMED) / client.increase(Signal.FETCHES);
        double records = client.increase(Signal.RECORDS_CONSUMED) / client.increase(Signal.FETCHES);
        return rate > limits.of(RATE) && bytes < limits.of(BYTES) && records < limits.of(RECORDS)
                ? Verdict.found(
                        Evidence.number(bytes) + " bytes in each of " + Evidence.number(rate) + " fetch requests/s")
                : Verdict.nothingIfKnown(rate);
    }
}
