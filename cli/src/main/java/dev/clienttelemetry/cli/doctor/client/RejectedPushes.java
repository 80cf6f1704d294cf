/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Broker;

/** Gives advice about the pushes that a broker rejects or drops. */
final class RejectedPushes implements Check {
    @Override
    public void examine(Examination examination) {
        for (Broker broker : examination.snapshot().brokers().values()) {
            String subject = "broker " + broker.nodeId();
            double rejected = broker.series(Broker.Counter.PUSHES_REJECTED).increase();
            double dropped = broker.series(Broker.Counter.PUSHES_DROPPED).increase();
            if (rejected > 0) {
                examination
                        .report(Rule.TELEMETRY_REJECTED, Severity.ADVICE, subject)
                        .evidence("Pushes that Kafka rejected as too large or malformed: "
                                + HumanFormat.number(rejected) + ".")
                        .remedy("Raise telemetry.max.bytes or subscribe to fewer metrics. Then restart the client,"
                                + " because it has stopped pushing.");
            } else if (dropped > 0) {
                examination
                        .report(Rule.TELEMETRY_REJECTED, Severity.ADVICE, subject)
                        .evidence("Pushes that the plugin dropped: " + HumanFormat.number(dropped) + ".")
                        .remedy("The broker's log names the exporter and the reason.");
            }
        }
    }
}
