/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** How an instrument's values behave over time. */
public enum InstrumentKind {
    /** A total since start. */
    COUNTER,
    /** An amount that goes up and down and may be added up over brokers. */
    UP_DOWN_COUNTER,
    /** A state that is not added up. */
    GAUGE,
    /** Durations: count, total, histogram. */
    DISTRIBUTION
}
