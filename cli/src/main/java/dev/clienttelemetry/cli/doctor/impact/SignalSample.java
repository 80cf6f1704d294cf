/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

/**
 * Holds what one sample shows about a consumer in one topic. The durations are maxima over the partitions.
 *
 * @param delayMs the time lag without the current time without progress, so that it does not rise and fall with each commit
 * @param endedLengthMs see {@link PartitionProgress#endedLengthMs}
 * @param cycleMs see {@link PartitionProgress#cycleMs}
 * @param lag the lag in records, summed over the partitions
 * @param stalled whether {@link StallDetector} has found a partition stalled
 * @param complete whether the offsets of all partitions and the ages of their records are known
 */
record SignalSample(
        long timeMs,
        long stallMs,
        long timeLagMs,
        long delayMs,
        long endedLengthMs,
        long cycleMs,
        double lag,
        boolean stalled,
        boolean complete) {}
