/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Why a client's state was dropped to stay within {@code client.telemetry.state.max.bytes}. */
public enum StateDropReason {
    /** New state did not fit. */
    REJECTED,
    /** The state was evicted because its principal exceeded its fair share. */
    EVICTED
}
