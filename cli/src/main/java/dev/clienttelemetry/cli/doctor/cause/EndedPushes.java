/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Instance;
import java.util.Optional;

/** Recognizes a reader that only pushes show, if they have ended without a terminating one. */
final class EndedPushes implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (symptoms.reader().group().isPresent() || symptoms.is(Impact.STALLED)) {
            return Optional.empty();
        }
        return symptoms.paused().stream()
                .filter(partition -> partition.verdict().overdue()
                        && symptoms.reader()
                                .instance(partition)
                                .filter(each -> each.isPushing() || each.state() == Instance.State.TERMINATED)
                                .isEmpty())
                .findFirst()
                .map(partition -> new Explanation(
                                Rule.PARTITION_STUCK,
                                Severity.WARNING,
                                "Its pushes have ended, and it commits no offsets. Either the application has stopped, or only its telemetry has.",
                                "Check whether the application runs. If it does, its log says why it no longer pushes.")
                        .at(partition));
    }
}
