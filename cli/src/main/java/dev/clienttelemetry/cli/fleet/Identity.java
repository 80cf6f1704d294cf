/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.label.Label;
import java.util.Map;

/**
 * Says who an instance is, by its last push.
 *
 * @param rack the pushed {@code client.rack}
 * @param kinds a bit for the ordinal of each {@link ClientKind} whose metrics it pushed
 * @param nodeId the broker that received the push, -1 if unknown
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
    public String label(Label label) {
        return labels.getOrDefault(label, "");
    }

    long bytes() {
        long bytes = 256 + Texts.bytes(application.name(), groupId, transactionalId, rack);
        for (String value : labels.values()) {
            bytes += Texts.bytes(value);
        }
        return bytes;
    }
}
