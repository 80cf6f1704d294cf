/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.HarmfulVersions;
import dev.clienttelemetry.otlp.Label;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds versions of client software that are known to be harmful. */
final class HarmfulVersion extends InstanceRule {
    HarmfulVersion() {
        super(
                "harmful-version",
                "The version of the client software is known to be harmful",
                "Upgrade the client library as the report says.",
                Set.of(),
                List.of());
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        String software = client.labels().get(Label.CLIENT_SOFTWARE_NAME);
        String version = client.labels().get(Label.CLIENT_SOFTWARE_VERSION);
        if (software.isEmpty() || version.isEmpty()) {
            return Verdict.NO_EVIDENCE;
        }
        List<HarmfulVersions.Harm> harms = HarmfulVersions.bundled().of(software, version, client.kind());
        return harms.isEmpty()
                ? Verdict.NOTHING
                : Verdict.found(software + " " + version + " "
                        + harms.stream()
                                .map(harm -> harm.text() + " (" + harm.reference() + ")")
                                .collect(Collectors.joining("; ")));
    }
}
