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

/** Finds producers whose requests and batches have hardly more than one record. */
final class RecordsNotBatched extends InstanceRule {
    private static final Threshold RATE = new Threshold(
            "min-records-per-second", 100, "records a second", "At lower rates there is nothing to batch.");

    private static final Threshold PER_REQUEST = new Threshold(
            "min-records-per-request",
            2,
            "records in a request",
            "A recorded healthy producer sends 50 in each request.");

    private static final Threshold BATCH = new Threshold(
            "min-batch-to-record",
            1.5,
            "size of a batch by that of a record",
            "A batch of one record is about as large as the record. Only applied to uncompressed" + " data.");

    RecordsNotBatched() {
        super(
                "records-not-batched",
                "The producer sends its records one by one",
                "Raise linger.ms (5 to 100) and batch.size. Do not call get() or flush() after each" + " send().",
                Set.of(ClientKind.PRODUCER),
                List.of(RATE, PER_REQUEST, BATCH),
                Signal.RECORDS_SENT,
                Signal.PRODUCER_REQUESTS,
                Signal.BATCH_SIZE,
                Signal.RECORD_SIZE,
                Signal.COMPRESSION_RATE);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double rate = client.rate(Signal.RECORDS_SENT);
        double perRequest = client.increase(Signal.RECORDS_SENT) / client.increase(Signal.PRODUCER_REQUESTS);
        double batch = client.latest(Signal.BATCH_SIZE) / client.latest(Signal.RECORD_SIZE);
        boolean isUncompressed = client.latest(Signal.COMPRESSION_RATE) >= 1;
        if (Double.isNaN(rate) || rate <= limits.of(RATE)) {
            return Verdict.nothingIfKnown(rate);
        }
        if (perRequest < limits.of(PER_REQUEST)) {
            return Verdict.found(
                    Evidence.number(perRequest) + " records in a request at " + Evidence.number(rate) + " records/s");
        }
        if (isUncompressed && batch < limits.of(BATCH)) {
            return Verdict.found("a batch is " + Evidence.number(batch) + " times as large as a record, at "
                    + Evidence.number(rate) + " records/s");
        }
        return Verdict.nothingIfKnown(perRequest).or(Verdict.nothingIfKnown(batch));
    }
}
