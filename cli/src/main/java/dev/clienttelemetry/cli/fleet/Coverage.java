/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.cli.source.CoverageGap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes how complete and how recent a snapshot is.
 *
 * @param loaded whether the replay of the topic and the first sample have both ended, with or without success
 * @param pushes the number of pushes that were read
 * @param remaining the number of records of the topic that are still to be read
 * @param skipped the number of invalid records
 * @param evicted the number of instances, groups and topics that were dropped because the memory budget was full
 * @param bytes the estimated size of the model
 * @param gaps everything that could not be read, including the failures of the two sources
 * @param topicName the name of the telemetry topic
 * @param missingStep the next setup step to take if no client has pushed, otherwise usually null
 */
public record Coverage(
        boolean loaded,
        SourceState topic,
        SourceState admin,
        long pushes,
        long remaining,
        long skipped,
        long evicted,
        long bytes,
        List<CoverageGap> gaps,
        String topicName,
        @Nullable SetupStep missingStep) {
    /**
     * Returns whether a read failed. A missing plugin, a missing optional permission and skipped records do not count
     * as failures.
     */
    public boolean readFailed() {
        return gaps.stream().anyMatch(CoverageGap::isFailure);
    }

    /**
     * The state of one source.
     *
     * @param lastSuccessMs when the source was last up to date, 0 if it never was
     * @param failure why the source cannot be read now, or null
     * @param current whether the source was up to date recently, and has not failed since
     */
    public record SourceState(long lastSuccessMs, @Nullable CoverageGap failure, boolean current) {}
}
