/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

/**
 * Reports malformed OTLP. It has no stack trace, because a hostile client controls how often it is thrown. Its message
 * has a bounded length and contains no client-supplied text.
 */
public final class MalformedPushException extends Exception {
    private final transient RejectionReason reason;

    /**
     * Creates the exception.
     *
     * @param reason the kind of fault
     * @param message the error and its position
     */
    public MalformedPushException(RejectionReason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    /** Returns the kind of fault, for the error metric. */
    public RejectionReason reason() {
        return reason;
    }
}
