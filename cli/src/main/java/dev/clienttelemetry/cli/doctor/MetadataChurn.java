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

/** Finds producers that ask for metadata all the time. */
final class MetadataChurn extends InstanceRule {
    private static final Threshold AGE =
            new Threshold("min-age-seconds", 5, "s", "metadata.max.age.ms is five minutes by default. In each push.");

    private static final Threshold SPAN = new Threshold(
            "min-span-seconds",
            15,
            "s",
            "The metadata of a client that has just started is young in its first pushes.");

    MetadataChurn() {
        super(
                "metadata-churn",
                "The producer requests metadata all the time",
                "Look for topics that do not exist, for leaders that move, and for a small" + " metadata.max.age.ms.",
                Set.of(ClientKind.PRODUCER),
                List.of(AGE, SPAN),
                Signal.METADATA_AGE);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double young = limits.of(AGE);
        if (client.values(Signal.METADATA_AGE).size() < 3 || client.seconds(Signal.METADATA_AGE) < limits.of(SPAN)) {
            return Verdict.NO_EVIDENCE;
        }
        return client.values(Signal.METADATA_AGE).stream().allMatch(age -> age < young)
                ? Verdict.found("the metadata is younger than " + Evidence.number(young) + " s in each push within "
                        + Evidence.number(client.seconds(Signal.METADATA_AGE)) + " s")
                : Verdict.NOTHING;
    }
}
