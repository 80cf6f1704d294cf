/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Position;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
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
                        && partition.gapMs() >= Limits.STANDSTILL_MS
                        && symptoms.justifiesWarning(partition)
                        && rereads(symptoms, partition))
                .findFirst()
                .map(partition -> new Explanation(
                                Rule.PARTITION_STUCK,
                                severity(symptoms, partition),
                                "The consumer keeps consuming the same records.",
                                "The application is seeking back after a failure, so look for the exception in its"
                                        + " log. Fix the cause, or limit the"
                                        + " retries and send the record to a dead-letter topic.")
                        .at(partition));
    }

    private static Severity severity(Symptoms symptoms, ConsumedPartition partition) {
        boolean trusted = symptoms.consumer()
                .instance(partition)
                .filter(symptoms.consumer()::trusts)
                .isPresent();
        return trusted && partition.verdict().overdue() ? Severity.CRITICAL : Severity.WARNING;
    }

    private static boolean rereads(Symptoms symptoms, ConsumedPartition partition) {
        List<ConsumedPartition> all = symptoms.ofSameConsumer(partition);
        double consumed = symptoms.recent(partition, Signal.RECORDS_CONSUMED).rate();
        List<Position> positions =
                all.stream().flatMap(each -> each.pushed().stream()).toList();
        double advance = positions.stream()
                .mapToDouble(each -> Trends.tail(each.lead(), Limits.RECENT_MS).rate())
                .reduce(Double.NaN, Load::sum);
        double arriving =
                all.stream().mapToDouble(each -> each.log().end().currentRate()).sum();
        // A consumer with a backlog counts a large fetch all at once, so the count is meaningful only if its positions
        // are at the end or are not advancing.
        boolean atEnd = positions.stream()
                .allMatch(each -> Trends.tail(each.lag(), Limits.RECENT_MS).max() < Limits.FEW_RECORDS);
        return partition.position() > partition.offset()
                && (advance == 0
                        ? consumed > 0
                        : atEnd && consumed > Limits.REREAD_FACTOR * Math.max(arriving, advance));
    }
}
