/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** How an instrument's values behave over time. */
public enum InstrumentKind {
    /** A total since startup. */
    COUNTER,
    /** An amount that goes up and down, and can be summed across brokers. */
    UP_DOWN_COUNTER,
    /** A value that cannot be summed across brokers. */
    GAUGE,
    /** Durations, recorded as a count, a total and a histogram. */
    DISTRIBUTION
}
