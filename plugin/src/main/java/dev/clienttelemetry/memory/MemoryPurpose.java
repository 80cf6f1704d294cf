/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

/** What an owner uses memory for. The constants are in the order of eviction. */
public enum MemoryPurpose {
    /** The state or the pushes of client instances. */
    INSTANCES,
    /** Application metrics: the state of their series, or the aggregated values that are waiting to be exported. */
    APPLICATIONS
}
