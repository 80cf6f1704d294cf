/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

/**
 * Thrown for a request header that breaks KIP-1313's rule. It has no stack trace, because clients can cause it at will.
 */
public final class InvalidHeaderException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidHeaderException(String found) {
        super(found, null, false, false);
    }
}
