/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Remedies;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.source.Transaction;
import org.apache.kafka.common.TopicPartition;

/** Gives advice about each long-running transaction. A consumer that such a transaction blocks gets its own finding. */
final class OldTransactions implements Check {
    @Override
    public void examine(Examination examination) {
        for (Transaction transaction : examination.snapshot().transactions().values()) {
            String subject = "transaction " + transaction.id();
            if (transaction.open()) {
                examination.guard(subject, () -> examine(examination, transaction, subject));
            }
        }
    }

    private static void examine(Examination examination, Transaction transaction, String subject) {
        long ageMs = examination.snapshot().coverage().admin().lastSuccessMs() - transaction.startMs();
        transaction.partitions().stream()
                .map(TopicPartition::topic)
                .filter(topic -> ageMs >= examination.limitMs(Threshold.OPEN_SECONDS, Scope.CLUSTER.withTopic(topic)))
                .findFirst()
                .ifPresent(topic -> examination
                        .report(Rule.OPEN_TRANSACTION, Severity.ADVICE, subject)
                        .topic(topic)
                        .since(transaction.startMs())
                        .evidence("The transaction has been open for " + HumanFormat.duration(ageMs)
                                + "; its timeout is " + HumanFormat.duration(transaction.timeoutMs()) + ".")
                        .remedy(Remedies.OPEN_TRANSACTION));
    }
}
