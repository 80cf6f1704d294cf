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

/** Finds clients whose authentication fails. */
final class AuthenticationFails extends InstanceRule {
    private static final Threshold FAILURES =
            new Threshold("max-failures", 0, "authentications", "A client that pushes got in before.");

    AuthenticationFails() {
        super(
                "authentication-fails",
                "Authentication fails",
                "Look at the credentials and when they expire (sasl.* and ssl.* settings). A client that"
                        + " never gets in pushes nothing, so it is not seen here.",
                Set.of(ClientKind.PRODUCER, ClientKind.CONSUMER),
                List.of(FAILURES),
                Signal.PRODUCER_FAILED_AUTH,
                Signal.PRODUCER_FAILED_REAUTH,
                Signal.CONSUMER_FAILED_AUTH,
                Signal.CONSUMER_FAILED_REAUTH);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        Verdict verdict = Verdict.NO_EVIDENCE;
        for (Signal signal : List.of(
                Signal.PRODUCER_FAILED_AUTH,
                Signal.PRODUCER_FAILED_REAUTH,
                Signal.CONSUMER_FAILED_AUTH,
                Signal.CONSUMER_FAILED_REAUTH)) {
            double failures = client.increase(signal);
            if (failures > limits.of(FAILURES)) {
                return Verdict.found(signal.metric() + " rose by " + Evidence.number(failures));
            }
            verdict = verdict.or(Verdict.nothingIfKnown(failures));
        }
        return verdict;
    }
}
