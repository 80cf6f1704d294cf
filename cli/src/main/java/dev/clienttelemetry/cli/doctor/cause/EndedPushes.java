/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Instance;
import java.util.Optional;

/** Recognizes a standalone consumer that has stopped pushing without sending a terminating push. */
final class EndedPushes implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (symptoms.consumer().group().isPresent() || symptoms.is(Impact.STALLED)) {
            return Optional.empty();
        }
        return symptoms.stopped().stream()
                .filter(partition -> partition.verdict().overdue() && hasGoneSilent(symptoms, partition))
                .findFirst()
                .map(partition -> new Explanation(
                                Rule.PARTITION_STUCK,
                                Severity.WARNING,
                                "The consumer has stopped pushing metrics, and it does not commit offsets. Either the"
                                        + " application or only its telemetry has stopped.",
                                "Check whether the application is running. If it is, check its log for the reason why"
                                        + " it stopped pushing.")
                        .at(partition));
    }

    private static boolean hasGoneSilent(Symptoms symptoms, ConsumedPartition partition) {
        return symptoms.consumer()
                .instance(partition)
                .filter(each -> each.isPushing() || each.state() == Instance.State.TERMINATED)
                .isEmpty();
    }
}
