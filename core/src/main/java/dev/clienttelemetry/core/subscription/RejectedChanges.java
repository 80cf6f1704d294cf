/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import dev.clienttelemetry.core.message.Quoted;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Formats the changes that were rejected. Changes with the same reason, such as a missing ACL, share one line. */
public final class RejectedChanges {
    private RejectedChanges() {}

    /**
     * Returns a line for each reason, with the names of the subscriptions.
     *
     * @param rejected the reasons by name, as {@link ClusterSubscriptions#apply} returns them
     */
    public static List<String> lines(Map<String, String> rejected) {
        Map<String, String> namesByReason = new TreeMap<>();
        rejected.forEach((name, reason) -> namesByReason.merge(reason, Quoted.text(name), (a, b) -> a + ", " + b));
        return namesByReason.entrySet().stream()
                .map(reason -> reason.getValue() + ": " + reason.getKey())
                .toList();
    }
}
