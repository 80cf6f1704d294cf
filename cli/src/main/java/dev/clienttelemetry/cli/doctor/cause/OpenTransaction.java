/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Remedies;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.source.Transaction;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recognizes a consumer that is blocked at the first record of an open transaction. */
final class OpenTransaction implements Cause {
    /** Nearly every sample of a busy transactional topic shows an open transaction, so a younger one is no finding. */
    private static final long MIN_OPEN_MS = 30 * Limits.SECOND_MS;

    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        return symptoms.stopped().stream()
                .filter(OpenTransaction::isBlocked)
                .findFirst()
                .flatMap(partition -> explain(symptoms, partition));
    }

    /**
     * Returns whether the consumer has reached the last stable offset, which {@code read_committed} does not let it
     * pass.
     */
    static boolean isBlocked(ConsumedPartition partition) {
        double stable = partition.log().lastStable().latest();
        double offset = partition.committed().isEmpty() && partition.pushed().isEmpty() ? stable : partition.offset();
        boolean hasOpenTransaction = stable < partition.log().end().latest();
        boolean hasReachedIt = offset >= stable - Limits.MARKER_LAG || partition.position() == stable;
        return hasOpenTransaction && hasReachedIt && offset <= stable;
    }

    private static Optional<Explanation> explain(Symptoms symptoms, ConsumedPartition partition) {
        if (!partition.hasActiveConsumer() && !symptoms.is(Impact.STALLED)) {
            return Optional.empty();
        }
        Optional<Transaction> oldest = symptoms.snapshot().transactions().values().stream()
                .filter(each -> each.open() && each.partitions().contains(partition.id()))
                .min(Comparator.comparingLong(Transaction::startMs));
        Optional<Transaction> visible = oldest.filter(each -> partition.sampleMs() - each.startMs() >= MIN_OPEN_MS);
        if (visible.isEmpty() && !mayBeInvisible(symptoms, partition, oldest.isPresent())) {
            return Optional.empty();
        }
        long openMs = visible.map(each -> partition.sampleMs() - each.startMs())
                .orElse(partition.timeWithoutProgressMs() < Limits.STANDSTILL_MS ? 0 : partition.timeLagMs());
        Severity minSeverity = openMs >= symptoms.limitMs(Threshold.OPEN_SECONDS) ? Severity.WARNING : Severity.ADVICE;
        if (visible.isEmpty()) {
            return Optional.of(new Explanation(
                            Rule.OPEN_TRANSACTION,
                            minSeverity,
                            "The consumer is blocked at the last stable offset of " + partition.id()
                                    + ", and the transaction that blocks it is not visible.",
                            "Look for a hanging transaction with 'kafka-transactions.sh find-hanging --topic "
                                    + partition.id().topic() + "'. If it lists one"
                                    + " in this partition, end it with 'kafka-transactions.sh abort', which discards its"
                                    + " records. A transaction is also invisible if the"
                                    + " doctor's principal is not authorized to describe its transactional id, or if"
                                    + " the cluster cannot list transactions.")
                    .at(partition));
        }
        Transaction transaction = visible.get();
        return Optional.of(new Explanation(
                        Rule.OPEN_TRANSACTION,
                        minSeverity,
                        "Transaction " + transaction.id() + " has been open for " + HumanFormat.duration(openMs)
                                + "; its timeout is " + HumanFormat.duration(transaction.timeoutMs()) + ".",
                        Remedies.OPEN_TRANSACTION)
                .at(partition)
                .by(producer(symptoms, transaction)));
    }

    /**
     * Returns whether the first blocked record is old, although no old transaction is visible. Records can have old
     * timestamps, so a young transaction explains the block until the samples show that the block has lasted longer.
     */
    private static boolean mayBeInvisible(Symptoms symptoms, ConsumedPartition partition, boolean hasYoungTransaction) {
        double stable = partition.log().lastStable().latest();
        boolean old = partition.recordAgeMs(stable) >= MIN_OPEN_MS;
        if (old || !hasYoungTransaction) {
            symptoms.suspect();
        }
        return old && (!hasYoungTransaction || partition.timeWithoutProgressMs() >= MIN_OPEN_MS);
    }

    /** Returns the producer that pushes the transactional id, unless several principals claim it. */
    private static @Nullable Instance producer(Symptoms symptoms, Transaction transaction) {
        List<Instance> claimants = symptoms.examination().instances(ClientKind.PRODUCER).stream()
                .filter(each -> each.transactionalId().equals(transaction.id()))
                .toList();
        return claimants.stream()
                                .map(each -> each.application().principal())
                                .distinct()
                                .count()
                        == 1
                ? Collections.max(claimants, Comparator.comparingLong(Instance::firstMs))
                : null;
    }
}
