/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.export.queue.Batch;

/** The delivery state of one batch, until it is completed, split or returned to the queue. Not thread-safe. */
final class BatchDelivery {
    final Batch batch;
    /** Whether the batch is retried as it is, instead of being merged with other items. */
    boolean separate;
    /** Whether this separate batch has failed with exactly its present content. */
    boolean failedSeparately;
    /** The earliest time of the next attempt. */
    long dueNanos;
    /** Whether the previous attempt failed on a stale connection and was repeated at once. */
    boolean reconnected;

    BatchDelivery(Batch batch) {
        this.batch = batch;
    }
}
