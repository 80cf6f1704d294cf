/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.cli.finding.HumanFormat;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;

/**
 * A topic with the applications that produce to it and consume from it.
 *
 * @param partitions 0 if the cluster does not list the topic
 * @param recordsPerSecond the growth of the end offsets; until they have been sampled twice, the sum of the producers'
 *     rates
 * @param unreportedRecordsPerSecond the part of that rate that no producer has counted; 0 unless the excess is clear, and
 *     NaN if it is unknown
 * @param lag the highest lag of a consumer that is not inactive
 */
public record TopicRow(
        String topic,
        int partitions,
        double recordsPerSecond,
        double unreportedRecordsPerSecond,
        double lag,
        List<Flow> producers,
        List<Flow> consumers) {
    /** Describes the records of unknown producers, if the topic has any. */
    public Optional<String> unreportedNote() {
        return Optional.of(unreportedRecordsPerSecond)
                .filter(rate -> rate > 0 && Double.isFinite(rate))
                .map(rate -> new BigDecimal(rate, new MathContext(2)).doubleValue())
                .map(rate -> "about " + HumanFormat.count(rate, "record") + "/s from producers that report no counts");
    }

    /** Returns the consumers that tables show. */
    public List<Flow> activeConsumers() {
        return consumers.stream().filter(flow -> !flow.inactive()).toList();
    }

    /**
     * The records that one application produces to the topic, or consumes from it in one group. A producer has no group
     * and no lag.
     *
     * @param inactive whether the group is inactive, no longer consumes the topic, or does not count in its application's lag
     */
    public record Flow(
            String application,
            String principal,
            String groupId,
            double recordsPerSecond,
            double bytesPerSecond,
            double lag,
            double lagSeconds,
            boolean inactive) {}
}
