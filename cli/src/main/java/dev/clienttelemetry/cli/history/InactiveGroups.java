/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Selects the inactive groups whose committed offsets need not be read in every sample. End offsets are always read.
 */
final class InactiveGroups {
    /**
     * A group that looks inactive in its first sample is still read in every sample for this long, in case it commits.
     */
    private static final long MIN_OBSERVED_MS = 60_000;

    private InactiveGroups() {}

    static Set<String> deferrable(Snapshot snapshot) {
        return snapshot.groups().values().stream()
                .filter(group -> group.inactive()
                        && !group.commitsDue()
                        && group.isLagKnown()
                        && group.lastSampleMs() - group.firstSampleMs() >= MIN_OBSERVED_MS)
                .map(Group::id)
                .collect(Collectors.toUnmodifiableSet());
    }
}
