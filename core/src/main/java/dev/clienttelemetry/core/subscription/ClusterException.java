/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import org.jspecify.annotations.Nullable;

/** Thrown when a cluster does not respond or rejects a request. The message is one line for the operator. */
public final class ClusterException extends Exception {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message what failed and what to do about it
     * @param cause the exception of Kafka's client, or null
     */
    public ClusterException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
