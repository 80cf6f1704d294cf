/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.doctor.impact.Position;
import dev.clienttelemetry.cli.doctor.impact.RepeatedRecords;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import java.util.Optional;

/**
 * Recognizes a consumer that seeks back after a failure. Its position may reach the end of the partition although it is
 * making no progress.
 */
final class Rereading implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        return symptoms.stopped().stream()
                .filter(partition -> !partition.committed().isEmpty()
                        && partition.timeWithoutProgressMs() >= Limits.STANDSTILL_MS
                        && symptoms.justifiesWarning(partition)
                        && rereads(symptoms, partition))
                .findFirst()
                .map(partition -> new Explanation(
                                Rule.PARTITION_STUCK,
                                Severity.WARNING,
                                "The consumer keeps consuming the same records.",
                                "The application is seeking back after a failure, so look for the exception in its"
                                        + " log. The record that fails is "
                                        + StoppedPartitions.AT_OR_AFTER_OFFSET + ". Fix the cause, or"
                                        + " limit the retries and send the record to a dead-letter topic.")
                        .at(partition));
    }

    private static boolean rereads(Symptoms symptoms, ConsumedPartition partition) {
        RepeatedRecords repeated = partition.pushed().map(Position::repeated).orElse(RepeatedRecords.NONE);
        return partition.position() > partition.offset()
                && (symptoms.is(Impact.STALLED)
                        ? repeated != RepeatedRecords.NONE
                        : repeated == RepeatedRecords.CERTAIN);
    }
}
