/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.evidence;

import org.apache.kafka.common.TopicPartition;

/** Provides the instructions that several remedies share. */
public final class Remedies {
    private Remedies() {}

    /**
     * Returns how to reset offsets safely. The text continues a sentence that has stated when a reset is right.
     *
     * @param options the options of {@code kafka-consumer-groups.sh} that select the partitions and their new offsets
     */
    public static String resetOffsets(String options) {
        return "stop the group's consumers and run 'kafka-consumer-groups.sh --reset-offsets " + options
                + " --dry-run' for the group. If it prints the right offsets, replace --dry-run with --execute.";
    }

    /** Returns the instructions of {@link #resetOffsets} for one offset of one partition. */
    public static String resetOffset(TopicPartition id, double offset) {
        return resetOffsets("--topic " + id.topic() + ":" + id.partition() + " --to-offset " + (long) offset);
    }
}
