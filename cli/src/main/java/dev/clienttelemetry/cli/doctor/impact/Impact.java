/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

/** The state of a consumer in one partition. The natural order is worst first. */
public enum Impact {
    /** The consumer has lag, and has made no progress for much longer than its baseline. */
    STALLED,
    /** Retention is deleting records before the consumer has consumed them. */
    LOSING_DATA,
    /**
     * The consumer is making progress, but its lag is growing, is approaching the retention limit, or exceeds
     * {@code max-lag}.
     */
    BEHIND,
    /** The consumer is catching up after a finding, but its time lag is not back to normal yet. */
    RECOVERING,
    /** The offsets are out of date, or the consumer has lag but is not yet expected to make progress. */
    UNKNOWN,
    OK
}
