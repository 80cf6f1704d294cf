/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import org.jspecify.annotations.Nullable;

/** Signals that a Kafka client cannot be created. The message is one line for the operator, and has no secrets. */
public final class ClientCreationException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean wrongProtocol;

    private ClientCreationException(String message, @Nullable Throwable cause, boolean wrongProtocol) {
        super(message, cause);
        this.wrongProtocol = wrongProtocol;
    }

    ClientCreationException(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    /** Returns the exception for a bootstrap server that responds with another protocol than the client's. */
    public static ClientCreationException wrongProtocol(String message) {
        return new ClientCreationException(message, null, true);
    }

    /** Returns whether a bootstrap server uses another protocol, so that existing clients must not connect either. */
    public boolean isWrongProtocol() {
        return wrongProtocol;
    }
}
