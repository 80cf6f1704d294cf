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

/** Finds clients that connect again and again. */
final class ConnectionsComeAndGo extends InstanceRule {
    private static final Threshold RATE = new Threshold(
            "max-connections-per-minute",
            10,
            "connections a minute",
            "After its first push a client has its connections. As many must have been opened in" + " total.");

    ConnectionsComeAndGo() {
        super(
                "connections-come-and-go",
                "The client opens connections all the time",
                "Raise connections.max.idle.ms on the client, on the brokers and on load balancers"
                        + " between them. Look for failed authentications and for brokers that restart.",
                Set.of(ClientKind.PRODUCER, ClientKind.CONSUMER),
                List.of(RATE),
                Signal.PRODUCER_CONNECTIONS,
                Signal.CONSUMER_CONNECTIONS);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        Verdict verdict = Verdict.NO_EVIDENCE;
        for (Signal signal : List.of(Signal.PRODUCER_CONNECTIONS, Signal.CONSUMER_CONNECTIONS)) {
            double opened = client.increase(signal);
            double minutes = Math.max(1, client.seconds(signal) / 60);
            if (opened > limits.of(RATE) * minutes) {
                return Verdict.found(Evidence.number(opened) + " connections were opened within "
                        + Evidence.number(client.seconds(signal)) + " s");
            }
            verdict = verdict.or(Verdict.nothingIfKnown(opened));
        }
        return verdict;
    }
}
