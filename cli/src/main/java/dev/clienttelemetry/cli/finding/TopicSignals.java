/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

/**
 * Holds the two signals by which the doctor judges a consumer in one topic. Each is the maximum over the partitions. Immutable.
 *
 * @param stall the time without progress
 * @param timeLag the age of the oldest unconsumed record that cannot be a lone transaction marker
 */
public record TopicSignals(String topic, Measurement stall, Measurement timeLag) {
    /** The current value of a signal, the limit that is in effect, and the history from which that limit was learned. */
    public record Measurement(long ms, AlertLimit limit, HourlyPeaks peaks) {}
}
