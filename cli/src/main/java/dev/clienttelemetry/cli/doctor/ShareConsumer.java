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

/** Finds share consumers that are slow or whose acknowledgements fail. */
final class ShareConsumer extends InstanceRule {
    private static final Threshold INTERVAL = new Threshold(
            "max-poll-ms",
            15000,
            "ms",
            "Half of the default of group.share.record.lock.duration.ms (30 s), which is not pushed.");

    private static final Threshold IDLE = new Threshold(
            "min-idle-ratio",
            0.1,
            "share of the time in poll()",
            "As in slow-poll-loop. Three pushes in a row are needed.");

    private static final Threshold ERRORS = new Threshold(
            "max-ack-errors", 0, "acknowledgements", "The records of a failed acknowledgement are delivered again.");

    ShareConsumer() {
        super(
                "share-consumer",
                "The share consumer is slow, or its acknowledgements fail",
                "Make processing faster or fetch less at a time, so that records are acknowledged before"
                        + " their lock expires; else raise group.share.record.lock.duration.ms.",
                Set.of(ClientKind.SHARE),
                List.of(INTERVAL, IDLE, ERRORS),
                Signal.SHARE_POLL_INTERVAL_MAX,
                Signal.SHARE_POLL_IDLE,
                Signal.SHARE_ACK_ERRORS);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double interval = client.latest(Signal.SHARE_POLL_INTERVAL_MAX);
        double errors = client.increase(Signal.SHARE_ACK_ERRORS);
        double idle = limits.of(IDLE);
        if (errors > limits.of(ERRORS)) {
            return Verdict.found(Evidence.number(errors) + " acknowledgements failed");
        }
        if (interval > limits.of(INTERVAL)) {
            return Verdict.found("up to " + Evidence.number(interval) + " ms between two calls of poll()");
        }
        if (client.each(Signal.SHARE_POLL_IDLE, 3, ratio -> ratio < idle)) {
            return Verdict.found("the application is busy for "
                    + Evidence.percent(1 - client.latest(Signal.SHARE_POLL_IDLE)) + " of the time");
        }
        return Verdict.nothingIfKnown(errors).or(Verdict.nothingIfKnown(interval));
    }
}
