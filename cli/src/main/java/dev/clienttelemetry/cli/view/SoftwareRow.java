/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.core.client.HarmfulVersions.Defect;
import dev.clienttelemetry.core.label.ApplicationId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes one version of a client library whose clients have pushed metrics or are connected to a broker.
 *
 * @param instances the number of instances that pushed within the period for which history is kept
 * @param active the number of those that still push
 * @param connections the open connections to all brokers
 * @param notPushingReason the likely reason, if the software is connected and no instance pushes
 * @param defects the known defects. For software that does not push, these are the defects of all client types
 */
public record SoftwareRow(
        String softwareName,
        String softwareVersion,
        int instances,
        int active,
        double connections,
        List<ApplicationId> applications,
        @Nullable Instant firstSeen,
        @Nullable Instant lastSeen,
        @Nullable String notPushingReason,
        List<Defect> defects) {
    /** Returns whether the software sends its name. The brokers' own connections do not, so their row always exists. */
    public boolean hasName() {
        return !softwareName.equals("unknown");
    }
}
