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

/** Finds clients that brokers delay. */
final class ThrottledByQuota extends InstanceRule {
    private static final Threshold TIME = new Threshold(
            "max-throttle-ms", 0, "ms on average", "Without a quota it is 0. Two pushes in a row are needed.");

    ThrottledByQuota() {
        super(
                "throttled-by-quota",
                "Quotas of the brokers throttle the client",
                "Raise the quota (kafka-configs.sh --alter --add-config with producer_byte_rate,"
                        + " consumer_byte_rate or request_percentage), or send and read less.",
                Set.of(ClientKind.PRODUCER, ClientKind.CONSUMER, ClientKind.SHARE),
                List.of(TIME),
                Signal.PRODUCE_THROTTLE,
                Signal.FETCH_THROTTLE,
                Signal.SHARE_THROTTLE);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double max = limits.of(TIME);
        Verdict verdict = Verdict.NO_EVIDENCE;
        for (Signal signal : List.of(Signal.PRODUCE_THROTTLE, Signal.FETCH_THROTTLE, Signal.SHARE_THROTTLE)) {
            if (client.each(signal, 2, ms -> ms > max)) {
                return Verdict.found(
                        "delayed by " + Evidence.number(client.latest(signal)) + " ms on average, in two pushes");
            }
            verdict = verdict.or(client.has(signal, 2) ? Verdict.NOTHING : Verdict.NO_EVIDENCE);
        }
        return verdict;
    }
}
