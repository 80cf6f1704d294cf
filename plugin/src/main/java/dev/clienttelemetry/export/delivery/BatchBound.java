/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import java.util.concurrent.TimeUnit;

/**
 * Tracks the maximum batch size in bytes. This is the configured limit, but it is lowered temporarily after the backend
 * rejects a request as too large. Not thread-safe.
 */
final class BatchBound {
    /**
     * How long a lowered limit is kept before it grows by 50%. The wait is long because each rejected request wastes a
     * whole request body.
     */
    static final long GROW_AFTER_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final long configured;
    private long bytes;
    private long changedNanos;

    BatchBound(long configured) {
        this.configured = configured;
        this.bytes = configured;
    }

    /** Returns the current limit. */
    long bytes(long now) {
        while (bytes < configured && now - changedNanos >= GROW_AFTER_NANOS) {
            bytes = Math.min(configured, bytes + bytes / 2 + 1);
            changedNanos += GROW_AFTER_NANOS;
        }
        return bytes;
    }

    /**
     * Records that the backend rejected a request as too large. If several such requests were sent before the limit was
     * lowered, only the first one lowers it.
     *
     * @param size the request's size in bytes
     * @return whether the limit was lowered
     */
    boolean rejected(long size, long now) {
        if (size > bytes(now) && bytes < configured) {
            return false;
        }
        bytes = Math.max(1, Math.min(bytes, size) / 2);
        changedNanos = now;
        return true;
    }
}
