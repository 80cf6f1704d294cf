/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Why state of a client was lost to {@code client.telemetry.state.max.bytes}. */
public enum StateDropReason {
    /** New state did not fit. */
    REFUSED,
    /** State of a principal above its equal share gave way to another principal. */
    EVICTED
}
