/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Optional;

/** Recognizes a Kafka Streams application that is restoring state before it processes a partition. */
final class StateRestoration implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        return symptoms.stopped().stream()
                .filter(partition ->
                        symptoms.recent(partition, Signal.RESTORED_RECORDS).increase() > 0)
                .findFirst()
                .map(partition -> new Explanation(
                                Rule.LAG_GROWS,
                                Severity.ADVICE,
                                "Kafka Streams is restoring state before it processes these partitions.",
                                "Wait for the restoration to finish. A persistent state.dir and num.standby.replicas"
                                        + " shorten the next one.")
                        .at(partition));
    }
}
