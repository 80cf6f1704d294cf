/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.export.queue.Batch;

/** The delivery state of one batch across all its attempts. Not thread-safe. */
final class BatchDelivery {
    final Batch batch;

    /** The number of failed attempts, for the back-off. */
    int attempts;
    /** When the next attempt is due. */
    long dueNanos;
    /** Whether an attempt timed out. */
    boolean timedOut;
    /** The exporter's count of accepted batches when the current attempt began. */
    long acceptedAtStart;
    /** The value of {@link #acceptedAtStart} in the last attempt that timed out. */
    long acceptedAtTimeout;
    /** Whether the previous attempt failed on a stale connection and was repeated at once. */
    boolean reconnected;

    BatchDelivery(Batch batch) {
        this.batch = batch;
    }
}
