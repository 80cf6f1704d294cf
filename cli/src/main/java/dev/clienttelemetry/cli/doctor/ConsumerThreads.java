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

/** Finds consumers of the new group protocol whose threads wait for one another. */
final class ConsumerThreads extends InstanceRule {
    private static final Threshold NETWORK = new Threshold(
            "max-network-poll-ms",
            10000,
            "ms",
            "The network thread polls at least every 5 s, also if there is nothing to do. Two pushes"
                    + " in a row are needed.");

    private static final Threshold QUEUE = new Threshold(
            "max-event-queue-ms",
            1000,
            "ms",
            "The network thread takes an event within milliseconds. Two pushes in a row are needed.");

    private static final Threshold UNSENT = new Threshold(
            "max-unsent-ms",
            5000,
            "ms",
            "Requests wait while there is no connection, some seconds at the start. Two pushes in a"
                    + " row are needed.");

    private static final Threshold EXPIRED =
            new Threshold("max-expired-events", 0, "events", "Each is a call of the application that timed out.");

    ConsumerThreads() {
        super(
                "consumer-threads",
                "The consumer's network thread does not keep up",
                "Give the process more CPU and look for long garbage collections. Many partitions or"
                        + " commits in one consumer keep this thread busy too.",
                Set.of(ClientKind.CONSUMER),
                List.of(NETWORK, QUEUE, UNSENT, EXPIRED),
                Signal.NETWORK_POLL_MAX,
                Signal.EVENT_QUEUE_TIME_MAX,
                Signal.UNSENT_TIME_MAX,
                Signal.EVENTS_EXPIRED);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double network = limits.of(NETWORK);
        double queue = limits.of(QUEUE);
        double unsent = limits.of(UNSENT);
        if (client.each(Signal.NETWORK_POLL_MAX, 2, ms -> ms > network)) {
            return Verdict.found("up to " + Evidence.number(client.latest(Signal.NETWORK_POLL_MAX))
                    + " ms between two polls of the network thread");
        }
        if (client.each(Signal.EVENT_QUEUE_TIME_MAX, 2, ms -> ms > queue)) {
            return Verdict.found("events waited up to " + Evidence.number(client.latest(Signal.EVENT_QUEUE_TIME_MAX))
                    + " ms for the network thread");
        }
        if (client.each(Signal.UNSENT_TIME_MAX, 2, ms -> ms > unsent)) {
            return Verdict.found("requests waited up to " + Evidence.number(client.latest(Signal.UNSENT_TIME_MAX))
                    + " ms to be sent");
        }
        if (client.latest(Signal.EVENTS_EXPIRED) > limits.of(EXPIRED)) {
            return Verdict.found(Evidence.number(client.latest(Signal.EVENTS_EXPIRED)) + " events expired");
        }
        return client.has(Signal.NETWORK_POLL_MAX, 2) || client.has(Signal.EVENT_QUEUE_TIME_MAX, 2)
                ? Verdict.NOTHING
                : Verdict.NO_EVIDENCE;
    }
}
