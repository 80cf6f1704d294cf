/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.label.Label;
import java.util.Map;

/**
 * The labels and resource attributes that identify a client instance, as of its last push. Immutable.
 *
 * @param rack the pushed {@code client.rack}
 * @param kinds a bit set of each {@link ClientKind} whose metrics the instance has pushed
 * @param nodeId the broker that received the push, or -1 if unknown
 * @param pushIntervalMs 0 if the broker does not report it
 */
public record Identity(
        Map<Label, String> labels,
        ApplicationId application,
        String groupId,
        String transactionalId,
        String rack,
        int kinds,
        int nodeId,
        int pushIntervalMs) {
    /** Returns the value of a label, or an empty string if the push did not have it. */
    public String label(Label label) {
        return labels.getOrDefault(label, "");
    }

    long bytes() {
        long bytes = 256 + ClientStrings.bytes(application.name(), groupId, transactionalId, rack);
        for (String value : labels.values()) {
            bytes += ClientStrings.bytes(value);
        }
        return bytes;
    }
}
