/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import java.util.List;

/** Runs the checks of producers, brokers and configuration. */
public final class Checks {
    private static final List<Check> ALL = List.of(
            new OfflinePartitions(),
            new SendErrors(),
            new RejectedWrites(),
            new ProduceQuotas(),
            new OldTransactions(),
            new SlowBrokers(),
            new DeadLetters(),
            new ProducerLeaks(),
            new ProducerChurn(),
            new ClientErrors(),
            new ConfigurationAdvice(),
            new RejectedPushes());

    private Checks() {}

    public static void examine(Examination examination) {
        ALL.forEach(check ->
                examination.guard("check " + check.getClass().getSimpleName(), () -> check.examine(examination)));
    }
}
