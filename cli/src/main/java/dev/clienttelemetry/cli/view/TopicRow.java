/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import java.util.List;

/**
 * A topic with the applications that write and read it.
 *
 * @param partitions the number of partitions whose offsets are known
 * @param recordsPerSecond the growth of the end offsets; before their second sample, the sum of the writers
 * @param lag the highest lag of a reader
 */
public record TopicRow(
        String topic, int partitions, double recordsPerSecond, double lag, List<Flow> writers, List<Flow> readers) {
    /** The records that one application writes to the topic, or reads from it in one group. A writer has no group and no lag. */
    public record Flow(
            String application,
            String principal,
            String groupId,
            double recordsPerSecond,
            double bytesPerSecond,
            double lag,
            double lagSeconds) {}
}
