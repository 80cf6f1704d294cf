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

/** Finds members whose heartbeats are late. */
final class HeartbeatsLate extends InstanceRule {
    private static final Threshold AGE = new Threshold(
            "max-age-seconds",
            10,
            "s",
            "heartbeat.interval.ms is 3 s by default and not pushed; recorded healthy consumers have" + " up to 4 s.");

    private static final Threshold TIME = new Threshold(
            "max-response-ms",
            1000,
            "ms",
            "A coordinator responds within milliseconds. Two pushes in a row are needed.");

    HeartbeatsLate() {
        super(
                "heartbeats-late",
                "Heartbeats are late, so the group may remove the member",
                "Look for long garbage collections, a CPU limit and a slow group coordinator. Then raise"
                        + " session.timeout.ms.",
                Set.of(ClientKind.CONSUMER),
                List.of(AGE, TIME),
                Signal.LAST_HEARTBEAT,
                Signal.HEARTBEAT_TIME_MAX);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double age = client.latest(Signal.LAST_HEARTBEAT);
        double max = limits.of(TIME);
        if (age > limits.of(AGE)) {
            return Verdict.found("the last heartbeat was " + Evidence.number(age) + " s ago");
        }
        if (client.each(Signal.HEARTBEAT_TIME_MAX, 2, ms -> ms > max)) {
            return Verdict.found(
                    "a heartbeat took " + Evidence.number(client.latest(Signal.HEARTBEAT_TIME_MAX)) + " ms");
        }
        return Verdict.nothingIfKnown(age)
                .or(client.has(Signal.HEARTBEAT_TIME_MAX, 2) ? Verdict.NOTHING : Verdict.NO_EVIDENCE);
    }
}
