/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group with its lag by partition. Offsets and lag that are not current are unknown. */
public record GroupRow(
        String groupId,
        String type,
        String state,
        String application,
        boolean current,
        boolean inactive,
        boolean retired,
        int members,
        double lag,
        double lagSeconds,
        List<PartitionRow> partitions) {
    /** The progress of the group in a partition. The last three components describe the member that owns it. */
    public record PartitionRow(
            String topic,
            int partition,
            double committedOffset,
            double endOffset,
            double lag,
            double lagSeconds,
            boolean retired,
            String clientId,
            String host,
            @Nullable String clientInstanceId) {}
}
