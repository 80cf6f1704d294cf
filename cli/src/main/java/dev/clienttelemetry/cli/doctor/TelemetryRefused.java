/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import java.util.ArrayList;
import java.util.List;

/** Finds brokers that refuse or lose telemetry, and clients that fell silent. */
final class TelemetryRefused extends Rule {
    private static final Threshold SILENCE = new Threshold(
            "max-silent-intervals",
            1.5,
            "push intervals",
            "A client pushes once in each interval (KIP-714); half of one is for a slow push.");

    TelemetryRefused() {
        super(
                "telemetry-refused",
                "Telemetry is refused or lost, or a client fell silent",
                "Look at the plugin's metrics by error.type, and at the log of the broker. Restart a client whose push was"
                        + " refused with INVALID_RECORD: it is silent until then. A client that was killed is silent too,"
                        + " and so is a producer that closed while it was idle.",
                metricsAndTime(),
                List.of(SILENCE));
    }

    private static List<String> metricsAndTime() {
        List<String> read = new ArrayList<>(BrokerHistory.METRICS);
        read.add("the time of the last push");
        return read;
    }

    @Override
    void examine(Observations observations, Examination examination) {
        observations.brokers().forEach((name, broker) -> {
            List<String> increases = broker.increases();
            Verdict verdict = broker.isKnown() ? Verdict.NOTHING : Verdict.NO_EVIDENCE;
            examination.add(this, name, increases.isEmpty() ? verdict : Verdict.found(String.join(", ", increases)));
        });
        for (ClientHistory client : observations.clients()) {
            examination.add(this, client, examine(client, observations.nowMs(), examination.limits()));
        }
    }

    private static Verdict examine(ClientHistory client, long nowMs, RuleSettings limits) {
        if (client.terminated()) {
            return Verdict.NOTHING;
        }
        if (client.ended()) {
            return Verdict.found("the broker gave it up, because it stopped pushing without a last push");
        }
        if (client.pushIntervalMs() == 0) {
            return Verdict.NO_EVIDENCE;
        }
        double silentMs = nowMs - client.lastMs();
        return silentMs > limits.of(SILENCE) * client.pushIntervalMs()
                ? Verdict.found("silent for " + Evidence.number(silentMs / 1000) + " s, at a push interval of "
                        + Evidence.number(client.pushIntervalMs() / 1000.0) + " s")
                : Verdict.NOTHING;
    }
}
