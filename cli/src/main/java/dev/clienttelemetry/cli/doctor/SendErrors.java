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

/** Finds producers that lose records or send many of them again. */
final class SendErrors extends InstanceRule {
    private static final Threshold ERRORS =
            new Threshold("max-errors", 0, "records", "A failed record is lost unless the application sends it again.");

    private static final Threshold RETRIES = new Threshold(
            "max-retry-share",
            0.01,
            "share of the records",
            "A leader that moves causes a few retries; more than 1 % is not normal.");

    SendErrors() {
        super(
                "send-errors",
                "Records fail, or are sent more than once",
                "Look at the exceptions of send() and, by topic, at topic.record.error.total. Raise"
                        + " delivery.timeout.ms if records expire. Retries alone come from timeouts and from"
                        + " leaders that move: look at the brokers.",
                Set.of(ClientKind.PRODUCER),
                List.of(ERRORS, RETRIES),
                Signal.RECORD_ERRORS,
                Signal.RECORD_RETRIES,
                Signal.RECORDS_SENT);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double errors = client.increase(Signal.RECORD_ERRORS);
        double retries = client.increase(Signal.RECORD_RETRIES);
        double sent = client.increase(Signal.RECORDS_SENT);
        if (errors > limits.of(ERRORS)) {
            return Verdict.found(Evidence.number(errors) + " records failed of " + Evidence.number(sent));
        }
        if (retries > limits.of(RETRIES) * Math.max(1, sent)) {
            return Verdict.found(Evidence.number(retries) + " records were sent again of " + Evidence.number(sent));
        }
        return Verdict.nothingIfKnown(errors).or(Verdict.nothingIfKnown(retries, sent));
    }
}
