/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Why an accepted push did not reach the backend. */
public enum PushDropReason {
    /** The buffer was full; the oldest converted pushes of the largest owner are dropped first. */
    BUFFER_FULL,
    /** Conversion fell behind, and unconverted pushes filled half of the buffer. The push's increments are lost. */
    CONVERSION_BACKLOG,
    /** The decompressed push is larger than {@code telemetry.max.bytes}. */
    TOO_LARGE,
    /** The backend permanently rejected the push. */
    REJECTED_BY_BACKEND,
    /** The push is too large for a record in the telemetry topic. */
    RECORD_TOO_LARGE,
    /** The push was not delivered within {@code client.telemetry.batch.max.age.ms}. */
    TOO_OLD,
    /** The plugin hit an unexpected error, which is in the log. */
    INTERNAL_ERROR,
    /** The push was still pending when the plugin's shutdown timeout expired. */
    SHUTDOWN
}
