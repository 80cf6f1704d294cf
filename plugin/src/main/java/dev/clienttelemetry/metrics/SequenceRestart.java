/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Why a known series began a new sequence, with a new start time, instead of continuing the old one. */
public enum SequenceRestart {
    /** The delta starts after the previous one ended, because a push was lost or went to another broker. */
    GAP,
    /** The delta starts before the previous one ended. */
    OVERLAP,
    /** A negative delta of a monotonic sum. */
    NEGATIVE_DELTA,
    /** The sum overflowed an int64. */
    OVERFLOW,
    /** The host's clock stepped back to before the start of the sequence. The new sequence keeps the total. */
    CLOCK_BACK
}
